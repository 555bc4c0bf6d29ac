// What the pointer, the keys and the buttons can do: zoom, pan, and select something while bringing it into view.
import {clamp} from './axis.js';
import {operations, periodOf} from './operations.js';
import {run} from './run.js';
import {adjust, select, state} from './state.js';
/** @import {Fault, Period} from './run.js' */

const NARROWEST_VIEW = 0.002;

/** The timeline opens without a long tail of successful final reads. @returns {Period} */
function openingView() {
  const {start, flags} = operations;
  let last = operations.count - 1;
  while (last > 0 && start[last] > run.loadEnd && flags[last] === 0 && run.operations.reads[operations.function[last]]) last--;
  const busyUntil = [start[last] ?? run.end, ...run.faults.map(fault => fault.to), ...run.markers.map(marker => marker.at)]
    .reduce((a, b) => Math.max(a, b)) * 1.02;
  const cut = busyUntil > run.start && busyUntil < 0.7 * run.end && (state.t ?? 0) <= busyUntil;
  return [run.start, cut ? busyUntil : run.end];
}

export const currentView = () => state.view ?? openingView();

/** @param {number} from @param {number} length @returns {Period} */
function viewFrom(from, length) {
  const allowed = clamp(length, NARROWEST_VIEW, run.end);
  const start = clamp(from, 0, run.end - allowed);
  return [start, start + allowed];
}

/** @param {Period} period @param {number} margin @returns {Period} */
export const widened = ([from, to], margin) => [Math.max(0, from - margin), Math.min(run.end, to + margin)];

/** The view, moved to have this time in its middle. @param {number} time */
export function centredOn(time) {
  const [from, to] = currentView();
  return viewFrom(time - (to - from) / 2, to - from);
}

/** The view, moved only if it shows nothing of this period. @param {Period} period */
export function revealing([from, to]) {
  const view = currentView();
  return to >= view[0] && from <= view[1] ? state.view : centredOn((from + to) / 2);
}

/** @param {number} factor below 1 to zoom in @param {number} [time] stays in its place */
export function zoom(factor, time) {
  const [from, to] = currentView();
  const wanted = time ?? state.t ?? (state.range ? (state.range[0] + state.range[1]) / 2 : run.markers[0]?.at);
  const pivot = wanted >= from && wanted <= to ? wanted : (from + to) / 2;
  const limited = Math.max(factor, NARROWEST_VIEW / (to - from));
  adjust({view: viewFrom(pivot - (pivot - from) * limited, (to - from) * limited)});
}

/** @param {number} share of the view's length */
export function pan(share) {
  const [from, to] = currentView();
  adjust({view: viewFrom(from + (to - from) * share, to - from)});
}

export function zoomToSelection() {
  if (state.range) select({view: widened(state.range, Math.max(NARROWEST_VIEW, (state.range[1] - state.range[0]) * 0.15))});
}

/** @param {number} position */
export const selectOperation = position => select({op: operations.index[position], view: revealing(periodOf(position))});

/** @param {Fault} fault */
export const selectFault = ({from, to}) => select({range: [from, to], op: null, view: revealing([from, to])});

/** @param {number} violation */
export function selectViolation(violation) {
  const {at} = run.markers[violation];
  select({tab: 'why', violation, range: null, node: null, op: null, view: revealing([at, at])});
}

/** Opens a tab on the time around an operation. @param {number} position @param {string} tab */
export function showAround(position, tab) {
  const range = widened(periodOf(position), 0.25);
  select({tab, range, op: operations.index[position], node: null, only: null, q: null, view: revealing(range)});
}

export const clearSelection = () => select({range: null, node: null, op: null, t: null});
