// Connects the page's plain HTML and the pictures of the Why tab with the selection.
import {byId, fill, findAll} from './dom.js';
import {revealing, selectFault, selectOperation, showAround, widened} from './navigation.js';
import {positionOf} from './operations.js';
import {run} from './run.js';
import {changes, select, state} from './state.js';

/** Nodes go on logging about a fault after it has ended. */
const LOG_SECONDS_AFTER_FAULT = 2;

/** @param {HTMLElement} control */
async function copyCommand(control) {
  const command = control.parentElement?.querySelector('code');
  if (!command) return;
  try {
    await navigator.clipboard.writeText(command.textContent);
    fill(control, 'Copied');
    setTimeout(() => fill(control, 'Copy'), 1200);
  } catch {
    // The clipboard needs a secure origin and a permission.
    getSelection()?.selectAllChildren(command);
  }
}

/** @param {MouseEvent} event */
function clickOnPage(event) {
  const control = event.target instanceof Element && event.target.closest('a, button');
  if (!(control instanceof HTMLElement) || event.ctrlKey || event.metaKey) return;
  const {logs, period, from, to} = control.dataset;
  const fault = run.faults.find(each => each.id === (logs ?? period));
  if (control.classList.contains('copy')) {
    copyCommand(control);
  } else if (fault && logs) {
    select({tab: 'logs', range: [fault.from, fault.to + LOG_SECONDS_AFTER_FAULT], node: null, op: null});
  } else if (fault) {
    selectFault(fault);
  } else if (control instanceof HTMLAnchorElement && control.matches('.claim') && from && to) {
    event.preventDefault();
    const tab = document.querySelector(control.hash)?.closest('.pane')?.getAttribute('data-tab') ?? state.tab;
    select({tab, range: [Number(from), Number(to)], node: null, op: null, view: null});
  }
}

/** A picture gives times in nanoseconds. @param {{op?: number, from: number, to: number, tab?: string}} wanted */
function selectFromPicture({op, from, to, tab}) {
  const position = positionOf(op ?? null);
  const range = widened([from / 1e9, to / 1e9], from === to ? 0.05 : 0);
  if (position >= 0 && tab) showAround(position, tab);
  else if (position >= 0) selectOperation(position);
  else if (range[0] < range[1]) select({tab: tab ?? state.tab, range, op: null, view: revealing(range)});
  else if (tab) select({tab, range: null, op: null});
}

/** The link results/latest is one level above the run that it leads to, so relative links from it need a detour. */
function correctLinksFromLatest() {
  const [parent, name] = location.pathname.split('/').slice(-3);
  const directory = encodeURIComponent(byId('verdict').dataset.directory ?? '');
  if (!['latest', 'current'].includes(name) || parent === directory) return;
  for (const link of findAll('#verdict .about a')) link.setAttribute('href', `../${directory}/${name}/${link.getAttribute('href')}`);
}

export function listenToLinks() {
  correctLinksFromLatest();
  let picture = 0;
  document.addEventListener('click', clickOnPage);
  document.addEventListener('faultline:select', event => selectFromPicture(/** @type {CustomEvent} */ (event).detail));
  document.addEventListener('faultline:picture', event => {
    picture = /** @type {CustomEvent} */ (event).detail.index;
    if (picture !== (state.violation ?? 0)) select({violation: picture});
  });
  changes.addEventListener('panel', () => {
    const index = state.violation ?? 0;
    if (index !== picture) document.dispatchEvent(new CustomEvent('faultline:picture', {detail: {index}}));
  });
}
