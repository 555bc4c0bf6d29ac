import {clamp} from './axis.js';
import {drawBars, shortName} from './bars.js';
import {findAll} from './dom.js';
import {joinParts} from './format.js';
import {operations} from './operations.js';
import {RequestBars} from './request-bars.js';
import {barAt, effectsOn, overlaps, run} from './run.js';
import {state} from './state.js';
import {box, fitted, line, path, rect, shape, text} from './svg.js';
/** @import {Axis} from './axis.js' */
/** @import {Bar, NodeRow} from './run.js' */

const STRIP_HEIGHT = 12;

/** A row for each node or service: its requests, and below them its role, its faults and the errors that it logged. */
export class NodeRows {
  /** @param {Axis} axis @param {number} top */
  constructor(axis, top) {
    this.axis = axis;
    this.top = top;
    this.hasRoles = run.nodes.some(node => node.roles.length > 0);
    this.rowHeight = this.hasRoles ? clamp(Math.floor(160 / run.nodes.length), 25, 45) : clamp(Math.floor(135 / run.nodes.length), 20, 36);
    this.barHeight = this.hasRoles ? Math.round((this.rowHeight - STRIP_HEIGHT) * 0.78) : this.rowHeight - 7;
    this.bottom = top + this.rowHeight * run.nodes.length;
    this.requests = new RequestBars(axis, run.nodes.length, operations.node);
    run.nodes.forEach((node, row) => {
      if (node.received) this.requests.addReceived(row, node.received);
    });
  }

  /** @param {number} y @returns {NodeRow | undefined} */
  nodeAt(y) {
    return run.nodes[Math.floor((y - this.top) / this.rowHeight)];
  }

  draw() {
    const {axis, rowHeight} = this;
    const fullCount = this.requests.fullCount();
    // Of a long log, the page prefers the lines near faults. Marking those would suggest that errors occur only there.
    const errors = findAll('.log:not(.partial) > [data-in~=errors]').filter(row => axis.shows(Number(row.dataset.t)));
    return run.nodes.map((node, row) => {
      const top = this.top + row * rowHeight;
      const base = top + this.barHeight;
      const effects = effectsOn(node).filter(bar => overlaps(bar, axis.period));
      const down = effects.filter(bar => bar.look === 'down');
      const errorMarks = errors.filter(error => error.dataset.n === node.id)
        .map(error => box(axis.x(Number(error.dataset.t)), base + 1, 1.5, 4));
      return shape('g', {class: state.node !== null && state.node !== node.id ? 'faded' : null},
        state.node === node.id && rect(-4, top - 2, axis.right + 4, rowHeight, 'tint', {rx: 4}),
        text(0, this.hasRoles ? base + 4 : base - 1, shortName(node.name, (axis.left - 4) / 1.15), 'name'),
        node.roles.length === 0 && line(axis.left, base + 0.5, axis.right, base + 0.5, 'edge'),
        !this.hasRoles && drawBars(axis, down.map(bar => ({...bar, label: ''})), top, this.barHeight),
        this.requests.draw(row, base, this.barHeight, fullCount),
        this.hasRoles && drawBars(axis, [...node.roles, ...down], base + 1, STRIP_HEIGHT),
        this.drawImpairments(effects.filter(bar => !this.hasRoles || bar.look !== 'down'), base),
        path(errorMarks.join(''), 'logged'),
        rect(0, top, axis.left - 4, rowHeight, 'target', {'data-node': node.id}));
    });
  }

  /** Underlines and labels the periods in which a fault hit the node. @param {Bar[]} bars @param {number} base */
  drawImpairments(bars, base) {
    return bars.map(bar => {
      const left = this.axis.x(bar.from);
      const right = this.axis.x(bar.to);
      const label = text(right - 5, base - 4, fitted(bar.label, right - left - 6), 'end tiny sand bold halo');
      return [line(left, base + 0.5, right, base + 0.5, 'impaired'), label];
    });
  }

  /** A line for each node. @param {number} time */
  wordsAt(time) {
    return run.nodes.map((node, row) => joinParts(
      node.name,
      barAt(node.roles, time)?.label,
      effectsOn(node).filter(bar => overlaps(bar, [time, time])).map(bar => bar.label),
      this.requests.wordsAt(row, time)));
  }
}
