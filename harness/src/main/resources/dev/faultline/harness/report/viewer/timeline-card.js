// The card around the timeline: its cursor, its legend and its buttons.
import {button, byId, fill, html, swatch} from './dom.js';
import {zoom, zoomToSelection} from './navigation.js';
import {LOOKS, lookName} from './operations.js';
import {run} from './run.js';
import {select, state} from './state.js';
import {Timeline, timelineRows} from './timeline.js';

const LEGEND = {
  received: 'from a balancer',
  'in-effect': 'fault proved',
  leader: 'leader',
  follower: 'follower',
  candidate: 'has no leader',
  silent: 'no answer',
  polled: 'changed between two polls',
  held: 'check true',
  logged: 'logged an error',
  percentile: 'p50, p99',
  timeout: 'timeout',
  'load-end': 'time limit',
};

export const plot = html('div', {
  id: 'plot',
  tabindex: 0,
  role: 'application',
  'aria-label': 'Timeline. Arrow keys move the cursor and choose a node, and Shift selects a range. Press ? for all keys.',
});
const cursor = html('div', {id: 'cursor'});
const readout = html('div', {id: 'readout', role: 'status'});
const legend = html('div', {class: 'chart-legend'});
const zoomButton = button('Zoom to selection', zoomToSelection);

/** The layout of the last drawing. @type {Timeline} */
export let timeline;

/** @param {() => void} showKeys */
export function buildTimelineCard(showKeys) {
  fill(byId('timeline'),
    html('div', {id: 'stack'}, plot, cursor, readout),
    html('div', {class: 'timeline-foot'}, legend, html('div', {class: 'controls'},
      zoomButton,
      button('−', () => zoom(2), {'aria-label': 'Zoom out'}),
      button('+', () => zoom(0.5), {'aria-label': 'Zoom in'}),
      button('Reset', () => select({view: null})),
      button('?', showKeys, {'aria-label': 'Keys'}))));
}

export function drawTimeline() {
  timeline = new Timeline(Math.max(280, plot.clientWidth));
  fill(plot, timeline.draw());
  const entries = [...LOOKS.map((look, n) => [look, lookName(n)]), ...Object.entries(LEGEND)];
  const moreRows = run.rows.length - timelineRows().length;
  fill(legend,
    html('span', {}, 'by send time:'),
    entries.filter(([look]) => plot.querySelector(`.${look}`)).map(([look, label]) => swatch(look, label)),
    run.versions.legend.map(({look, label}) => swatch(look, label)),
    timeline.rows.map(row => row.note && html('span', {}, `${row.name}: ${row.note}`)),
    moreRows > 0 && html('a', {href: '#metrics-pane'}, `${moreRows} more under Metrics`));
  zoomButton.disabled = !state.range;
  showCursor(state.t);
}

/** @param {number | null} time */
export function showCursor(time) {
  const {axis, rowsTop} = timeline;
  const visible = time !== null && axis.shows(time);
  cursor.hidden = !visible;
  fill(readout, visible && timeline.wordsAt(time).join('\n'));
  if (!visible) return;
  const x = axis.x(time);
  const width = readout.offsetWidth;
  cursor.style.left = `${x}px`;
  readout.style.top = `${rowsTop}px`;
  readout.style.left = `${Math.max(0, x + width + 14 > axis.right ? x - width - 14 : x + 14)}px`;
}
