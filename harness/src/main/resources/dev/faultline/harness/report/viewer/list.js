// What the tabs with long lists share: a search with filters, and pages.
import {button, fill, findAll, html, scrollToRow} from './dom.js';
import {formatCount} from './format.js';
import {adjust, select, state} from './state.js';

const PAGE_ROWS = 200;

/** @param {string} words */
export const matchesSearch = words => !state.q || words.toLowerCase().includes(state.q.toLowerCase());

/** Redraws buttons, and gives the focus back to the one that had it. @param {HTMLElement} parent @param {unknown[]} children */
export function refill(parent, ...children) {
  const focused = parent.contains(document.activeElement) ? document.activeElement?.getAttribute('data-key') : null;
  fill(parent, children);
  if (focused) (findAll('button:enabled', parent).find(each => each.dataset.key === focused) ?? findAll('.pane.open')[0]).focus();
}

/** The search field and the filters above a list. */
export class ListTools {
  filters = html('span', {class: 'controls'});

  /** @param {string} label */
  constructor(label) {
    this.search = html('input', {type: 'search', placeholder: label, 'aria-label': label});
    this.search.addEventListener('input', () => adjust({q: this.search.value}));
    this.element = html('div', {class: 'tools'}, this.search, this.filters);
  }

  /** @param {{only: string, label: string, count: number, partial?: boolean}[]} filters @param {string} chosen @param {unknown[]} more */
  show(filters, chosen, ...more) {
    if (this.search.value !== (state.q ?? '')) this.search.value = state.q ?? '';
    const buttons = filters.filter(({only, count}) => count > 0 || only === chosen).map(({only, label, count, partial}) => fill(
      button(only, () => select({only}), {'aria-pressed': only === chosen}),
      label, html('small', {}, formatCount(count), partial && '+')));
    refill(this.filters, buttons, more);
  }
}

/** A list that holds one page of its rows at a time. */
export class PagedList {
  buttons = html('span', {class: 'controls pages'});
  latestRequest = 0;

  /** @param {string} label */
  constructor(label) {
    this.element = html('div', {class: 'list', tabindex: 0, role: 'group', 'aria-label': label});
  }

  /**
   * @param {number} count
   * @param {number} wanted the row to bring into view
   * @param {(from: number, to: number) => HTMLElement | Promise<HTMLElement>} drawTable
   */
  async show(count, wanted, drawTable) {
    const from = Math.floor(Math.max(0, wanted) / PAGE_ROWS) * PAGE_ROWS;
    const to = Math.min(count, from + PAGE_ROWS);
    const request = ++this.latestRequest;
    const content = count > 0 ? await drawTable(from, to) : html('p', {class: 'empty'}, 'Nothing matches the selection.');
    if (request !== this.latestRequest) return;
    const {scrollTop} = this.element;
    fill(this.element, content).scrollTop = scrollTop;
    refill(this.buttons, count > PAGE_ROWS && [
      `${formatCount(from + 1)} – ${formatCount(to)} of ${formatCount(count)}`,
      button('Earlier', () => this.show(count, from - 1, drawTable), {disabled: from === 0 ? '' : null}),
      button('Later', () => this.show(count, to, drawTable), {disabled: to === count ? '' : null}),
    ]);
    scrollToRow(this.element, findAll('tbody tr', content)[wanted - from]);
  }
}
