import {Axis, clamp} from './axis.js';
import {byId, fill, html, swatch, table, tableRow} from './dom.js';
import {formatDuration, formatPeriod, formatTime} from './format.js';
import {ListTools, PagedList, matchesSearch} from './list.js';
import {revealing, selectOperation} from './navigation.js';
import {LOOKS, WRONG, describe, loadValues, lookName, lookOf, operations, operationsIn, periodOf, positionOf} from './operations.js';
import {run} from './run.js';
import {adjust, state} from './state.js';

/** Lists the operations of the selection, each with a bar from its request to its reply. */
export class OperationsTab {
  tools = new ListTools('Search values, keys and errors');
  list = new PagedList('Operations');
  listed = new Uint32Array();
  latestRequest = 0;

  constructor() {
    this.tools.element.append(this.list.buttons);
    this.list.element.addEventListener('keydown', event => this.press(event));
    fill(byId('operations-pane'), this.tools.element, this.list.element);
  }

  count() {
    return state.range || state.node ? operationsIn(state.range, state.node).length : operations.count;
  }

  async draw() {
    const request = ++this.latestRequest;
    let found = operationsIn(state.range, state.node);
    if (state.q) {
      await loadValues(found);
      if (request !== this.latestRequest) return;
      found = found.filter(position => {
        const {label, process, error} = describe(position);
        return matchesSearch(`${label} ${error} process ${process}`);
      });
    }
    const filters = LOOKS.map((only, look) => ({only, label: lookName(look), count: 0}));
    for (const position of found) filters[lookOf(operations.flags[position])].count++;
    const look = LOOKS.indexOf(state.only ?? '');
    this.tools.show([{only: 'all', label: 'all', count: found.length}, ...filters], LOOKS[look] ?? 'all',
      run.operations.chunks.includes(null) && 'The page has values only near violations and faults, and searches only those.');
    const listed = look < 0 ? found : found.filter(position => lookOf(operations.flags[position]) === look);
    this.listed = listed;
    const selected = listed.indexOf(positionOf(state.op));
    const wanted = selected < 0 ? listed.findIndex(position => (operations.flags[position] & WRONG) !== 0) : selected;
    const fallback = document.body.classList.contains('running') && !state.range ? listed.length - 1 : -1;
    await this.list.show(listed.length, wanted < 0 ? fallback : wanted, (from, to) => operationTable([...listed.subarray(from, to)]));
  }

  /** @param {KeyboardEvent} event */
  press(event) {
    const rows = {ArrowDown: 1, ArrowUp: -1, PageDown: 10, PageUp: -10, Home: -Infinity, End: Infinity}[event.key];
    if (!rows || this.listed.length === 0) return;
    event.preventDefault();
    const position = this.listed[clamp(this.listed.indexOf(positionOf(state.op)) + rows, 0, this.listed.length - 1)];
    adjust({op: operations.index[position], view: revealing(periodOf(position))});
  }
}

/** @param {number[]} positions */
async function operationTable(positions) {
  await loadValues(positions);
  const end = Math.max(...positions.map(position => periodOf(position)[1]));
  const percent = new Axis(state.range ?? [operations.start[positions[0]], end + 1e-6], 0, 100);
  const headings = ['sent (s)', 'node', 'process', 'operation', 'took', 'reply', formatPeriod(percent.period)];
  return table('operations', headings, positions.map(position => {
    const {label, process, error} = describe(position);
    const flags = operations.flags[position];
    const look = LOOKS[lookOf(flags)];
    const [left, right] = periodOf(position).map(time => percent.x(time));
    const row = tableRow([
      formatTime(operations.start[position]),
      run.nodes[operations.node[position]].name,
      process,
      html('code', {}, flags & WRONG ? `✕ ${label}` : label),
      formatDuration(operations.took[position]),
      [swatch(look, lookName(flags & 3)), error && html('span', {class: 'dim'}, ` · ${error}`)],
      html('i', {class: `swatch span ${look}`, style: `margin-left:${left}%;width:${right - left}%`}),
    ], {class: look, 'aria-current': operations.index[position] === state.op});
    row.addEventListener('click', () => selectOperation(position));
    return row;
  }));
}
