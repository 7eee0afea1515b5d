// Parses form input. Each function returns the parsed value, or throws an Error that says what to type.
import { number } from './format.js';
import { t } from './text.js';
import { rawOf, ungrouped } from './units.js';

/** Trims spaces and invisible characters, which pasted text often has. @param {string} typed */
export const trimmed = (typed) => typed.replace(/^[\s\p{Cf}]+|[\s\p{Cf}]+$/gu, '');

/** @param {string} typed */
export const wholeOf = (typed, min = 0, max = Number.MAX_SAFE_INTEGER) => {
  const text = ungrouped(trimmed(typed)).replace(/^[−–]/, '-');
  if (!/^[+-]?\d+$/.test(text)) {
    throw new Error(t('“{typed}” is not a whole number.', { typed }));
  }
  if (Number(text) < min || Number(text) > max) {
    throw new Error(Number(text) < min ? t('The number must be at least {n}.', { n: number(min) }) : t('The number must be at most {n}.', { n: number(max) }));
  }
  return Number(text);
};

const perSecond = /\s*\/\s*(s|sec|second|秒)$/i;

/** Parses a positive rate, or a percentage if `unit` is `/%$/`. @param {string} typed */
export const positiveOf = (typed, unit = perSecond) => {
  const text = ungrouped(trimmed(typed)).replace(unit, '').trim();
  if (!/^\d*\.?\d+$/.test(text) || !Number(text)) {
    throw new Error(t('“{typed}” is not a number above 0.', { typed }));
  }
  return Number(text);
};

/** Parses a rate in bytes per second. Rejects units like Mb, which may mean megabits. @param {string} typed */
export const byteRateOf = (typed) => {
  const text = ungrouped(trimmed(typed)).replace(perSecond, '');
  const raw = /[KMGT]b$/.test(text) ? 0 : Number(rawOf('.bytes', text));
  if (raw <= 0) {
    throw new Error(t('“{typed}” is not a rate in bytes. Examples: 10 MB/s, 512 KiB', { typed }));
  }
  return raw;
};

/** Parses a duration. A number without a unit means seconds. @param {string} typed */
export const secondsOf = (typed) => {
  const seconds = Number(rawOf('.ms', ungrouped(typed).replace(/^\d+$/, '$& s'))) / 1000;
  if (seconds < 1 || !Number.isSafeInteger(seconds)) {
    throw new Error(t('“{typed}” is not a duration in whole seconds. Examples: 90 s, 5 min', { typed }));
  }
  return seconds;
};

/** @param {string} typed */
export const brokersOf = (typed) => {
  const ids = typed.split(/[\s,，、[\]]+/).filter(Boolean).map((id) => wholeOf(id, 0, 2 ** 31 - 1));
  if (!ids.length || new Set(ids).size < ids.length) {
    throw new Error(t('List each broker id once, such as 1, 2, 3.'));
  }
  return ids;
};

/** @param {string} typed */
export const topicOf = (typed) => {
  if (!/^[\w.-]{1,249}$/.test(trimmed(typed))) {
    throw new Error(t('A topic name has up to 249 ASCII letters, digits, dots, dashes and underscores.'));
  }
  return trimmed(typed);
};

/**
 * Parses the resource pattern of an ACL or lag threshold: `shop.*` means the prefix `shop.`.
 * @param {string} type
 * @param {string} typed
 */
