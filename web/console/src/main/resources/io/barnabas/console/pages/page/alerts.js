import { useState } from '../lib/hooks.js';
import { send, session, useData } from '../api.js';
import { ago, number, time } from '../format.js';
import { language, t } from '../text.js';
import { Field, Head, html, Loaded, tell, Tip } from '../ui.js';

const kinds = { WEBHOOK: 'Webhook', EMAIL: t('Email'), SLACK: 'Slack', DINGTALK: t('DingTalk'), WECHAT: t('WeChat') };
const dayMs = 86400000;

const places = {
  WITHOUT_LEADER: '/topics',
  UNDER_MIN_ISR: '/topics',
  UNDER_REPLICATED: '/topics',
  DEAD_LETTERS: '/queues',
  DEAD_LETTERS_BLOCKED: '/queues',
  LAG_UNKNOWN: '/groups',
  MORE_GROUPS_BEHIND: '/groups',
  HISTORY_FAILED: '/alerts',
  DISK_SLOW: '/alerts',
  UNCLEAN_ELECTION: '/alerts',
  LOG_LINES_DROPPED: '/alerts',
  REMOTE_STORAGE: '/alerts',
  TASK_FAILING: '/alerts',
  UNEXPECTED_FAILURE: '/alerts',
  MIRROR_FAILED: '/mirrors',
  MIRROR_LINK: '/mirrors',
  MIRROR_LAG: '/mirrors',
  CLUSTER_UNREACHABLE: '/clusters',
};

/**
 * The page that an alert leads to.
 * @param {{kind: string, about: string}} alert
 */
export const placeOf = ({ kind, about }) => (kind === 'GROUP_BEHIND' ? `/groups/${encodeURIComponent(about)}` : (places[kind] ?? '/brokers'));

/** @param {{text: string, chineseText: string}} alert */
export const textOf = (alert) => (language === 'zh' ? alert.chineseText : alert.text);

const mailUrl = ({ to, server, user, password }) => {
  const login = user ? `${encodeURIComponent(user)}:${encodeURIComponent(password)}@` : '';
  return `smtp://${login}${server}/?to=${encodeURIComponent(to)}`;
};

const MailFields = ({ mail, onChange }) => {
  const field = (name, title, more = {}) => html`
    <${Field} name=${title}><input name=${name} value=${mail[name]} ...${more}
      onInput=${(event) => onChange({ ...mail, [name]: event.target.value })} /><//>`;
  return html`
    <div class="fields">
      ${field('to', t('To'), { placeholder: 'ops@example.org' })}
      ${field('server', t('SMTP server'), { placeholder: 'smtp.example.org:587' })}
      ${field('user', t('Username'), { autocomplete: 'off' })}
      ${field('password', t('Password'), { type: 'password', autocomplete: 'new-password' })}
    </div>`;
};

const noMail = { to: '', server: '', user: '', password: '' };

const AddChannel = ({ onDone }) => {
  const [kind, setKind] = useState('WEBHOOK');
  const [url, setUrl] = useState('');
  const [mail, setMail] = useState(noMail);
  const [secret, setSecret] = useState('');
  const [written, setWritten] = useState(language);
  const isMail = kind === 'EMAIL';
  const add = async (event) => {
    event.preventDefault();
    try {
      await send('POST', '/api/alerts/channels', {
        kind,
        url: isMail ? mailUrl(mail) : url,
        secret: kind === 'DINGTALK' ? secret : '',
        language: written === 'en' ? '' : written,
      });
      setSecret('');
      setUrl('');
      setMail(noMail);
      onDone();
    } catch (error) {
      tell(error.message, 'bad');
    }
  };
  return html`
    <form class="stack" onSubmit=${add}>
      <div class="row">
        <select aria-label=${t('Type')} value=${kind} onChange=${(event) => setKind(event.target.value)}>
          ${Object.entries(kinds).map(([id, name]) => html`<option value=${id}>${name}</option>`)}</select>
        ${!isMail && html`<input class="grow" name="url" type="url" placeholder="https://…" aria-label=${t('Address')} value=${url} onInput=${(event) => setUrl(event.target.value)} />`}
        ${isMail && html`<span class="grow"></span>`}
        ${kind === 'DINGTALK' && html`<input name="secret" type="password" autocomplete="new-password" placeholder=${t('Signing secret')} aria-label=${t('Signing secret')} value=${secret} onInput=${(event) => setSecret(event.target.value)} />`}
        <select aria-label=${t('Language of the alerts')} value=${written} onChange=${(event) => setWritten(event.target.value)}>
          <option value="en">English</option><option value="zh">中文</option></select>
        <button class="button" disabled=${isMail ? !mail.to || !mail.server : !url}>${t('Add')}</button>
      </div>
      ${isMail && html`<${MailFields} mail=${mail} onChange=${setMail} />`}
    </form>`;
};

