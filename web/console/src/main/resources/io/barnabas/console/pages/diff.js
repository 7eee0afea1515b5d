// Compares two texts line by line.

/** @typedef {{ sign: ' ' | '-' | '+', text: string }} Line */

/** Above this many line pairs, everything between the common prefix and suffix is shown as replaced. */
const maxPairs = 4000000;

/** @param {Line['sign']} sign @param {string[]} texts @returns {Line[]} */
const marked = (sign, texts) => texts.map((text) => ({ sign, text }));

/** Diffs by longest common subsequence. @param {string[]} before @param {string[]} after @returns {Line[]} */
const aligned = (before, after) => {
  const width = after.length + 1;
  const common = new Uint16Array((before.length + 1) * width);
  for (let i = before.length - 1; i >= 0; i--) {
    for (let j = after.length - 1; j >= 0; j--) {
      const at = i * width + j;
      common[at] = before[i] === after[j] ? common[at + width + 1] + 1 : Math.max(common[at + width], common[at + 1]);
    }
  }
  /** @type {Line[]} */
  const lines = [];
  let [i, j] = [0, 0];
  while (i < before.length && j < after.length) {
    if (before[i] === after[j]) {
      lines.push({ sign: ' ', text: before[i++] });
      j++;
    } else if (common[(i + 1) * width + j] >= common[i * width + j + 1]) {
      lines.push({ sign: '-', text: before[i++] });
    } else {
      lines.push({ sign: '+', text: after[j++] });
    }
  }
  return lines.concat(marked('-', before.slice(i)), marked('+', after.slice(j)));
};

/** @param {string} beforeText @param {string} afterText @returns {Line[]} */
export const diff = (beforeText, afterText) => {
  const [before, after] = [beforeText, afterText].map((text) => text.trimEnd().split(/\r?\n/));
  const shorter = Math.min(before.length, after.length);
  let head = 0;
  while (head < shorter && before[head] === after[head]) {
    head++;
  }
  let tail = 0;
  while (head + tail < shorter && before[before.length - 1 - tail] === after[after.length - 1 - tail]) {
    tail++;
  }
  const [removed, added] = [before, after].map((lines) => lines.slice(head, lines.length - tail));
  const middle = removed.length * added.length > maxPairs ? marked('-', removed).concat(marked('+', added)) : aligned(removed, added);
  return marked(' ', before.slice(0, head)).concat(middle, marked(' ', before.slice(before.length - tail)));
};