export const patternOf = (type, typed, isPrefix = false) => {
  const text = trimmed(typed).replaceAll('＊', '*');
  if (text === '*') {
    return { name: '*', prefixed: false };
  }
  const name = text.replace(/\*$/, '');
  if (!name || text === '.*' || /[*\\|?,，]|^\^|[$+]$|\[\w-\w/.test(name) || /[-_]\.\*$/.test(text)) {
    throw new Error(t('Type a name, a prefix with one * at its end, or * alone. Lists, other wildcards and regular expressions never match.'));
  }
  return { name: type === 'TOPIC' ? topicOf(name) : name, prefixed: isPrefix || name !== text };
};

const unquoted = (/** @type {string} */ typed) => trimmed(typed).replace(/^["'“‘](.*)["'”’]$/, '$1');

/** Parses a user name, removing any `User:` prefix. @param {string} typed */
export const userOf = (typed) => {
  const name = trimmed(unquoted(typed).replace(/^(user\s*[:：=\s]\s*)+/i, ''));
  if (/^\/[A-Za-z]+=/.test(name)) {
    throw new Error(t('Type a certificate’s subject as brokers write it, such as CN=alice,O=shop.'));
  }
  if (/^[A-Za-z]+=/.test(name) && !name.endsWith('*')) {
    // A broker writes the subject of a certificate without spaces between its parts.
    return name.replace(/(?<!\\),\s+(?=[A-Za-z]+=)/g, ',').replace(/(^|(?<!\\),)[a-z]+=/gi, (part) => part.toUpperCase());
  }
  if (!name || /[*＊,，;]|\suser\s*[:：]/i.test(name)) {
    throw new Error(t('Type the name of one user. Lists and wildcards never match.'));
  }
  return name;
};

/** `Group:NAME`, or undefined if the text names no group. @param {string} typed */
export const groupOf = (typed) => {
  const name = /^group\s*[:：]\s*(.*)$/is.exec(unquoted(typed))?.[1];
  if (name === '' || /[*＊]|[\s,;]group\s*[:：]/i.test(name ?? '')) {
    throw new Error(t('Type the name of one group. Lists and wildcards never match.'));
  }
  return name && `Group:${name}`;
};

/**
 * @param {string} typed
 * @param {boolean} isVerbatim keeps the text unchanged, for the types and names of a custom principal builder
 */
export const principalOf = (typed, isVerbatim = false) => {
  const [, user, rest] = /** @type {string[]} */ (/^((?:user\s*[:：]\s*)*)(.*)$/is.exec(unquoted(typed)));
  const exact = isVerbatim ? typed : groupOf(typed);
  if (exact) {
    return exact;
  }
  if (!user && /^[A-Za-z]+\s*[:：]/.test(rest)) {
    throw new Error(t('A principal begins with User: or Group:, unless a custom principal builder gives it another type.'));
  }
  return `User:${rest === '*' ? '*' : userOf(rest)}`;
};

/** Normalizes an IP address to the broker's notation, because ACLs compare addresses as text. @param {string} typed */
export const addressOf = (typed) => {
  const text = trimmed(typed.normalize('NFKC')).replace(/^\/|^\[|]$/g, '');
  if (/^\d{1,3}(\.\d{1,3}){3}$/.test(text) && text.split('.').every((part) => Number(part) < 256)) {
    return text.split('.').map(Number).join('.');
  }
  if (!/^[\da-f:.]+$/i.test(text) || !URL.canParse(`http://[${text}]`)) {
    throw new Error(t('“{typed}” is not an IP address. Brokers compare the client’s IP address, never a host name.', { typed }));
  }
  const [head, tail = []] = new URL(`http://[${text}]`).hostname.slice(1, -1).split('::').map((half) => half.split(':').filter(Boolean));
  const groups = [...head, ...Array(8 - head.length - tail.length).fill('0'), ...tail];
  return groups.join(':').startsWith('0:0:0:0:0:ffff:')
    ? groups.slice(6).map((group) => parseInt(group, 16)).flatMap((pair) => [pair >> 8, pair & 255]).join('.')
    : groups.join(':');
};

/** The host of an ACL: `*`, an address or a network. @param {string} typed */
export const hostOf = (typed) => {
  const [, base, bits] = /^(.+)\/(\d+)$/.exec(trimmed(typed)) ?? [];
  if (base) {
    return `${addressOf(base)}/${wholeOf(bits, 0, base.includes(':') ? 128 : 32)}`;
  }
  if (/^(0\.0\.0\.0|::)$/.test(trimmed(typed))) {
    throw new Error(t('No client has this address. Type * for any host.'));
  }
  return trimmed(typed) === '*' ? '*' : addressOf(typed);
};

/**
 * Parses lines of `name=value`.
 * @param {string} typed
 * @returns {Record<string, string>}
 */
export const settingsOf = (typed) => {
  const pairs = typed.split(/[\r\n]+/).map(trimmed).filter((line) => line && !line.startsWith('#')).map((line) => {
    const [, name, value] = /^([^\s=]+)\s*=\s*(.*)$/.exec(line) ?? [];
    if (!name) {
      throw new Error(t('Each line must be name=value: {line}', { line }));
    }
    return [name, value];
  });
  const twice = pairs.find(([name], at) => pairs.findIndex(([other]) => other === name) < at);
  if (twice) {
    throw new Error(t('{name} is set twice.', { name: twice[0] }));
  }
  return Object.fromEntries(pairs);
};

/** @type {Record<string, string>} */
const escapes = { t: '\t', n: '\n', r: '\r', f: '\f' };

/**
 * Parses a pasted `.properties` file, with line continuations and escapes. Rejects a backslash that Java would silently drop.
 * @param {string} typed
 */
export const propertiesOf = (typed) => {
  const joined = typed.replace(/^\s*[#!].*/gm, '').replace(/\\(?:\\|\r?\n[ \t]*)/g, (found) => (found === '\\\\' ? found : ''));
  return Object.fromEntries(Object.entries(settingsOf(joined)).map(([name, value]) => [name, value.replace(/\\(u[\da-fA-F]{4}|.?)/g, (_, escaped) => {
    if (!/^(u.{4}|[tnrf\\:=#!"' ])$/.test(escaped)) {
      throw new Error(t('{name} has a single backslash. Write it twice, as in a .properties file.', { name }));
    }
    return escaped.length > 1 ? String.fromCharCode(parseInt(escaped.slice(1), 16)) : (escapes[escaped] ?? escaped);
  })]));
};
