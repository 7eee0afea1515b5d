import { useState } from '../lib/hooks.js';
import { cluster, clusters, renewSession, send, useData } from '../api.js';
import { t } from '../text.js';
import { Dialog, Field, Head, html, Icon, Loaded, pageUrl } from '../ui.js';

const homeOf = (name) => pageUrl('/', name);

export const ClusterChoice = () => clusters.value.others.length > 0 && html`
  <select aria-label=${t('Cluster')} value=${cluster} onChange=${(event) => location.assign(homeOf(event.target.value))}>
    ${clusters.value.hasOwn && html`<option value="">${t('This cluster')}</option>`}
    ${clusters.value.others.map(({ name }) => html`<option value=${name}>${name}</option>`)}
  </select>`;

const AddDialog = ({ onDone, onClose }) => {
  const [wish, setWish] = useState({ name: '', servers: '', settings: '', registry: '' });
  const { registry, ...added } = wish;
  const settings = registry.trim() ? `schema.registry.url=${registry.trim()}\n${wish.settings}` : wish.settings;
  const field = (name) => ({
    name,
    value: wish[name],
    autocomplete: 'off',
    onInput: (event) => setWish({ ...wish, [name]: event.target.value }),
  });
  return html`
    <${Dialog} title=${t('Add cluster')} action=${t('Connect')} ready=${wish.name && wish.servers}
      onDo=${() => send('POST', '/api/clusters', { ...added, settings }).then(onDone)} onClose=${onClose}>
      <${Field} name=${t('Name')}><input data-first ...${field('name')} /><//>
      <${Field} name=${t('Bootstrap servers')}><input placeholder="kafka1:9092,kafka2:9092" ...${field('servers')} /><//>
      <${Field} name=${t('Client properties (TLS, SASL)')} note=${t('Lines of a client’s properties file. They are never shown again.')}>
        <textarea spellcheck=${false} placeholder="security.protocol=SASL_SSL" ...${field('settings')}></textarea><//>
      <${Field} name=${t('Schema registry URL (optional)')}><input placeholder="https://user:password@registry:8081" ...${field('registry')} /><//>
    <//>`;
};

const State = ({ other: { trouble, alerts, brokers } }) => {
  if (trouble) {
    return html`<span class="tag bad">${t('Unreachable')}</span><div class="soft small">${trouble}</div>`;
  }
  return brokers
    ? html`<span class="dot ${alerts ? 'warn' : 'good'}"></span> ${alerts ? t('Alerts firing') : t('Online')}`
    : t('Loading…');
};

export const Clusters = () => {
  const known = useData('/api/clusters', 5000);
  const [adds, setAdds] = useState(false);
  const [removed, setRemoved] = useState('');
  const renew = () => renewSession().then(known.reload);
  return html`
    <${Head} title=${t('Clusters')} tip=${t('Barnabas, Apache Kafka, or whatever speaks its protocol.')}>
      <button class="button main" onClick=${() => setAdds(true)}><${Icon} name="plus" />${t('Add cluster')}</button>
    <//>
    <${Loaded} of=${known}>${({ hasOwn, others }) => html`
      <section class="card scroll"><table>
        <thead><tr><th>${t('Cluster')}</th><th>${t('Bootstrap servers')}</th><th class="num">${t('Brokers')}</th><th>${t('State')}</th><th></th></tr></thead>
        <tbody>
          ${hasOwn && html`<tr><td class="nowrap"><a class="name" href=${homeOf('')}>${t('This cluster')}</a></td><td colspan="4" class="soft">${t('The console runs in one of its brokers.')}</td></tr>`}
          ${others.map((other) => html`
            <tr key=${other.name}>
              <td class="nowrap"><a class="name" href=${homeOf(other.name)}>${other.name}</a></td>
              <td class="mono">${other.where}</td>
              <td class="num">${other.brokers || '–'}</td>
              <td><${State} other=${other} /></td>
              <td class="num">${other.isRemovable && html`<button class="button quiet danger" onClick=${() => setRemoved(other.name)}>${t('Remove')}</button>`}</td>
            </tr>`)}
        </tbody>
      </table>${!hasOwn && !others.length && html`<div class="empty">${t('Add a cluster by the address of one of its brokers.')}</div>`}</section>`}<//>
    ${adds && html`<${AddDialog} onDone=${renew} onClose=${() => setAdds(false)} />`}
    ${removed && html`
      <${Dialog} title=${removed} action=${t('Remove cluster')} danger
        onDo=${() => send('DELETE', `/api/clusters/${removed}`).then(renew)} onClose=${() => setRemoved('')}>
        <p>${t('Its alerts end. Nothing changes in the cluster itself.')}</p>
      <//>`}`;
};
