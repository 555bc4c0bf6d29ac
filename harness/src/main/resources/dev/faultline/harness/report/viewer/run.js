// What the page knows about its run. The types mirror the records of the Java package report.chart. Times are seconds.

/** @typedef {[number, number]} Period */
/** @typedef {{look: string, from: number, to: number, label: string, top?: number, bottom?: number}} Bar */
/** @typedef {{name: string, step: number, values: (number | null)[]}} Series */
/** @typedef {{name: string, note: string, bars: Bar[]}} BarRow */
/** @typedef {{name: string, unit: string, note: string, gap: number, byNode: boolean, series: Series[]}} Chart */
/** @typedef {{id: string, name: string, roles: Bar[], received: Series | null}} NodeRow */
/** @typedef {{label: string, at: number, from: number, to: number}} Marker */
/** @typedef {{at: number, look: string, from: string, to: string, who: string, what: string, then: string, routine: boolean}} TraceRow */

/**
 * @typedef {object} Fault
 * @property {string} id the anchor of its card
 * @property {string} name
 * @property {string} summary
 * @property {number} from
 * @property {number} to
 * @property {Period | null} proved
 * @property {string[]} nodes all nodes that it concerns
 * @property {{nodes: string[], bar: Bar}[]} effects
 * @property {boolean} guilty
 */

/**
 * @typedef {object} PackedOperations
 * @property {number} count
 * @property {number} tick the unit of the packed times
 * @property {string[]} functions
 * @property {boolean[]} reads by function
 * @property {string[]} replies the names of the four kinds of reply
 * @property {string} columns
 * @property {number} chunkSize
 * @property {(string | null)[]} chunks null for one that did not fit into the page
 */

/**
 * @typedef {object} Run
 * @property {string} startedAt
 * @property {number} start greater than 0 if the page lacks the earlier operations
 * @property {number} end
 * @property {number} loadEnd
 * @property {number} timeout
 * @property {NodeRow[]} nodes
 * @property {Fault[]} faults
 * @property {Marker[]} markers
 * @property {{rows: BarRow[], legend: {look: string, label: string}[]}} versions
 * @property {BarRow[]} rows
 * @property {Chart[]} charts
 * @property {{lanes: string[], rows: TraceRow[]} | null} trace
 * @property {Record<string, string>} requests the identifiers of cited HTTP requests, by history index
 * @property {PackedOperations} operations
 */

/** @type {Run} */
export let run;

/** @param {Run} loaded */
export function setRun(loaded) {
  run = loaded;
}

/** @param {string} id */
export const nodeName = id => run.nodes.find(node => node.id === id)?.name ?? id;

/** @param {{from: number, to: number}} span @param {Period} period */
export const overlaps = (span, [from, to]) => span.to >= from && span.from <= to;

/** The last bar wins, because it is drawn on top. @param {Bar[]} bars @param {number} time */
export const barAt = (bars, time) => bars.findLast(bar => bar.from <= time && time < bar.to);

/** What faults did to a node. @param {NodeRow} node */
export const effectsOn = node =>
  run.faults.flatMap(fault => fault.effects).filter(effect => effect.nodes.includes(node.id)).map(effect => effect.bar);
