// Decides how high each row is, and stacks the marks in it that would overlap.
import {captionWidth} from './axis.js';
import {within} from './shapes.js';

/** @typedef {import('./shapes.js').Mark} Mark */
/** @typedef {import('./axis.js').Axis} Axis */
/** @typedef {{kind: string, text: string, earliest: number, from: number, to: number}} Role */
/** @typedef {{name: string, roles: Role[]}} RowData */
/**
 * A row. Its marks stand on `floor`, and its roles lie on `base`, below that.
 * @typedef {RowData & {marks: Mark[], lifts: Map<Mark, number>, floor: number, base: number}} Row
 */

export const POINT_LOOKS = ['DOT', 'HOLLOW', 'CROSS', 'TWICE'];
export const BAR_LOOKS = ['BAR', 'OPEN', 'WRONG'];
export const RESULT_LOOKS = ['RESULT', 'ODD_RESULT'];
export const BAR_HEIGHT = 26;
const BASE_HEIGHT = 18;

/**
 * Where a mark's caption begins: inside its bar if it fits, and otherwise beside it.
 * @type {(mark: Mark, axis: Axis) => number}
 */
export const captionLeft = (mark, axis) => {
  const [from, to, width] = [axis.x(mark.from), axis.x(mark.to), captionWidth(mark)];
  if (!BAR_LOOKS.includes(mark.look)) return within(from - 10, axis.left, axis.right - width);
  if (to - from >= width + 10) return from + 5;
  if (to + 5 + width <= axis.right) return to + 5;
  return from - 5 - width >= axis.left ? from - 5 - width : within(from + 5, axis.left, axis.right - width);
};

/**
 * Gives each extent the lowest level on which it is free. If there are too few levels, it reuses the least crowded.
 * @type {(extents: number[][], most: number) => number[]}
 */
export const levelsOf = (extents, most) => {
  /** @type {number[]} */
  const ends = [];
  const levels = extents.map(() => 0);
  for (const i of [...extents.keys()].sort((a, b) => extents[a][0] - extents[b][0])) {
    const free = ends.findIndex(end => end <= extents[i][0]);
    levels[i] = free >= 0 ? free : ends.length < most ? ends.length : ends.indexOf(Math.min(...ends));
    ends[levels[i]] = extents[i][1];
  }
  return levels;
};

/**
 * How far above the floor each mark of a row stands, and the height of them all.
 * @type {(marks: Mark[], axis: Axis, framed: boolean) => {lifts: Map<Mark, number>, height: number}}
 */
const stack = (marks, axis, framed) => {
  const lifts = new Map();
  let height = 0;
  /** @type {(looks: string[], size: number, most: number, extent: (mark: Mark) => number[]) => void} */
  const tier = (looks, size, most, extent) => {
    const members = marks.filter(mark => looks.includes(mark.look));
    const levels = levelsOf(members.map(extent), most);
    members.forEach((mark, i) => lifts.set(mark, height + levels[i] * size));
    height += (Math.max(-1, ...levels) + 1) * size;
  };
  for (const looks of [['DOT', 'HOLLOW'], ['CROSS', 'TWICE']]) {
    tier(looks, 9, 3, mark => [axis.x(mark.look === 'TWICE' ? mark.from : mark.to) - 4, axis.x(mark.to) + 4]);
  }
  tier(['CONTEXT'], 7, 4, mark => [axis.x(mark.from), axis.x(mark.to) + 3]);
  if (framed) height += 34;
  tier([...BAR_LOOKS, 'PIN', 'ALARM'], BAR_HEIGHT + 3, Infinity, mark => {
    const left = captionLeft(mark, axis);
    return [Math.min(left, axis.x(mark.from)), Math.max(left + captionWidth(mark), axis.x(mark.to))];
  });
  const results = marks.filter(mark => RESULT_LOOKS.includes(mark.look));
  results.forEach((mark, i) => lifts.set(mark, i * (BAR_HEIGHT + 3)));
  return {lifts, height: Math.max(height, results.length * (BAR_HEIGHT + 3))};
};

/**
 * Places the rows from `top` down. They share the room to `bottom`, and pass it only if they must.
 * @type {(data: RowData[], marks: Mark[], axis: Axis, top: number, bottom: number) => Row[]}
 */
export const placeRows = (data, marks, axis, top, bottom) => {
  const own = data.map(row => marks.filter(mark => mark.row === row.name));
  const framed = marks.some(mark => mark.look === 'GROUP') ? own.findIndex(some => some.some(isAffected)) : -1;
  const stacks = own.map((some, i) => stack(some, axis, i === framed));
  const needed = stacks.reduce((sum, one) => sum + one.height + BASE_HEIGHT, 0);
  const spare = within((bottom - top - needed) / data.length, 2, 70);
  let y = top;
  return data.map((row, i) => {
    y += stacks[i].height + spare + BASE_HEIGHT;
    const floor = y - BASE_HEIGHT - spare / 3;
    return {...row, marks: own[i], lifts: stacks[i].lifts, floor, base: floor + 11};
  });
};

/** @type {(mark: Mark) => boolean} */
export const isAffected = mark => mark.look === 'CROSS' || mark.look === 'TWICE';
