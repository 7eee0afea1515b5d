// Runs the search code of a built site against its index. Usage: node build/site/test-search.mjs SITE [QUERY...]
// With queries, prints their first results instead.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createContext, runInContext } from 'node:vm';

/** A reader looks at this many results. */
const FIRST = 3;
const [site, ...asked] = process.argv.slice(2);

// The few parts of a browser that Sphinx touches before it displays results.
const browser = createContext({
  URLSearchParams,
  location: { search: '' },
  document: { getElementById: () => null },
  _: (/** @type {string} */ text) => text,
  _ready: () => {},
  SPHINX_HIGHLIGHT_ENABLED: false,
});
for (const script of ['_static/searchtools.js', '_static/language_data.js', 'searchindex.js']) {
  runInContext(readFileSync(join(site, script), 'utf8'), browser, { filename: script });
}
const sphinx = runInContext('Search', browser);

/**
 * @param {string} query
 * @returns {{page: string, title: string, anchor: string}[]} the results, in the order that the site shows
 */
function search(query) {
  browser.location.search = `?${new URLSearchParams({ q: query })}`;
  /** @type {string[][]} */
  const results = sphinx._performSearch(...sphinx._parseQuery(query));
  return results.reverse().map(([page, title, anchor]) => ({ page, title, anchor }));
}

/**
 * @param {string} query
 * @returns {string} the first results, one on each line
 */
function describe(query) {
  return search(query).slice(0, 2 * FIRST).map(({ page, anchor }) => `\n  ${page}${anchor}`).join('');
}

/** @returns {string[]} a message for each line of queries.txt that does not lead to its page */
function missedQueries() {
  return readFileSync(new URL('queries.txt', import.meta.url), 'utf8')
    .split('\n')
    .filter((line) => line && !line.startsWith('#'))
    .map((line) => line.split(' | '))
    .filter(([query, expected]) => !search(query).slice(0, FIRST).some(({ page }) => page === expected))
    .map(([query, expected]) => `"${query}" does not have ${expected} among its first ${FIRST} results:${describe(query)}`);
}

/** @returns {string[]} a message for each setting whose name does not lead to its row */
function missedSettings() {
  const html = readFileSync(join(site, 'docs/reference/settings.html'), 'utf8');
  const source = readFileSync(new URL('../../docs/reference/settings.md', import.meta.url), 'utf8');
  return Array.from(source.matchAll(/^\| `([^`]+)`/gm), (row) => row[1])
    .filter((name) => !search(name).slice(0, FIRST)
      .some(({ title, anchor }) => title === name && html.includes(` id="${anchor.slice(1)}"`)))
    .map((name) => `"${name}" does not lead to its row in Settings:${describe(name)}`);
}

if (asked.length > 0) {
  asked.forEach((query) => console.log(query + describe(query)));
} else {
  const failures = [...missedQueries(), ...missedSettings()];
  failures.forEach((failure) => console.error(failure));
  process.exitCode = failures.length > 0 ? 1 : 0;
}
