// Numbers and times as text, in the style of the Java class Figures.

/** @param {number} count */
export const formatCount = count => String(Math.round(count)).replace(/\B(?=(\d{3})+$)/g, ',');

/** @param {number} value */
export const formatValue = value => (Math.abs(value) >= 1000 ? formatCount(value) : String(Number(value.toPrecision(3))));

/** @param {number} seconds */
export const formatTime = seconds => seconds.toFixed(3);

/** @param {[number, number]} period */
export const formatPeriod = ([from, to]) => `${formatTime(from)} – ${formatTime(to)} s`;

/** @param {number | undefined} seconds */
export function formatDuration(seconds) {
  if (seconds === undefined) return '–';
  if (seconds >= 0.9995) return `${seconds.toFixed(seconds < 100 ? 2 : 0)} s`;
  return `${(seconds * 1000).toFixed(seconds < 0.00995 ? 1 : 0)} ms`;
}

/** Joins the parts that are not empty. @param {unknown[]} parts */
export const joinParts = (...parts) => parts.flat().filter(Boolean).join(' · ');
