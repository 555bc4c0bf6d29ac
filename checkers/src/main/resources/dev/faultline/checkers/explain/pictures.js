// Draws each picture of the page, and connects it with its steps. It talks to a report through two events on the
// document: it sends `faultline:select` for an operation or a period, and shows the picture that `faultline:picture` names.
import {drawCycle} from './cycle.js';
import {drawLanes} from './lanes.js';
import {drawPoint} from './marks.js';
import {shape} from './shapes.js';

/** @typedef {import('./shapes.js').Mark} Mark */
/** @typedef {import('./lanes.js').Lanes | import('./cycle.js').Cards} Drawing */
/** @typedef {{caption: string, note: string, from: number, to: number, drawing: Drawing}} View */

/** @type {(parent: ParentNode, selector: string) => HTMLElement[]} */
const select = (parent, selector) => /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]);

/** @type {(tag: string, className: string, ...content: (Node | string)[]) => HTMLElement} */
const create = (tag, className, ...content) => {
  const element = Object.assign(document.createElement(tag), {className});
  element.append(...content);
  return element;
};

/** @type {(text: string, pressed: boolean, onclick: () => void) => HTMLElement} */
const toggle = (text, pressed, onclick) => Object.assign(create('button', '', text), {ariaPressed: String(pressed), onclick});

/** @type {(pictures: HTMLElement[], index: number) => void} */
const showPicture = (pictures, index) => {
  if (pictures[index]) pictures.forEach((picture, i) => picture.classList.toggle('away', i !== index));
};

/** @type {(pictures: HTMLElement[], current: number) => HTMLElement} */
const chooser = (pictures, current) =>
  create('div', 'chooser', ...pictures.map((picture, index) => toggle(picture.dataset.label ?? '', index === current, () => {
    picture.dispatchEvent(new CustomEvent('faultline:picture', {detail: {index}, bubbles: true}));
    select(picture, '.chooser button')[index].focus();
  })));

/** @param {Drawing} drawing */
function legendOf(drawing) {
  return Object.entries('legend' in drawing ? drawing.legend : {}).map(([look, meaning]) => {
    const entry = create('span', 'meaning', meaning);
    drawPoint(shape(entry, 'svg', {width: 14, height: 12, 'aria-hidden': 'true'}), look, 7, 6);
    return entry;
  });
}

/** @type {(figure: HTMLElement, views: View[], steps: Mark[]) => void} */
const mountFigure = (figure, views, steps) => {
  let view = views[0];
  const heading = create('h2', '');
  const head = create('figcaption', '', heading, ...legendOf(view.drawing));
  const canvas = Object.assign(create('div', 'drawing'), {tabIndex: 0, role: 'img'});
  const draw = () => {
    const scrolls = getComputedStyle(canvas).overflowY === 'auto';
    const [width, height] = [canvas.clientWidth, scrolls ? canvas.clientHeight : 260];
    if (!width) return;
    heading.replaceChildren(view.caption, create('span', '', ' · ' + view.note));
    canvas.ariaLabel = view.caption + '. The numbered steps describe this picture.';
    canvas.replaceChildren();
    const svg = shape(canvas, 'svg', {});
    const used = 'cards' in view.drawing
      ? drawCycle(svg, view.drawing, steps, width, height)
      : drawLanes(svg, view.drawing, view, steps, width, height);
    svg.setAttribute('viewBox', `0 0 ${width} ${Math.floor(used)}`);
    // Slightly smaller text is better than a scroll bar.
    if (scrolls && used < height * 1.2) svg.style.maxHeight = '100%';
  };
  if (views.length > 1) {
    const button = toggle('All operations, to scale', false, () => {
      view = views[view === views[0] ? 1 : 0];
      button.ariaPressed = String(view === views[1]);
      draw();
    });
    head.append(button);
  }
  if ('rows' in view.drawing) figure.style.setProperty('--rows', String(view.drawing.rows.length));
  figure.prepend(head, canvas);
  draw();
  // Drawing may change the canvas's height, which an observer must not do within its own frame.
  new ResizeObserver(() => requestAnimationFrame(draw)).observe(canvas);
};

/** @type {(picture: HTMLElement, steps: Mark[]) => void} */
const connectSteps = (picture, steps) => {
  select(picture, '.steps div').forEach((step, i) => { step.dataset.step = String(i + 1); });
  for (const entry of select(picture, '.steps div, div[data-invocation]')) Object.assign(entry, {tabIndex: 0, role: 'button'});
  for (const scrolling of select(picture, '.output')) scrolling.tabIndex = 0;
  /** @type {(event: Event) => DOMStringMap} */
  const dataAt = event =>
    /** @type {?HTMLElement} */ (/** @type {Element} */ (event.target).closest('[data-step], [data-invocation]'))?.dataset ?? {};
  /** @param {Event} event */
  const highlight = event => {
    for (const part of select(picture, '[data-step]')) part.classList.toggle('lit', part.dataset.step === dataAt(event).step);
  };
  /** @param {Event} event */
  const choose = event => {
    const {step, invocation} = dataAt(event);
    if (!step && !invocation) return;
    const mark = steps[Number(step) - 1];
    const op = mark ? mark.op : Number(invocation);
    event.preventDefault();
    document.dispatchEvent(new CustomEvent('faultline:select', {detail: {op: op < 0 ? undefined : op, from: mark?.from, to: mark?.to}}));
  };
  for (const type of ['pointerover', 'pointerleave', 'focusin']) picture.addEventListener(type, highlight);
  picture.addEventListener('click', choose);
  picture.addEventListener('keydown', event => {
    if (event.key === 'Enter' || event.key === ' ') choose(event);
  });
};

/** @type {(picture: HTMLElement, index: number, pictures: HTMLElement[]) => void} */
const mountPicture = (picture, index, pictures) => {
  /** @type {{views: View[], steps: Mark[]}} */
  const data = JSON.parse(select(picture, 'script')[0].textContent ?? '');
  const steps = data.steps.map((mark, i) => ({...mark, step: i + 1}));
  if (pictures.length > 1) select(picture, '.account')[0].prepend(chooser(pictures, index));
  if (steps.length) {
    picture.classList.add('drawn');
    mountFigure(select(picture, 'figure')[0], data.views, steps);
  }
  connectSteps(picture, steps);
};

// A hunt's page has a set of pictures for each finding.
for (const set of select(document, '.pictures')) {
  const pictures = select(set, '.picture');
  showPicture(pictures, 0);
  pictures.forEach(mountPicture);
  document.addEventListener('faultline:picture', event => {
    const isOwn = event.target === document || event.composedPath().includes(set);
    if (isOwn) showPicture(pictures, /** @type {CustomEvent} */ (event).detail.index);
  });
}
