// Tables of a topic's partitions, of their producers, and of the cluster's faulty partitions.
import { useState } from '../lib/hooks.js';
import { session } from '../api.js';
import { bytes, number, time } from '../format.js';
import { Column, ListFilter, ListSearch, Rows, Table, useList } from '../list.js';
import { t } from '../text.js';
import { Head, html, Tip } from '../ui.js';
import { Gaps } from './gaps.js';
import { ReassignDialog, ReassignTopicDialog } from './reassignments.js';

/**
 * @typedef {{ topic: string, partition: number, leader: number, replicas: number[], inSync: number[], underReplicated: boolean,
 *   start: number, end: number, bytes: number, remoteBytes: number }} Partition
 * @typedef {{ partition: number, producerId: string, epoch: number, lastSequence: number, lastTimestampMs: number,
 *   transactionalId: string, transactionStartOffset: number }} Producer
 */

/** @param {number} value negative if it is unknown */
const known = (value, format = number) => (value < 0 ? '–' : format(value));

/** @param {Partition} partition */
const replicaCells = ({ partition, leader, replicas, inSync, underReplicated }) => html`
  <td>${partition}</td>
  <td>${leader < 0 ? html`<span class="tag bad">${t('Offline')}</span>` : leader}</td>
  <td class="nowrap">${replicas.join(', ')}</td>
  <td class="nowrap">${inSync.join(', ')} ${underReplicated && html`<span class="tag warn">${t('Under-replicated')}</span>`}</td>`;

const replicaHeadings = () => html`<th>${t('Replicas')}</th><th><${Tip} text=${t('In-sync replicas')}>ISR<//></th>`;

/** @param {{ list: import('../list.js').List }} props the loaded topic */
export const TopicPartitions = ({ list }) => {
  const { topic, remoteBytes } = list.data;
  const isTiered = remoteBytes !== null;
  const [open, setOpen] = useState(null);
  const close = () => setOpen(null);
  /** @param {Partition} partition */
  const row = (partition) => html`
    <tr>${replicaCells(partition)}
      <td class="num">${known(partition.start)}</td><td class="num">${known(partition.end)}</td><td class="num">${known(partition.bytes, bytes)}</td>
      ${isTiered && html`<td class="num">${known(partition.remoteBytes, bytes)}</td>`}
      <td class="num">${session.value.isAdministrator && html`<button class="button quiet" onClick=${() => setOpen({ partition })}>${t('Reassign…')}</button>`}</td></tr>`;
  return html`
    ${session.value.isAdministrator && html`<div class="row">
      <button class="button" onClick=${() => setOpen({ isMove: false })}>${t('Change replication factor')}…</button>
      <button class="button" onClick=${() => setOpen({ isMove: true })}>${t('Move topic')}…</button></div>`}
    <${Rows} list=${list} row=${row}>
      <${Column} list=${list} by="partition" name=${t('Partition')} /><${Column} list=${list} by="leader" name=${t('Leader')} />${replicaHeadings()}
      <th class="num">${t('Start offset')}</th><${Column} list=${list} num by="end" name=${t('End offset')} />
      <${Column} list=${list} num by="bytes" name=${isTiered ? t('Local size') : t('Size')} />
      ${isTiered && html`<th class="num">${t('Remote size')}</th>`}<th></th><//>
    ${open && (open.partition
      ? html`<${ReassignDialog} topic=${topic.name} partition=${open.partition} onClose=${close} />`
      : html`<${ReassignTopicDialog} topic=${topic} isMove=${open.isMove} onClose=${close} />`)}`;
};

/** @param {Producer} producer */
const producerRow = (producer) => html`
  <tr><td>${producer.producerId}</td><td><span class="name">${producer.transactionalId || '–'}</span></td><td class="num">${producer.partition}</td>
    <td class="num">${producer.epoch}</td><td class="num">${known(producer.lastSequence)}</td><td class="num">${time(producer.lastTimestampMs)}</td>
    <td class="num">${producer.transactionStartOffset < 0 ? '–' : html`<span class="tag warn">${t('since offset {n}', { n: number(producer.transactionStartOffset) })}</span>`}</td></tr>`;

