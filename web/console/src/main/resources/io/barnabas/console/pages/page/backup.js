import { useLayoutEffect, useState } from '../lib/hooks.js';
import { query, useData } from '../api.js';
import { Check, Input, TimeFilter, useTyped } from '../form.js';
import { duration, fullTime, number, quoted } from '../format.js';
import { t } from '../text.js';
import { topicOf, trimmed } from '../typed.js';
import { Head, html, Loaded, Tip } from '../ui.js';
import { useCurrent } from './current.js';

/**
 * A negative time means there is no such restore point. A negative count means the bucket could not be listed.
 * @typedef {{ nowMs: number, count: number, oldestMs: number, completeMs: number, partialMs: number }} Summary
 * @typedef {{ timeMs: number, isComplete: boolean }} Point
 * @typedef {{ count: number, shown: string[] }} Lines
 * @typedef {{ summary: Summary, points: Point[], gaps: Lines, troubles: Lines, hasDynamicQuorum: boolean }} Status
 */

/** @param {{ title: string, lines: Lines, kind: string }} props */
const Notice = ({ title, lines, kind }) => lines.count > 0 && html`
  <div class="notice ${kind}" role="status"><span class="dot ${kind}"></span>
    <div><strong>${title}</strong>${lines.shown.map((line) => html`<div>${line}</div>`)}
      ${lines.shown.length === 0 && html`<div class="soft">${t('Administrators see the details.')}</div>`}</div></div>`;

/** Generates a cluster id like kafka-storage.sh random-uuid. It has no dashes, since a leading dash would look like an option. */
const newClusterId = () => btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(16)))).replace(/[+/]/g, '_').slice(0, 22);

/** Shows the command only when all its arguments are filled in. @param {{ title: string, words: (string | undefined)[], children: unknown }} props */
const Command = ({ title, words, children }) => html`
  <div class="command"><h3>${title}</h3><div class="fields">${children}</div>
    ${words.every(Boolean) ? html`<code>${words.map(quoted).join(' ')}</code>` : html`<p class="soft small">${t('Fill in the fields to get the command.')}</p>`}</div>`;

/** @param {{ point: Point, hasDynamicQuorum: boolean, brokers: { id: number, address: string, rack: string | null }[] }} props */
const Commands = ({ point: { timeMs, isComplete }, hasDynamicQuorum, brokers }) => {
  const [isDynamic, setDynamic] = useState(hasDynamicQuorum);
  const [clusterId] = useState(newClusterId);
  const config = useTyped('config/server.properties', trimmed);
  const topic = useTyped('', topicOf);
  const client = useTyped('', trimmed);
  const server = useTyped(brokers.find(({ address }) => address)?.address ?? '', trimmed);
  const ids = useTyped(brokers.map(({ id, rack }) => (rack ? `${id}:${rack}` : id)).join(), (typed) => typed.split(/[\s,]+/).filter(Boolean).join());
  const restore = ['bin/barnabas', 'restore', '-c', config.value, '--at', new Date(timeMs).toISOString(), ...(isComplete ? [] : ['--allow-gaps'])];
  const whole = [...restore, '--cluster-id', clusterId, '--brokers', ids.value];
  const oneTopic = ['--topic', topic.value, '--as', `${topic.value?.slice(0, 240)}-restored`, '--bootstrap-server', server.value, ...(client.value ? ['--command-config', client.value] : [])];
  return html`
    <section class="card"><header><h2>${t('Restore to {time}', { time: fullTime(timeMs) })}</h2></header>
      <div class="body stack">
        <${Input} of=${config} name="config" label=${t('The node’s properties file')} />
        <${Command} title=${t('A rehearsal, which changes nothing')} words=${[...restore, '--rehearse']} />
        <${Command} title=${t('One topic, beside the live one')} words=${[...restore, ...oneTopic]}>
          <${Input} of=${topic} name="topic" label=${t('Topic')} /><${Input} of=${server} name="server" label=${t('Bootstrap servers')} />
          <${Input} of=${client} name="client" label=${t('Client properties file, for TLS or SASL')} /><//>
        <${Command} title=${isDynamic ? t('The whole cluster: on one new controller') : t('The whole cluster: the same command on each new node')} words=${[...whole, ...(isDynamic ? ['--standalone'] : [])]}>
          <${Input} of=${ids} name="brokers" label=${t('Broker ids of the new cluster')} />
          <${Check} name="dynamic" checked=${isDynamic} onChange=${setDynamic}>${t('The new nodes use controller.quorum.bootstrap.servers')}<//><//>
        ${isDynamic && html`<${Command} title=${t('Then on each other new node')} words=${whole} />`}
      </div></section>`;
};

