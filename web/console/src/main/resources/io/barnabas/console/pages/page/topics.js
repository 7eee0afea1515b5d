import { useState } from '../lib/hooks.js';
import { query, send, useData } from '../api.js';
import { brief, bytes, number, rate } from '../format.js';
import { t } from '../text.js';
import { Dialog, dotted, Field, follow, go, Head, html, Icon, Loaded, Search, Sorted, tell } from '../ui.js';
import { checked, preview } from './configs.js';
import { CsvLink } from './csv.js';
import { Note, offsetsTip } from './gaps.js';

const rows = 50;

const policies = [
  ['', t('Broker default')],
  ['delete', t('Delete by retention')],
  ['compact', t('Compact')],
  ['compact,delete', t('Compact and delete')],
];

const NewTopic = ({ onClose, onDone }) => {
  const [name, setName] = useState('');
  const [partitions, setPartitions] = useState('');
  const [replicas, setReplicas] = useState('');
  const [minInSync, setMinInSync] = useState('');
  const [retention, setRetention] = useState('');
  const [chosenPolicy, setPolicy] = useState('');
  const hasRetention = retention.trim() !== '';
  // The broker's default may be one that ignores the retention.
  const policy = chosenPolicy || (hasRetention ? 'delete' : '');
  const isIdle = hasRetention && policy === 'compact';
  const create = async () => {
    const settings = {};
    if (/^\s*\+?\d{1,4}\s*$/.test(retention.normalize('NFKC'))) {
      throw new Error(t('Give the retention a unit: a number alone means milliseconds.'));
    }
    if (hasRetention) {
      settings['retention.ms'] = checked('retention.ms', retention);
    }
    if (minInSync) {
      settings['min.insync.replicas'] = minInSync;
    }
    if (policy) {
      settings['cleanup.policy'] = policy;
    }
    await send('POST', '/api/topics', { name, partitions: partitions ? Number(partitions) : null, replicas: replicas ? Number(replicas) : null, settings });
    tell(t('Topic {name} created.', { name }));
    onDone();
    go(`/topics/${encodeURIComponent(name)}`);
  };
  return html`
    <${Dialog} title=${t('Create topic')} action=${t('Create')} ready=${name && !isIdle} onDo=${create} onClose=${onClose}>
      <${Field} name=${t('Name')} tip=${t('Letters, digits, dots, dashes and underscores.')}>
        <input name="name" data-first autocomplete="off" value=${name} onInput=${(event) => setName(event.target.value.trim())} /><//>
      <${Field} name=${t('Partitions')} tip=${t('A consumer group has at most one active member for each partition; a share group may have more.')}>
        <input name="partitions" type="number" placeholder=${t('Broker default')} min="1" value=${partitions} onInput=${(event) => setPartitions(event.target.value)} /><//>
      <div class="fields">
        <${Field} name=${t('Replication factor')}>
          <input name="replicas" type="number" placeholder=${t('Broker default')} min="1" value=${replicas} onInput=${(event) => setReplicas(event.target.value)} /><//>
        <${Field} name="min.insync.replicas">
          <input name="minInSync" type="number" placeholder=${t('Broker default')} min="1" max=${replicas} value=${minInSync} onInput=${(event) => setMinInSync(event.target.value)} /><//>
      </div>
      <${Field} name=${t('Cleanup policy')} tip=${t('Compaction keeps the latest value of each key, until a tombstone deletes it.')}>
        <select name="policy" value=${policy} onChange=${(event) => setPolicy(event.target.value)}>
          ${policies.map(([value, title]) => html`<option value=${value}>${title}</option>`)}</select><//>
      <${Field} name=${t('Retention')} note=${preview('retention.ms', retention)}>
        <input name="retention" autocomplete="off" placeholder=${t('Broker default')} value=${retention} onInput=${(event) => setRetention(event.target.value)} /><//>
      ${isIdle && html`<${Note}>${t('Retention has no effect under compaction alone. Clear it, or choose “Compact and delete”.')}<//>`}
    <//>`;
};

