import { useState } from '../lib/hooks.js';
import { send, useData } from '../api.js';
import { Effect, Input, useTyped } from '../form.js';
import { brief, bytes, number, rate } from '../format.js';
import { ListSearch, useList } from '../list.js';
import { t } from '../text.js';
import { wholeOf } from '../typed.js';
import { Dialog, Field, go, Head, html, Loaded, queryOfPlace, Tabs, tell, Tip } from '../ui.js';
import { TopicSettings } from './configs.js';
import { Files } from './files.js';
import { useFormats } from './formats.js';
import { Note, offsetsTip } from './gaps.js';
import { GroupTable } from './groups.js';
import { Messages } from './messages.js';
import { Producers, TopicPartitions } from './partitions.js';
import { PendingAtDeletion, Scheduled, ScheduleLinks } from './scheduled.js';
import { SubjectLinks } from './subjects.js';
import { NewTopic } from './topics.js';

const sizeOf = ({ topic, remoteBytes }) => (remoteBytes === null
  ? bytes(topic.bytes)
  : t('{local} local, {remote} remote', { local: bytes(topic.bytes), remote: remoteBytes < 0 ? '?' : bytes(remoteBytes) }));

const Consumers = ({ topic }) => {
  const list = useList(`/api/topics/${encodeURIComponent(topic)}/consumers`, { sort: 'lag', down: true });
  return html`
    <div class="row"><${ListSearch} list=${list} label=${t('Search groups')} /></div>
    ${list.data?.problem && html`<${Note}>${t('Some share groups could not be read, and may be missing here.')} ${list.data.problem}<//>`}
    <${GroupTable} list=${list} empty=${t('No group with offsets or assigned partitions in this topic was found.')} />`;
};

/** What a deletion would hit. */
const Affected = ({ topic }) => {
  const groups = useData(`/api/topics/${encodeURIComponent(topic.name)}/consumers?rows=3`, 0, true).data;
  return html`<${Effect}>${topic.uncounted ? t('size unknown') : `${t('Messages: {n}', { n: number(topic.messages) })} · ${bytes(topic.bytes)}`}
    ${groups?.total > 0 && html`<div>${t('Groups that read this topic: {n}.', { n: number(groups.total) })} ${t('For example:')} ${groups.rows.map(({ id }) => id).join(', ')}</div>`}<//>`;
};

