// Client quotas, as kafka-configs.sh sets them.
import { useState } from '../lib/hooks.js';
import { query, send, useData } from '../api.js';
import { Effect, Input, parsed, Select } from '../form.js';
import { bytes, rate } from '../format.js';
import { ListSearch, Table, useList } from '../list.js';
import { t } from '../text.js';
import { addressOf, byteRateOf, positiveOf, trimmed, userOf } from '../typed.js';
import { Dialog, Head, html, Icon, tell, Tip } from '../ui.js';

/**
 * @typedef {Record<string, string | null>} Entity names by type; null is the default entity
 * @typedef {{ entity: Entity, values: Record<string, number> }} Quota
 */

/** @type {Record<string, string>} */
const types = { 'user': t('User'), 'client-id': t('Client ID'), 'ip': t('IP address') };
const entityTypes = [['user'], ['client-id'], ['user', 'client-id'], ['ip']];

/** @param {number} value */
const byteRate = (value) => `${bytes(value)}/${t('s')}`;

const keys = [
  { key: 'producer_byte_rate', name: t('Produce rate'), tip: t('Bytes a second, on each broker.'), shown: byteRate, parse: byteRateOf },
  { key: 'consumer_byte_rate', name: t('Fetch rate'), tip: t('Bytes a second, on each broker.'), shown: byteRate, parse: byteRateOf },
  { key: 'request_percentage', name: t('Request time'), tip: t('Percent of one thread, on each broker.'), shown: (/** @type {number} */ value) => `${value}%`,
    parse: (/** @type {string} */ typed) => positiveOf(typed, /%$/) },
  { key: 'controller_mutation_rate', name: t('Mutation rate'), tip: t('Partitions created or deleted a second.'), shown: (/** @type {number} */ value) => `${value}/${t('s')}`, parse: positiveOf },
  { key: 'connection_creation_rate', name: t('Connection rate'), tip: t('New connections a second, on each broker.'), shown: rate, parse: positiveOf, isOfAddress: true },
];

/** Parses an entity name. Returns null for the default entity. @param {string} type @param {string} typed */
const nameOf = (type, typed) => {
  const name = trimmed(typed);
  if (/^((user:)?\*|<default>)$/i.test(name)) {
    return null;
  }
  if (type === 'client-id' && name.includes('*')) {
    throw new Error(t('A quota names one client ID. Wildcards never match.'));
  }
  return type === 'user' ? userOf(name) : type === 'ip' ? addressOf(name) : name;
};

/** @param {{ entity: Entity }} props */
const EntityName = ({ entity }) => Object.keys(types).filter((type) => type in entity).map((type) => html`
  <div class="nowrap"><span class="soft">${types[type]}</span> ${entity[type] === null ? html`<span class="tag">${t('default')}</span>` : html`<span class="name">${entity[type]}</span>`}</div>`);

/**
 * Sends only the edited quotas, so that it does not overwrite another user's change.
 * @param {{ quota?: Quota, onDone: () => void, onClose: () => void }} props
 */
