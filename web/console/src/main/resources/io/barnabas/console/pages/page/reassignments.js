import { useState } from '../lib/hooks.js';
import { send, session } from '../api.js';
import { bytes } from '../format.js';
import { t } from '../text.js';
import { Bar, Dialog, Field, go, Head, html, Loaded } from '../ui.js';
import { useCurrent } from './current.js';

/**
 * @typedef {{ broker: number, bytes: number, isInSync: boolean }} NewReplica
 * @typedef {{ topic: string, partition: number, from: number[], to: number[], leaderBytes: number, adding: NewReplica[] }} Reassignment
 */

/** @param {string} topic @param {number} partition */
const pathOf = (topic, partition) => `/api/reassignments/${encodeURIComponent(topic)}/${partition}`;

/** @param {{ topic: string, partition: { partition: number, replicas: number[] }, onClose: () => void }} props */
export const ReassignDialog = ({ topic, partition, onClose }) => {
  const [brokers, setBrokers] = useState(partition.replicas.join(', '));
  const start = async () => {
    await send('POST', pathOf(topic, partition.partition), { replicas: brokers.match(/\d+/g).map(Number) });
    go('/reassignments');
  };
  return html`
    <${Dialog} title=${t('Reassign {partition}', { partition: `${topic}-${partition.partition}` })} action=${t('Reassign')}
      ready=${/^\s*\d+([\s,，]+\d+)*\s*$/.test(brokers)} onDo=${start} onClose=${onClose}>
      <${Field} name=${t('Replicas')} note=${t('Broker ids, the preferred leader first. No replication throttle is set.')}>
        <input name="replicas" data-first value=${brokers} onInput=${(/** @type {{ target: HTMLInputElement }} */ event) => setBrokers(event.target.value)} /><//>
    <//>`;
};

/** @param {{ replica: NewReplica, total: number }} props */
const Progress = ({ replica, total }) => {
  const isKnown = replica.bytes >= 0 && total >= 0;
  const said = isKnown ? t('{copied} of {total}', { copied: bytes(replica.bytes), total: bytes(total) }) : t('size unknown');
  return html`<div class="nowrap"><${Bar} part=${replica.isInSync ? 1 : isKnown && total ? replica.bytes / total : 0} />
    ${t('Broker {id}', { id: replica.broker })}: <span class="soft">${replica.isInSync ? t('In sync') : said}</span></div>`;
};

export const Reassignments = () => {
  const ongoing = useCurrent('/api/reassignments', 2000);
  const [cancelled, setCancelled] = useState(null);
  const cancel = async () => {
    await send('DELETE', pathOf(cancelled.topic, cancelled.partition));
    ongoing.reload();
  };
  return html`
    <${Head} title=${t('Reassignments')} />
    <${Loaded} of=${ongoing}>${(/** @type {Reassignment[]} */ all) => all.length === 0
      ? html`<div class="card empty">${t('No reassignment is in progress.')} ${t('Start one on a topic’s Partitions tab, or with kafka-reassign-partitions.sh.')}</div>`
      : html`<div class="card scroll"><table>
          <thead><tr><th>${t('Topic')}</th><th class="num">${t('Partition')}</th><th>${t('Original replicas')}</th><th>${t('Target replicas')}</th><th>${t('Progress')}</th><th></th></tr></thead>
          <tbody>${all.map((one) => html`
            <tr key=${`${one.topic}-${one.partition}`}>
              <td><a class="name" href="/topics/${encodeURIComponent(one.topic)}/partitions">${one.topic}</a></td>
              <td class="num">${one.partition}</td><td>${one.from.join(', ')}</td><td>${one.to.join(', ')}</td>
              <td>${one.adding.map((replica) => html`<${Progress} replica=${replica} total=${one.leaderBytes} />`)}</td>
              <td class="num">${session.value.isAdministrator && html`<button class="button quiet" onClick=${() => setCancelled(one)}>${t('Cancel…')}</button>`}</td>
            </tr>`)}</tbody>
        </table></div>`}<//>
    ${cancelled && html`
      <${Dialog} danger title=${`${cancelled.topic}-${cancelled.partition}`} action=${t('Cancel reassignment')} onDo=${cancel} onClose=${() => setCancelled(null)}>
        <p class="soft">${t('The partition stays on its original replicas, and the new ones are deleted.')}</p><//>`}`;
};
