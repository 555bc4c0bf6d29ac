// The pointer on the timeline: dragging selects a period, the wheel zooms, and a click selects what it hits.
import {clamp} from './axis.js';
import {centredOn, clearSelection, pan, selectFault, selectOperation, selectViolation, widened, zoom} from './navigation.js';
import {WRONG, operations, operationsIn} from './operations.js';
import {run} from './run.js';
import {adjust, preview, select, state} from './state.js';
import {plot, showCursor, timeline} from './timeline-card.js';
import {AXIS_TOP} from './timeline.js';
/** @import {Period} from './run.js' */

/** @typedef {{x: number, y: number, hit: DOMStringMap, anchor: number, before: Period | null, moved: boolean}} Drag */
/** @type {Drag | null} */
let drag = null;

/** @param {MouseEvent} event */
function pointOf(event) {
  const bounds = plot.getBoundingClientRect();
  return {x: event.clientX - bounds.left, y: event.clientY - bounds.top};
}

/** A drag that begins at an edge of the selection moves that edge. @param {PointerEvent} event */
function beginDrag(event) {
  if (event.button !== 0) return;
  const {x, y} = pointOf(event);
  const edge = state.range?.findIndex(time => Math.abs(timeline.axis.x(time) - x) < 6) ?? -1;
  const anchor = state.range && edge >= 0 ? state.range[1 - edge] : timeline.axis.time(x);
  drag = {x, y, anchor, hit: event.target instanceof SVGElement ? event.target.dataset : {}, before: state.range, moved: false};
  plot.setPointerCapture(event.pointerId);
}

/** @param {PointerEvent} event */
function movePointer(event) {
  const {x, y} = pointOf(event);
  const time = timeline.axis.time(x);
  if (!drag) {
    showCursor(x >= timeline.axis.left && y > AXIS_TOP ? time : state.t);
    return;
  }
  drag.moved ||= Math.abs(x - drag.x) > 3;
  if (!drag.moved) return;
  if (drag.y < AXIS_TOP) adjust({view: centredOn(timeline.overview.time(x))});
  else if (time !== drag.anchor) preview({range: [Math.min(drag.anchor, time), Math.max(drag.anchor, time)], op: null, t: null});
}

function endDrag() {
  if (drag?.moved) select({});
  else if (drag) clickTimeline(drag);
  drag = null;
}

/** @param {Drag} click */
function clickTimeline({x, y, hit}) {
  const time = timeline.axis.time(x);
  const position = operationAt(time, y);
  if (y < AXIS_TOP) select({view: centredOn(timeline.overview.time(x))});
  else if (hit.node) select({node: state.node === hit.node ? null : hit.node});
  else if (hit.fault) selectFault(run.faults[Number(hit.fault)]);
  else if (hit.violation) selectViolation(Number(hit.violation));
  else if (position !== undefined) selectOperation(position);
  else if (state.range || state.op !== null || state.t !== null) clearSelection();
  else select({t: time});
}

/** The nearest operation in a node's row. One in a violation is preferred. @param {number} time @param {number} y */
function operationAt(time, y) {
  const node = timeline.nodes.nodeAt(y);
  if (!node) return undefined;
  const near = operationsIn(widened([time, time], timeline.nodes.requests.step), node.id)
    .sort((a, b) => Math.abs(operations.start[a] - time) - Math.abs(operations.start[b] - time));
  return near.find(position => (operations.flags[position] & WRONG) !== 0) ?? near.at(0);
}

/** A page that scrolls keeps its wheel, unless Ctrl is down. @param {WheelEvent} event */
function turnWheel(event) {
  if (!event.ctrlKey && document.documentElement.scrollHeight > innerHeight + 1) return;
  event.preventDefault();
  if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) pan((event.deltaX || event.deltaY) / timeline.axis.width);
  else zoom(Math.exp(clamp(event.deltaY, -100, 100) / 250), timeline.axis.time(pointOf(event).x));
}

export function listenToPointer() {
  plot.addEventListener('pointerdown', beginDrag);
  plot.addEventListener('pointermove', movePointer);
  plot.addEventListener('pointerup', endDrag);
  plot.addEventListener('pointerleave', () => showCursor(state.t));
  plot.addEventListener('pointercancel', () => {
    if (drag) preview({range: drag.before});
    drag = null;
  });
  plot.addEventListener('wheel', turnWheel, {passive: false});
}
