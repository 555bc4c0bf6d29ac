import {button, byId, findAll, scrollToRow} from './dom.js';
import {ListTools, matchesSearch} from './list.js';
import {operations, positionOf} from './operations.js';
import {nodeName} from './run.js';
import {inRange, select, state} from './state.js';

const LOG_FILTERS = {notable: 'notable', errors: 'errors', all: 'all lines'};

/** @param {HTMLElement} row @param {string} filter */
const passesFilter = (row, filter) => filter === 'all' || (row.dataset.in ?? '').split(' ').includes(filter);

/** The lines of the selection. One that names the selected operation belongs to it whatever its time. */
const selectedLogRows = () => findAll('.log > [data-n]').filter(row =>
  (state.node === null || row.dataset.n === state.node) && (inRange(Number(row.dataset.t)) || passesFilter(row, `op${state.op}`)));

/** Filters the log lines, which are in the page as plain HTML. */
export class LogsTab {
  tools = new ListTools('Search the log lines');

  constructor() {
    byId('logs-pane').prepend(this.tools.element);
  }

  count() {
    return selectedLogRows().length;
  }

  /** Whether the logs have more lines than the page, so that a count is only a lower bound. */
  isPartial() {
    return findAll('.log.partial').length > 0;
  }

  draw() {
    const found = selectedLogRows().filter(row => matchesSearch(row.textContent));
    const filters = Object.entries(LOG_FILTERS)
      .map(([only, label]) => ({only, label, partial: this.isPartial(), count: found.filter(row => passesFilter(row, only)).length}));
    const chosen = state.only ?? (state.range || state.q || filters[0].count === 0 ? 'all' : 'notable');
    const sources = [...new Set(findAll('.log > [data-n]').map(row => row.dataset.n ?? ''))].sort();
    this.tools.show(filters, chosen, sources.map(node => button(nodeName(node),
      () => select({node: state.node === node ? null : node}), {'aria-pressed': state.node === node, 'data-source': node})));

    const shown = new Set(found.filter(row => passesFilter(row, chosen)));
    const rows = findAll('.log > div');
    for (const row of rows) {
      const isLandmark = row.dataset.n === undefined;
      row.hidden = isLandmark ? !inRange(Number(row.dataset.t)) : !shown.has(row);
      if (state.q && !row.hidden) row.querySelector('details')?.setAttribute('open', '');
    }
    const visible = rows.filter(row => !row.hidden);
    const time = operations.start[positionOf(state.op)] ?? state.t ?? Infinity;
    const wanted = visible.find(row => Number(row.dataset.t) >= time) ?? visible.find(row => row.classList.contains('violation'));
    const newest = document.body.classList.contains('running') ? visible.at(-1) : undefined;
    for (const log of findAll('.log')) scrollToRow(log, wanted ?? newest);
  }
}
