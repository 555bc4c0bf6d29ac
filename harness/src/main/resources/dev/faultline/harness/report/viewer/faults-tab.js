import {byId, findAll, html} from './dom.js';
import {overlaps, run} from './run.js';
import {state} from './state.js';

const selectedFaults = () => run.faults.filter(fault =>
  (!state.range || overlaps(fault, state.range)) && (state.node === null || fault.nodes.includes(state.node)));

/** Hides the cards and table rows of the faults outside the selection. */
export class FaultsTab {
  none = html('p', {class: 'empty'}, 'No fault touches the selection.');

  constructor() {
    byId('faults-pane').prepend(this.none);
  }

  count() {
    return selectedFaults().length;
  }

  draw() {
    const names = new Set(selectedFaults().map(fault => fault.name));
    this.none.hidden = names.size > 0 || run.faults.length === 0;
    for (const element of findAll('[data-faults]')) {
      element.hidden = !(element.dataset.faults ?? '').split(' ').some(name => names.has(name));
    }
  }
}
