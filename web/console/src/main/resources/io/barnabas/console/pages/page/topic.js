import { useState } from '../lib/hooks.js';
import { send, session, useData } from '../api.js';
import { brief, bytes, number, rate } from '../format.js';
import { t } from '../text.js';
import { Dialog, Field, follow, go, Head, html, Loaded, tell, Tip } from '../ui.js';
import { TopicSettings } from './configs.js';
import { Files } from './files.js';
import { Note, offsetsTip } from './gaps.js';
import { GroupState, lagOf, lagTip, timeLagOf, timeLagTip, typeOf } from './groups.js';
import { Messages } from './messages.js';
import { ReassignDialog } from './reassignments.js';
import { SubjectLinks } from './subjects.js';

const sizeOf = ({ topic, remoteBytes }) => (remoteBytes
  ? t('{local} local, {remote} remote', { local: bytes(topic.bytes), remote: remoteBytes.includes(-1) ? '?' : bytes(remoteBytes.reduce((a, b) => a + b, 0)) })
  : bytes(topic.bytes));

const Partitions = ({ partitions, remoteBytes, onReassign }) => html`
  <div class="card scroll"><table>
    <thead><tr><th>${t('Partition')}</th><th>${t('Leader')}</th><th>${t('Replicas')}</th><th><${Tip} text=${t('In-sync replicas')}>ISR<//></th>
      <th class="num">${t('Start offset')}</th><th class="num">${t('End offset')}</th><th class="num">${remoteBytes ? t('Local size') : t('Size')}</th>
      ${remoteBytes && html`<th class="num">${t('Remote size')}</th>`}<th></th></tr></thead>
    <tbody>${partitions.map((partition, index) => html`
      <tr>
        <td>${partition.partition}</td>
        <td>${partition.leader < 0 ? html`<span class="tag bad">${t('Offline')}</span>` : partition.leader}</td>
        <td class="nowrap">${partition.replicas.join(', ')}</td>
        <td class="nowrap">${partition.inSync.join(', ')} ${partition.underReplicated && html`<span class="tag warn">${t('Under-replicated')}</span>`}</td>
        <td class="num">${partition.start < 0 ? '–' : number(partition.start)}</td>
        <td class="num">${partition.end < 0 ? '–' : number(partition.end)}</td>
        <td class="num">${partition.bytes < 0 ? '–' : bytes(partition.bytes)}</td>
        ${remoteBytes && html`<td class="num">${remoteBytes[index] < 0 ? '–' : bytes(remoteBytes[index])}</td>`}
        <td class="num">${session.value.isAdministrator && html`<button class="button quiet" onClick=${() => onReassign(partition)}>${t('Reassign…')}</button>`}</td>
      </tr>`)}</tbody>
  </table></div>`;

/** Share groups have no committed offsets, and come from a route of their own. */
const Consumers = ({ topic }) => {
  const groups = useData('/api/groups', 5000);
  const shares = useData('/api/queues', 5000);
  const rows = (all, { queues }) => [
    ...all.map((group) => ({ ...group, path: `/groups/${encodeURIComponent(group.id)}` })),
    ...queues.map((queue) => ({ ...queue, id: queue.group, protocol: 'share', path: '/queues' })),
  ].map((group) => ({ ...group, read: group.partitions.filter((partition) => partition.topic === topic) })).filter((group) => group.read.length);
  const table = (readers) => (readers.length
    ? html`<div class="card scroll"><table>
        <thead><tr><th>${t('Group')}</th><th>${t('State')}</th><th class="wide-only">${t('Type')}</th><th class="num"><${Tip} text=${lagTip}>${t('Lag')}<//></th>
          <th class="num wide-only"><${Tip} text=${timeLagTip}>${t('Time lag')}<//></th></tr></thead>
        <tbody>${readers.map((group) => html`
          <tr class="link" onClick=${follow(group.path)}><td><a class="name" href=${group.path}>${group.id}</a></td><td><${GroupState} state=${group.state} /></td>
            <td class="wide-only soft">${typeOf(group)}</td><td class="num">${lagOf(group.read)}</td><td class="num wide-only">${timeLagOf(group.read)}</td></tr>`)}</tbody></table></div>`
    : html`<div class="card empty">${t('No group with offsets or assigned partitions in this topic was found.')}</div>`);
  const isPartial = shares.error || shares.data?.unread > 0 || shares.data?.queues.some((queue) => queue.failure);
  return html`<div class="stack">
    ${isPartial && html`<${Note}>${t('Some share groups could not be read, and may be missing here.')}<//>`}
    <${Loaded} of=${shares.data || shares.error ? groups : shares}>${(all) => table(rows(all, shares.data ?? { queues: [] }))}<//></div>`;
};

