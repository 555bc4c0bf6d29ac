// Draws what lies behind the marks: faults, the rows with their roles, and the time axis.
import {timeText} from './axis.js';
import {levelsOf} from './rows.js';
import {BADGE, badge, box, groupOf, label, stroke, textWidth, within} from './shapes.js';

/** @typedef {import('./shapes.js').Mark} Mark */
/** @typedef {import('./axis.js').Axis} Axis */
/** @typedef {import('./rows.js').Row} Row */
/** @typedef {{label: string, from: number, to: number, effectFrom: number, effectTo: number, targets: string[], effect: string, cutOff: string[]}} Fault */

const LABELLED_FAULTS_MAX = 4;

/**
 * Names the faults, of many only those with a step, and returns the height that this takes.
 * @type {(parent: Element, faults: Fault[], marks: Mark[], axis: Axis, top: number) => number}
 */
export const drawFaultLabels = (parent, faults, marks, axis, top) => {
  /** @type {Mark[]} */
  const all = faults.map(({label: text, from, to}) =>
    marks.find(mark => mark.look === 'FAULT' && mark.text === text) ?? {look: 'FAULT', row: '', from, to, text, op: -1});
  const named = all.filter(mark => mark.step || all.length <= LABELLED_FAULTS_MAX);
  const extents = named.map(mark => {
    const width = textWidth(mark.text, 'bold') + (mark.step ? BADGE : 0) + 4;
    // A fault's step follows those that ended before it took effect, and so does its label.
    const after = marks.filter(other => other.step && mark.step && other.step < mark.step).map(other => other.from);
    const left = within(axis.x(Math.max(...after) > mark.from ? faults[all.indexOf(mark)].effectFrom : mark.from) + 6, axis.left, axis.right - width);
    return [left, left + width];
  });
  const levels = levelsOf(extents, Infinity);
  named.forEach((mark, i) => {
    const [group, y] = [groupOf(parent, mark), top + 14 + 23 * levels[i]];
    const x = extents[i][0] + badge(group, mark, extents[i][0], y);
    label(group, 'bold sand', x, y + 4, mark.text, axis.right - x);
  });
  return named.length ? 27 + 23 * Math.max(...levels) : 0;
};

/**
 * A fault's band, with a jagged line between the rows that it separates.
 * @type {(parent: Element, fault: Fault, rows: Row[], axis: Axis, top: number, bottom: number) => void}
 */
export const drawFault = (parent, fault, rows, axis, top, bottom) => {
  const [from, to] = [axis.x(fault.from), axis.x(fault.to)];
  box(parent, 'fault-band', from, top, to - from, bottom - top);
  if (from > axis.left) stroke(parent, 'fault-edge', `M${from} ${top}V${bottom}`);
  rows.slice(0, -1).forEach((row, i) => {
    if (fault.cutOff.includes(row.name) !== fault.cutOff.includes(rows[i + 1].name)) {
      const [start, end] = [axis.x(fault.effectFrom), axis.x(fault.effectTo)];
      stroke(parent, 'fault-edge', `M${start} ${row.base + 14}` + 'l4 -4l4 4'.repeat(Math.max(0, end - start) / 8));
      label(parent, 'right sand', end - 2, row.base + 26, 'network cut', end - start);
    }
  });
};

/** @type {(parent: Element, row: Row, faults: Fault[], axis: Axis) => void} */
export const drawRow = (parent, row, faults, axis) => {
  /** @type {(kind: string, ink: string, from: number, to: number, text: string) => void} */
  const period = (kind, ink, from, to, text) => {
    const width = axis.x(to) - axis.x(from);
    if (width <= 0) return;
    box(parent, kind, axis.x(from), row.base - 7, width, 14, 3);
    label(parent, ink, axis.x(from) + 5, row.base + 4, text, width - 8);
  };
  label(parent, 'bold large', 0, row.base + 2, row.name, axis.left - 8);
  stroke(parent, 'hairline', `M${axis.left} ${row.base}H${axis.right}`);
  for (const [i, role] of row.roles.entries()) {
    if (role.kind === 'leader') {
      const lastSeen = Math.max(role.from, row.roles[i + 1]?.earliest ?? role.to);
      period('maybe-leads', '', role.earliest, role.from, 'may lead (between polls)');
      period('leads', 'bold inverse', role.from, lastSeen, role.text);
      period('maybe-leads', '', lastSeen, role.to, 'may lead (between polls)');
    } else if (role.kind === 'down') {
      period('stopped', '', role.from, role.to, role.text);
    } else {
      stroke(parent, role.kind === 'follower' ? 'follows' : 'adrift', `M${axis.x(role.from)} ${row.base}H${axis.x(role.to)}`);
    }
  }
  for (const fault of faults) {
    if (fault.targets.includes(row.name)) period('target', 'bold sand', fault.effectFrom, fault.effectTo, fault.effect);
  }
  for (const mark of row.marks) {
    if (mark.look === 'HELD') period('leads', 'bold inverse', mark.from, mark.to, mark.text);
  }
};

/** @type {(parent: Element, axis: Axis, y: number, timed: boolean) => void} */
export const drawAxis = (parent, axis, y, timed) => {
  stroke(parent, 'hairline', `M${axis.left} ${y}H${axis.right}`);
  let free = 0;
  for (const tick of axis.ticks) {
    const text = timeText(tick, timed);
    const left = Math.min(axis.x(tick) - textWidth(text) / 2, axis.right - textWidth(text));
    if (left < free) continue;
    stroke(parent, 'pointer', `M${axis.x(tick)} ${y}v4`);
    label(parent, '', left, y + 16, text);
    free = left + textWidth(text) + 12;
  }
};
