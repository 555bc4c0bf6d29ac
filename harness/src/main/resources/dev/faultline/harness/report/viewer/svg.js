// The shapes of all charts. Colours come from classes, so dark mode and print need no other drawing.
import {fill, setAttributes} from './dom.js';
/** @import {Attributes} from './dom.js' */

const ruler = document.createElement('canvas').getContext('2d');
if (ruler) ruler.font = `600 11px ${getComputedStyle(document.body).fontFamily}`;

/** @param {string} tag @param {Attributes} attributes @param {unknown[]} children */
export const shape = (tag, attributes, ...children) =>
  fill(setAttributes(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes), children);

/** @param {number} width @param {number} height @param {string} label empty for a decoration @param {unknown[]} children */
export function drawing(width, height, label, ...children) {
  const name = label ? {role: 'img', 'aria-label': label} : {'aria-hidden': true};
  return shape('svg', {class: 'chart', width, height, viewBox: `0 0 ${width} ${height}`, ...name}, children);
}

/** @type {(x: number, y: number, width: number, height: number, look: string, more?: Attributes) => SVGElement} */
export const rect = (x, y, width, height, look, more) =>
  shape('rect', {x, y, width: Math.max(0, width), height: Math.max(0, height), class: look, ...more});

/** @type {(x1: number, y1: number, x2: number, y2: number, look: string) => SVGElement} */
export const line = (x1, y1, x2, y2, look) => shape('line', {x1, y1, x2, y2, class: look});

/** @type {(x: number, y: number, words: string, look?: string) => SVGElement | null} */
export const text = (x, y, words, look) => (words ? shape('text', {x, y, class: look}, words) : null);

/** @param {string} outline @param {string} look */
export const path = (outline, look) => (outline ? shape('path', {d: outline, class: look}) : null);

/**
 * A rectangle as a part of a path. Thousands of these are much faster than as many elements.
 * @type {(x: number, y: number, width: number, height: number) => string}
 */
export const box = (x, y, width, height) => `M${tenths(x)} ${tenths(y)}h${tenths(width)}v${tenths(height)}h${-tenths(width)}z`;

/** @param {number} pixels */
export const tenths = pixels => Math.round(pixels * 10) / 10;

/** @param {string} words */
export const textWidth = words => ruler?.measureText(words).width ?? words.length * 7;

/** The label, cut to the width; empty if too little of it would be left. @param {string} label @param {number} width */
export function fitted(label, width) {
  if (width < 10) return '';
  const share = width / textWidth(label);
  const letters = Math.floor(label.length * share) - 2;
  if (share >= 1) return label;
  return letters < 6 ? '' : `${label.slice(0, letters)}…`;
}
