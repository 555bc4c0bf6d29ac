// Creates SVG elements. Text only ever becomes a text node, and every colour comes from a class.

/** @typedef {{look: string, row: string, from: number, to: number, text: string, op: number, step?: number}} Mark */

export const BADGE = 26;
const WRONG_LOOKS = ['CROSS', 'TWICE', 'WRONG', 'GROUP', 'ALARM', 'FORBIDDEN', 'ODD_RESULT'];
const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));
const fontFamily = getComputedStyle(document.body).fontFamily;

/** @type {(mark: Mark) => boolean} */
export const isWrong = mark => WRONG_LOOKS.includes(mark.look);

/** @type {(value: number, least: number, most: number) => number} */
export const within = (value, least, most) => Math.max(least, Math.min(most, value));

/** @type {(parent: Element, tag: string, attributes: Record<string, string | number>) => SVGElement} */
export const shape = (parent, tag, attributes) => {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  return parent.appendChild(element);
};

/** @type {(parent: Element, kind: string, x: number, y: number, width: number, height: number, rx?: number) => SVGElement} */
export const box = (parent, kind, x, y, width, height, rx = 0) =>
  shape(parent, 'rect', {class: kind, x, y, width: Math.max(2, width), height, rx});

/** @type {(parent: Element, kind: string, d: string) => SVGElement} */
export const stroke = (parent, kind, d) => shape(parent, 'path', {class: kind, d});

/**
 * The width of a label with these classes. The sizes are those of pictures.css.
 * @type {(text: string, kind?: string) => number}
 */
export const textWidth = (text, kind = '') => {
  const size = kind.includes('large') ? 13 : 11;
  ruler.font = `${kind.includes('bold') ? 600 : 400} ${size}px ${kind.includes('code') ? 'monospace' : fontFamily}`;
  return Math.ceil(ruler.measureText(text).width);
};

/**
 * Writes text, truncated to the room that it has.
 * @type {(parent: Element, kind: string, x: number, y: number, text: string, room?: number) => void}
 */
export const label = (parent, kind, x, y, text, room = Infinity) => {
  let shown = text;
  for (let length = Math.min(text.length - 1, 200); shown && textWidth(shown, kind) > room; length--) {
    shown = length > 1 ? text.slice(0, length) + '…' : '';
  }
  shape(parent, 'text', {class: kind, x, y}).textContent = shown;
};

/**
 * A group for the parts of a mark, with a tooltip and with what a click selects.
 * @type {(parent: Element, mark: Mark) => SVGElement}
 */
export const groupOf = (parent, mark) => {
  const group = shape(parent, 'g', {class: isWrong(mark) ? 'violation' : '', 'data-look': mark.look});
  shape(group, 'title', {}).textContent = mark.text;
  if (mark.step) group.dataset.step = String(mark.step);
  if (mark.op >= 0) group.dataset.invocation = String(mark.op);
  return group;
};

/**
 * Draws the number of a mark's step, if it has one, and returns the width that this takes.
 * @type {(parent: Element, mark: Mark, left: number, middle: number) => number}
 */
export const badge = (parent, mark, left, middle) => {
  if (!mark.step) return 0;
  shape(parent, 'circle', {class: 'number', cx: left + 10, cy: middle, r: 10});
  label(parent, 'bold centred inverse', left + 10, middle + 4, String(mark.step));
  return BADGE;
};

/**
 * An arrow through these points.
 * @type {(parent: Element, points: number[][]) => void}
 */
export const arrow = (parent, points) => {
  const [[fromX, fromY], [x, y]] = points.slice(-2);
  stroke(parent, 'arrow', 'M' + points.join('L'));
  const degrees = Math.atan2(y - fromY, x - fromX) * 180 / Math.PI;
  stroke(parent, 'arrowhead', 'M2 0l-10 -5v10z').setAttribute('transform', `translate(${x} ${y}) rotate(${degrees})`);
};
