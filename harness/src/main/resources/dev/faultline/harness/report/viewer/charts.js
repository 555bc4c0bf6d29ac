// The charts of the Metrics tab. They use the timeline's axis, so a moment is at the same place in all of them.
import {drawBars, labelsNear} from './bars.js';
import {fill, html, swatch} from './dom.js';
import {drawFaultBands} from './fault-row.js';
import {formatTime, formatValue, joinParts} from './format.js';
import {operations} from './operations.js';
import {RequestBars} from './request-bars.js';
import {nodeName, run} from './run.js';
import {state} from './state.js';
import {drawing, line, path, tenths, text} from './svg.js';
import {showCursor} from './timeline-card.js';
import {drawRange, isTall} from './timeline.js';
/** @import {Axis} from './axis.js' */
/** @import {BarRow, Chart, Series} from './run.js' */

const CHART_HEIGHT = 44;
const SERIES_COLOURS = 6;

/**
 * A chart with a caption, which shows the values under the pointer or at the timeline's cursor.
 * @param {Axis} axis
 * @param {{name: string, caption: unknown, height: number, shapes: unknown, wordsAt: (time: number) => string[]}} chart
 */
function chartFigure(axis, {name, caption, height, shapes, wordsAt}) {
  const values = html('span', {class: 'values'});
  /** @param {number | null} time */
  const showValues = time => fill(values, time !== null && axis.shows(time) && joinParts(`${formatTime(time)} s`, wordsAt(time)));
  const picture = drawing(axis.right, height + 2, name,
    drawFaultBands(axis, 0, height), line(axis.left, height + 0.5, axis.right, height + 0.5, 'edge'), shapes, drawRange(axis, 0, height));
  /** @param {number | null} time */
  const point = time => {
    showValues(time);
    showCursor(time);
  };
  picture.addEventListener('pointermove', event => point(axis.time(event.clientX - picture.getBoundingClientRect().left)));
  picture.addEventListener('pointerleave', () => point(state.t));
  showValues(state.t);
  return html('figure', {}, html('figcaption', {class: 'chart-legend'}, html('b', {}, name), caption, values), picture);
}

/** @param {Axis} axis @param {number} low @param {number} high */
const scaleLabels = (axis, low, high) =>
  [high > low && text(axis.left - 6, 9, formatValue(high), 'end tiny'), text(axis.left - 6, CHART_HEIGHT, formatValue(low), 'end tiny')];

/** The throughput of each kind of operation, on all nodes. @param {Axis} axis */
export function throughputCharts(axis) {
  const requests = new RequestBars(axis, run.operations.functions.length, operations.function);
  const fullCount = requests.fullCount();
  return run.operations.functions.map((name, row) => chartFigure(axis, {
    name: `${name}, op/s`,
    caption: state.node !== null && 'on all nodes',
    height: CHART_HEIGHT,
    shapes: [requests.draw(row, CHART_HEIGHT, CHART_HEIGHT - 2, fullCount), scaleLabels(axis, 0, fullCount / requests.step)],
    wordsAt: time => requests.wordsAt(row, time),
  }));
}

/** @param {Axis} axis @param {BarRow} row */
export function barChart(axis, row) {
  const height = isTall(row) ? 132 : 12;
  const shapes = drawBars(axis, row.bars, 0, height);
  return chartFigure(axis, {name: row.name, caption: row.note, height, shapes, wordsAt: time => labelsNear(axis, row, time)});
}

/** @param {Series} series */
const pointsOf = ({step, values}) => values.flatMap((value, n) => (value === null ? [] : {time: (n + 0.5) * step, value}));

/** A line breaks where samples are missing, and a missing value is never drawn as zero. @param {Axis} axis @param {Chart} chart */
export function lineChart(axis, chart) {
  const lines = chart.series.map((series, n) => {
    const gap = Math.max(chart.gap, series.step * 1.5);
    const faded = chart.byNode && state.node !== null && state.node !== series.name;
    return {
      name: chart.byNode ? nodeName(series.name) : series.name,
      look: `series c${n % SERIES_COLOURS}${n < SERIES_COLOURS ? '' : ' dashed'}${faded ? ' faded' : ''}`,
      points: pointsOf(series).filter(({time}) => time >= axis.from - gap / 2 && time <= axis.to + gap / 2),
      gap,
    };
  });
  const all = lines.flatMap(({points}) => points.map(point => point.value));
  const low = Math.min(0, ...all);
  const high = Math.max(0, ...all);
  /** @param {number} value */
  const y = value => tenths(CHART_HEIGHT - (CHART_HEIGHT - 2) * (value - low) / (high - low || 1));
  const shapes = lines.map(({points, look, gap}) => path(points.map(({time, value}, n) => {
    const joined = n > 0 && time - points[n - 1].time <= gap && axis.x(time) > axis.x(points[n - 1].time);
    return `${joined ? 'L' : 'M'}${tenths(axis.x(time))} ${y(value)}${axis.shows(time) ? 'h0' : ''}`;
  }).join(''), look));
  return chartFigure(axis, {
    name: chart.unit ? `${chart.name}, ${chart.unit}` : chart.name,
    caption: [lines.map(({name, look}) => name && swatch(look, name)), html('span', {}, chart.note)],
    height: all.length > 0 ? CHART_HEIGHT : 0,
    shapes: all.length > 0 && [shapes, scaleLabels(axis, low, high)],
    wordsAt: time => lines.map(({name, points, gap}) => {
      const [nearest] = points.toSorted((a, b) => Math.abs(a.time - time) - Math.abs(b.time - time));
      return nearest && Math.abs(nearest.time - time) <= gap / 2 ? `${name} ${formatValue(nearest.value)}` : '';
    }),
  });
}