const QuotaDialog = ({ quota, onDone, onClose }) => {
  const [chosenTypes, setTypes] = useState(['user']);
  const [typed, setTyped] = useState({});
  /** @template T @param {string} name @param {(typed: string) => T} parse */
  const field = (name, parse, text = typed[name] ?? String(quota?.values[name] ?? '')) =>
    ({ name, typed: text, set: (/** @type {string} */ now) => setTyped({ ...typed, [name]: now }), ...parsed(text, parse) });
  const names = /** @type {string[]} */ (chosenTypes).map((type) => field(type, (text) => nameOf(type, text)));
  const entity = quota?.entity ?? Object.fromEntries(names.map(({ name, value }) => [name, value ?? null]));
  /** @type {Quota[]} */
  const similar = useData(quota ? '' : query('/api/quotas', { search: Object.keys(entity).sort().map((type) => `${type} ${entity[type] ?? '<default>'}`).join(', ') }), 0, true).data?.rows ?? [];
  const before = quota ?? similar.find((other) => Object.keys(types).every((type) => other.entity[type] === entity[type]));
  const offered = keys.filter(({ isOfAddress = false }) => isOfAddress === 'ip' in entity).map((limit) => ({ ...limit, of: field(limit.key, limit.parse) }));
  const edited = offered.filter(({ key }) => key in typed && (quota || typed[key].trim()));
  const isReady = edited.length > 0 && ![...names, ...edited.map(({ of }) => of)].some(({ error }) => error);
  const save = async () => {
    await send('POST', '/api/quotas', { entity, values: Object.fromEntries(edited.map(({ key, of }) => [key, of.value ?? null])) });
    tell(t('Quota saved.'));
    onDone();
  };
  return html`
    <${Dialog} title=${quota ? t('Edit quota') : t('Add quota')} action=${t('Save')} ready=${isReady} onDo=${save} onClose=${onClose}>
      ${quota ? html`<div><${EntityName} entity=${entity} /></div>` : html`
        <${Select} name="type" label=${t('Entity type')} value=${chosenTypes.join()} onChange=${(/** @type {string} */ value) => setTypes(value.split(','))}
          options=${entityTypes.map((parts) => [parts.join(), parts.map((type) => types[type]).join(' + ')])} />
        <div class="fields">${names.map((of) => html`
          <${Input} key=${of.name} of=${of} name=${of.name} data-first label=${types[of.name]} note=${t('Empty: the default for all that have no quota of their own.')} />`)}</div>`}
      <div class="fields">${offered.map(({ key, tip, of, shown }) => html`
        <${Input} key=${key} of=${of} name=${key} label=${key} tip=${tip} placeholder=${t('not set')}
          note=${of.value ? `${of.value} (${shown(of.value)})` : shown === byteRate && t('Examples: {examples}', { examples: '10 MB/s, 512 KiB' })} />`)}</div>
      ${isReady && html`<${Effect}><${EntityName} entity=${entity} />
        ${edited.map(({ key, name, of, shown }) => html`
          <div>${name}: ${before && key in before.values ? shown(before.values[key]) : t('not set')} → <b>${of.value ? shown(of.value) : t('not set')}</b></div>`)}
        ${before && !quota && html`<div class="idle">${t('This entity has a quota already. Saving changes it.')}</div>`}
        ${Object.values(entity).includes(null) && html`<div class="idle">${t('A default quota applies to every client that has no quota of its own.')}</div>`}
        ${edited.some(({ of, shown }) => shown === byteRate && Number(of.value) < 1024) && html`<div class="idle">${t('A rate below 1 KiB/s all but stops a client. Is a unit missing?')}</div>`}<//>`}
    <//>`;
};

/** @param {{ quota: Quota, onDone: () => void, onClose: () => void }} props */
const DeleteDialog = ({ quota: { entity, values }, onDone, onClose }) => html`
  <${Dialog} danger title=${t('Delete quota')} action=${t('Delete')} onClose=${onClose}
    onDo=${() => send('POST', '/api/quotas', { entity, values: Object.fromEntries(Object.keys(values).map((key) => [key, null])) }).then(onDone)}>
    <div><${EntityName} entity=${entity} /></div><//>`;

export const Quotas = () => {
  const [dialog, setDialog] = useState(null);
  const quotas = useList('/api/quotas');
  /** @param {Function} Kind @param {Quota} [quota] */
  const open = (Kind, quota) => setDialog(html`<${Kind} quota=${quota} onDone=${() => setTimeout(quotas.reload, 500)} onClose=${() => setDialog(null)} />`);
  /** @param {Quota} quota */
  const row = (quota) => html`
    <tr><td><${EntityName} entity=${quota.entity} /></td>
      ${keys.map(({ key, shown }) => html`<td class="num" title=${quota.values[key]}>${key in quota.values ? shown(quota.values[key]) : '–'}</td>`)}
      <td class="num"><button class="button quiet" onClick=${() => open(QuotaDialog, quota)}>${t('Edit…')}</button>
        <button class="button quiet" onClick=${() => open(DeleteDialog, quota)}>${t('Delete…')}</button></td></tr>`;
  return html`
    <${Head} title=${t('Quotas')} tip=${t('Brokers throttle a client that exceeds its quota. The most specific entity applies.')}>
      <button class="button main" onClick=${() => open(QuotaDialog)}><${Icon} name="plus" />${t('Add quota')}</button><//>
    <div class="stack">
      <div class="row"><${ListSearch} list=${quotas} /></div>
      <${Table} list=${quotas} row=${row} empty=${t('No quotas found.')}>
        <th>${t('Entity')}</th>${keys.map(({ key, name, tip }) => html`<th class="num"><${Tip} text="${key}: ${tip}">${name}<//></th>`)}<th></th><//>
    </div>
    ${dialog}`;
};
