import { useState } from '../lib/hooks.js';
import { send, session, useData } from '../api.js';
import { Check, Effect, Input, PreviewDialog, useTyped } from '../form.js';
import { bytes, number } from '../format.js';
import { ListSearch, Table, useList } from '../list.js';
import { t } from '../text.js';
import { brokersOf, wholeOf } from '../typed.js';
import { Bar, Dialog, go, Head, html, tell } from '../ui.js';
import { useCurrent } from './current.js';

/**
 * @typedef {{ broker: number, bytes: number, isInSync: boolean }} NewReplica
 * @typedef {{ topic: string, partition: number, from: number[], to: number[], leaderBytes: number, adding: NewReplica[] }} Reassignment
 */

/** @param {string} topic @param {number} [partition] */
const pathOf = (topic, partition) => `/api/reassignments/${encodeURIComponent(topic)}${partition === undefined ? '' : `/${partition}`}`;

/** @param {{ from: number, to: number }} props */
const FactorChange = ({ from, to }) => from !== to && html`<div class=${to < from && 'idle'}>${t('The replication factor changes from {from} to {to}.', { from, to })}</div>`;

/** @param {{ topic: string, partition: { partition: number, replicas: number[] }, onClose: () => void }} props */
export const ReassignDialog = ({ topic, partition, onClose }) => {
  const brokers = useTyped(partition.replicas.join(', '), brokersOf);
  const start = async () => {
    await send('POST', pathOf(topic, partition.partition), { replicas: brokers.value });
    go('/reassignments');
  };
  return html`
    <${Dialog} title=${t('Reassign {partition}', { partition: `${topic}-${partition.partition}` })} action=${t('Reassign')}
      ready=${brokers.value} onDo=${start} onClose=${onClose}>
      <${Input} of=${brokers} name="replicas" data-first label=${t('Replicas')} note=${t('Broker ids, the preferred leader first. No replication throttle is set.')} />
      ${brokers.value && html`<${Effect}>${partition.replicas.join(', ')} → <b>${brokers.value.join(', ')}</b>
        <${FactorChange} from=${partition.replicas.length} to=${brokers.value.length} /><//>`}
    <//>`;
};

/**
 * Changes the replication factor of a whole topic, or with `isMove` its brokers too.
 * @param {{ topic: { name: string, replicationFactor: number }, isMove: boolean, onClose: () => void }} props
 */
export const ReassignTopicDialog = ({ topic, isMove, onClose }) => {
  const factor = useTyped(String(topic.replicationFactor), (typed) => wholeOf(typed, 1, 32767));
  const brokers = useTyped('', brokersOf);
  /** @type {{ id: number, address: string }[]} */
  const known = useData(isMove ? '/api/brokers' : '', 0, true).data?.brokers ?? [];
  const wish = factor.value && (brokers.value || !isMove) ? { replicationFactor: factor.value, brokers: brokers.value } : null;
  /** @param {{ moves: { partition: number, from: number[], to: number[] }[], copiedBytes: number, minIsr: number }} plan */
  const show = ({ moves, copiedBytes, minIsr }) => html`
    <${Effect}>${t('Partitions that change: {n}. Data to copy: {size}. No replication throttle is set.', { n: number(moves.length), size: bytes(copiedBytes) })}
      <${FactorChange} from=${topic.replicationFactor} to=${factor.value} />
      ${minIsr > 1 && Number(factor.value) <= minIsr && html`
        <div class="idle">${t('min.insync.replicas is {n}. Unless you lower it, writes with acks=all fail as soon as one replica is down, or sooner.', { n: minIsr })}</div>`}<//>
    ${moves.length > 0 && html`<div class="scroll preview-rows"><table>
      <thead><tr><th>${t('Partition')}</th><th>${t('Original replicas')}</th><th>${t('Target replicas')}</th></tr></thead>
      <tbody>${moves.map(({ partition, from, to }) => html`<tr><td>${partition}</td><td>${from.join(', ')}</td><td>${to.join(', ')}</td></tr>`)}</tbody></table></div>`}`;
  const done = (/** @type {{ moves: unknown[] }} */ { moves }) => {
    if (!moves.length) {
      tell(t('No partition had to move.'));
      return;
    }
    tell(t('The reassignment of {topic} has started.', { topic: topic.name }));
    go('/reassignments');
  };
  return html`
    <${PreviewDialog} title=${isMove ? t('Move topic') : t('Change replication factor')} action=${t('Reassign')} wish=${wish} show=${show}
      ask=${(/** @type {boolean} */ apply) => send('POST', pathOf(topic.name), { ...wish, apply })} onDone=${done} onClose=${onClose}>
      ${isMove && html`<${Input} of=${brokers} name="brokers" data-first label=${t('Brokers')}
        note=${t('The topic is spread over these brokers. Online: {ids}', { ids: known.filter(({ address }) => address).map(({ id }) => id).join(', ') })} />`}
      <${Input} of=${factor} name="factor" data-first inputmode="numeric" label=${t('Replication factor')} />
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
  const ongoing = useList('/api/reassignments', { everyMs: 2000, load: useCurrent });
  const [isOfTopic, setOfTopic] = useState(false);
  const [cancelled, setCancelled] = useState(null);
  const cancel = async () => {
    await send('DELETE', pathOf(cancelled.topic, isOfTopic ? undefined : cancelled.partition));
    ongoing.reload();
  };
  /** @param {Reassignment} one */
  const row = (one) => html`
    <tr key=${`${one.topic}-${one.partition}`}>
      <td><a class="name" href="/topics/${encodeURIComponent(one.topic)}/partitions">${one.topic}</a></td>
      <td class="num">${one.partition}</td><td>${one.from.join(', ')}</td><td>${one.to.join(', ')}</td>
      <td>${one.adding.map((replica) => html`<${Progress} replica=${replica} total=${one.leaderBytes} />`)}</td>
      <td class="num">${session.value.isAdministrator && html`<button class="button quiet" onClick=${() => (setCancelled(one), setOfTopic(false))}>${t('Cancel…')}</button>`}</td>
    </tr>`;
  return html`
    <${Head} title=${t('Reassignments')} />
    <div class="stack">
      <div class="row"><${ListSearch} list=${ongoing} label=${t('Search topics')} /></div>
      <${Table} list=${ongoing} row=${row} empty=${ongoing.values.search ? t('Nothing matches the search.')
        : `${t('No reassignment is in progress.')} ${t('Start one on a topic’s Partitions tab, or with kafka-reassign-partitions.sh.')}`}>
        <th>${t('Topic')}</th><th class="num">${t('Partition')}</th><th>${t('Original replicas')}</th><th>${t('Target replicas')}</th><th>${t('Progress')}</th><th></th><//>
    </div>
    ${cancelled && html`
      <${Dialog} danger title=${`${cancelled.topic}-${cancelled.partition}`} action=${t('Cancel reassignment')} onDo=${cancel} onClose=${() => setCancelled(null)}>
        <p class="soft">${t('The partition stays on its original replicas, and the new ones are deleted.')}</p>
        <${Check} name="topic" checked=${isOfTopic} onChange=${setOfTopic}>${t('Cancel for all partitions of {topic}', { topic: cancelled.topic })}<//><//>`}`;
};