/** @param {{ principal: string, clientId: string, host: string, records: number, lastMs: number, fault: string }} client */
const failingRow = (client) => html`
  <tr><td><span class="name">${client.clientId || '–'}</span><div class="small soft">${client.principal} ${client.host}</div>
      <div class="small">${client.fault}</div></td>
    <td class="num">${number(client.records)}</td><td class="num wide-only">${time(client.lastMs)}</td></tr>`;

/** @param {{ topic: string }} props */
const Validation = ({ topic }) => {
  const list = useList(`/api/topics/${encodeURIComponent(topic)}/validation`, { rows: 10, isLocal: true });
  return list.data && list.data.mode !== 'off' && html`
    <h2>${list.data.mode === 'report' ? t('Clients that would fail schema validation') : t('Clients that schema validation has refused')}</h2>
    ${list.data.unreachable.length > 0 && html`<div class="small idle">${t('The counts of these brokers are missing: {ids}', { ids: list.data.unreachable.join(', ') })}</div>`}
    <${Table} list=${list} row=${failingRow} empty=${t('No invalid records since these settings were made, or the brokers started.')}>
      <th>${t('Client ID')}</th><th class="num">${t('Invalid records')}</th><th class="num wide-only">${t('Last failure')}</th><//>
    <h2>${t('Active producers')}</h2>`;
};

/** @param {{ topic: string }} props */
export const Producers = ({ topic }) => {
  const list = useList(`/api/topics/${encodeURIComponent(topic)}/producers`, { sort: 'lastTimestampMs', down: true });
  return html`
    <${Validation} topic=${topic} />
    <div class="row"><${ListSearch} list=${list} label=${t('Producer ID')} /><span class="small soft">${t('Brokers know only idempotent and transactional producers.')}</span></div>
    <${Gaps} unavailable=${list.data?.unavailable} />
    <${Table} list=${list} row=${producerRow} empty=${t('No active producers found.')}>
      <${Column} list=${list} by="producerId" name=${t('Producer ID')} /><th>${t('Transactional ID')}</th><${Column} list=${list} num by="partition" name=${t('Partition')} />
      <th class="num">${t('Epoch')}</th><th class="num">${t('Last sequence')}</th><${Column} list=${list} num by="lastTimestampMs" name=${t('Last timestamp')} />
      <${Column} list=${list} num by="transactionStartOffset" name=${t('Open transaction')} /><//>`;
};

const faults = [['WITHOUT_LEADER', t('Offline')], ['UNDER_MIN_ISR', t('Under min ISR')], ['UNDER_REPLICATED', t('Under-replicated')], ['TOO_FEW_RACKS', t('In too few racks')]];

/** @param {Partition} partition */
const faultyRow = (partition) => html`
  <tr><td><a class="name" href="/topics/${encodeURIComponent(partition.topic)}/partitions">${partition.topic}</a></td>${replicaCells(partition)}</tr>`;

/** @param {{ query: URLSearchParams }} props */
export const FaultyPartitions = ({ query: asked }) => {
  const list = useList('/api/partitions', { fixed: { fault: asked.get('fault') ?? 'UNDER_REPLICATED' } });
  return html`
    <${Head} title=${t('Partitions')} above=${html`<a class="crumb" href="/">${t('Overview')}</a>`} />
    <div class="stack">
      <div class="row"><${ListSearch} list=${list} label=${t('Search topics')} /><${ListFilter} list=${list} name="fault" label=${t('State')} options=${faults} /></div>
      <${Table} list=${list} row=${faultyRow} empty=${t('No partitions found.')}>
        <th>${t('Topic')}</th><th>${t('Partition')}</th><th>${t('Leader')}</th>${replicaHeadings()}<//>
    </div>`;
};