export const Topics = ({ query: asked }) => {
  const [creating, setCreating] = useState(false);
  const order = { by: asked.get('sort') ?? 'name', down: asked.get('down') === 'true' };
  const page = Number(asked.get('page') ?? 0);
  const state = {
    search: asked.get('search') ?? '',
    sort: order.by,
    down: order.down,
    internal: asked.get('internal') === 'true',
  };
  const topics = useData(query('/api/topics', { ...state, page: page || '', rows }), 5000);
  const change = (changed) => {
    const next = { ...state, ...changed };
    go(query('/topics', { ...next, sort: next.sort === 'name' ? '' : next.sort }), 'search' in changed);
  };
  const sort = (by) => change({ sort: by.by, down: by.down });
  const turn = (to) => go(query('/topics', { ...state, page: to || '' }));
  return html`
    <${Head} title=${t('Topics')}>
      <${CsvLink} path="/api/topics" values=${state} />
      <button class="button main" onClick=${() => setCreating(true)}><${Icon} name="plus" />${t('Create topic')}</button>
    <//>
    <div class="stack">
      <div class="row">
        <${Search} value=${state.search} label=${t('Search topics')} onInput=${(search) => change({ search })} />
        <label class="check soft"><input type="checkbox" checked=${state.internal} onChange=${(event) => change({ internal: event.target.checked })} />
          ${t('Show internal topics')}</label>
      </div>
      <${Loaded} of=${topics}>${(data) =>
        data.total
          ? html`
            <div class="card scroll"><table>
              <thead><tr>
                <${Sorted} by="name" name=${t('Topic')} order=${order} onSort=${sort} />
                <${Sorted} num by="partitions" name=${t('Partitions')} order=${order} onSort=${sort} />
                <${Sorted} num by="replicationFactor" name=${t('Replication factor')} order=${order} onSort=${sort} />
                <${Sorted} num by="messages" name=${t('Messages')} tip=${offsetsTip} order=${order} onSort=${sort} />
                <${Sorted} num by="bytes" name=${t('Size')} tip=${t('On the leaders’ disks; other replicas are not counted.')} order=${order} onSort=${sort} />
                <${Sorted} num by="perSecond" name=${t('Messages in')} order=${order} onSort=${sort} />
              </tr></thead>
              <tbody>${data.rows.map((topic) => {
                const path = `/topics/${encodeURIComponent(topic.name)}`;
                return html`
                  <tr class="link" key=${topic.name} onClick=${follow(path)}>
                    <td><a class="name" href=${path}>${dotted(topic.name)}</a>
                      ${topic.withoutLeader > 0 && html` <span class="tag bad">${t('Offline')}</span>`}
                      ${topic.underReplicated > 0 && html` <span class="tag warn">${t('Under-replicated')}</span>`}</td>
                    <td class="num">${number(topic.partitions)}</td>
                    <td class="num">${topic.replicationFactor}</td>
                    <td class="num">${topic.uncounted ? t('unknown') : brief(topic.messages)}</td>
                    <td class="num">${topic.uncounted ? t('unknown') : bytes(topic.bytes)}</td>
                    <td class="num ${topic.perSecond > 0 ? '' : 'faint'}">${topic.perSecond < 0 ? t('unknown') : topic.perSecond ? rate(topic.perSecond) : '–'}</td>
                  </tr>`;
              })}</tbody>
            </table></div>
            <div class="row spread small soft">
              <span>${t('{from}–{to} of {total}', { from: page * rows + 1, to: page * rows + data.rows.length, total: number(data.total) })}</span>
              ${data.total > rows && html`<span class="row">
                <button class="button" disabled=${!page} onClick=${() => turn(page - 1)}>${t('Previous')}</button>
                <button class="button" disabled=${(page + 1) * rows >= data.total} onClick=${() => turn(page + 1)}>${t('Next')}</button></span>`}
            </div>`
          : html`<div class="card empty">${state.search
              ? t('No topics found.')
              : html`${t('No topics yet.')}`}</div>`}<//>
    </div>
    ${creating && html`<${NewTopic} onClose=${() => setCreating(false)} onDone=${topics.reload} />`}`;
};
