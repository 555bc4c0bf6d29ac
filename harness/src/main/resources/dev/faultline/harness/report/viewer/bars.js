// Draws periods as bars: roles, the effects of faults, checks, alerts, events and shards.
import {overlaps} from './run.js';
import {fitted, line, rect, shape, text, textWidth} from './svg.js';
/** @import {Axis} from './axis.js' */
/** @import {Bar, BarRow} from './run.js' */

const LINE_LOOKS = ['follower', 'candidate', 'silent'];

/** @param {Axis} axis @param {Bar[]} bars @param {number} top @param {number} height */
export function drawBars(axis, bars, top, height) {
  return bars.filter(bar => overlaps(bar, axis.period)).map(bar => {
    const left = Math.min(axis.x(bar.from), axis.right - 3);
    const width = Math.max(bar.from === bar.to ? 3 : 1, axis.x(bar.to) - left);
    const y = top + height * (bar.top ?? 0);
    const size = top + height * (1 - (bar.bottom ?? 0)) - y;
    if (LINE_LOOKS.includes(bar.look)) return line(left, y + size / 2, left + width, y + size / 2, bar.look);
    const words = textWidth(bar.label) < width - 4 ? bar.label : bar.label.split(',')[0];
    const label = size < 9 || bar.look === 'polled' ? '' : fitted(words, width - 4);
    return [rect(left, y, width, size, bar.look, {rx: 2}), text(left + 5, y + size / 2 + 3.5, label, 'tiny')];
  });
}

/** A row's name. A long one keeps its end, because the names of replicas differ only there. @param {string} name @param {number} width */
export function shortName(name, width) {
  const letters = Math.floor(name.length * width / textWidth(name));
  return letters >= name.length ? name : `${name.slice(0, Math.max(1, letters - 4))}…${name.slice(-2)}`;
}

/** @param {Axis} axis @param {BarRow} row @param {number} top @param {number} height */
export const drawBarRow = (axis, row, top, height) => shape('g', {},
  text(0, top + 10, fitted(row.name, axis.left - 2) || shortName(row.name, axis.left)),
  drawBars(axis, row.bars, top, height));

/** The labels of the bars within a few pixels of a time. @param {Axis} axis @param {BarRow} row @param {number} time */
export function labelsNear(axis, row, time) {
  const reach = 4 * axis.secondsPerPixel;
  const labels = row.bars.filter(bar => overlaps(bar, [time - reach, time + reach])).map(bar => bar.label);
  return [...new Set(labels)].slice(-12);
}
