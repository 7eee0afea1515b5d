// A topic's configs, and the components that display and edit a config value.
import { useState } from '../lib/hooks.js';
import { send, useData } from '../api.js';
import { Check } from '../form.js';
import { t } from '../text.js';
import { Dialog, dotted, Field, html, Search, tell, Tip } from '../ui.js';
import { examples, rawOf, readable, ungrouped } from '../units.js';
import { Note } from './gaps.js';

/** @typedef {{ name: string, value: string | null, source: string, meaning: string }} Setting */

/**
 * Configs that take effect only while another config equals or contains a certain value.
 * @type {[configs: RegExp, other: string, value: string][]}
 */
const conditions = [
  [/^retention\./, 'cleanup.policy', 'delete'],
  [/^(delete\.retention\.ms|m..\.compaction\.lag\.ms|min\.cleanable\.dirty\.ratio)$/, 'cleanup.policy', 'compact'],
  [/^compression\.gzip\.level$/, 'compression.type', 'gzip'],
  [/^compression\.lz4\.level$/, 'compression.type', 'lz4'],
  [/^compression\.zstd\.level$/, 'compression.type', 'zstd'],
  [/^message\.timestamp\.\w+\.max\.ms$/, 'message.timestamp.type', 'CreateTime'],
  [/^(local\.retention\.|remote\.copy\.lag\.|remote\.log\.copy\.disable)/, 'remote.storage.enable', 'true'],
  [/^remote\.copy\.lag\./, 'remote.log.copy.disable', 'false'],
];

/**
 * Explains why the other configs make this config ineffective; empty if it takes effect.
 * @param {string} name
 * @param {Setting[]} settings
 */
const whyIdle = (name, settings) => {
  const find = (/** @type {string} */ other) => settings.find((setting) => setting.name === other);
  const unmet = conditions.find(([configs, other, value]) =>
    configs.test(name) && find(other)?.value?.toLowerCase().split(',').every((part) => part.trim() !== value.toLowerCase()));
  if (unmet) {
    const [, other, value] = unmet;
    return other === 'cleanup.policy'
      ? t('No effect unless cleanup.policy includes {value}.', { value })
      : t('No effect unless {other} is {value}.', { other, value });
  }
  return name === 'message.timestamp.difference.max.ms' && ['before', 'after'].every((way) => find(`message.timestamp.${way}.max.ms`)?.source === 'topic')
    ? t('No effect while each direction has a limit of its own.') : '';
};

/** @param {{ name: string, raw: string | null }} props */
export const ConfigValue = ({ name, raw }) => {
  const words = readable(name, raw ?? '');
  return words ? html`<span class="nowrap">${words}</span> <span class="faint">${raw}</span>` : dotted(raw ?? '–');
};

/**
 * The initial text of the edit field. It uses units if they represent the value exactly.
 * @param {{ name: string, value: string | null }} setting
 */
export const editable = ({ name, value }) => {
  const words = readable(name, value ?? '');
  return words && rawOf(name, words) === value ? words : value ?? '';
};

/**
 * Converts the input to the raw value to save, or throws if it is invalid.
 * @param {string} name
 * @param {string} typed
 */
export const checked = (name, typed) => {
  const raw = rawOf(name, typed);
  if (raw === null) {
    throw new Error(t('“{typed}” is not a value of {name}. Examples: {examples}', { typed, name, examples: examples(name) }));
  }
  if (/retention\.(ms|bytes)$/.test(name) && /^\+?\d{1,4}$/.test(ungrouped(typed))) {
    throw new Error(name.endsWith('.ms') ? t('Give the retention a unit: a number alone means milliseconds.') : t('Give the retention a unit: a number alone means bytes.'));
  }
  return raw;
};

/**
 * Warns of a new value that makes brokers delete records.
 * @param {{ setting: { name: string, value: string | null }, typed: string }} props
 */
export const Loss = ({ setting: { name, value }, typed }) => {
  const raw = rawOf(name, typed) ?? '';
  const limit = readable(name, raw);
  const isShorter = /^(log\.)?retention\.(ms|bytes)$/.test(name) && /^\d+$/.test(raw) && (Number(value ?? -1) < 0 || Number(raw) < Number(value));
  const gains = (/** @type {string} */ policy) => name.endsWith('cleanup.policy') && raw.includes(policy) && !value?.includes(policy);
  const said = [
    isShorter && (name.endsWith('.ms') ? t('Records older than {limit} will be deleted.', { limit }) : t('The oldest records beyond {limit} in a partition will be deleted.', { limit })),
    gains('compact') && t('Compaction will delete all but the latest record of each key, and records without a key will be refused.'),
    gains('delete') && t('Retention will delete old records, even the latest record of a key.'),
  ].filter(Boolean);
  return said.length > 0 && html`<${Note}>${said.join(' ')}<//>`;
};

/**
 * A preview of the value that will be saved, shown below the field.
 * @param {string} name
 * @param {string} typed
 */
