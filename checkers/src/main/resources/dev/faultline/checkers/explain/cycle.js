// Draws a dependency cycle. Its cards run to and fro in rows, and the last arrow returns along the left edge.
import {linearAxis, timeText} from './axis.js';
import {arrow, badge, box, groupOf, label, textWidth, within} from './shapes.js';

/** @typedef {import('./shapes.js').Mark} Mark */
/** @typedef {{action: string, value: string, position: number, steps: number}} MicroOperation */
/** @typedef {{from: string, label: string, missed: boolean, reason: {source: ?MicroOperation, target: ?MicroOperation}}} Edge */
/** @typedef {{who: string, outcomeUnknown: boolean, edge: Edge}} Card */
/** @typedef {{cards: Card[], omitted: number, timed: boolean}} Cards */
/**
 * A card's place, with the heights at which its arrows enter and leave.
 * @typedef {{x: number, y: number, width: number, enters: number, leaves: number}} Place
 */

const CARD_HEAD = 36;
const CARD_SLOT = 54;
const CARD_HEIGHT = CARD_HEAD + 2 * CARD_SLOT + 22;
const ROW_GAP = 46;
const RETURN_MARGIN = 26;

/** @type {(cycle: Cards, index: number) => ?Edge} */
const edgeInto = ({cards, omitted}, index) => (index === 0 && omitted ? null : cards[(index || cards.length) - 1].edge);

/** @type {(cycle: Cards, width: number, top: number) => Place[]} */
const placeCards = (cycle, width, top) => {
  const count = cycle.cards.length;
  const columns = within(Math.floor(width / 280), 1, count === 4 ? 2 : count);
  const gap = columns === 2 ? width / 5 : 104;
  const cardWidth = Math.min(300, (width - RETURN_MARGIN - 2 - gap * (columns - 1)) / columns);
  const left = Math.max(RETURN_MARGIN, (width - columns * (cardWidth + gap) + gap) / 2);
  return Array.from({length: count}, (_, i) => {
    const row = Math.floor(i / columns);
    const column = row % 2 ? columns - 1 - i % columns : i % columns;
    const y = top + row * (CARD_HEIGHT + ROW_GAP);
    // The steps keep their order in the transaction. One that causes both edges is in the middle.
    const order = Math.sign((cycle.cards[i].edge.reason.source?.position ?? 0) - (edgeInto(cycle, i)?.reason.target?.position ?? 0));
    const [enters, leaves] = [-order, order].map(side => y + CARD_HEAD + CARD_SLOT * (1 + side / 2));
    return {x: left + column * (cardWidth + gap), y, width: cardWidth, enters, leaves};
  });
};

/** @type {(parent: Element, place: Place, y: number, step: MicroOperation, missed: string) => void} */
const drawStep = (parent, {x, width}, y, step, missed) => {
  const room = width - 32 - (missed ? Math.min(width / 2, textWidth(missed, 'bold code')) + 6 : 0);
  // Appends happen at the end of a list, so that is the part to keep.
  let value = step.value;
  for (let rest = value.split(' ').slice(1); value[0] === '[' && rest.length && textWidth(value, 'code') > room; rest = rest.slice(1)) {
    value = '[… ' + rest.join(' ');
  }
  box(parent, missed ? 'slot missed' : 'slot', x + 7, y - CARD_SLOT / 2 + 3, width - 14, CARD_SLOT - 6, 6);
  label(parent, 'bold large', x + 16, y - 4, step.action, width - 56);
  label(parent, 'right', x + width - 16, y - 4, `${step.position}/${step.steps}`);
  label(parent, 'code', x + 16, y + 14, value, room);
  label(parent, 'bold code right crimson', x + width - 16, y + 14, missed, width / 2);
};

/** @type {(parent: Element, card: Card, incoming: ?Edge, mark: Mark, place: Place) => void} */
const drawCard = (parent, {who, outcomeUnknown, edge}, incoming, mark, place) => {
  const {x, y, width} = place;
  const [source, target] = [edge.reason.source, incoming?.reason.target];
  box(parent, 'sheet', x, y, width, CARD_HEIGHT, 10);
  label(parent, 'bold huge', x + 14, y + 27, edge.from);
  label(parent, 'right', x + width - 14, y + 24, who, width - 76);
  if (source) drawStep(parent, place, place.leaves, source, edge.missed ? 'missed ' + (edge.reason.target?.value ?? 'it') : '');
  if (target && place.enters !== place.leaves) drawStep(parent, place, place.enters, target, '');
  if (!source && !target) label(parent, 'bold large', x + 16, y + CARD_HEAD + CARD_SLOT, mark.text, width - 32);
  const hidden = ((source ?? target)?.steps ?? 0) - new Set([source?.position, target?.position].filter(Boolean)).size;
  const notes = [outcomeUnknown && 'outcome unknown', hidden && `${hidden} other step${hidden > 1 ? 's' : ''} hidden`];
  label(parent, '', x + 16, y + CARD_HEIGHT - 9, notes.filter(Boolean).join('; '), width - 32);
};

