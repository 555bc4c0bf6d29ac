import {Axis, clamp} from './axis.js';
import {drawBarRow, labelsNear} from './bars.js';
import {FAULT_LINE_HEIGHT, drawFaultBands, drawFaultLabels, faultLines} from './fault-row.js';
import {formatDuration, formatTime, joinParts} from './format.js';
import {LATENCY_HEIGHT, LatencyRow} from './latency-row.js';
import {currentView} from './navigation.js';
import {NodeRows} from './node-rows.js';
import {operations, periodOf, positionOf} from './operations.js';
import {overlaps, run} from './run.js';
import {state} from './state.js';
import {drawing, fitted, line, path, rect, shape, text, textWidth} from './svg.js';
/** @import {BarRow} from './run.js' */

export const AXIS_TOP = 20;
const FAULTS_TOP = 42;
const BAR_ROW_HEIGHT = 18;
const BAR_ROWS_MAX = 4;

/** Whether a row's bars lie above each other, as in the shard map. @param {BarRow} row */
export const isTall = row => row.bars.some(bar => bar.top !== undefined);

/** The rows that fit into the timeline. The Metrics tab has the others. */
export const timelineRows = () => run.rows.filter(row => !isTall(row) && row.bars.length > 0).slice(0, BAR_ROWS_MAX);

/** Frames the selected period and dims the rest. @param {Axis} axis @param {number} top @param {number} height */
export function drawRange(axis, top, height) {
  if (!state.range) return null;
  const [left, right] = state.range.map(time => axis.x(time));
  return [
    rect(axis.left, top, left - axis.left, height, 'veil'),
    rect(right, top, axis.right - right, height, 'veil'),
    rect(left, top, right - left, height, 'chosen', {rx: 2}),
  ];
}

/** Lays out and draws the timeline for the current state. */
export class Timeline {
  /** @param {number} width */
  constructor(width) {
    this.rows = [...run.versions.rows, ...timelineRows()];
    const names = [...run.nodes, ...this.rows].map(row => textWidth(row.name) * 1.15 + 10);
    const left = Math.round(clamp(Math.max(...names), width < 640 ? 64 : 84, Math.max(64, width / 8)));
    this.axis = new Axis(currentView(), left, width);
    this.overview = new Axis([0, run.end], left, width);
    this.rowsTop = FAULTS_TOP + new Set(faultLines()).size * FAULT_LINE_HEIGHT + 5;
    this.nodes = new NodeRows(this.axis, this.rowsTop + this.rows.length * BAR_ROW_HEIGHT);
    this.latency = new LatencyRow(this.axis, this.nodes.bottom + 4);
    this.bottom = this.latency.top + LATENCY_HEIGHT;
  }

  draw() {
    const {axis, bottom} = this;
    const flags = this.flags();
    const loadEnd = axis.x(run.loadEnd);
    return drawing(axis.right, bottom + 12, 'Faults, requests and roles by node, and latency, over time',
      this.drawOverview(),
      drawFaultBands(axis, FAULTS_TOP + 10, bottom),
      this.drawTicks(flags),
      axis.shows(run.loadEnd) && run.loadEnd < run.end && line(loadEnd, FAULTS_TOP, loadEnd, bottom, 'load-end'),
      this.rows.map((row, n) => drawBarRow(axis, row, this.rowsTop + n * BAR_ROW_HEIGHT, 12)),
      this.nodes.draw(),
      this.latency.draw(),
      run.markers.filter(({at}) => axis.shows(at)).map(({at}) => line(axis.x(at), AXIS_TOP + 16, axis.x(at), bottom, 'alarm')),
      run.faults.length > 0 && text(0, FAULTS_TOP + 14, 'faults'),
      drawFaultLabels(axis, FAULTS_TOP),
      flags.map(({left, width, label, number}, n) => [
        rect(left, AXIS_TOP, width, 18, n ? 'other-flag' : 'wrong', {rx: 4, 'data-violation': number}),
        text(left + width / 2, AXIS_TOP + 13, label, 'middle bold'),
      ]),
      drawRange(axis, this.rowsTop - 4, bottom - this.rowsTop + 4),
      state.range?.filter(time => axis.shows(time))
        .map(time => rect(axis.x(time) - 2.5, (this.rowsTop + bottom) / 2 - 10, 5, 20, 'grip', {rx: 2.5})),
      this.drawPictureBracket(),
      this.drawSelectedOperation());
  }

