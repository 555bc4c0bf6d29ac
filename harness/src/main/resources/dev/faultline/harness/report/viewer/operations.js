// All operations, in columns in the order of their start. An operation is known by its position in these columns.
import {run, setRun} from './run.js';
import {inflate, unpackColumns} from './unpack.js';
/** @import {Period, Run} from './run.js' */

/** The lowest two bits of an operation's flags are its reply, and the others are these. */
export const WRONG = 4;
const SERVED_LOCALLY = 8;

/** The classes of the four replies, and of an operation in a violation. */
export const LOOKS = ['ok', 'declined', 'refused', 'unanswered', 'wrong'];

/** @type {Awaited<ReturnType<typeof unpackColumns>>} */
export let operations;

/** @typedef {{process: number[], key: string[], value: string[], error: string[]}} Chunk */
/** @type {Map<number, Chunk>} */
let chunks = new Map();

/** Reads the run from a page. @param {Document} page */
export async function loadRun(page) {
  /** @type {Run} */
  const loaded = JSON.parse(page.getElementById('data')?.textContent ?? '');
  operations = await unpackColumns(loaded.operations, loaded.nodes.length);
  chunks = new Map();
  setRun(loaded);
}

/** An index into LOOKS. @param {number} flags */
export const lookOf = flags => (flags & WRONG ? WRONG : flags & 3);

/** @param {number} look */
export const lookName = look => run.operations.replies[look] ?? 'in the violation';

/** @param {number} position @returns {Period} */
export const periodOf = position => [operations.start[position], operations.start[position] + operations.took[position]];

/** The first position whose value is at least the wanted one. @param {Float64Array} sorted @param {number} wanted */
export function lowerBound(sorted, wanted) {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sorted[middle] < wanted) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** A counter for each code of up to 16 bits with each value of the flags. All are zero between calls of `tally`. */
const counters = new Int32Array(1 << 20);

/**
 * Counts the operations between two positions by their code and flags, except those that were served locally.
 * @param {ArrayLike<number>} codes @param {number} from @param {number} to
 * @param {(code: number, flags: number, count: number) => void} add
 */
export function tally(codes, from, to, add) {
  for (const key of countKeys(counters, codes, operations.flags, from, to)) {
    if ((key & 15) !== SERVED_LOCALLY) add(key >> 4, key & 15, counters[key]);
    counters[key] = 0;
  }
}

/**
 * Returns the keys that occur. A zoom spends most of its time here, and browsers optimize a small function early.
 * @type {(counts: Int32Array, codes: ArrayLike<number>, flags: ArrayLike<number>, from: number, to: number) => number[]}
 */
const countKeys = (counts, codes, flags, from, to) => {
  const keys = [];
  for (let i = from; i < to; i++) {
    const key = codes[i] << 4 | flags[i];
    if (counts[key]++ === 0) keys.push(key);
  }
  return keys;
};

/** The position of the operation with this history index, or -1. @param {number | null} index */
export function positionOf(index) {
  const position = lowerBound(operations.index, index ?? 0);
  return operations.index[position] === index ? position : -1;
}

/** The operations that were open in a period, on one node or on all. @param {Period | null} period @param {string | null} node */
export function operationsIn(period, node) {
  const [from, to] = period ?? [0, Infinity];
  const row = run.nodes.findIndex(each => each.id === node);
  const {start, took, count} = operations;
  const found = new Uint32Array(count);
  let size = 0;
  for (let i = 0; i < count && start[i] <= to; i++) {
    if (start[i] + took[i] >= from && (node === null || operations.node[i] === row)) found[size++] = i;
  }
  return found.subarray(0, size);
}

/** Unpacks what `describe` needs for these operations. @param {ArrayLike<number>} positions in ascending order */
export async function loadValues(positions) {
  const {chunkSize, chunks: packed} = run.operations;
  const loaded = chunks;
  for (let i = 0; i < positions.length; i++) {
    const number = Math.floor(positions[i] / chunkSize);
    if (packed[number] && !loaded.has(number)) loaded.set(number, await inflate(packed[number]).json());
  }
}

/** @param {number} position */
export function describe(position) {
  const {chunkSize, functions, reads} = run.operations;
  const name = functions[operations.function[position]];
  const chunk = chunks.get(Math.floor(position / chunkSize));
  if (!chunk) return {label: `${name} (its value is only in history.edn)`, process: '–', error: ''};
  const i = position % chunkSize;
  const result = operations.flags[position] & 3 ? '' : ` → ${chunk.value[i]}`;
  const value = reads[operations.function[position]] ? result : ` ${chunk.value[i]}`;
  const key = chunk.key[i] && ` (key ${chunk.key[i]})`;
  return {label: name + value + key, process: String(chunk.process[i]), error: chunk.error[i]};
}
