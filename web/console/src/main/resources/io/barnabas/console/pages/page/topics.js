import { useState } from '../lib/hooks.js';
import { send } from '../api.js';
import { Check, Input, Select, useTyped } from '../form.js';
import { bytes, number, rate } from '../format.js';
import { Column, ListSearch, Table, useList } from '../list.js';
import { t } from '../text.js';
import { settingsOf, topicOf, wholeOf } from '../typed.js';
import { Dialog, dotted, follow, go, Head, html, Icon, tell } from '../ui.js';
import { checked, editable, preview } from './configs.js';
import { CsvLink } from './csv.js';
import { Note, offsetsTip } from './gaps.js';

const policies = [
  ['', t('Broker default')],
  ['delete', t('Delete by retention')],
  ['compact', t('Compact')],
  ['compact,delete', t('Compact and delete')],
];

/** These describe the state of one topic, such as a reassignment under way, and are not cloned. */
const unclonedConfigs = /\.replication\.throttled\.replicas$|^read\.only$/;

/** With `original`, the page of another topic, the form starts with that topic's configuration. */
export const NewTopic = ({ original, onClose }) => {
  const { 'min.insync.replicas': firstMinInSync = '', 'retention.ms': firstRetention = '', 'cleanup.policy': firstPolicy = '', ...firstOthers } = Object.fromEntries(
    (original?.settings ?? []).filter((it) => it.source === 'topic' && it.value !== null && !unclonedConfigs.test(it.name)).map((it) => [it.name, editable(it)]));
  const name = useTyped('', topicOf);
  const partitions = useTyped(String(original?.topic.partitions ?? ''), (typed) => wholeOf(typed, 1, 2 ** 31 - 1));
  const replicas = useTyped(String(original?.topic.replicationFactor ?? ''), (typed) => wholeOf(typed, 1, 32767));
  const minInSync = useTyped(firstMinInSync, (typed) => String(wholeOf(typed, 1, replicas.value)));
  const retention = useTyped(firstRetention, (typed) => checked('retention.ms', typed));
  const [chosenPolicy, setPolicy] = useState(firstPolicy.split(',').map((part) => part.trim()).sort().join());
  // The broker's default may be one that ignores the retention.
  const policy = chosenPolicy || (retention.value && !original ? 'delete' : '');
  const named = Object.entries({ 'retention.ms': retention.value, 'min.insync.replicas': minInSync.value, 'cleanup.policy': policy }).filter(([, value]) => value);
  const lines = (pairs) => pairs.map((pair) => pair.join('=')).join('\n');
  const others = useTyped(lines(Object.entries(firstOthers)),
    (typed) => Object.entries(settingsOf(`${lines(named)}\n${typed}`)).slice(named.length).map(([config, value]) => [config, checked(config, value)]));
  const isIdle = retention.value && policy === 'compact' && retention.typed !== firstRetention;
  const create = async () => {
    const settings = Object.fromEntries([...named, ...(others.value ?? [])]);
    await send('POST', '/api/topics', { name: name.value, partitions: partitions.value, replicas: replicas.value, settings });
    tell(t('Topic {name} created.', { name: name.value }));
    go(`/topics/${encodeURIComponent(name.value)}`);
  };
  const isReady = name.value && !isIdle && ![partitions, replicas, minInSync, retention, others].some(({ error }) => error);
  return html`
    <${Dialog} title=${t('Create topic')} action=${t('Create')} ready=${isReady} onDo=${create} onClose=${onClose}>
      ${original && html`<p class="soft">${t('The new topic gets the configuration of {topic}, but not its messages, ACLs or schemas.', { topic: original.topic.name })}</p>`}
      <${Input} of=${name} name="name" data-first label=${t('Name')} tip=${t('Letters, digits, dots, dashes and underscores.')} />
      <${Input} of=${partitions} name="partitions" inputmode="numeric" placeholder=${t('Broker default')} label=${t('Partitions')}
        tip=${t('A consumer group has at most one active member for each partition; a share group may have more.')} />
      <div class="fields">
        <${Input} of=${replicas} name="replicas" inputmode="numeric" placeholder=${t('Broker default')} label=${t('Replication factor')} />
        <${Input} of=${minInSync} name="minInSync" inputmode="numeric" placeholder=${t('Broker default')} label="min.insync.replicas" />
      </div>
      <${Select} name="policy" label=${t('Cleanup policy')} value=${policy} options=${policies} onChange=${setPolicy}
        tip=${t('Compaction keeps the latest value of each key, until a tombstone deletes it.')} />
      <${Input} of=${retention} name="retention" placeholder=${t('Broker default')} label=${t('Retention')} note=${preview('retention.ms', retention.typed)} />
      ${isIdle && html`<${Note}>${t('Retention has no effect under compaction alone. Clear it, or choose “Compact and delete”.')}<//>`}
      <${Input} as="textarea" of=${others} name="configs" placeholder="max.message.bytes=2 MiB" label=${t('Other configs')}
        note=${others.value ? html`<pre>${lines(others.value)}</pre>` : t('One per line, as name=value.')} />
    <//>`;
};