/** @typedef {(method: string, path: string, body: object, said: string) => Promise<void>} Act */

/**
 * @param {Act} act
 * @param {string} about the name of an alert, or *
 * @param {number} ms
 */
const silence = (act, about, ms) => act('POST', '/api/alerts/silence', { about, untilMs: Date.now() + ms }, t('Silenced.'));

const Alert = ({ alert, act }) => html`
  <div class="notice ${alert.isCritical ? 'bad' : ''}">
    <span class="dot ${alert.isCritical ? 'bad' : 'warn'}"></span>
    <div class="grow"><a href=${placeOf(alert)}><b>${textOf(alert)}</b></a> <span class="soft">${t('Started {ago}.', { ago: ago(alert.sinceMs) })}</span></div>
    ${alert.isSilent
      ? html`<span class="tag">${t('silenced')}</span>`
      : session.value.isAdministrator && html`<button class="button quiet" onClick=${() => silence(act, alert.name, dayMs)}>${t('Silence for a day')}</button>`}
  </div>`;

/** @param {{channel: {id: number, kind: string, url: string}, delivery: {waiting: number, failure: string}, act: Act}} row */
const Channel = ({ channel, delivery, act }) => html`
  <tr><td>${kinds[channel.kind]}</td>
    <td><div class="mono name">${channel.url}</div>
      ${delivery.failure && html`<div class="small">${delivery.waiting > 0 && html`<span class="tag bad">${t('{n} queued, retrying', { n: number(delivery.waiting) })}</span>`} ${delivery.failure}</div>`}</td>
    <td class="num">
      <button class="button quiet" onClick=${() => act('POST', `/api/alerts/channels/${channel.id}/test`, {}, t('Test message delivered.'))}>${t('Test')}</button>
      ${channel.id < 0
        ? html`<span class="tag">console.alert.channels</span>`
        : html`<button class="button quiet danger" onClick=${() => act('DELETE', `/api/alerts/channels/${channel.id}`, {}, t('Removed.'))}>${t('Remove')}</button>`}</td></tr>`;

/** @param {{thresholds: {group: string, maxLag: number, maxLagSeconds: number}[], act: Act}} card */
const Thresholds = ({ thresholds, act }) => {
  const save = (event) => {
    event.preventDefault();
    const { group, maxLag, maxLagSeconds } = Object.fromEntries(new FormData(event.target));
    act('POST', '/api/alerts/thresholds', { group, maxLag: Number(maxLag), maxLagSeconds: Number(maxLagSeconds) }, t('Threshold set.'));
  };
  return html`
    <section class="card"><header><h2><${Tip} text=${t('A consumer group without a threshold alerts when its lag has grown for a minute. A * at the end matches any suffix. Share groups are not checked for lag.')}>
      ${t('Lag thresholds')}<//></h2></header><div class="body stack">
      ${thresholds.length > 0 && html`<div class="scroll"><table><tbody>${thresholds.map(({ group, maxLag, maxLagSeconds }) => html`
        <tr key=${group}><td class="mono"><span class="name">${group}</span></td>
          <td class="num">${maxLag ? t('{n} messages', { n: number(maxLag) }) : '–'}</td><td class="num">${maxLagSeconds ? `${number(maxLagSeconds)} ${t('s')}` : '–'}</td>
          <td class="num"><button class="button quiet danger" onClick=${() => act('DELETE', `/api/alerts/thresholds/${encodeURIComponent(group)}`, {}, t('Removed.'))}>${t('Remove')}</button></td></tr>`)}</tbody></table></div>`}
      <form class="row" onSubmit=${save}>
        <input class="grow" name="group" required placeholder=${t('Consumer group')} aria-label=${t('Consumer group')} />
        <input name="maxLag" type="number" min="0" placeholder=${t('Max lag (messages)')} aria-label=${t('Max lag (messages)')} />
        <input name="maxLagSeconds" type="number" min="0" placeholder=${t('Max lag (seconds)')} aria-label=${t('Max lag (seconds)')} />
        <button class="button">${t('Set threshold')}</button>
      </form>
    </div></section>`;
};

