import { useState } from '../lib/hooks.js';
import { send, session, useData } from '../api.js';
import { Input, Matches, useTyped } from '../form.js';
import { ago, number, time } from '../format.js';
import { ListSearch, Pager, useList } from '../list.js';
import { language, t } from '../text.js';
import { patternOf, secondsOf, wholeOf } from '../typed.js';
import { Field, Head, html, Loaded, tell, Tip } from '../ui.js';
import { readable } from '../units.js';
import { trends } from './groups.js';

const kinds = { WEBHOOK: 'Webhook', EMAIL: t('Email'), SLACK: 'Slack', DINGTALK: t('DingTalk'), WECHAT: t('WeChat') };
const dayMs = 86400000;

const places = {
  WITHOUT_LEADER: '/partitions?fault=WITHOUT_LEADER',
  UNDER_MIN_ISR: '/partitions?fault=UNDER_MIN_ISR',
  UNDER_REPLICATED: '/partitions?fault=UNDER_REPLICATED',
  TOO_FEW_RACKS: '/partitions?fault=TOO_FEW_RACKS',
  DEAD_LETTERS: '/queues',
  DEAD_LETTERS_BLOCKED: '/queues',
  LAG_UNKNOWN: '/groups',
  MORE_GROUPS_BEHIND: '/groups',
  HISTORY_FAILED: '/alerts',
  DISK_SLOW: '/alerts',
  CERTIFICATE_EXPIRING: '/alerts',
  CERTIFICATE_EXPIRED: '/alerts',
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
export const placeOf = ({ kind, about }) =>
  ({ ...places, GROUP_BEHIND: `/groups/${encodeURIComponent(about)}`, SCHEDULE_BLOCKED: `/topics/${encodeURIComponent(about)}/scheduled` })[kind] ?? '/brokers';

/** @param {{text: string, chineseText: string}} alert */
export const textOf = (alert) => (language === 'zh' ? alert.chineseText : alert.text);

const foldTitles = {
  'GROUP_BEHIND.STALLED': (n) => t('{n} consumer groups are stalled.', { n }),
  'GROUP_BEHIND.WAITING': (n) => t('{n} consumer groups wait for open transactions.', { n }),
  'GROUP_BEHIND.GROWING': (n) => t('The lag of {n} consumer groups is growing.', { n }),
  'GROUP_BEHIND.STOPPED': (n) => t('{n} consumer groups are stopped, and have unread messages.', { n }),
  'GROUP_BEHIND.STEADY': (n) => t('{n} consumer groups are lagging.', { n }),
  BROKER_GONE: (n) => t('{n} brokers are down.', { n }),
};

/** Many alerts of one kind. */
export const Fold = ({ fold: { kind, count, examples } }) => html`
  <div class="notice ${examples[0].isCritical ? 'bad' : ''}"><span class="dot ${examples[0].isCritical ? 'bad' : 'warn'}"></span>
    <div class="grow"><b>${foldTitles[kind]?.(number(count)) ?? `${textOf(examples[0])} ${t('There are {n} alerts of this kind.', { n: number(count) })}`}</b>
      ${' '}<span class="soft">${t('For example:')} ${examples.map((alert, at) => html`${at > 0 && ', '}<a class="ref" href=${placeOf(alert)}>${alert.about}</a>`)}</span></div>
    <a class="button quiet" href="/alerts/${kind}">${t('Show all')}</a></div>`;

const mailUrl = ({ to, server, user, password }) => {
  const login = user ? `${encodeURIComponent(user)}:${encodeURIComponent(password)}@` : '';
  return `smtp://${login}${server.trim().replace(/^smtp:\/\//i, '')}/?to=${encodeURIComponent(to)}`;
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
  const [isBusy, setBusy] = useState(false);
  const isMail = kind === 'EMAIL';
  const add = async (event) => {
    event.preventDefault();
    setBusy(true);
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
    setBusy(false);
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
        <button class="button" disabled=${isBusy || (isMail ? !mail.to || !mail.server : !url)}>${t('Add')}</button>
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
      : act && session.value.isAdministrator && html`<button class="button quiet" onClick=${() => silence(act, alert.name, dayMs)}>${t('Silence for a day')}</button>`}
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
  const groups = useTyped('', (typed) => patternOf('GROUP', typed));
  const messages = useTyped('', wholeOf);
  const seconds = useTyped('', secondsOf);
  const name = groups.value && groups.value.name + (groups.value.prefixed ? '*' : '');
  const save = (event) => {
    event.preventDefault();
    act('POST', '/api/alerts/thresholds', { group: name, maxLag: messages.value ?? 0, maxLagSeconds: seconds.value ?? 0 }, t('Threshold set.'));
  };
  return html`
    <section class="card"><header><h2><${Tip} text=${t('A consumer group without a threshold alerts when it is stalled or stopped, or its lag has grown for a minute. A * at the end matches any suffix. Share groups are not checked for lag.')}>
      ${t('Lag thresholds')}<//></h2></header><div class="body stack">
      ${thresholds.length > 0 && html`<div class="scroll"><table><tbody>${thresholds.map(({ group, maxLag, maxLagSeconds }) => html`
        <tr key=${group}><td class="mono"><span class="name">${group}</span></td>
          <td class="num">${maxLag ? t('{n} messages', { n: number(maxLag) }) : '–'}</td><td class="num">${maxLagSeconds ? readable('.ms', String(maxLagSeconds * 1000)) : '–'}</td>
          <td class="num"><button class="button quiet danger" onClick=${() => act('DELETE', `/api/alerts/thresholds/${encodeURIComponent(group)}`, {}, t('Removed.'))}>${t('Remove')}</button></td></tr>`)}</tbody></table></div>`}
      <form class="stack" onSubmit=${save}>
        <div class="fields">
          <${Input} of=${groups} name="group" placeholder="billing-*" label=${t('Consumer group')} note=${name && html`<${Matches} type="GROUP" pattern=${groups.value} />`} />
          <${Input} of=${messages} name="maxLag" label=${t('Max lag (messages)')} note=${messages.value > 0 && t('{n} messages', { n: number(messages.value) })} />
          <${Input} of=${seconds} name="maxLagSeconds" placeholder="5 ${t('min')}" label=${t('Max time lag')} note=${seconds.value && readable('.ms', String(seconds.value * 1000))} />
        </div>
        <div><button class="button" disabled=${!name || messages.error || seconds.error || !(messages.value || seconds.value)}>
          ${thresholds.some(({ group }) => group === name) ? t('Replace threshold') : t('Set threshold')}</button></div>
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
  <section class="card"><header><h2>${t('Recent alerts')}</h2></header><div class="scroll preview-rows"><table><tbody>${notices.map((notice) => html`
    <tr><td class="soft nowrap">${time(notice.atMs)}</td>
      <td class="text"><span class="dot ${notice.isResolved ? 'good' : 'bad'}"></span> ${textOf(notice)} ${notice.isSilent && html`<span class="tag">${t('silenced')}</span>`}</td></tr>`)}</tbody></table></div></section>`;

/** @returns {Act} */
const actor = (reload) => async (method, path, body, said) => {
  try {
    await send(method, path, body);
    tell(said);
    reload();
  } catch (error) {
    tell(error.message, 'bad');
  }
};

export const AlertsOfKind = ({ parts: [kind] }) => {
  const list = useList('/api/alerts', { rows: 20, fixed: { kind } });
  return html`
    <${Head} title=${trends[kind.split('.')[1]]?.[0] ?? t('Alerts')} above=${html`<a class="crumb" href="/alerts">${t('Alerts')}</a>`} />
    <div class="stack">
      <div class="row"><${ListSearch} list=${list} /></div>
      <${Loaded} of=${list}>${({ total, rows }) => html`
        ${!total && html`<div class="card empty">${t('No alerts of this kind were found.')}</div>`}
        ${rows?.map((alert) => html`<${Alert} key=${alert.name} alert=${alert} act=${actor(list.reload)} />`)}
        <${Pager} list=${list} total=${total} />`}<//>
    </div>`;
};

export const Alerts = () => {
  const state = useData('/api/alerts?fold=true', 5000);
  const act = actor(state.reload);
  return html`
    <${Head} title=${t('Alerts')} tip=${t('Quorum, brokers, partitions, disks and consumer lag are checked whether this page is open or not.')} />
    <${Loaded} of=${state}>${({ alerts, folded, elsewhere, channels, deliveries, silences, thresholds, recent, isCurrent }) => html`
      <div class="stack">
        ${alerts.map((alert) => html`<${Alert} key=${alert.name} alert=${alert} act=${act} />`)}
        ${folded.map((fold) => html`<${Fold} key=${fold.kind} fold=${fold} />`)}
        ${elsewhere.map((alert) => html`<${Alert} alert=${alert} />`)}
        ${!isCurrent && html`<div class="notice"><span class="dot warn"></span><div>${t('The health of the cluster could not be checked.')}</div></div>`}
        ${isCurrent && !state.stale && !alerts.length && !folded.length && !elsewhere.length && html`<div class="notice plain"><span class="dot good"></span><div>${t('No active alerts.')}</div></div>`}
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
