import {clamp} from './axis.js';
import {formatDuration} from './format.js';
import {LOOKS, lookOf, lowerBound, operations, tally} from './operations.js';
import {run} from './run.js';
import {box, line, path, tenths, text} from './svg.js';
/** @import {Axis} from './axis.js' */

export const LATENCY_HEIGHT = 50;
const DOT = 2;
const DOT_ROWS = LATENCY_HEIGHT / DOT;

/** Latencies are counted in levels on a logarithmic scale, which starts at 0.1 ms. */
const FASTEST = 1e-4;
const LEVELS = 160;
const LEVELS_PER_DECADE = 20;

/** A percentile is taken over this many pixels. */
const PERCENTILE_WIDTH = 24;

/** @param {number} seconds */
const levelOf = seconds => clamp(Math.round(Math.log10(seconds / FASTEST) * LEVELS_PER_DECADE), 0, LEVELS - 1);

/** @type {WeakMap<Float64Array, {levels: Uint8Array, highest: number}>} */
const knownLevels = new WeakMap();

/** The level of each operation. A million logarithms take too long to repeat them for every zoom. */
function latencyLevels() {
  const {took} = operations;
  const known = knownLevels.get(took);
  if (known) return known;
  const levels = new Uint8Array(took.length);
  let highest = levelOf(Math.max(1, run.timeout));
  for (let i = 0; i < took.length; i++) {
    levels[i] = levelOf(took[i]);
    if (levels[i] > highest) highest = levels[i];
  }
  knownLevels.set(took, {levels, highest});
  return {levels, highest};
}

/** The latency of each operation in view as a dot, with the percentiles of the successful ones as lines. */
export class LatencyRow {
  /** @param {Axis} axis @param {number} top */
  constructor(axis, top) {
    const {start} = operations;
    const {levels, highest} = latencyLevels();
    this.axis = axis;
    this.top = top;
    this.topLevel = highest + 6;
    this.columns = Math.floor(axis.width / DOT) + 1;
    const dotRow = Uint8Array.from({length: LEVELS}, (_, level) => clamp((this.y(level) - top) / DOT, 0, DOT_ROWS - 1));
    this.dots = new Uint32Array(this.columns * DOT_ROWS * LOOKS.length);
    this.histograms = Array.from({length: Math.floor(axis.width / PERCENTILE_WIDTH) + 1}, () => new Uint32Array(LEVELS));
    let i = lowerBound(start, axis.from);
    for (let column = 0; column < this.columns; column++) {
      const histogram = this.histograms[Math.floor(column * DOT / PERCENTILE_WIDTH)];
      const end = lowerBound(start, axis.from + (column + 1) * DOT * axis.secondsPerPixel);
      tally(levels, i, end, (level, flags, count) => {
        this.dots[(column * DOT_ROWS + dotRow[level]) * LOOKS.length + lookOf(flags)] += count;
        if ((flags & 3) === 0) histogram[level] += count;
      });
      i = end;
    }
  }

  /** @param {number} level */
  y(level) {
    return this.top + LATENCY_HEIGHT * (1 - level / this.topLevel);
  }

  /** @param {number} seconds */
  yOf(seconds) {
    return this.y(levelOf(seconds));
  }

  draw() {
    const {left, right} = this.axis;
    /** @param {number} seconds @param {string} label */
    const guide = (seconds, label) =>
      [line(left, this.yOf(seconds), right, this.yOf(seconds), 'rule'), text(left - 6, this.yOf(seconds) + 3, label, 'end tiny')];
    return [
      line(0, this.top - 2.5, right, this.top - 2.5, 'edge'), text(0, this.top + 28, 'latency'),
      guide(0.001, '1 ms'), guide(1, '1 s'),
      run.timeout > 0 && line(left, this.yOf(run.timeout), right, this.yOf(run.timeout), 'timeout'),
      LOOKS.map((look, n) => path(this.dotOutline(n), look)),
      path(this.percentileOutline(0.5), 'percentile'), path(this.percentileOutline(0.99), 'percentile'),
    ];
  }

  /** Adjacent dots become one box. Failures are thinner among successes, so that they hide nothing. @param {number} look */
  dotOutline(look) {
    let outline = '';
    for (let row = 0; row < DOT_ROWS; row++) {
      let first = 0;
      let size = 0;
      for (let column = 0; column <= this.columns; column++) {
        const next = column < this.columns ? this.dotSize((column * DOT_ROWS + row) * LOOKS.length, look) : 0;
        if (next === size) continue;
        if (size) outline += box(this.axis.left + first * DOT, this.top + row * DOT, (column - first) * DOT, size);
        first = column;
        size = next;
      }
    }
    return outline;
  }

  /** @param {number} cell @param {number} look */
  dotSize(cell, look) {
    if (this.dots[cell + look] === 0) return 0;
    if (LOOKS[look] === 'wrong') return DOT + 1;
    return this.dots[cell] > this.dots[cell + look] ? DOT / 4 : DOT;
  }

  /** @param {number} share */
  percentileOutline(share) {
    const levels = this.histograms.map(histogram => percentileLevel(histogram, share));
    return levels.map((level, n) => {
      const x = Math.min(this.axis.right, this.axis.left + (n + 0.5) * PERCENTILE_WIDTH);
      return level < 0 ? '' : `${levels[n - 1] >= 0 ? 'L' : 'M'}${x} ${tenths(this.y(level))}`;
    }).join('');
  }

  /** @param {number} time */
  wordsAt(time) {
    const histogram = this.histograms[Math.floor((this.axis.x(time) - this.axis.left) / PERCENTILE_WIDTH)];
    return [50, 99].map(percent => {
      const level = percentileLevel(histogram, percent / 100);
      return level < 0 ? '' : `p${percent} ≈ ${formatDuration(FASTEST * 10 ** (level / LEVELS_PER_DECADE))}`;
    });
  }
}

/** Returns -1 for an empty histogram. @param {Uint32Array} histogram @param {number} share */
function percentileLevel(histogram, share) {
  const total = histogram.reduce((a, b) => a + b);
  let seen = 0;
  return total === 0 ? -1 : histogram.findIndex(count => (seen += count) >= total * share);
}
