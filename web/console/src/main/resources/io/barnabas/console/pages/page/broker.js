// The settings of one broker.
import { useState } from '../lib/hooks.js';
import { send, useData } from '../api.js';
import { Check, Effect } from '../form.js';
import { t } from '../text.js';
import { Dialog, dotted, Field, Head, html, Loaded, Search, tell, Tip } from '../ui.js';
import { checked, ConfigValue, editable, Loss, matches, preview } from './configs.js';

/** @typedef {{ name: string, value: string | null, source: string, isSecret: boolean, isReadOnly: boolean, meaning: string }} Setting */

/** @type {Record<string, string>} */
const sources = {
  DYNAMIC_BROKER_CONFIG: t('dynamic, this broker'),
  DYNAMIC_DEFAULT_BROKER_CONFIG: t('dynamic, cluster-wide'),
  STATIC_BROKER_CONFIG: t('static'),
  DEFAULT_CONFIG: t('default'),
};

/** @param {{ path: string, setting: Setting, onClose: () => void, onDone: () => void }} props */
const SettingDialog = ({ path, setting, onClose, onDone }) => {
  const [value, setValue] = useState(editable(setting));
  const [isClusterWide, setClusterWide] = useState(setting.source === 'DYNAMIC_DEFAULT_BROKER_CONFIG');
  const [isRemoved, setRemoved] = useState(false);
  const save = async () => {
    await send('POST', path, {
      values: { [setting.name]: isRemoved ? null : checked(setting.name, value) },
      isClusterWide: isRemoved ? setting.source === 'DYNAMIC_DEFAULT_BROKER_CONFIG' : isClusterWide,
    });
    tell(t('{name} updated.', { name: setting.name }));
    onDone();
  };
  return html`
    <${Dialog} title=${setting.name} action=${t('Save')} ready=${isRemoved || value || !setting.isSecret} onDo=${save} onClose=${onClose}>
      <p class="soft">${setting.meaning}</p>
      ${!isRemoved && html`
        <${Field} name=${t('Value')} note=${preview(setting.name, value)}><input name="value" data-first autocomplete="off" type=${setting.isSecret ? 'password' : 'text'} value=${value}
          onInput=${(/** @type {{ target: HTMLInputElement }} */ event) => setValue(event.target.value)} /><//>
        <${Check} name="clusterWide" checked=${isClusterWide} onChange=${setClusterWide}>${t('Cluster-wide default')}<//>
        <${Effect}>${isClusterWide ? t('The value applies to every broker that has no dynamic value of its own.') : t('The value applies to this broker only.')}
          ${isClusterWide && setting.source === 'DYNAMIC_BROKER_CONFIG' && html`<div class="idle">${t('This broker has a dynamic value of its own, and keeps it.')}</div>`}<//>
        <${Loss} setting=${setting} typed=${value} />`}
      ${setting.source.startsWith('DYNAMIC') && html`<${Check} name="remove" checked=${isRemoved} onChange=${setRemoved}>${t('Delete the dynamic config')}<//>`}
    <//>`;
};

/** @param {{ setting: Setting, onChange: () => void }} props */
const Row = ({ setting, onChange }) => html`
  <tr>
    <td class="mono"><${Tip} text=${setting.meaning}>${dotted(setting.name)}<//></td>
    <td class="mono setting">${setting.isSecret ? html`<span class="tag">${t('hidden')}</span>` : html`<${ConfigValue} name=${setting.name} raw=${setting.value} />`}</td>
    <td class="wide-only"><span class="tag ${setting.source === 'DEFAULT_CONFIG' ? '' : 'accent'}">${sources[setting.source] ?? setting.source}</span></td>
    <td class="num">${!setting.isReadOnly && html`<button class="button quiet" aria-label=${`${t('Edit')} ${setting.name}`} onClick=${onChange}>${t('Edit')}</button>`}</td>
  </tr>`;

/** @param {Setting} setting */
const rank = (setting) => Number(setting.source === 'DEFAULT_CONFIG');

/** @param {{ parts: string[] }} props */
export const BrokerSettings = ({ parts: [id] }) => {
  const path = `/api/brokers/${encodeURIComponent(id)}/settings`;
  const settings = useData(path);
  const [search, setSearch] = useState('');
  const [chosen, setChosen] = useState(null);
  // Reload after a delay, because brokers apply a change shortly after the controller accepts it.
  const reload = () => setTimeout(settings.reload, 500);
  return html`
    <${Head} title=${t('Broker {id}', { id })} above=${html`<a class="crumb" href="/brokers">${t('Brokers')}</a>`}
      tip=${t('A config without an Edit button is read-only: change it in the properties file, and restart the broker.')} />
    <div class="stack">
      <div class="row"><${Search} value=${search} label=${t('Filter configs')} onInput=${setSearch} /></div>
      <${Loaded} of=${settings}>${(/** @type {Setting[]} */ all) => html`
        <div class="card scroll"><table>
          <thead><tr><th>${t('Name')}</th><th>${t('Value')}</th><th class="wide-only">${t('Source')}</th><th></th></tr></thead>
          <tbody>${all.filter((setting) => matches(setting, search)).sort((a, b) => rank(a) - rank(b))
            .map((setting) => html`<${Row} key=${setting.name} setting=${setting} onChange=${() => setChosen(setting)} />`)}</tbody>
        </table></div>`}<//>
    </div>
    ${chosen && html`<${SettingDialog} path=${path} setting=${chosen} onClose=${() => setChosen(null)} onDone=${reload} />`}`;
};
