import { useState } from '../lib/hooks.js';
import { send, useData } from '../api.js';
import { Chart } from '../chart.js';
import { brief, number } from '../format.js';
import { t } from '../text.js';
import { Dialog, Field, go, Head, html, Loaded, tell, Tip } from '../ui.js';
import { GroupState, lagOf, lagTip, timeLagOf, timeLagTip, typeOf } from './groups.js';

const targets = [
  ['earliest', t('Earliest')],
  ['latest', t('Latest')],
  ['time', t('Timestamp')],
  ['offset', t('Offset')],
  ['shift', t('Shift by')],
];

const localTime = (ms) => new Date(ms - new Date(ms).getTimezoneOffset() * 60000).toISOString().slice(0, 16);

const Reset = ({ group, topics, onClose, onDone }) => {
  const [topic, setTopic] = useState(topics[0]);
  const [partition, setPartition] = useState('');
  const [to, setTo] = useState('earliest');
  const [value, setValue] = useState(0);
  const [preview, setPreview] = useState(null);
  const change = (set) => (changed) => {
    set(changed);
    setPreview(null);
  };
  const ask = (apply) => send('POST', `/api/groups/${encodeURIComponent(group.id)}/offsets`, { topic, partition: partition === '' ? null : Number(partition), to, value: Number(value), apply });
  const submit = async () => {
    if (!preview) {
      setPreview(await ask(false));
      return false;
    }
    await ask(true);
    tell(t('Offsets of {group} reset.', { group: group.id }));
    onDone();
  };
  return html`
    <${Dialog} title=${t('Reset offsets')} action=${preview ? t('Reset offsets') : t('Preview')} onDo=${submit} onClose=${onClose}>
      ${group.members.length > 0 && html`<div class="notice"><div>${t('The group has active members. Stop them first.')}</div></div>`}
      <${Field} name=${t('Topic')}><select value=${topic} onChange=${(event) => (change(setTopic)(event.target.value), setPartition(''))}>${topics.map((name) => html`<option>${name}</option>`)}</select><//>
      <${Field} name=${t('Partition')}><select name="partition" value=${partition} onChange=${(event) => change(setPartition)(event.target.value)}>
        <option value="">${t('All partitions')}</option>
        ${group.partitions.filter((one) => one.topic === topic).map((one) => html`<option value=${String(one.partition)}>${one.partition}</option>`)}</select><//>
      <${Field} name=${t('Reset to')}><select name="to" value=${to} onChange=${(event) => {
        change(setTo)(event.target.value);
        setValue(event.target.value === 'time' ? Date.now() - 3600000 : 0);
      }}>${targets.map(([id, name]) => html`<option value=${id}>${name}</option>`)}</select><//>
      ${to === 'time' && html`<${Field} name=${t('Timestamp')}><input type="datetime-local" value=${localTime(value)} onChange=${(event) => change(setValue)(new Date(event.target.value).getTime())} /><//>`}
      ${(to === 'offset' || to === 'shift') && html`<${Field} name=${to === 'offset' ? t('Offset') : t('Shift by')} tip=${to === 'shift' && t('A negative number moves back.')}>
        <input type="number" value=${value} onInput=${(event) => change(setValue)(event.target.value)} /><//>`}
      ${preview && html`<div class="scroll"><table class="preview-table">
        <thead><tr><th>${t('Partition')}</th><th class="num">${t('Committed offset')}</th><th class="num">${t('New offset')}</th><th class="num">${t('Lag')}</th></tr></thead>
        <tbody>${preview.map((row) => html`<tr><td>${row.partition}</td><td class="num">${row.before < 0 ? '–' : number(row.before)}</td><td class="num">${number(row.after)}</td><td class="num">${number(row.lag)}</td></tr>`)}</tbody>
      </table></div><p class="small soft">${t('Preview only: nothing has been changed yet.')}</p>`}
    <//>`;
};

const hour = 3600000;

const LagHistory = ({ group }) => {
  const [hours, setHours] = useState(1);
  const since = Math.floor((Date.now() - hours * hour) / 60000) * 60000;
  const history = useData(`/api/groups/${encodeURIComponent(group.id)}/history?since=${since}`, 10000);
  return html`
    <section class="card">
      <header><h2>${t('Lag')}</h2>
        <select aria-label=${t('Time range')} value=${String(hours)} onChange=${(event) => setHours(Number(event.target.value))}>
          <option value="1">${t('Last hour')}</option><option value="24">${t('Last day')}</option><option value="168">${t('Last week')}</option></select></header>
      <div class="body"><${Loaded} of=${history}>${(data) => data.times.length
        ? html`<${Chart} times=${data.times} format=${brief} label=${t('Lag')}
            series=${[{ name: t('Lag'), tone: 'second', values: data.messages }]} />`
        : html`<div class="empty small">${t('The first sample comes in a few seconds.')}</div>`}<//></div>
    </section>`;
};

