import {formatCount} from './format.js';
import {LOOKS, WRONG, lookName, lookOf, lowerBound, operations, tally} from './operations.js';
import {box, path} from './svg.js';
/** @import {Axis} from './axis.js' */
/** @import {Series} from './run.js' */

const LAYERS = [...LOOKS, 'received'];
const RECEIVED = LOOKS.length;

/** Counts the requests in view by row, time and reply, and draws them as stacked bars. */
export class RequestBars {
  /** @param {Axis} axis @param {number} rowCount @param {ArrayLike<number>} rowOf the row of each operation */
  constructor(axis, rowCount, rowOf) {
    const {start} = operations;
    const inView = lowerBound(start, axis.to) - lowerBound(start, axis.from);
    // Few requests get wider bars. The bins lie on a fixed grid, so that panning does not reshuffle them.
    const step = axis.secondsPerPixel * (inView / rowCount < axis.width / 2 && axis.width > 600 ? 7 : 5);
    const firstBin = Math.floor(axis.from / step);
    const bins = Math.floor(axis.to / step) - firstBin + 1;
    const counts = new Float64Array(rowCount * bins * LAYERS.length);
    let i = lowerBound(start, firstBin * step);
    for (let bin = 0; bin < bins; bin++) {
      const end = lowerBound(start, (firstBin + bin + 1) * step);
      tally(rowOf, i, end, (row, flags, count) => {
        counts[(row * bins + bin) * LAYERS.length + lookOf(flags)] += count;
      });
      i = end;
    }
    this.axis = axis;
    this.step = step;
    this.firstBin = firstBin;
    this.bins = bins;
    this.counts = counts;
  }

  /** @param {number} row @param {number} bin */
  layers(row, bin) {
    const first = (row * this.bins + bin) * LAYERS.length;
    return this.counts.subarray(first, first + LAYERS.length);
  }

  /** Adds the requests that a node got from a balancer, spread over each step of their counter. @param {number} row @param {Series} series */
  addReceived(row, {step, values}) {
    for (let bin = 0; bin < this.bins; bin++) {
      const from = (this.firstBin + bin) * this.step / step;
      const to = from + this.step / step;
      for (let n = Math.floor(from); n < to; n++) {
        this.layers(row, bin)[RECEIVED] += (values[n] ?? 0) * (Math.min(to, n + 1) - Math.max(from, n));
      }
    }
  }

  /** The count of a full bar. It ignores the highest ones, so that a burst of final reads does not flatten the rest. */
  fullCount() {
    const totals = new Float64Array(this.counts.length / LAYERS.length);
    this.counts.forEach((count, i) => {
      totals[Math.floor(i / LAYERS.length)] += count;
    });
    const sorted = totals.filter(total => total > 0).sort();
    return Math.max(2, sorted[Math.floor(sorted.length * 0.97)] ?? 0);
  }

  /** @param {number} row @param {number} bottom @param {number} height @param {number} fullCount */
  draw(row, bottom, height, fullCount) {
    const outlines = LAYERS.map(() => '');
    for (let bin = 0; bin < this.bins; bin++) {
      const left = this.axis.x((this.firstBin + bin) * this.step);
      const width = Math.max(1, this.axis.x((this.firstBin + bin + 1) * this.step) - left - 1);
      const layers = this.layers(row, bin);
      const scale = height / Math.max(fullCount, layers.reduce((a, b) => a + b));
      let y = bottom;
      layers.forEach((count, layer) => {
        if (count === 0) return;
        const size = Math.max(count * scale, layer === WRONG ? 5 : 1.5);
        y -= size;
        outlines[layer] += box(left, y, width, size);
      });
    }
    return outlines.map((outline, layer) => path(outline, LAYERS[layer]));
  }

  /** The counts of one bar in words. @param {number} row @param {number} time */
  wordsAt(row, time) {
    return [...this.layers(row, Math.floor(time / this.step) - this.firstBin)].map((count, layer) =>
      (count >= 0.5 ? `${formatCount(count)} ${layer === RECEIVED ? 'received' : lookName(layer)}` : ''));
  }
}
