// Client quotas, as kafka-configs.sh sets them.
import { useState } from '../lib/hooks.js';
import { query, send, useData } from '../api.js';
import { bytes, number, rate } from '../format.js';
import { t } from '../text.js';
import { Dialog, Field, Head, html, Icon, Loaded, Search, tell, Tip } from '../ui.js';
import { Note } from './gaps.js';

/**
 * @typedef {Record<string, string | null>} Entity names by type; null is the default entity
 * @typedef {{ entity: Entity, values: Record<string, number> }} Quota
 * @typedef {{ target: HTMLInputElement }} Input
 */

/** @type {Record<string, string>} */
const types = { 'user': t('User'), 'client-id': t('Client ID'), 'ip': t('IP address') };
const entityTypes = [['user'], ['client-id'], ['user', 'client-id'], ['ip']];

/** @param {number} value */
const byteRate = (value) => `${bytes(value)}/${t('s')}`;

const keys = [
  { key: 'producer_byte_rate', name: t('Produce rate'), tip: t('Bytes a second, on each broker.'), shown: byteRate },
  { key: 'consumer_byte_rate', name: t('Fetch rate'), tip: t('Bytes a second, on each broker.'), shown: byteRate },
  { key: 'request_percentage', name: t('Request time'), tip: t('Percent of one thread, on each broker.'), shown: (/** @type {number} */ value) => `${value}%` },
  { key: 'controller_mutation_rate', name: t('Mutation rate'), tip: t('Partitions created or deleted a second.'), shown: (/** @type {number} */ value) => `${value}/${t('s')}` },
  { key: 'connection_creation_rate', name: t('Connection rate'), tip: t('New connections a second, on each broker.'), shown: rate, isOfAddress: true },
];

/** @param {{ entity: Entity }} props */
const EntityName = ({ entity }) => Object.keys(types).filter((type) => type in entity).map((type) => html`
  <div class="nowrap"><span class="soft">${types[type]}</span> ${entity[type] === null ? html`<span class="tag">${t('default')}</span>` : html`<span class="name">${entity[type]}</span>`}</div>`);

/** @param {{ entity: Entity, onChange: (entity: Entity) => void }} props */
const EntityFields = ({ entity, onChange }) => html`
  <${Field} name=${t('Entity type')}><select name="type" value=${Object.keys(entity).join()}
    onChange=${(/** @type {Input} */ event) => onChange(Object.fromEntries(event.target.value.split(',').map((type) => [type, entity[type] ?? null])))}>
    ${entityTypes.map((parts) => html`<option value=${parts.join()}>${parts.map((type) => types[type]).join(' + ')}</option>`)}</select><//>
  <div class="fields">${Object.keys(entity).map((type) => html`
    <${Field} name=${types[type]} note=${t('Empty: the default for all that have no quota of their own.')}>
      <input name=${type} data-first autocomplete="off" value=${entity[type] ?? ''}
        onInput=${(/** @type {Input} */ event) => onChange({ ...entity, [type]: event.target.value || null })} /><//>`)}</div>`;

/**
 * Sends only what was edited, so that it undoes nobody else's change.
 * @param {{ quota?: Quota, onDone: () => void, onClose: () => void }} props
 */
const QuotaDialog = ({ quota, onDone, onClose }) => {
  const [entity, setEntity] = useState(quota?.entity ?? { user: null });
  const [typed, setTyped] = useState({});
  const offered = keys.filter(({ isOfAddress = false }) => isOfAddress === 'ip' in entity);
  const edited = offered.filter(({ key }) => key in typed && (quota || typed[key]));
  const save = async () => {
    await send('POST', '/api/quotas', { entity, values: Object.fromEntries(edited.map(({ key }) => [key, typed[key] === '' ? null : Number(typed[key])])) });
    tell(t('Quota saved.'));
    onDone();
  };
  return html`
    <${Dialog} title=${quota ? t('Edit quota') : t('Add quota')} action=${t('Save')} ready=${edited.length} onDo=${save} onClose=${onClose}>
      ${quota ? html`<div><${EntityName} entity=${entity} /></div>` : html`<${EntityFields} entity=${entity} onChange=${setEntity} />`}
      <div class="fields">${offered.map(({ key, tip }) => html`
        <${Field} key=${key} name=${key} tip=${tip}><input name=${key} type="number" min="0" step="any" placeholder=${t('not set')} value=${typed[key] ?? quota?.values[key] ?? ''}
          onInput=${(/** @type {Input} */ event) => setTyped({ ...typed, [key]: event.target.value })} /><//>`)}</div>
    <//>`;
};

/** @param {{ quota: Quota, onDone: () => void, onClose: () => void }} props */
const DeleteDialog = ({ quota: { entity, values }, onDone, onClose }) => html`
  <${Dialog} danger title=${t('Delete quota')} action=${t('Delete')} onClose=${onClose}
    onDo=${() => send('POST', '/api/quotas', { entity, values: Object.fromEntries(Object.keys(values).map((key) => [key, null])) }).then(onDone)}>
    <div><${EntityName} entity=${entity} /></div><//>`;

export const Quotas = () => {
  const [search, setSearch] = useState('');
  const [dialog, setDialog] = useState(null);
  const quotas = useData(query('/api/quotas', { search }), 5000);
  /** @param {Function} Kind @param {Quota} [quota] */
  const open = (Kind, quota) => setDialog(html`<${Kind} quota=${quota} onDone=${() => setTimeout(quotas.reload, 500)} onClose=${() => setDialog(null)} />`);
  /** @param {{ total: number, rows: Quota[] }} page */
  const list = ({ total, rows }) => (total === 0
    ? html`<div class="card empty">${t('No quotas found.')}</div>`
    : html`
      ${total > rows.length && html`<${Note}>${t('{n} of {total} quotas are shown. Search for the others.', { n: number(rows.length), total: number(total) })}<//>`}
      <div class="card scroll"><table>
        <thead><tr><th>${t('Entity')}</th>${keys.map(({ key, name, tip }) => html`<th class="num"><${Tip} text="${key}: ${tip}">${name}<//></th>`)}<th></th></tr></thead>
        <tbody>${rows.map((quota) => html`
          <tr><td><${EntityName} entity=${quota.entity} /></td>
            ${keys.map(({ key, shown }) => html`<td class="num" title=${quota.values[key]}>${key in quota.values ? shown(quota.values[key]) : '–'}</td>`)}
            <td class="num"><button class="button quiet" onClick=${() => open(QuotaDialog, quota)}>${t('Edit…')}</button>
              <button class="button quiet" onClick=${() => open(DeleteDialog, quota)}>${t('Delete…')}</button></td></tr>`)}</tbody>
      </table></div>`);
  return html`
    <${Head} title=${t('Quotas')} tip=${t('Brokers throttle a client that exceeds its quota. The most specific entity applies.')}>
      <button class="button main" onClick=${() => open(QuotaDialog)}><${Icon} name="plus" />${t('Add quota')}</button><//>
    <div class="stack">
      <div class="row"><${Search} value=${search} label=${t('Search')} onInput=${setSearch} /></div>
      <${Loaded} of=${quotas}>${list}<//>
    </div>
    ${dialog}`;
};
