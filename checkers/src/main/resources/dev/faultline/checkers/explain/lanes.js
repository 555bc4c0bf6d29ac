// Lays out a picture with a time axis and a row for each node.
import {captionWidth, linearAxis, orderedAxis, timeText} from './axis.js';
import {drawAxis, drawFault, drawFaultLabels, drawRow} from './backdrop.js';
import {PANEL_GAP, drawFrame, drawMarks, drawRule, drawTally} from './marks.js';
import {BAR_LOOKS, RESULT_LOOKS, placeRows} from './rows.js';
import {label, shape, textWidth, within} from './shapes.js';

/** @typedef {import('./shapes.js').Mark} Mark */
/**
 * @typedef {object} Lanes
 * @property {boolean} toScale
 * @property {boolean} timed
 * @property {import('./rows.js').RowData[]} rows
 * @property {import('./backdrop.js').Fault[]} faults
 * @property {Mark[]} marks
 * @property {Record<string, string>} legend
 */

const AXIS_HEIGHT = 22;
const TALLY_WIDTH = 140;
const TALLY_HEIGHT = 82;

/**
 * A replica that returned the same result several times shows it once.
 * @type {(mark: Mark, index: number, all: Mark[]) => boolean}
 */
const isNoRepetition = (mark, index, all) => !RESULT_LOOKS.includes(mark.look)
  || all.findIndex(other => other.look === mark.look && other.row === mark.row && other.text === mark.text) === index;

/**
 * The marks that need room on an axis that is not to scale. A fault may last far longer than the picture.
 * @type {(marks: Mark[], end: number) => Mark[]}
 */
const eventsOf = (marks, end) => marks.flatMap(mark => {
  if (mark.look === 'FAULT') return [{...mark, to: mark.to < end ? mark.to : mark.from}];
  if (RESULT_LOOKS.includes(mark.look)) return [{...mark, from: end, to: end}];
  return [...BAR_LOOKS, 'GAP'].includes(mark.look) ? [mark] : [];
});

/**
 * Draws the picture, and returns its height.
 * @type {(svg: Element, lanes: Lanes, range: {from: number, to: number}, steps: Mark[], width: number, height: number) => number}
 */
export const drawLanes = (svg, lanes, range, steps, width, height) => {
  const marks = [...steps, ...lanes.marks].filter(isNoRepetition);
  const tally = marks.find(mark => mark.look === 'TALLY');
  const results = marks.filter(mark => RESULT_LOOKS.includes(mark.look));
  const rules = marks.filter(mark => mark.look === 'ALLOWED' || mark.look === 'FORBIDDEN');
  const tallyWidth = tally && width > 560 ? TALLY_WIDTH : 0;
  const panel = results.length ? within(Math.max(...results.map(captionWidth)) + 16, 110, width * 0.45) : tallyWidth;
  const left = Math.min(width / 4, Math.max(20, ...lanes.rows.map(row => textWidth(row.name, 'bold large'))) + 14);
  const right = width - 1 - (panel ? panel + PANEL_GAP : 4);
  const axis = lanes.toScale ? linearAxis(range.from, range.to, left, right) : orderedAxis(eventsOf(marks, range.to), left, right);

  const [back, front] = [shape(svg, 'g', {}), shape(svg, 'g', {})];
  const top = rules.length ? 28 : 0;
  const cutOff = lanes.faults.map(fault => fault.cutOff).filter(side => side.length).pop() ?? [];
  const bySide = [...lanes.rows].sort((a, b) => Number(cutOff.includes(b.name)) - Number(cutOff.includes(a.name)));
  const rows = placeRows(bySide, marks, axis, top + drawFaultLabels(front, lanes.faults, marks, axis, top), height - AXIS_HEIGHT - 6);
  const bottom = Math.max(tallyWidth ? 170 : top, ...rows.map(row => row.base + 12));

  for (const fault of lanes.faults) drawFault(back, fault, rows, axis, top, bottom);
  for (const mark of marks.filter(one => one.look === 'GROUP')) drawFrame(back, mark, rows, axis, width);
  for (const rule of rules) drawRule(back, rule, axis, bottom);
  for (const row of rows) {
    drawRow(back, row, lanes.faults, axis);
    drawMarks(front, row, axis, width);
  }
  drawAxis(back, axis, bottom, lanes.timed);
  if (results.length) label(back, 'centred', width - panel / 2, bottom + 16, 'final reads');
  if (tally && !tallyWidth) {
    drawTally(front, tally, 1, bottom + AXIS_HEIGHT + 4, width - 2, TALLY_HEIGHT);
    return bottom + AXIS_HEIGHT + TALLY_HEIGHT + 6;
  }
  if (tally) {
    drawTally(front, tally, right + PANEL_GAP, 1, panel, bottom - 1);
    if (tally.op >= 0) label(back, 'centred', width - panel / 2, bottom + 16, timeText(tally.to, lanes.timed));
  }
  return bottom + AXIS_HEIGHT;
};