const Danger = ({ page, onDone }) => {
  const { name: topic, partitions } = page.topic;
  const [chosen, setChosen] = useState(null);
  const [typed, setTyped] = useState('');
  const count = useTyped('', (text) => (text.trim().startsWith('+') ? partitions + wholeOf(text, 1) : wholeOf(text, partitions + 1)));
  const path = `/api/topics/${encodeURIComponent(topic)}`;
  const close = () => {
    setChosen(null);
    setTyped('');
    count.set('');
  };
  const repeat = html`<${Affected} topic=${page.topic} /><${Field} name=${t('Type {topic} to confirm', { topic })}>
    <input name="confirm" data-first autocomplete="off" value=${typed} onInput=${(event) => setTyped(event.target.value)} /><//>`;
  return html`
    <div class="row">
      ${page.settings.length > 0 && html`<button class="button" onClick=${() => setChosen('clone')}>${t('Clone configuration…')}</button>`}
      ${!page.scheduleTarget && html`<button class="button" onClick=${() => setChosen('widen')}>${t('Add partitions…')}</button>
      <button class="button danger" onClick=${() => setChosen('empty')}>${t('Delete records…')}</button>`}
      <button class="button danger" onClick=${() => setChosen('delete')}>${t('Delete topic…')}</button>
    </div>
    ${chosen === 'clone' && html`<${NewTopic} original=${page} onClose=${close} />`}
    ${chosen === 'widen' && html`
      <${Dialog} title=${t('Add partitions')} action=${t('Add')} ready=${count.value} onClose=${close}
        onDo=${async () => { await send('POST', `${path}/partitions`, count.value); onDone(); }}>
        <p class="soft">${t('Keys may map to other partitions afterwards, which breaks their order and the state of Streams applications. The count can’t be reduced.')}</p>
        <${Input} of=${count} name="count" data-first label=${t('New number of partitions')} placeholder=${partitions + 1}
          note=${count.value && `${number(partitions)} → ${number(count.value)}`} />
      <//>`}
    ${chosen === 'empty' && html`
      <${Dialog} danger title=${t('Delete records')} action=${t('Delete records')} ready=${typed === topic} onClose=${close}
        onDo=${async () => { await send('POST', `${path}/empty`); tell(t('Records of {topic} deleted.', { topic })); onDone(); }}>
        <p class="soft">${t('All records up to the high watermark are deleted for good. The topic, its configuration and its schemas stay.')}</p>${repeat}<//>`}
    ${chosen === 'delete' && html`
      <${Dialog} danger title=${t('Delete topic')} action=${t('Delete topic')} ready=${typed === topic} onClose=${close}
        onDo=${async () => { await send('DELETE', path); tell(t('{topic} deleted.', { topic })); go('/topics'); }}>
        <p class="soft">${t('Its records and configuration are deleted for good. Its subjects stay in the schema registry.')}</p>
        <${PendingAtDeletion} topic=${topic} target=${page.scheduleTarget} />${repeat}<//>`}`;
};

const tabs = [
  ['', t('Messages')],
  ['partitions', t('Partitions')],
  ['readers', t('Consumers')],
  ['producers', t('Producers')],
  ['settings', t('Configuration')],
];

const scheduleTabs = [['scheduled', t('Scheduled')], ['log', t('Log')], ...tabs.slice(1)];

/** A schedule topic opens on its pending messages, unless the address names a place in its log. */
const shownTab = (tab, { scheduleTarget }) => tab || (scheduleTarget && !['at', 'text', 'partition'].some((name) => queryOfPlace().has(name)) ? 'scheduled' : 'log');

export const Topic = ({ parts: [name, tab = ''] }) => {
  const [version, setVersion] = useState(0);
  const formats = useFormats(name);
  // The order and page in the address belong to the list of the open tab.
  const topic = useList(`/api/topics/${encodeURIComponent(name)}`,
    { sort: 'partition', isLocal: tab !== 'partitions', rows: tab === 'partitions' ? 50 : 1, fixed: { settings: tab === 'settings' } });
  return html`<${Loaded} of=${topic}>${(data) => html`
    <${Head} title=${name} above=${html`<a class="crumb" href="/topics">${t('Topics')}</a>`}
      note=${data.topic.uncounted ? t('size unknown') : html`<${Tip} text=${offsetsTip}>${t('Messages: {n}', { n: brief(data.topic.messages) })}<//> · ${sizeOf(data)}${data.topic.perSecond > 0 && ` · ${rate(data.topic.perSecond)}`}`}>
      <${ScheduleLinks} topic=${name} target=${data.scheduleTarget} />
      <${SubjectLinks} topic=${data.scheduleTarget || name} />
      ${['log', 'scheduled'].includes(shownTab(tab, data)) && html`<${Files} topic=${name} isLog=${shownTab(tab, data) === 'log'} isWholeLog=${data.scheduleTarget && shownTab(tab, data) === 'log'} formats=${formats.values} onChange=${() => setVersion(version + 1)} />`}
    <//>
    <${Tabs} label=${t('Parts of the topic')} path="/topics/${encodeURIComponent(name)}" tabs=${data.scheduleTarget ? scheduleTabs : tabs} current=${data.scheduleTarget ? shownTab(tab, data) : tab} />
    <div class="stack">
      ${shownTab(tab, data) === 'log' && formats.values && html`<${Messages} key=${version} topic=${name} scheduleTarget=${data.scheduleTarget} partitions=${data.topic.partitions} formats=${formats} />`}
      ${tab === 'partitions' && html`<${TopicPartitions} list=${topic} />`}
      ${shownTab(tab, data) === 'scheduled' && data.scheduleTarget && formats.values && html`
        <${Scheduled} key=${version} topic=${name} target=${data.scheduleTarget} partitions=${data.topic.partitions} formats=${formats.values} />`}
      ${tab === 'readers' && html`<${Consumers} topic=${name} />`}
      ${tab === 'producers' && html`<${Producers} topic=${name} />`}
      ${tab === 'settings' && topic.isCurrent && html`
        <${TopicSettings} topic=${name} settings=${data.settings} onDone=${topic.reload} /><${Danger} page=${data} onDone=${topic.reload} />`}
    </div>`}<//>`;
};
