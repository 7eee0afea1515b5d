// Orders the results of Sphinx's search. Sphinx alone gives every page with a matching heading the same score.
/* global Search, Stemmer, splitQuery, stopwords, wordCounts */

// A query in Chinese finds only the Chinese page, so that page need not compete for English ones.
const LAST_PAGES = /^(docs\/(internals|decisions)\/|build\/|proof\/|ARCHITECTURE|CONTRIBUTING|STYLE|CHANGELOG|README\.)/;
const REFERENCE_PAGES = /^docs\/(reference\/|benchmarks|compatibility)/;

/**
 * @param {string} text
 * @returns {string[]} the words of the text, in the form that the index has
 */
function stems(text) {
  const stemmer = new Stemmer();
  return splitQuery(text.toLowerCase())
    .filter((word) => !stopwords.includes(word))
    .map((word) => stemmer.stemWord(word));
}

/**
 * @param {string[]} query the stems of the query
 * @param {string} heading
 * @returns {number} from 0 to 1: mostly how much of the query the heading has, and then how little else it has
 */
function likeness(query, heading) {
  const words = stems(heading);
  const shared = query.filter((word) => words.includes(word)).length;
  return shared && (shared / query.length) ** 2 * (0.75 + 0.25 * Math.min(1, shared / words.length));
}

/**
 * @param {string[]} query the stems of the query
 * @param {string} page
 * @returns {number} from 0 to 1: how often the page has the query's rarest word, for its length, as in BM25
 */
function frequency(query, page) {
  const { length, repeated } = wordCounts[page];
  const count = Math.min(length, ...query.map((word) => (Object.hasOwn(repeated, word) ? repeated[word] : 1)));
  return count / (count + 2 + length / 500);
}

/**
 * @param {string[]} query the stems of the query
 * @param {string} page
 * @param {string} anchor of one section, or empty for the page's best section
 * @returns {number} from 0 to 4: how well the page's title, the section's heading and the page's text match
 */
function relevance(query, page, anchor) {
  const { docnames, titles, alltitles } = Search._index;
  const number = docnames.indexOf(page);
  const title = titles[number];
  const sections = Object.keys(alltitles)
    .filter((heading) => alltitles[heading].some(([file, id]) => file === number && (!anchor || anchor === `#${id}`)))
    .map((heading) => likeness(query, `${title} ${heading}`));
  return likeness(query, title) + Math.max(0, ...sections) + 2 * frequency(query, page);
}

globalThis.Scorer = {
  // Sphinx needs these weights, which are its defaults. Only the order that score() gives is shown.
  objNameMatch: 11,
  objPartialMatch: 6,
  objPrio: {},
  objPrioDefault: 0,
  title: 15,
  partialTitle: 7,
  term: 5,
  partialTerm: 2,

  /**
   * Ranks a setting with exactly the query's name first. Then come the pages for users, by relevance, with a lead for
   * task pages over the reference. Settings that only contain the query follow, and pages for contributors are last.
   *
   * @param {[string, string, string, ?string, number, string, string]} result as Sphinx has found it
   * @returns {number} higher is earlier
   */
  score([page, title, anchor, , , , kind]) {
    const query = (new URLSearchParams(location.search).get('q') ?? '').trim();
    if (kind === 'object') {
      return splitQuery(query.toLowerCase()).includes(title) ? 10 : -1;
    }
    // A section that matches comes just before its own page.
    const match = relevance(stems(query), page, anchor) + (anchor ? 0.01 : 0);
    if (LAST_PAGES.test(page)) {
      return match - 10;
    }
    return REFERENCE_PAGES.test(page) ? 0.75 * match : match + 0.1;
  },
};