const row = (topic, targets = {}) => {
  const path = `/topics/${encodeURIComponent(topic.name)}`;
  return html`
    <tr class="link" key=${topic.name} onClick=${follow(path)}>
      <td><a class="name" href=${path}>${dotted(topic.name)}</a>
        ${Object.hasOwn(targets, topic.name) && html` <span class="tag accent">${t('Delivers to {topic}', { topic: targets[topic.name] })}</span>`}
        ${topic.withoutLeader > 0 && html` <span class="tag bad">${t('Offline')}</span>`}
        ${topic.underReplicated > 0 && html` <span class="tag warn">${t('Under-replicated')}</span>`}</td>
      <td class="num">${number(topic.partitions)}</td>
      <td class="num">${topic.replicationFactor}</td>
      <td class="num">${topic.uncounted ? t('unknown') : number(topic.messages)}</td>
      <td class="num">${topic.uncounted ? t('unknown') : bytes(topic.bytes)}</td>
      <td class="num ${topic.perSecond > 0 ? '' : 'faint'}">${topic.perSecond < 0 ? t('unknown') : topic.perSecond ? rate(topic.perSecond) : '–'}</td>
    </tr>`;
};

export const Topics = () => {
  const [creating, setCreating] = useState(false);
  const topics = useList('/api/topics', { sort: 'name', filters: ['internal'] });
  return html`
    <${Head} title=${t('Topics')}>
      <${CsvLink} path="/api/topics" values=${topics.values} />
      <button class="button main" onClick=${() => setCreating(true)}><${Icon} name="plus" />${t('Create topic')}</button>
    <//>
    <div class="stack">
      <div class="row">
        <${ListSearch} list=${topics} label=${t('Search topics')} />
        <${Check} name="internal" checked=${topics.values.internal === 'true'} onChange=${(internal) => topics.change({ internal })}>${t('Show internal topics')}<//>
      </div>
      <${Table} list=${topics} row=${(topic) => row(topic, topics.data.scheduleTargets)} empty=${topics.values.search ? t('No topics found.') : t('No topics yet.')}>
        <${Column} list=${topics} by="name" name=${t('Topic')} />
        <${Column} list=${topics} num by="partitions" name=${t('Partitions')} />
        <${Column} list=${topics} num by="replicationFactor" name=${t('Replication factor')} />
        <${Column} list=${topics} num by="messages" name=${t('Messages')} tip=${offsetsTip} />
        <${Column} list=${topics} num by="bytes" name=${t('Size')} tip=${t('On the leaders’ disks; other replicas are not counted.')} />
        <${Column} list=${topics} num by="perSecond" name=${t('Messages in')} /><//>
    </div>
    ${creating && html`<${NewTopic} onClose=${() => setCreating(false)} />`}`;
};