const Content = ({ group, reload }) => {
  const [open, setOpen] = useState(null);
  const topics = [...new Set(group.partitions.map((partition) => partition.topic))];
  const names = Object.fromEntries(group.members.map((member) => [member.id, `${member.client} ${member.host}`]));
  return html`
    <${Head} title=${group.id} above=${html`<a class="crumb" href="/groups">${t('Consumer groups')}</a>`} note="${t('Type')}: ${typeOf(group)}">
      ${topics.length > 0 && html`<button class="button" onClick=${() => setOpen('reset')}>${t('Reset offsets…')}</button>`}
      <button class="button danger" onClick=${() => setOpen('delete')}>${t('Delete…')}</button>
    <//>
    <div class="stack">
      <dl class="card figures">
        <div><dt>${t('State')}</dt><dd><${GroupState} state=${group.state} /></dd></div>
        <div><dt>${t('Members')}</dt><dd>${number(group.members.length)}</dd></div>
        <div><dt><${Tip} text=${lagTip}>${t('Lag')}<//></dt><dd>${lagOf(group.partitions)}
          ${group.partitions.some(({ end }) => end < 0) && html` <span class="tag bad">${t('incomplete')}</span>`}</dd></div>
        <div><dt><${Tip} text=${timeLagTip}>${t('Time lag')}<//></dt><dd>${timeLagOf(group.partitions)}</dd></div>
      </dl>
      <${LagHistory} group=${group} />
      <div class="card scroll"><table>
        <thead><tr><th>${t('Topic')}</th><th class="num">${t('Partition')}</th><th class="num">${t('Lag')}</th><th class="num">${t('Time lag')}</th>
          <th class="num">${t('Committed offset')}</th><th class="num">${t('End offset')}</th><th>${t('Consumer')}</th></tr></thead>
        <tbody>${group.partitions.map((partition) => html`
          <tr>
            <td><a class="name" href="/topics/${encodeURIComponent(partition.topic)}">${partition.topic}</a></td>
            <td class="num">${partition.partition}</td>
            <td class="num">${partition.lag < 0 ? '–' : number(partition.lag)}</td>
            <td class="num">${timeLagOf([partition])}</td>
            <td class="num">${partition.committed < 0 ? '–' : number(partition.committed)}</td>
            <td class="num">${partition.end < 0 ? '–' : number(partition.end)}</td>
            <td class="soft nowrap" title=${partition.member}>${names[partition.member] ?? '–'}</td>
          </tr>`)}</tbody>
      </table></div>
      ${group.members.length > 0 && html`
        <section class="card scroll"><header><h2>${t('Members')}</h2></header><table>
          <thead><tr><th>${t('Client ID')}</th><th>${t('Host')}</th><th class="num">${t('Partitions')}</th><th class="wide-only">${t('Member ID')}</th></tr></thead>
          <tbody>${group.members.map((member) => html`<tr><td><span class="name">${member.client}</span></td><td>${member.host}</td><td class="num">${member.assigned}</td><td class="wide-only mono soft">${member.id}</td></tr>`)}</tbody>
        </table></section>`}
    </div>
    ${open === 'reset' && html`<${Reset} group=${group} topics=${topics} onClose=${() => setOpen(null)} onDone=${reload} />`}
    ${open === 'delete' && html`
      <${Dialog} danger title=${t('Delete group')} action=${t('Delete')} onClose=${() => setOpen(null)}
        onDo=${async () => { await send('DELETE', `/api/groups/${encodeURIComponent(group.id)}`); tell(t('{group} deleted.', { group: group.id })); go('/groups'); }}>
        <p class="soft">${t('Its committed offsets are deleted; topics stay, also those of a Streams application. A group with members can’t be deleted.')}</p><//>`}`;
};

export const Group = ({ parts: [id] }) => {
  const groups = useData('/api/groups', 5000);
  return html`<${Loaded} of=${groups}>${(all) => {
    const group = all.find((one) => one.id === id);
    return group
      ? html`<${Content} group=${group} reload=${groups.reload} />`
      : html`<${Head} title=${id} above=${html`<a class="crumb" href="/groups">${t('Consumer groups')}</a>`} /><div class="card empty">${t('There is no consumer group of this name.')}
          ${' '}<a class="ref" href="/queues">${t('Share groups')}</a></div>`;
  }}<//>`;
};
