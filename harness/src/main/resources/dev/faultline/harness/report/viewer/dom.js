// Builds elements. Strings always become text nodes, so nothing from a run can turn into markup.

/** @typedef {Record<string, string | number | boolean | null | undefined>} Attributes */

/**
 * Replaces an element's children. They may be nested in arrays, and whatever is neither a node nor a string is skipped.
 * @template {Element} E @param {E} parent @param {unknown[]} children
 */
export function fill(parent, ...children) {
  parent.replaceChildren();
  for (const child of children.flat(Infinity)) {
    if (child instanceof Node || (typeof child === 'string' && child)) parent.append(child);
  }
  return parent;
}

/** @template {Element} E @param {E} element @param {Attributes} attributes */
export function setAttributes(element, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== null && value !== undefined) element.setAttribute(name, String(value));
  }
  return element;
}

/** @template {keyof HTMLElementTagNameMap} T @param {T} tag @param {Attributes} attributes @param {unknown[]} children */
export const html = (tag, attributes = {}, ...children) =>
  fill(setAttributes(document.createElement(tag), attributes), children);

/** @param {string} selector @param {ParentNode} root */
export const findAll = (selector, root = document) => /** @type {HTMLElement[]} */ ([...root.querySelectorAll(selector)]);

/** @param {string} id */
export function byId(id) {
  const element = document.getElementById(id);
  if (!element) throw new Error(`The page has no element with the id ${id}.`);
  return element;
}

/**
 * A button that is drawn again keeps the focus, because its `data-key` stays the same.
 * @param {string} label @param {() => void} action @param {Attributes} attributes
 */
export function button(label, action, attributes = {}) {
  const element = html('button', {type: 'button', 'data-key': label, ...attributes}, label);
  element.addEventListener('click', action);
  return element;
}

/** An entry of a legend. @param {string} look @param {string} label */
export const swatch = (look, label) => html('span', {}, html('i', {class: `swatch ${look}`}), label);

/** @param {string} look @param {unknown[]} headings @param {HTMLElement[]} rows */
export const table = (look, headings, rows) => html('table', {class: look},
  html('thead', {}, html('tr', {}, headings.map(heading => html('th', {scope: 'col'}, heading)))),
  html('tbody', {}, rows));

/** @param {unknown[]} cells @param {Attributes} attributes */
export const tableRow = (cells, attributes = {}) => html('tr', attributes, cells.map(cell => html('td', {}, cell)));

/** Scrolls a list, but not the page, so that a row is in its middle. @param {HTMLElement} list @param {Element | undefined} row */
export function scrollToRow(list, row) {
  const below = row ? row.getBoundingClientRect().top - list.getBoundingClientRect().top : 0;
  if (!row) list.scrollTop = 0;
  else if (below < 30 || below > list.clientHeight - 30) list.scrollTop += below - list.clientHeight / 2;
}