/** @param {{ status: Status, until: string, isCurrent: boolean, onUntil: (ms: string) => void }} props */
const Points = ({ status: { summary, points, hasDynamicQuorum }, until, isCurrent, onUntil }) => {
  const newest = points.find((point) => point.isComplete) ?? points[0];
  // New restore points keep the selection, so that a command does not change while it is being copied. Another time does not.
  const [selection, select] = useState({ until, point: newest });
  useLayoutEffect(() => {
    if (isCurrent && selection.until !== until) {
      select({ until, point: newest });
    }
  });
  const chosen = selection.point;
  /** @param {Point} point */
  const choose = (point) => select({ until, point });
  const nodes = useData('/api/brokers', 0, true);
  const lastMs = points.at(-1)?.timeMs ?? -1;
  /** @param {number} ms */
  const age = (ms) => (ms < 0 ? '–' : duration(Math.max(0, summary.nowMs - ms)));
  return html`
    <dl class="card figures">
      <div><dt><${Tip} text=${t('The age of the newest complete point. A restore loses what is newer.')}>${t('Time lag')}<//></dt><dd>${age(summary.completeMs)}</dd></div>
      <div><dt>${t('Restore points')}</dt><dd>${number(summary.count)}</dd></div>
      <div><dt>${t('Age of the oldest')}</dt><dd>${age(summary.oldestMs)}</dd></div>
    </dl>
    ${chosen && (nodes.data || nodes.error) && html`<${Commands} point=${chosen} hasDynamicQuorum=${hasDynamicQuorum} brokers=${nodes.data?.brokers ?? []} />`}
    <section class="card">
      <header><h2>${t('Restore points')}</h2>
        <div class="row">
          <label class="row">${t('Up to')}<${TimeFilter} name="until" ms=${until} onChange=${onUntil} /></label>
          <button class="button" disabled=${!until} onClick=${() => onUntil('')}>${t('Newest')}</button>
          <button class="button" disabled=${lastMs <= summary.oldestMs} onClick=${() => onUntil(String(lastMs - 1))}>${t('Older')}</button></div></header>
      ${points.length === 0 ? html`<div class="empty">${t('The oldest point is of {time}.', { time: fullTime(summary.oldestMs) })}</div>` : html`<div class="scroll"><table>
        <thead><tr><th>${t('Time')}</th><th class="num">${t('Age')}</th><th>${t('State')}</th></tr></thead>
        <tbody>${points.map((point) => html`
          <tr class="nowrap" key=${point.timeMs}>
            <td><label class="row"><input type="radio" name="point" checked=${point.timeMs === chosen?.timeMs} onChange=${() => choose(point)} />${fullTime(point.timeMs)}</label></td>
            <td class="num">${age(point.timeMs)}</td>
            <td><span class="tag ${point.isComplete ? '' : 'warn'}">${point.isComplete ? t('complete') : t('partial')}</span></td></tr>`)}</tbody>
      </table></div>`}
    </section>`;
};

/** A folder may be typed as its path. @param {string} typed */
const storeUrlOf = (typed) => {
  const text = trimmed(typed);
  if (/^[a-z]:[\\/]/i.test(text)) {
    return encodeURI(`file:///${text.replaceAll('\\', '/')}`);
  }
  const path = text.replace(/^file:\/*(?=\/)/, '');
  if (path.startsWith('/') && !/^file:\/\/[^/]/.test(text)) {
    return `file://${path === text ? path.split('/').map(encodeURIComponent).join('/') : path.replaceAll(' ', '%20')}`;
  }
  if (!/^(s3|azure|gs|oss):\/\/[a-z0-9][a-z0-9._-]+(\/[\w./-]*)?$/.test(text)) {
    throw new Error(t('Type a URL that begins with s3://, azure://, gs:// or oss://, or the absolute path of a folder.'));
  }
  return text;
};

const Empty = () => {
  const [key] = useState(() => btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32)))));
  const url = useTyped('', storeUrlOf);
  return html`
    <div class="card"><div class="body stack command">
      <p>${t('No restore points found. To turn on backup, type the URL of a bucket, and give all brokers the settings that appear.')}</p>
      <${Input} of=${url} name="url" label="remote.storage.url" placeholder="s3://my-bucket"
        note=${t('Create the bucket or folder first, so that every broker can write to it. Without it, a new broker does not start.')} />
      ${url.value && html`<code>remote.storage.url=${url.value}<br />remote.backup.enable=true<br />remote.backup.key=${key}</code>
        <p class="soft">${t('Your browser has just made this key. Keep a copy outside the cluster: a restore needs it.')}</p>`}
    </div></div>`;
};

export const Backup = () => {
  const [until, setUntil] = useState('');
  const loaded = useCurrent(query('/api/backup', { until }), 15000);
  return html`
    <${Head} title=${t('Backup')} tip=${t('A restore point has the whole cluster at one moment. A partial one lacks some partitions, or their newest records.')} />
    <${Loaded} of=${loaded}>${(/** @type {Status} */ status) => {
      const { count, completeMs, partialMs } = status.summary;
      const gaps = html`<${Notice} title=${t('The partial point of {time} lacks:', { time: fullTime(partialMs) })} lines=${status.gaps} kind="warn" />`;
      return html`
        <div class="stack">
          <${Notice} title=${count < 0 ? t('The bucket could not be listed.') : t('Problems')} lines=${status.troubles} kind="bad" />
          ${partialMs > completeMs && gaps}
          ${count === 0 && html`<${Empty} />`}
          ${count > 0 && html`<${Points} status=${status} until=${until} isCurrent=${loaded.isCurrent} onUntil=${setUntil} />`}
          ${partialMs <= completeMs && gaps}
        </div>`;
    }}<//>`;
};