export const preview = (name, typed) => {
  const raw = rawOf(name, typed);
  const words = raw && readable(name, raw);
  return examples(name) && html`${raw && html`<b>${name}=${raw}${words && ` (${words})`}</b><br />`}${t('Examples: {examples}', { examples: examples(name) })}`;
};

/** @param {{ topic: string, setting: Setting, settings: Setting[], onClose: () => void, onDone: () => void }} props */
const SettingDialog = ({ topic, setting, settings, onClose, onDone }) => {
  const { name } = setting;
  const [typed, setTyped] = useState(editable(setting));
  const [resets, setResets] = useState(false);
  /** @type {{ data: Record<string, string> | null }} */
  const defaults = useData(setting.source === 'topic' ? `/api/topics/${encodeURIComponent(topic)}/defaults` : '', 0, true);
  const shown = resets ? editable({ name, value: defaults.data?.[name] ?? '' }) : typed;
  const save = async (/** @type {string | null} */ raw) => {
    await send('POST', `/api/topics/${encodeURIComponent(topic)}/settings`, { values: { [name]: raw } });
    tell(t('{name} updated.', { name }));
    onDone();
  };
  const after = settings.map((other) => (other.name === name ? { ...other, value: shown, source: resets ? 'default' : 'topic' } : other));
  const idle = after.filter((other) => other.source === 'topic' && whyIdle(other.name, after) && (other.name === name || !whyIdle(other.name, settings)));
  return html`
    <${Dialog} title=${name} action=${t('Save')} onDo=${() => save(resets ? null : checked(name, typed))} onClose=${onClose}>
      <p class="soft">${setting.meaning}</p>
      <${Field} name=${t('Value')} note=${preview(name, shown)}><input name="value" data-first autocomplete="off" disabled=${resets} value=${shown}
        onInput=${(/** @type {{ target: HTMLInputElement }} */ event) => setTyped(event.target.value)} /><//>
      ${!whyIdle(name, after) && html`<${Loss} setting=${setting} typed=${shown} />`}
      ${idle.map((other) => html`<${Note}><b>${other.name}</b>: ${whyIdle(other.name, after)}<//>`)}
      ${setting.source === 'topic' && html`<${Check} name="reset" checked=${resets} onChange=${setResets}>${t('Reset to default')}<//>`}
    <//>`;
};

/** @type {Record<string, string>} */
const sources = { topic: t('topic'), broker: t('broker'), default: t('default') };

/** @param {Setting} setting */
const rank = (setting) => Object.keys(sources).indexOf(setting.source);

/** @param {{ setting: Setting, idle: string, onEdit: () => void }} props */
const Row = ({ setting, idle, onEdit }) => html`
  <tr>
    <td class="mono"><${Tip} text=${setting.meaning}>${dotted(setting.name)}<//></td>
    <td class="setting"><div class="mono"><${ConfigValue} name=${setting.name} raw=${setting.value} /></div>
      ${idle && html`<div class="small ${setting.source === 'topic' ? 'idle' : 'faint'}">${idle}</div>`}</td>
    <td class="wide-only"><span class="tag ${setting.source === 'topic' ? 'accent' : ''}">${sources[setting.source]}</span></td>
    <td class="num"><button class="button quiet" aria-label=${`${t('Edit')} ${setting.name}`} onClick=${onEdit}>${t('Edit')}</button></td>
  </tr>`;

/**
 * Whether every word of the filter occurs in the config's name or value.
 * @param {{ name: string, value: string | null }} setting
 * @param {string} filter
 */
export const matches = ({ name, value }, filter) =>
  filter.toLowerCase().split(/\s+/).every((word) => `${name}=${value ?? ''} ${readable(name, value ?? '')}`.toLowerCase().includes(word));

/** @param {{ topic: string, settings: Setting[], onDone: () => void }} props */
export const TopicSettings = ({ topic, settings, onDone }) => {
  const [filter, setFilter] = useState('');
  const [chosen, setChosen] = useState(null);
  const shown = settings.filter((setting) => matches(setting, filter)).sort((a, b) => rank(a) - rank(b));
  return html`
    <div class="row"><${Search} value=${filter} label=${t('Filter configs')} onInput=${setFilter} /></div>
    ${shown.length ? html`
      <div class="card scroll"><table>
        <thead><tr><th>${t('Name')}</th><th>${t('Value')}</th><th class="wide-only">${t('Source')}</th><th></th></tr></thead>
        <tbody>${shown.map((setting) => html`
          <${Row} key=${setting.name} setting=${setting} idle=${whyIdle(setting.name, settings)} onEdit=${() => setChosen(setting)} />`)}</tbody>
      </table></div>` : html`<div class="card empty">${t('No configs found.')}</div>`}
    ${chosen && html`<${SettingDialog} topic=${topic} setting=${chosen} settings=${settings} onClose=${() => setChosen(null)} onDone=${onDone} />`}`;
};