const Danger = ({ topic, partitions, onDone }) => {
  const [chosen, setChosen] = useState(null);
  const [typed, setTyped] = useState('');
  const [count, setCount] = useState(partitions.length + 1);
  const path = `/api/topics/${encodeURIComponent(topic)}`;
  const close = () => {
    setChosen(null);
    setTyped('');
  };
  const repeat = html`<${Field} name=${t('Type {topic} to confirm', { topic })}>
    <input name="confirm" data-first autocomplete="off" value=${typed} onInput=${(event) => setTyped(event.target.value)} /><//>`;
  return html`
    <div class="row">
      <button class="button" onClick=${() => setChosen('widen')}>${t('Add partitions…')}</button>
      <button class="button danger" onClick=${() => setChosen('empty')}>${t('Delete records…')}</button>
      <button class="button danger" onClick=${() => setChosen('delete')}>${t('Delete topic…')}</button>
    </div>
    ${chosen === 'widen' && html`
      <${Dialog} title=${t('Add partitions')} action=${t('Add')} onClose=${close}
        onDo=${async () => { await send('POST', `${path}/partitions`, Number(count)); onDone(); }}>
        <p class="soft">${t('Keys may map to other partitions afterwards, which breaks their order and the state of Streams applications. The count can’t be reduced.')}</p>
        <${Field} name=${t('Partitions')}><input type="number" data-first min=${partitions.length + 1} value=${count} onInput=${(event) => setCount(event.target.value)} /><//>
      <//>`}
    ${chosen === 'empty' && html`
      <${Dialog} danger title=${t('Delete records')} action=${t('Delete records')} ready=${typed === topic} onClose=${close}
        onDo=${async () => { await send('POST', `${path}/empty`); tell(t('Records of {topic} deleted.', { topic })); onDone(); }}>
        <p class="soft">${t('All records up to the high watermark are deleted for good. The topic, its configuration and its schemas stay.')}</p>${repeat}<//>`}
    ${chosen === 'delete' && html`
      <${Dialog} danger title=${t('Delete topic')} action=${t('Delete topic')} ready=${typed === topic} onClose=${close}
        onDo=${async () => { await send('DELETE', path); tell(t('{topic} deleted.', { topic })); go('/topics'); }}>
        <p class="soft">${t('Its records and configuration are deleted for good. Its subjects stay in the schema registry.')}</p>${repeat}<//>`}`;
};

const tabs = [
  ['', t('Messages')],
  ['partitions', t('Partitions')],
  ['readers', t('Consumers')],
  ['settings', t('Configuration')],
];

export const Topic = ({ parts: [name, tab = ''] }) => {
  const [version, setVersion] = useState(0);
  const [moved, setMoved] = useState(null);
  const path = `/topics/${encodeURIComponent(name)}`;
  const topic = useData(`/api/topics/${encodeURIComponent(name)}`, 5000);
  return html`<${Loaded} of=${topic}>${(data) => html`
    <${Head} title=${name} above=${html`<a class="crumb" href="/topics">${t('Topics')}</a>`}
      note=${data.topic.uncounted ? t('size unknown') : html`<${Tip} text=${offsetsTip}>${t('Messages: {n}', { n: brief(data.topic.messages) })}<//> · ${sizeOf(data)}${data.topic.perSecond > 0 && ` · ${rate(data.topic.perSecond)}`}`}>
      <${SubjectLinks} topic=${name} />
      ${tab === '' && html`<${Files} topic=${name} onChange=${() => setVersion(version + 1)} />`}
    <//>
    <nav class="tabs" aria-label=${t('Parts of the topic')}>
      ${tabs.map(([part, title]) => html`<a href=${part ? `${path}/${part}` : path} aria-current=${part === tab ? 'page' : undefined}>${title}</a>`)}
    </nav>
    ${tab === '' && html`<${Messages} key=${version} topic=${name} partitions=${data.partitions} />`}
    ${tab === 'partitions' && html`<${Partitions} partitions=${data.partitions} remoteBytes=${data.remoteBytes} onReassign=${setMoved} />`}
    ${moved && html`<${ReassignDialog} topic=${name} partition=${moved} onClose=${() => setMoved(null)} />`}
    ${tab === 'readers' && html`<${Consumers} topic=${name} />`}
    ${tab === 'settings' && html`<div class="stack"><${TopicSettings} topic=${name} settings=${data.settings} onDone=${topic.reload} />
      <${Danger} topic=${name} partitions=${data.partitions} onDone=${topic.reload} /></div>`}`}<//>`;
};
