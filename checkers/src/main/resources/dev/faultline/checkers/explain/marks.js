// Draws the marks of a picture with lanes. Mark.java lists their looks.
import {captionWidth} from './axis.js';
import {BAR_HEIGHT, BAR_LOOKS, POINT_LOOKS, RESULT_LOOKS, captionLeft, isAffected} from './rows.js';
import {arrow, badge, box, groupOf, label, shape, stroke, textWidth, within} from './shapes.js';

/** @typedef {import('./shapes.js').Mark} Mark */
/** @typedef {import('./axis.js').Axis} Axis */
/** @typedef {import('./rows.js').Row} Row */

export const PANEL_GAP = 16;

/** @type {(parent: Element, mark: Mark, left: number, middle: number, right: number) => void} */
const caption = (parent, mark, left, middle, right) => {
  const x = left + badge(parent, mark, left, middle);
  label(parent, 'bold large', x, middle + 4.5, mark.text, Math.min(right, left + captionWidth(mark)) - x + 1);
};

/** @type {(parent: Element, look: string, x: number, y: number) => void} */
export const drawPoint = (parent, look, x, y) => {
  if (look === 'CROSS') {
    stroke(parent, 'cross', `M${x - 3} ${y - 3}l6 6m0 -6l-6 6`);
    return;
  }
  for (const cx of look === 'TWICE' ? [x - 2.5, x + 2.5] : [x]) {
    shape(parent, 'circle', {class: 'point-' + look.toLowerCase(), cx, cy: y, r: look === 'HOLLOW' ? 2.8 : 3.5});
  }
};

/** @type {(parent: Element, row: Row, axis: Axis, width: number) => void} */
export const drawMarks = (parent, row, axis, width) => {
  for (const [mark, lift] of row.lifts) {
    const [group, from, to, y] = [groupOf(parent, mark), axis.x(mark.from), axis.x(mark.to), row.floor - lift];
    const middle = y - BAR_HEIGHT / 2;
    if (POINT_LOOKS.includes(mark.look)) {
      if (mark.look === 'TWICE') stroke(group, 'tail', `M${from} ${y - 5}H${to}`);
      drawPoint(group, mark.look, to, y - 5);
    } else if (mark.look === 'CONTEXT') {
      box(group, 'context', from, y - 5, to - from, 5, 1);
    } else if (RESULT_LOOKS.includes(mark.look)) {
      const left = axis.right + PANEL_GAP;
      box(group, 'operation', left, y - BAR_HEIGHT + 12, width - left - 1, BAR_HEIGHT, 6);
      caption(group, mark, left + 6, middle + 12, width - 6);
    } else {
      if (BAR_LOOKS.includes(mark.look)) {
        box(group, mark.look === 'OPEN' ? 'operation pending' : 'operation', from, y - BAR_HEIGHT, to - from, BAR_HEIGHT, 5);
      } else {
        stroke(group, 'pointer', `M${from} ${y - 4}V${row.base}`);
      }
      caption(group, mark, captionLeft(mark, axis), middle, axis.right);
      const gap = row.marks.find(other => other.look === 'GAP' && other.op === mark.op);
      if (gap && captionLeft(mark, axis) > from) drawGap(group, gap, axis, middle);
    }
  }
};

/** @type {(parent: Element, gap: Mark, axis: Axis, y: number) => void} */
const drawGap = (parent, gap, axis, y) => {
  const [from, to] = [axis.x(gap.from), axis.x(gap.to)];
  if (to - from < textWidth(gap.text, 'bold')) return;
  arrow(parent, [[from, y], [to - 3, y]]);
  label(parent, 'bold centred', (from + to) / 2, y - 7, gap.text);
};

/**
 * The frame around the lost or duplicated writes.
 * @type {(parent: Element, mark: Mark, rows: Row[], axis: Axis, width: number) => void}
 */
export const drawFrame = (parent, mark, rows, axis, width) => {
  const heights = rows.flatMap(row => [...row.lifts].filter(([one]) => isAffected(one)).map(([, lift]) => row.floor - lift));
  const top = Math.min(...heights) - 40;
  const [group, from, to] = [groupOf(parent, mark), axis.x(mark.from) - 9, axis.x(mark.to) + 9];
  const fits = to - from > captionWidth(mark) + 14;
  const edge = fits ? top : top + 27;
  box(group, 'frame', from, edge, to - from, Math.max(...heights) + 1 - edge, 7);
  caption(group, mark, within(fits ? from + 7 : from, 0, axis.right - captionWidth(mark)), top + 14, width);
};

/**
 * A period above the rows, in which a result is allowed or forbidden.
 * @type {(parent: Element, mark: Mark, axis: Axis, bottom: number) => void}
 */
export const drawRule = (parent, mark, axis, bottom) => {
  const [group, from] = [groupOf(parent, mark), axis.x(mark.from)];
  const to = mark.look === 'FORBIDDEN' ? axis.right : axis.x(mark.to) - 2;
  box(group, 'ruling', from, 0, to - from, 24, 4);
  const left = from + badge(group, mark, from + 3, 12);
  label(group, 'bold centred', (left + to) / 2, 16, mark.text, to - left - 6);
  if (mark.look === 'FORBIDDEN' && from > axis.left) stroke(group, 'deadline', `M${from} 24V${bottom}`);
};

/**
 * The counts of the final reads, one below the other in a tall panel, and side by side in a wide one.
 * @type {(parent: Element, mark: Mark, left: number, top: number, width: number, height: number) => void}
 */
export const drawTally = (parent, mark, left, top, width, height) => {
  const [heading, ...counts] = mark.text.split('\n');
  const group = groupOf(parent, mark);
  box(group, 'sheet', left, top, width, height, 8);
  caption(group, {...mark, text: heading}, left + 8, top + 18, left + width);
  counts.forEach((count, i) => {
    const [number, meaning] = count.split('\t');
    const offset = i - (counts.length - 1) / 2;
    const [x, y] = width > 2 * height
      ? [left + width / 2 + offset * width / counts.length, top + 54]
      : [left + width / 2, top + height / 2 + 14 + offset * Math.min(56, (height - 40) / counts.length)];
    label(group, 'bold centred huge' + (i === counts.length - 1 ? ' crimson' : ''), x, y, number);
    label(group, 'centred', x, y + 16, meaning);
  });
};
