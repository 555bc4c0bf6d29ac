// Turns the page's panes into tabs, and shows what is selected.
import {button, byId, fill, findAll, html, setAttributes} from './dom.js';
import {FaultsTab} from './faults-tab.js';
import {formatCount, formatPeriod} from './format.js';
import {refill} from './list.js';
import {LogsTab} from './logs-tab.js';
import {MetricsTab} from './metrics-tab.js';
import {drawOperationDetail, operationDetail} from './operation-detail.js';
import {OperationsTab} from './operations-tab.js';
import {nodeName, run} from './run.js';
import {select, state} from './state.js';
import {TraceTab} from './trace-tab.js';
/** @import {State} from './state.js' */

/** The tabs that follow the selection. @type {Record<string, {draw(): unknown, count?(): number, isPartial?(): boolean} | null>} */
let tabs;
const scope = html('div', {id: 'scope', class: 'controls'});
const panes = findAll('.pane');
const tabNames = panes.map(pane => pane.dataset.tab ?? '');

export function buildPanel() {
  const buttons = tabNames.map((tab, n) => {
    setAttributes(panes[n], {role: 'tabpanel', 'aria-labelledby': `${tab}-tab`, tabindex: 0});
    return button(tab, () => select({tab}), {role: 'tab', id: `${tab}-tab`, 'aria-controls': panes[n].id});
  });
  const tabList = html('div', {role: 'tablist', 'aria-label': 'Evidence'}, buttons);
  tabList.addEventListener('keydown', event => {
    const step = {ArrowRight: 1, ArrowLeft: tabNames.length - 1}[event.key];
    if (!step || event.altKey) return;
    select({tab: tabNames[(tabNames.indexOf(state.tab) + step) % tabNames.length]});
    byId(`${state.tab}-tab`).focus();
  });
  byId('panel').prepend(html('div', {class: 'tab-bar'}, tabList, scope));
  panes.at(-1)?.after(operationDetail);
  tabs = {
    operations: new OperationsTab(),
    logs: new LogsTab(),
    trace: run.trace && new TraceTab(),
    faults: new FaultsTab(),
    metrics: new MetricsTab(),
  };
}

export function drawPanel() {
  const focusedPane = document.activeElement?.closest('.pane');
  tabNames.forEach((tab, n) => {
    const open = tab === state.tab;
    const count = tabs[tab]?.count?.();
    fill(setAttributes(byId(`${tab}-tab`), {'aria-selected': open, tabindex: open ? 0 : -1}),
      panes[n].dataset.name, count !== undefined && html('small', {}, formatCount(count), tabs[tab]?.isPartial?.() && '+'));
    panes[n].classList.toggle('open', open);
  });
  if (focusedPane && !focusedPane.classList.contains('open')) byId(`${state.tab}-tab`).focus();
  drawScope();
  drawOperationDetail();
  tabs[state.tab]?.draw();
}

function drawScope() {
  /** @param {string} label @param {Partial<State>} change */
  const chip = (label, change) => button(`${label} ×`, () => select(change), {'aria-label': `Clear ${label}`});
  refill(scope,
    html('span', {class: 'hint'}, state.range || state.node ? 'Selected' : 'Drag on the timeline to select, and scroll to zoom'),
    state.range && chip(formatPeriod(state.range), {range: null}),
    state.node && chip(nodeName(state.node), {node: null}));
}
