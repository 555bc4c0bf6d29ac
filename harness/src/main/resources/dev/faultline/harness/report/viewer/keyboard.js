// The keys of the page and of the timeline, and the dialog that lists them.
import {clamp} from './axis.js';
import {button, findAll, html} from './dom.js';
import {clearSelection, currentView, pan, revealing, selectFault, selectViolation, zoom, zoomToSelection} from './navigation.js';
import {run} from './run.js';
import {adjust, select, state} from './state.js';
import {plot} from './timeline-card.js';

const KEY_HELP = [
  ['1 – 7', 'Choose a tab'],
  ['← → Home End', 'Move the cursor on the timeline; with Shift, select a period'],
  ['↑ ↓', 'Choose a node on the timeline, or an operation in the list'],
  ['+ −', 'Zoom, as does the wheel (with Ctrl, if the page scrolls)'],
  ['a d', 'Pan, as does the wheel with Shift'],
  ['z', 'Zoom to the selection'],
  ['0', 'Reset the zoom'],
  ['v', 'Go to the next violation'],
  ['f', 'Select the next fault'],
  ['/', 'Search'],
  ['Esc', 'Clear the selection'],
];

/** @type {HTMLDialogElement} */
const keyDialog = html('dialog', {'aria-label': 'Keys', class: 'doc'},
  html('h2', {}, 'Keys'),
  html('dl', {}, KEY_HELP.map(([keys, effect]) => [html('dt', {}, html('kbd', {}, keys)), html('dd', {}, effect)])),
  button('Close', () => keyDialog.close()));

export const showKeys = () => keyDialog.showModal();

/** @type {Record<string, (() => void) | undefined>} */
const PAGE_KEYS = {
  '+': () => zoom(0.5),
  '=': () => zoom(0.5),
  '-': () => zoom(2),
  a: () => pan(-0.2),
  d: () => pan(0.2),
  z: zoomToSelection,
  0: () => select({view: null}),
  v() {
    if (run.markers.length > 0) selectViolation(((state.violation ?? -1) + 1) % run.markers.length);
  },
  f() {
    const current = run.faults.findLastIndex(fault => fault.from === state.range?.[0] && fault.to === state.range[1]);
    if (run.faults.length > 0) selectFault(run.faults[(current + 1) % run.faults.length]);
  },
  '/'() {
    if (findAll('.pane.open input').length === 0) select({tab: 'operations'});
    findAll('.pane.open input')[0].focus();
  },
  '?': showKeys,
  Escape: clearSelection,
};

/** @param {KeyboardEvent} event */
const isBrowserShortcut = event => event.ctrlKey || event.metaKey || event.altKey;

/** @param {KeyboardEvent} event */
function pressOnPage(event) {
  if (isBrowserShortcut(event) || keyDialog.open || event.target instanceof HTMLInputElement) return;
  const tab = findAll('.pane')[Number(event.key) - 1]?.dataset.tab;
  const action = tab ? () => select({tab}) : PAGE_KEYS[event.key];
  if (!action) return;
  event.preventDefault();
  action();
}

/** @param {KeyboardEvent} event */
function pressOnTimeline(event) {
  const [from, to] = currentView();
  const now = state.t ?? state.range?.[1] ?? run.markers[state.violation ?? 0]?.at ?? from;
  const step = (to - from) / 100;
  const target = {ArrowLeft: now - step, ArrowRight: now + step, Home: 0, End: run.end}[event.key];
  const rows = {ArrowUp: -1, ArrowDown: 1}[event.key];
  if (isBrowserShortcut(event) || (target ?? rows) === undefined) return;
  event.preventDefault();
  if (rows) {
    const choices = [null, ...run.nodes.map(node => node.id)];
    adjust({node: choices.at((choices.indexOf(state.node) + rows) % choices.length)});
  } else {
    moveCursor(now, clamp(target ?? now, 0, run.end), event.shiftKey);
  }
}

/** @param {number} now @param {number} t @param {boolean} selecting */
function moveCursor(now, t, selecting) {
  const view = revealing([t, t]);
  const anchor = state.range?.includes(now) ? state.range[1 - state.range.indexOf(now)] : now;
  if (selecting) adjust({t, view, range: anchor === t ? null : [Math.min(anchor, t), Math.max(anchor, t)]});
  else adjust({t, view});
}

export function listenToKeys() {
  document.body.append(keyDialog);
  document.addEventListener('keydown', pressOnPage);
  plot.addEventListener('keydown', pressOnTimeline);
}
