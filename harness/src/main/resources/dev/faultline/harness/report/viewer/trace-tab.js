import {byId, html, table, tableRow} from './dom.js';
import {ListTools, PagedList, matchesSearch} from './list.js';
import {barAt, run} from './run.js';
import {inRange, state} from './state.js';
import {drawing, line, path, shape, text} from './svg.js';
/** @import {TraceRow} from './run.js' */

const LANE_WIDTH = 52;
const TRACE_ROW_HEIGHT = 22;

const selectedTraceRows = () => (run.trace?.rows ?? []).filter(row =>
  inRange(row.at) && (state.node === null || row.look === 'fault' || row.from === state.node || row.to === state.node));

/** Lists the messages and events of a simulated run. Row by row, their arrows form a sequence diagram. */
export class TraceTab {
  tools = new ListTools('Search the messages');
  list = new PagedList('Messages and events');

  constructor() {
    this.tools.element.append(this.list.buttons);
    byId('trace-pane').prepend(this.tools.element, this.list.element);
  }

  count() {
    return selectedTraceRows().filter(row => !row.routine).length;
  }

  async draw() {
    const all = selectedTraceRows().filter(row => matchesSearch(`${row.who} ${row.what} ${row.then}`));
    const choices = [
      {only: 'events', label: 'events and operations', rows: all.filter(row => row.look !== 'message' && row.look !== 'dropped')},
      {only: 'messages', label: 'with messages between nodes', rows: all.filter(row => !row.routine)},
      {only: 'all', label: 'with heartbeats and clients’ messages', rows: all},
    ];
    const {only, rows} = choices.find(choice => choice.only === state.only) ?? choices[1];
    this.tools.show(choices.map(choice => ({...choice, count: choice.rows.length})), only);
    const lanes = run.trace?.lanes ?? [];
    const names = drawing(lanes.length * LANE_WIDTH, 16, lanes.join(', '),
      lanes.map((lane, n) => text((n + 0.5) * LANE_WIDTH, 12, lane, 'middle bold')));
    await this.list.show(rows.length, rows.findIndex(row => row.look === 'violation'), (from, to) =>
      table('trace', ['time (s)', names, 'who', 'what happened'], rows.slice(from, to).map(row => tableRow(
        [row.at.toFixed(4), drawLanes(row, lanes), row.who, [html('code', {}, row.what), html('span', {class: 'dim'}, ` ${row.then}`)]],
        {class: row.look}))));
  }
}

/** @param {TraceRow} row @param {string[]} lanes */
function drawLanes(row, lanes) {
  /** @param {string} lane */
  const x = lane => (lanes.indexOf(lane) + 0.5) * LANE_WIDTH;
  const y = TRACE_ROW_HEIGHT / 2;
  const lifelines = lanes.map(lane => {
    const role = barAt(run.nodes.find(node => node.id === lane)?.roles ?? [], row.at);
    return line(x(lane), 0, x(lane), TRACE_ROW_HEIGHT, `lifeline while-${role?.look ?? 'up'}`);
  });
  const direction = Math.sign(x(row.to) - x(row.from));
  const arrow = row.look === 'dropped'
    ? `H${x(row.to) - 20 * direction}m-3 -3l6 6m0 -6l-6 6`
    : `H${x(row.to) - 3 * direction}m${-5 * direction} -3.5l${5 * direction} 3.5l${-5 * direction} 3.5`;
  const mark = direction === 0
    ? shape('circle', {cx: x(row.from), cy: y, r: 3.5, class: 'dot'})
    : path(`M${x(row.from)} ${y}${arrow}`, 'arrow');
  return drawing(lanes.length * LANE_WIDTH, TRACE_ROW_HEIGHT, '', lifelines, lanes.includes(row.from) && lanes.includes(row.to) && mark);
}