/** @param {{silences: {about: string, untilMs: number}[], act: Act}} card */
const Silences = ({ silences, act }) => html`
  <section class="card"><header><h2>${t('Silences')}</h2>
    <button class="button quiet" onClick=${() => silence(act, '*', dayMs / 24)}>${t('Silence all for an hour')}</button></header>
    ${silences.length
      ? html`<div class="scroll"><table><tbody>${silences.map(({ about, untilMs }) => html`
          <tr key=${about}><td class="mono"><span class="name">${about}</span></td><td>${t('until {time}', { time: time(untilMs) })}</td>
            <td class="num"><button class="button quiet" onClick=${() => act('POST', '/api/alerts/silence', { about, untilMs: 0 }, t('Removed.'))}>${t('End silence')}</button></td></tr>`)}</tbody></table></div>`
      : html`<div class="body soft">${t('No silences on this node.')}</div>`}
  </section>`;

/** @param {{notices: {atMs: number, isResolved: boolean, isSilent: boolean, text: string, chineseText: string}[]}} card */
const Recent = ({ notices }) => html`
  <section class="card"><header><h2>${t('Recent alerts')}</h2></header><div class="scroll"><table><tbody>${notices.map((notice) => html`
    <tr><td class="soft nowrap">${time(notice.atMs)}</td>
      <td class="text"><span class="dot ${notice.isResolved ? 'good' : 'bad'}"></span> ${textOf(notice)} ${notice.isSilent && html`<span class="tag">${t('silenced')}</span>`}</td></tr>`)}</tbody></table></div></section>`;

export const Alerts = () => {
  const state = useData('/api/alerts', 5000);
  const act = async (method, path, body, said) => {
    try {
      await send(method, path, body);
      tell(said);
      state.reload();
    } catch (error) {
      tell(error.message, 'bad');
    }
  };
  return html`
    <${Head} title=${t('Alerts')} tip=${t('Quorum, brokers, partitions, disks and consumer lag are checked whether this page is open or not.')} />
    <${Loaded} of=${state}>${({ alerts, channels, deliveries, silences, thresholds, recent, isCurrent }) => html`
      <div class="stack">
        ${alerts.map((alert) => html`<${Alert} key=${alert.name} alert=${alert} act=${act} />`)}
        ${!isCurrent && html`<div class="notice"><span class="dot warn"></span><div>${t('The health of the cluster could not be checked.')}</div></div>`}
        ${isCurrent && !state.stale && !alerts.length && html`<div class="notice plain"><span class="dot good"></span><div>${t('No active alerts.')}</div></div>`}
        ${session.value.isAdministrator && html`
          <section class="card"><header><h2><${Tip} text=${t('Each node posts its own alerts. So that any survivor can, set console.alert.channels on every node, or give them one history database.')}>
            ${t('Alert channels')}<//></h2></header><div class="body stack">
            ${channels.length > 0 && html`<div class="scroll"><table><tbody>${channels.map((channel, index) => html`
              <${Channel} key=${channel.id} channel=${channel} delivery=${deliveries[index]} act=${act} />`)}</tbody></table></div>`}
            <${AddChannel} onDone=${state.reload} />
          </div></section>
          <${Thresholds} thresholds=${thresholds} act=${act} />
          <${Silences} silences=${silences} act=${act} />`}
        ${recent.length > 0 && html`<${Recent} notices=${recent} />`}
      </div>`}<//>`;
};
