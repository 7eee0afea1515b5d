import { useState } from '../lib/hooks.js';
import { query } from '../api.js';
import { duration, fullTime, number } from '../format.js';
import { t } from '../text.js';
import { Head, html, Loaded, Tip } from '../ui.js';
import { useCurrent } from './current.js';

/**
 * A negative time stands for none, a negative count for a bucket that could not be listed.
 * @typedef {{ nowMs: number, count: number, oldestMs: number, completeMs: number, partialMs: number }} Summary
 * @typedef {{ timeMs: number, isComplete: boolean }} Point
 * @typedef {{ count: number, shown: string[] }} Lines
 * @typedef {{ summary: Summary, points: Point[], gaps: Lines, troubles: Lines }} Status
 */

/** @param {{ title: string, lines: Lines, kind: string }} props */
const Notice = ({ title, lines, kind }) => lines.count > 0 && html`
  <div class="notice ${kind}" role="status"><span class="dot ${kind}"></span>
    <div><strong>${title}</strong>${lines.shown.map((line) => html`<div>${line}</div>`)}
      ${lines.shown.length === 0 && html`<div class="soft">${t('Administrators see the details.')}</div>`}</div></div>`;

/** @param {{ point: Point }} props */
const Commands = ({ point: { timeMs, isComplete } }) => {
  const restore = `bin/barnabas restore -c server.properties --at ${new Date(timeMs).toISOString()}${isComplete ? '' : ' --allow-gaps'}`;
  return html`
    <section class="card"><header><h2>${t('Restore to {time}', { time: fullTime(timeMs) })}</h2></header>
      <div class="body stack">
        <div class="command">${t('A rehearsal, which changes nothing')}<code>${restore} --rehearse</code></div>
        <div class="command">${t('One topic, beside the live one')}<code>${restore} --topic TOPIC --as NEW_NAME --bootstrap-server HOST:PORT</code></div>
        <div class="command">${t('The whole cluster, on each new node')}<code>${restore} --cluster-id NEW_ID --brokers IDS</code></div>
      </div></section>`;
};

/** @param {{ status: Status, isNewest: boolean, onUntil: (ms: number | null) => void }} props */
const Points = ({ status: { summary, points }, isNewest, onUntil }) => {
  // It stays while new points come, so that no command changes while it is being copied.
  const [chosen, choose] = useState(points.find((point) => point.isComplete) ?? points[0]);
  const lastMs = points.at(-1)?.timeMs ?? -1;
  /** @param {number} ms */
  const age = (ms) => (ms < 0 ? '–' : duration(Math.max(0, summary.nowMs - ms)));
  return html`
    <dl class="card figures">
      <div><dt><${Tip} text=${t('The age of the newest complete point. A restore loses what is newer.')}>${t('Lag time')}<//></dt><dd>${age(summary.completeMs)}</dd></div>
      <div><dt>${t('Restore points')}</dt><dd>${number(summary.count)}</dd></div>
      <div><dt>${t('Age of the oldest')}</dt><dd>${age(summary.oldestMs)}</dd></div>
    </dl>
    ${chosen && html`<${Commands} point=${chosen} />`}
    <section class="card">
      <header><h2>${t('Restore points')}</h2>
        <form class="row" onSubmit=${(/** @type {Event} */ event) => event.preventDefault()} onReset=${() => onUntil(null)}>
          <label class="row">${t('Up to')}<input type="datetime-local" onChange=${(/** @type {{ target: HTMLInputElement }} */ event) => onUntil(new Date(event.target.value).getTime() || null)} /></label>
          <button type="button" class="button" disabled=${isNewest} onClick=${(/** @type {{ target: HTMLButtonElement }} */ event) => event.target.form?.reset()}>${t('Newest')}</button>
          <button type="button" class="button" disabled=${lastMs <= summary.oldestMs} onClick=${() => onUntil(lastMs - 1)}>${t('Older')}</button></form></header>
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

const Empty = () => html`
  <div class="card empty">${t('No restore points found. Barnabas makes them when all brokers have these settings:')}<br />
    <code>remote.storage.url=s3://BUCKET<br />remote.backup.enable=true<br />remote.backup.key=KEY</code><br /><br />
    <p>${t('Make the key with openssl rand -base64 32, and keep a copy outside the cluster.')}</p></div>`;

export const Backup = () => {
  const [until, setUntil] = useState(null);
  return html`
    <${Head} title=${t('Backup')} tip=${t('A restore point has the whole cluster at one moment. A partial one lacks some partitions, or their newest records.')} />
    <${Loaded} of=${useCurrent(query('/api/backup', { until }), 15000)}>${(/** @type {Status} */ status) => {
      const { count, completeMs, partialMs } = status.summary;
      const gaps = html`<${Notice} title=${t('The partial point of {time} lacks:', { time: fullTime(partialMs) })} lines=${status.gaps} kind="warn" />`;
      return html`
        <div class="stack">
          <${Notice} title=${count < 0 ? t('The bucket could not be listed.') : t('Problems')} lines=${status.troubles} kind="bad" />
          ${partialMs > completeMs && gaps}
          ${count === 0 && html`<${Empty} />`}
          ${count > 0 && html`<${Points} status=${status} isNewest=${until === null} onUntil=${setUntil} />`}
          ${partialMs <= completeMs && gaps}
        </div>`;
    }}<//>`;
};
