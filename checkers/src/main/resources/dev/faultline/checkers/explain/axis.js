// Maps times to horizontal positions, either to scale or so that every event has room.
import {BADGE, textWidth, within} from './shapes.js';

/** @typedef {import('./shapes.js').Mark} Mark */
/** @typedef {{left: number, right: number, x: (time: number) => number, ticks: number[]}} Axis */

const EVENT_GAP = 26;
const INSET = 14;

/** @type {(mark: Mark) => number} */
export const captionWidth = mark => Math.min(280, textWidth(mark.text, 'bold large')) + (mark.step ? BADGE : 0);

/** @type {(from: number, to: number, left: number, right: number) => Axis} */
export const linearAxis = (from, to, left, right) => {
  const span = Math.max(1, to - from);
  const rough = Math.max(1, span * 80 / (right - left));
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = power * ([1, 2, 5].find(factor => factor * power >= rough) ?? 10);
  const first = Math.ceil(from / step);
  const ticks = Array.from({length: Math.floor(to / step) - first + 1}, (_, i) => (first + i) * step);
  return {left, right, ticks, x: time => within(left + (time - from) / span * (right - left), left, right)};
};

/**
 * Keeps only the order of these marks' ends, and makes each mark as wide as its label needs.
 * @type {(marks: Mark[], left: number, right: number) => Axis}
 */
export const orderedAxis = (marks, left, right) => {
  const ticks = [...new Set(marks.flatMap(mark => [mark.from, mark.to]))].sort((a, b) => a - b);
  const places = [0];
  for (let i = 1; i < ticks.length; i++) {
    const ending = marks.filter(mark => mark.to === ticks[i] && mark.from < mark.to);
    const needed = ending.map(mark => places[ticks.indexOf(mark.from)] + captionWidth(mark) + 20);
    places.push(Math.max(places[i - 1] + EVENT_GAP, ...needed));
  }
  const factor = (right - left - 2 * INSET) / Math.max(1, places[places.length - 1]);
  /** @param {number} time */
  const x = time => {
    const next = ticks.findIndex(tick => tick >= time);
    if (next < 0) return right;
    if (next === 0) return time < ticks[0] ? left : left + INSET;
    const share = (time - ticks[next - 1]) / (ticks[next] - ticks[next - 1]);
    return left + INSET + factor * (places[next - 1] + share * (places[next] - places[next - 1]));
  };
  return {left, right, ticks, x};
};

/**
 * @param {number} time nanoseconds, or the rank of an event if the history is not timed
 * @param {boolean} timed
 */
export function timeText(time, timed) {
  if (!timed) return 'event ' + time;
  return time > 0 && time < 5e5 ? time + ' ns' : Number((time / 1e9).toFixed(3)) + ' s';
}
