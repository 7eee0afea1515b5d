import { useState } from '../lib/hooks.js';
import { send, session, useData } from '../api.js';
import { ago } from '../format.js';
import { t } from '../text.js';
import { Field, Head, html, Loaded, tell } from '../ui.js';

const kinds = { WEBHOOK: 'Webhook', EMAIL: 'E-mail', SLACK: 'Slack', DINGTALK: 'DingTalk', WECHAT: 'WeChat' };
const dayMs = 86400000;

// Where each kind of alert leads to.
const places = {
  GROUP_BEHIND: ({ about }) => `/groups/${encodeURIComponent(about)}`,
  WITHOUT_LEADER: () => '/topics',
  BROKER_GONE: () => '/brokers',
  DISK_FILLS: () => '/brokers',
  DIRECTORY_FAILED: () => '/brokers',
  REPLICA_CORRUPT: () => '/brokers',
  REPLICA_UNWRITABLE: () => '/brokers',
};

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
      ${field('server', t('Mail server'), { placeholder: 'smtp.example.org:587' })}
      ${field('user', t('Name'), { autocomplete: 'off' })}
      ${field('password', t('Password'), { type: 'password', autocomplete: 'new-password' })}
    </div>`;
};

const noMail = { to: '', server: '', user: '', password: '' };

const AddChannel = ({ onDone }) => {
  const [kind, setKind] = useState('WEBHOOK');
  const [url, setUrl] = useState('');
  const [mail, setMail] = useState(noMail);
  const isMail = kind === 'EMAIL';
  const add = async (event) => {
    event.preventDefault();
    try {
      await send('POST', '/api/alerts/channels', { kind, url: isMail ? mailUrl(mail) : url });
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
        <select aria-label=${t('Kind')} value=${kind} onChange=${(event) => setKind(event.target.value)}>
          ${Object.entries(kinds).map(([id, name]) => html`<option value=${id}>${name}</option>`)}</select>
        ${!isMail && html`<input class="grow" name="url" type="url" placeholder="https://…" aria-label=${t('Address')} value=${url} onInput=${(event) => setUrl(event.target.value)} />`}
        ${isMail && html`<span class="grow"></span>`}
        <button class="button" disabled=${isMail ? !mail.to || !mail.server : !url}>${t('Add')}</button>
      </div>
      ${isMail && html`<${MailFields} mail=${mail} onChange=${setMail} />`}
    </form>`;
};

const Alert = ({ alert, onSilence }) => html`
  <div class="notice ${alert.kind === 'GROUP_BEHIND' || alert.kind === 'DISK_FILLS' ? '' : 'bad'}">
    <span class="dot ${alert.kind === 'GROUP_BEHIND' || alert.kind === 'DISK_FILLS' ? 'warn' : 'bad'}"></span>
    <div class="grow"><a href=${places[alert.kind](alert)}><b>${alert.text}</b></a> <span class="soft">${t('Noticed {ago}.', { ago: ago(alert.sinceMs) })}</span></div>
    ${alert.isSilent
      ? html`<span class="tag">${t('silent')}</span>`
      : html`<button class="button quiet" onClick=${() => onSilence(alert)}>${t('Silence for a day')}</button>`}
  </div>`;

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
  const silence = (alert) =>
    act('POST', '/api/alerts/silence', { about: alert.name, untilMs: Date.now() + dayMs }, t('Nothing is posted about it for a day.'));
  return html`
    <${Head} title=${t('Alerts')} note=${t('Groups that fall behind, partitions without leader, brokers that are gone and disks that fill are noticed, whether anybody looks or not.')} />
    <${Loaded} of=${state}>${({ alerts, channels }) => html`
      <div class="stack">
        ${alerts.length
          ? alerts.map((alert) => html`<${Alert} key=${alert.name} alert=${alert} onSilence=${silence} />`)
          : html`<div class="notice plain"><span class="dot good"></span><div>${t('There is no alert.')}</div></div>`}
        <section class="card" hidden=${!session.value.isAdministrator}><header><h2>${t('Where alerts are posted')}</h2></header><div class="body stack">
          ${channels.length > 0 && html`<div class="scroll"><table><tbody>${channels.map((channel) => html`
            <tr key=${channel.id}><td>${kinds[channel.kind]}</td><td class="mono address">${channel.url}</td><td class="num">
              <button class="button quiet" onClick=${() => act('POST', `/api/alerts/channels/${channel.id}/test`, {}, t('It has arrived.'))}>${t('Test')}</button>
              <button class="button quiet danger" onClick=${() => act('DELETE', `/api/alerts/channels/${channel.id}`, {}, t('Removed.'))}>${t('Remove')}</button></td></tr>`)}</tbody></table></div>`}
          <${AddChannel} onDone=${state.reload} />
        </div></section>
      </div>`}<//>`;
};
