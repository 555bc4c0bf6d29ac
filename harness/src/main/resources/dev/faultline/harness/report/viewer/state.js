// The selection. It lives in the URL's fragment, and everything on the page is drawn from it.
import {clamp} from './axis.js';
import {positionOf} from './operations.js';
import {run} from './run.js';
/** @import {Period} from './run.js' */

/**
 * @typedef {object} State
 * @property {string} tab
 * @property {Period | null} range the selected period
 * @property {number | null} t the time of the cursor
 * @property {Period | null} view the period that the timeline shows, if it is zoomed
 * @property {string | null} node
 * @property {number | null} op the history index of the selected operation
 * @property {number | null} violation the number of the picture, from 0
 * @property {string | null} only the tab's filter
 * @property {string | null} q the tab's search
 */

/** @type {State} */
export let state;

/** Dispatches `timeline` after every change, and `panel` after those that concern the tabs. */
export const changes = new EventTarget();

let pendingSave = 0;

/** The element of a plain anchor, such as #faults. */
export const anchoredElement = () => (location.hash.length > 1 ? document.getElementById(location.hash.slice(1)) : null);

/** Reads the state from the URL, and ignores whatever does not fit this run. */
export function readState() {
  const fields = new URLSearchParams(location.hash.slice(1));
  /** @param {string} name */
  const number = name => (/^\d+(\.\d+)?$/.test(fields.get(name) ?? '') ? Number(fields.get(name)) : null);
  /** @param {string} name @returns {Period | null} */
  const period = name => {
    const [from, to] = (fields.get(name) ?? '').split(',').map(time => clamp(Number(time), 0, run.end));
    return to - from >= 1e-6 ? [from, to] : null;
  };
  const pane = anchoredElement()?.closest('.pane') ?? document.getElementById(`${fields.get('tab')}-pane`);
  clearTimeout(pendingSave);
  state = {
    tab: pane?.getAttribute('data-tab') ?? 'why',
    range: period('range'),
    t: number('t'),
    view: period('view'),
    node: fields.get('node'),
    op: positionOf(number('op')) < 0 ? null : number('op'),
    violation: run.markers[number('violation') ?? -1] ? number('violation') : null,
    only: fields.get('only'),
    q: fields.get('q'),
  };
}

function fragment() {
  /** @param {string | number} value */
  const encode = value => (typeof value === 'number' ? Number(value.toFixed(6)) : encodeURIComponent(value));
  const fields = Object.entries(state).flatMap(([name, value]) =>
    (value === null || value === '' ? [] : `${name}=${[value].flat().map(encode).join(',')}`));
  return `#${fields.join('&')}`;
}

/** Changes the state, but not the URL. @param {Partial<State>} change */
export function preview(change) {
  const otherTab = change.tab !== undefined && change.tab !== state.tab;
  state = {...state, ...(otherTab ? {only: null, q: null} : {}), ...change};
  changes.dispatchEvent(new Event('timeline'));
  if (Object.keys(change).some(name => name !== 'view' && name !== 't')) changes.dispatchEvent(new Event('panel'));
}

/** Makes a change that Back undoes. @param {Partial<State>} change */
export function select(change) {
  clearTimeout(pendingSave);
  preview(change);
  if (fragment() !== location.hash) history.pushState(null, '', fragment());
}

/** Makes one of many small changes. Browsers limit how often a page may change its URL. @param {Partial<State>} change */
export function adjust(change) {
  clearTimeout(pendingSave);
  preview(change);
  pendingSave = setTimeout(() => history.replaceState(null, '', fragment()), 150);
}

/** @param {number} time */
export const inRange = time => !state.range || (time >= state.range[0] && time <= state.range[1]);
