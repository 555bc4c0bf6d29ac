// The strip below the tabs that describes the selected operation.
import {button, html} from './dom.js';
import {formatDuration, formatTime, joinParts} from './format.js';
import {refill} from './list.js';
import {showAround} from './navigation.js';
import {WRONG, describe, loadValues, lookName, operations, periodOf, positionOf} from './operations.js';
import {barAt, overlaps, run} from './run.js';
import {select, state} from './state.js';

export const operationDetail = html('div', {id: 'detail', 'aria-live': 'polite'});

export async function drawOperationDetail() {
  const position = positionOf(state.op);
  if (position < 0) {
    refill(operationDetail);
    return;
  }
  await loadValues([position]);
  if (position !== positionOf(state.op)) return;
  const {label, process, error} = describe(position);
  const flags = operations.flags[position];
  const start = operations.start[position];
  const node = run.nodes[operations.node[position]];
  const role = barAt(node.roles, start);
  const faults = run.faults.filter(fault => overlaps(fault, periodOf(position))).map(fault => fault.name);
  refill(operationDetail,
    html('code', {class: flags & WRONG ? 'wrong' : null}, label),
    html('span', {}, joinParts(lookName(flags & 3), error)),
    html('span', {class: 'dim'}, joinParts(
      `process ${process} on ${node.name}${role ? ` (${role.label})` : ''}`,
      `${formatTime(start)} s + ${formatDuration(operations.took[position])}`,
      faults.length > 0 && `during ${faults.join(', ')}`,
      new Date(Date.parse(run.startedAt) + start * 1000).toJSON(),
      run.requests[operations.index[position]])),
    html('span', {class: 'controls'},
      button('Operations around it', () => showAround(position, 'operations')),
      button('Logs around it', () => showAround(position, 'logs')),
      button('×', () => select({op: null}), {'aria-label': 'Clear the operation'})));
}
