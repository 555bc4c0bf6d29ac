// Reads the format that the Java class PackedOperations writes.
/** @import {PackedOperations} from './run.js' */

/** @param {string} base64 */
function decodeBase64(base64) {
  if ('fromBase64' in Uint8Array && typeof Uint8Array.fromBase64 === 'function') return Uint8Array.fromBase64(base64);
  const characters = atob(base64);
  const bytes = new Uint8Array(characters.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = characters.charCodeAt(i);
  return bytes;
}

/** @param {string} base64 */
export const inflate = base64 =>
  new Response(new Response(decodeBase64(base64)).body?.pipeThrough(new DecompressionStream('gzip')));

/** Reads columns of variable-length integers, one after the other. */
class ColumnReader {
  position = 0;

  /** @param {Uint8Array} bytes @param {number} count the length of each column */
  constructor(bytes, count) {
    this.bytes = bytes;
    this.count = count;
  }

  /** @param {number} unit @param {boolean} differences whether each number is added to those before it */
  numbers(unit, differences) {
    const {bytes, count} = this;
    const column = new Float64Array(count);
    let position = this.position;
    let value = 0;
    for (let i = 0; i < count; i++) {
      if (!differences) value = 0;
      let weight = 1;
      for (; bytes[position] > 127; weight *= 128) value += (bytes[position++] - 128) * weight;
      value += bytes[position++] * weight;
      column[i] = value * unit;
    }
    this.position = position;
    return column;
  }

  /** Numbers below 128 take one byte each, and need no decoding. @param {number} limit all numbers are smaller */
  codes(limit) {
    if (limit > 128) return this.numbers(1, false);
    this.position += this.count;
    return this.bytes.subarray(this.position - this.count, this.position);
  }
}

/** @param {PackedOperations} packed @param {number} nodeCount */
export async function unpackColumns(packed, nodeCount) {
  const reader = new ColumnReader(new Uint8Array(await inflate(packed.columns).arrayBuffer()), packed.count);
  return {
    count: packed.count,
    index: reader.numbers(1, true),
    start: reader.numbers(packed.tick, true),
    took: reader.numbers(packed.tick, false),
    node: reader.codes(nodeCount),
    function: reader.codes(packed.functions.length),
    flags: reader.codes(16),
  };
}
