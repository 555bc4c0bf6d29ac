/** @import {Period} from './run.js' */

/** @param {number} value @param {number} min @param {number} max */
export const clamp = (value, min, max) => Math.min(max, Math.max(min, value));

/** Maps a period to the pixels between the rows' names and the right edge. */
export class Axis {
  /** @param {Period} period @param {number} left @param {number} right */
  constructor(period, left, right) {
    this.period = period;
    this.from = period[0];
    this.to = period[1];
    this.left = left;
    this.right = right;
    this.width = right - left;
    this.secondsPerPixel = (this.to - this.from) / this.width;
  }

  /** A time outside the period maps to its edge. @param {number} time */
  x(time) {
    return clamp(this.left + (time - this.from) / this.secondsPerPixel, this.left, this.right);
  }

  /** @param {number} x */
  time(x) {
    return clamp(this.from + (x - this.left) * this.secondsPerPixel, this.from, this.to);
  }

  /** @param {number} time */
  shows(time) {
    return time >= this.from && time <= this.to;
  }

  /** Round times, at least 70 pixels apart. */
  ticks() {
    const least = this.secondsPerPixel * Math.max(70, this.width / 12);
    const power = 10 ** Math.floor(Math.log10(least));
    const step = ([1, 2, 5].find(factor => factor * power >= least) ?? 10) * power;
    const digits = Math.max(0, -Math.floor(Math.log10(step) + 1e-9));
    const ticks = [];
    for (let n = Math.ceil(this.from / step); n * step <= this.to; n++) {
      ticks.push({x: this.x(n * step), label: `${(n * step).toFixed(digits)} s`});
    }
    return ticks;
  }
}
