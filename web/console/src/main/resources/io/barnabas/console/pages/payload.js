// Keys and values of messages. They are shown as text and never as markup.
import { html } from './ui.js';

const tokens = /("(?:\\.|[^"\\])*"(?=\s*:))|("(?:\\.|[^"\\])*")|(-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?)|\b(true|false|null)\b/g;
const classes = ['j-key', 'j-string', 'j-number', 'j-word'];

const coloured = (json) => {
  const parts = [];
  let end = 0;
  for (const token of json.matchAll(tokens)) {
    parts.push(json.slice(end, token.index));
    const kind = classes[token.slice(1).findIndex((group) => group !== undefined)];
    parts.push(html`<span class=${kind}>${token[0]}</span>`);
    end = token.index + token[0].length;
  }
  parts.push(json.slice(end));
  return parts;
};

// Numbers too long for JavaScript would change on the way through JSON.parse, so only the space between tokens is.
export const laidOut = (json) => {
  try {
    JSON.parse(json);
  } catch {
    return json; // such as a log line that begins with [INFO], or a document that is cut
  }
  let depth = 0;
  let text = '';
  const line = () => `\n${'  '.repeat(depth)}`;
  for (const [token] of json.matchAll(/"(?:\\.|[^"\\])*"|[{}[\],:]|[^\s{}[\],:"]+/g)) {
    if (token === '{' || token === '[') {
      depth++;
      text += token + line();
    } else if (token === '}' || token === ']') {
      depth--;
      text = /[{[]\s*$/.test(text) ? text.trimEnd() + token : text + line() + token;
    } else if (token === ',') {
      text += token + line();
    } else {
      text += token === ':' ? ': ' : token;
    }
  }
  return text;
};

/** Colour codes and separators get Unicode's pictures of them; browsers would show nothing. */
export const visible = (text) =>
  text.replace(/[\x00-\x08\x0b\x0c\x0e-\x1f]/g, (control) => String.fromCharCode(0x2400 + control.charCodeAt(0)));

const grouped = (hex) => hex.replace(/(..)(?=.)/g, '$1 ');

export const Preview = ({ of, maxChars = 400 }) => {
  if (of.kind === 'none') {
    return html`<span class="faint">–</span>`;
  }
  const all = of.kind === 'binary' ? grouped(of.text.slice(0, 2 * maxChars)) : visible(of.text).replace(/\s+/g, ' ');
  const text = all.length > maxChars || of.isCut ? `${all.slice(0, maxChars).replace(/\p{Cs}$/u, '')}…` : all;
  return html`<span class=${of.kind === 'binary' ? 'soft' : ''} title=${of.note}>${text || html`<span class="faint">“”</span>`}</span>`;
};

/** All of a key or a header's value, in running text. */
export const Inline = ({ of }) =>
  of.kind === 'none' || !of.text
    ? html`<${Preview} of=${of} />`
    : html`<span class="inline">${of.kind === 'binary' ? grouped(of.text) : visible(of.text)}${of.isCut && '…'}</span>`;

export const Whole = ({ of }) => {
  switch (of.kind) {
    case 'none':
      return html`<pre class="faint">null</pre>`;
    case 'json':
      return html`<pre>${of.isCut || of.text.length > 200000 ? of.text : coloured(laidOut(of.text))}</pre>`;
    case 'binary':
      return html`<pre>${grouped(of.text)}</pre>`;
    default:
      return html`<pre>${visible(of.text)}</pre>`;
  }
};
