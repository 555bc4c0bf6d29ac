// Follows a running test. Only `faultline serve` delivers such a page, and only its policy allows the request.
import {byId, fill, findAll} from './dom.js';
import {loadRun} from './operations.js';
import {run} from './run.js';
import {preview, state} from './state.js';

/** Each block as the server last sent it. One that has not changed stays, with whatever the reader has opened in it. */
const sentBlocks = new Map();

async function refreshPage() {
  const response = await fetch(location.pathname, {cache: 'no-store'});
  if (response.redirected) {
    location.replace(response.url + (location.hash || '#why'));
    return;
  }
  if (!response.ok) throw new Error(response.status === 404 ? 'the run no longer exists' : `status ${response.status}`);
  const page = new DOMParser().parseFromString(await response.text(), 'text/html');
  const {start} = run;
  await loadRun(page);
  document.title = page.title;
  for (const block of findAll('[data-block]', page)) {
    if (block.isEqualNode(sentBlocks.get(block.dataset.block) ?? null)) continue;
    sentBlocks.set(block.dataset.block, block.cloneNode(true));
    document.querySelector(`[data-block=${block.dataset.block}]`)?.replaceWith(block);
  }
  // Operations are numbered from the first one in the page.
  preview({op: start === run.start ? state.op : null});
}

/** The server shares its machine with the test, so it gets ten times as long to rest as it needed. @param {number} millis */
export function followRun(millis = 1000) {
  setTimeout(async () => {
    const began = performance.now();
    try {
      if (!document.hidden) await refreshPage();
    } catch (error) {
      sentBlocks.clear();
      fill(byId('reason'), `The server gave no status (${error instanceof Error ? error.message : error}). Trying again.`);
    }
    followRun(Math.min(30_000, Math.max(1000, 10 * (performance.now() - began))));
  }, millis);
}