/** @type {(parent: Element, text: string, mark: Mark, from: Place, to: Place, adjacent: boolean) => void} */
const drawEdge = (parent, text, mark, from, to, adjacent) => {
  if (adjacent && from.y === to.y) {
    const [start, end] = from.x < to.x ? [from.x + from.width - 7, to.x + 4] : [from.x + 7, to.x + to.width - 4];
    const [middle, words] = [(start + end) / 2, text.split(' ')];
    const fits = textWidth(text, 'bold') < Math.abs(end - start) - 20;
    const lines = fits ? [text] : [words.slice(-2).join(' '), words.slice(0, -2).join(' ')];
    arrow(parent, [[start, from.leaves], [middle, from.leaves], [middle, to.enters], [end, to.enters]]);
    badge(parent, mark, middle - 10, from.leaves);
    lines.forEach((line, i) => label(parent, 'bold centred', middle, Math.min(from.leaves, to.enters) - 16 - 13 * i, line));
    return;
  }
  const [x, bottom] = [from.x + from.width / 3, from.y + CARD_HEIGHT];
  const [y, edge] = [bottom + 19, to.x - RETURN_MARGIN + 4];
  arrow(parent, to.y > from.y ? [[x, bottom], [x, to.y - 3]] : [[x, bottom], [x, y], [edge, y], [edge, to.enters], [to.x + 4, to.enters]]);
  badge(parent, mark, x - 10, y);
  label(parent, 'bold', x + 16, y + 4, text);
};

/**
 * Shows when the transactions ran, and returns where that ends.
 * @type {(svg: Element, cycle: Cards, steps: Mark[], places: Place[], top: number) => number}
 */
const drawTimes = (svg, {cards, timed}, steps, places, top) => {
  const {from, to} = steps[cards.length];
  const axis = linearAxis(from, to, places[0].x + 32, Math.max(...places.map(place => place.x + place.width)));
  cards.forEach((card, i) => {
    const group = groupOf(svg, steps[i]);
    label(group, 'bold', places[0].x, top + 15 * i + 9, card.edge.from);
    box(group, 'operation', axis.x(steps[i].from), top + 15 * i, axis.x(steps[i].to) - axis.x(steps[i].from), 9, 3);
  });
  const y = top + 15 * cards.length + 12;
  label(svg, '', axis.left, y, timeText(from, timed));
  label(svg, 'centred', (axis.left + axis.right) / 2, y, 'when they ran');
  label(svg, 'right', axis.right, y, timeText(to, timed));
  return y + 6;
};

/**
 * Draws the cycle, and returns its height.
 * @type {(svg: Element, cycle: Cards, steps: Mark[], width: number, height: number) => number}
 */
export const drawCycle = (svg, cycle, steps, width, height) => {
  const {cards, omitted} = cycle;
  const last = cards.length - 1;
  const places = placeCards(cycle, width, cards.length > 3 ? 2 : within((height - 280) / 2, 2, 30));
  cards.forEach((card, i) => drawCard(groupOf(svg, steps[i]), card, edgeInto(cycle, i), steps[i], places[i]));
  // Unless both arrows of a pair are level and apart, the second one goes around.
  const crossing = places[0].enters === places[0].leaves || places[0].enters !== places[last].leaves;
  cards.forEach((card, i) => {
    const text = i === last && omitted ? `and ${omitted} more edges` : card.edge.label;
    drawEdge(groupOf(svg, steps[i]), text, steps[i], places[i], places[(i + 1) % cards.length], i < last || (last === 1 && !crossing));
  });
  const bottom = places[last].y + CARD_HEIGHT + 40;
  return cards.every((_, i) => steps[i].op >= 0) ? drawTimes(svg, cycle, steps, places, bottom) : bottom;
};