  /** The whole run, with a frame around the part in view. */
  drawOverview() {
    const {overview, axis} = this;
    /** @type {(span: {from: number, to: number}, top: number, look: string) => SVGElement} */
    const strip = ({from, to}, top, look) =>
      rect(overview.x(from), top, Math.max(3, overview.x(to) - overview.x(from)), 14 - 2 * top, look, {rx: 2});
    const idle = `the run ended at ${run.end.toFixed(0)} s`;
    const missing = 'this page lacks the earlier operations';
    return [
      text(0, 11, 'whole run'),
      strip(overview, 3, 'track'),
      run.faults.map(fault => strip(fault, 3.5, 'fault')),
      run.markers.filter(({at}) => at >= 0).map(({at}) => strip({from: at, to: at}, 3, 'wrong')),
      strip(axis, 1, 'pen'),
      !state.view && text(overview.right - 6, 10.5, fitted(idle, overview.right - overview.x(axis.to)), 'end tiny'),
      text(overview.left + 6, 10.5, fitted(missing, overview.x(run.start) - overview.left), 'tiny halo'),
    ];
  }

  /** The labels of the violations in view. The chosen one comes first, and hides those that it would touch. */
  flags() {
    /** @type {{left: number, width: number, label: string, number: number}[]} */
    const flags = [];
    for (const number of new Set([state.violation ?? 0, ...run.markers.keys()])) {
      const marker = run.markers[number];
      if (!marker || !this.axis.shows(marker.at)) continue;
      const label = fitted(`✕ ${marker.label}`, this.axis.width - 16);
      const width = textWidth(label) + 16;
      const left = clamp(this.axis.x(marker.at) - 1, this.axis.left, this.axis.right - width);
      if (flags.every(flag => left > flag.left + flag.width || flag.left > left + width)) flags.push({left, width, label, number});
    }
    return flags;
  }

  /** @param {{left: number, width: number}[]} flags */
  drawTicks(flags) {
    return this.axis.ticks().map(({x, label}) => {
      const half = textWidth(label) / 2;
      const middle = clamp(x, this.axis.left + half, this.axis.right - half);
      const free = flags.every(flag => middle + half + 4 < flag.left || middle - half - 4 > flag.left + flag.width);
      return [line(x, FAULTS_TOP - 3, x, this.bottom, 'rule'), free && text(middle, AXIS_TOP + 13, label, 'middle')];
    });
  }

  /** Marks the period that the picture in the Why tab enlarges. */
  drawPictureBracket() {
    const marker = run.markers[state.violation ?? 0];
    if (state.tab !== 'why' || !marker || marker.at < 0 || !overlaps(marker, this.axis.period)) return null;
    const left = this.axis.x(marker.from) - 1;
    const right = this.axis.x(marker.to) + 1;
    const before = right > this.axis.right - 90;
    return [
      path(`M${left} ${this.bottom + 2}v5H${right}v-5`, 'pen'),
      text(before ? left - 6 : right + 6, this.bottom + 10, 'shown below', before ? 'tiny end' : 'tiny'),
    ];
  }

  drawSelectedOperation() {
    const position = positionOf(state.op);
    if (position < 0 || !overlaps(this.axis, periodOf(position))) return null;
    const [left, right] = periodOf(position).map(time => this.axis.x(time));
    const top = this.nodes.top + operations.node[position] * this.nodes.rowHeight;
    return [
      rect(left - 3, top - 2, right - left + 6, this.nodes.barHeight + 4, 'chosen', {rx: 3}),
      shape('circle', {cx: left, cy: this.latency.yOf(operations.took[position]), r: 4.5, class: 'chosen'}),
    ];
  }

  /** What all rows show at one time, as lines of text. @param {number} time */
  wordsAt(time) {
    const faults = run.faults.filter(fault => overlaps(fault, [time, time])).map(({name, summary, proved}) =>
      `${name} ${summary}${proved && proved[0] <= time && time <= proved[1] ? '' : ' (no proof for this moment)'}`);
    return [
      `${formatTime(time)} s, in a bar of ${formatDuration(this.nodes.requests.step)}`,
      ...faults,
      ...this.rows.flatMap(row => labelsNear(this.axis, row, time).map(label => `${row.name}: ${label}`)),
      ...this.nodes.wordsAt(time),
      joinParts(this.latency.wordsAt(time)),
    ].filter(Boolean);
  }
}
