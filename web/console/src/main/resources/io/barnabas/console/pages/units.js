// Parses and formats config values with units. Uses BigInt, since a double can't hold 9223372036854775807.
import { t } from './text.js';

/** @typedef {[size: bigint, shown: string, typed: RegExp]} Unit */

/** @type {Unit[]} */
const durations = [
  [86400000n, t('d'), /^(d|days?|天)$/i],
  [3600000n, t('h'), /^(h|hrs?|hours?|小时)$/i],
  [60000n, t('min'), /^(m|[Mm]in(ute)?s?|分钟?)$/],
  [1000n, t('s'), /^(s|sec(ond)?s?|秒)$/i],
  [1n, t('ms'), /^(ms|milliseconds?|毫秒)$/i],
];

/** @type {Unit} */
const weeks = [604800000n, '', /^(w|weeks?|周)$/i];

/** @type {Unit[]} */
const sizes = [
  ...['P', 'T', 'G', 'M', 'K'].flatMap((prefix, index) => /** @type {Unit[]} */ ([
    [1024n ** BigInt(5 - index), `${prefix}iB`, new RegExp(`^${prefix}iB?$`, 'i')],
    [1000n ** BigInt(5 - index), `${prefix}B`, new RegExp(`^${prefix}B$`, 'i')],
  ])),
  [1n, 'B', /^(b|bytes?|字节)$/i],
];

const maxLong = '9223372036854775807';

/**
 * The raw value that means "unlimited" for this config, if there is one.
 * @param {string} name
 */
const noLimit = (name) => {
  if (/^(log\.)?(local\.)?retention\.(ms|bytes)$/.test(name)) {
    return '-1';
  }
  return /^(log\.)?(flush\.(interval\.)?(ms|messages)|(cleaner\.)?max\.compaction\.lag\.ms|message\.timestamp\.\w+\.max\.ms)$/.test(name) ? maxLong : '';
};

/** @param {bigint} ms */
const asDuration = (ms) =>
  durations.map(([size, shown], index) => [(index ? ms % durations[index - 1][0] : ms) / size, shown])
    .filter(([count]) => count).map((part) => part.join(' ')).join(' ') || `0 ${t('ms')}`;

/** @param {bigint} count */
const asSize = (count) => {
  const exact = sizes.find(([size]) => count >= size && count % size === 0n && count / size < 10000n);
  const [size, shown] = exact ?? sizes.find(([near, name]) => name.includes('i') && count >= near) ?? [1n, 'B'];
  return count % size ? `≈ ${(Number(count) / Number(size)).toFixed(1)} ${shown}` : `${count / size} ${shown}`;
};

/**
 * Formats a raw value for display; empty if it needs no formatting.
 * @param {string} name
 * @param {string} raw
 */
export const readable = (name, raw) => {
  if (raw === maxLong || (raw && raw === noLimit(name))) {
    return t('unlimited');
  }
  const followed = (raw === '-2' && name.match(/^((?:log\.)?)local\.(retention\.\w+)$/)?.slice(1).join(''))
    || (raw === '-1' && name.match(/^remote\.copy\.lag\.\w+$/)?.[0].replace('remote.copy.lag', 'local.retention'));
  if (followed) {
    return t('as {name}', { name: followed });
  }
  if (!/^\d+$/.test(raw)) {
    return '';
  }
  return name.endsWith('.ms') ? asDuration(BigInt(raw)) : name.endsWith('.bytes') ? asSize(BigInt(raw)) : '';
};

/**
 * Example inputs for a config; empty if it has no unit.
 * @param {string} name
 */
export const examples = (name) =>
  [name.endsWith('.ms') && `2 ${t('d')}, 90 ${t('min')}`, name.endsWith('.bytes') && '1 GiB, 500 MB', noLimit(name) && t('unlimited')].filter(Boolean).join(', ');

/**
 * Converts digits to ASCII, and removes thousands separators.
 * @param {string} typed
 */
export const ungrouped = (typed) => typed.normalize('NFKC').trim().replace(/\b[1-9]\d{0,2}(,\d{3})+(?!\d)/g, (grouped) => grouped.replaceAll(',', ''));

/**
 * Converts input to the raw config value; null if it is invalid. A number without a unit is taken as raw.
 * @param {string} name
 * @param {string} typed
 */
export const rawOf = (name, typed) => {
  if (!examples(name)) {
    return typed;
  }
  const text = ungrouped(typed);
  if (/^[+-]?\d+$/.test(text)) {
    return text;
  }
  if (/^(unlimited|infinite|for ?ever|∞|无限制?|永久)$/i.test(text)) {
    return noLimit(name) || null;
  }
  const units = name.endsWith('.ms') ? [weeks, ...durations] : name.endsWith('.bytes') ? sizes : [];
  const parts = [...text.matchAll(/(\d+)(?:\.(\d+))?\s*(\p{L}+)\s*/guy)];
  let sum = 0n;
  for (const [, whole, fraction = '', unit] of parts) {
    const size = units.find((known) => known[2].test(unit))?.[0];
    const scaled = BigInt(whole + fraction) * (size ?? 0n);
    const scale = 10n ** BigInt(fraction.length);
    if (!size || (scaled && scaled < scale)) {
      return null;
    }
    sum += scaled / scale;
  }
  return text && parts.map(([part]) => part).join('') === text ? String(sum) : null;
};
