import { useState } from '../lib/hooks.js';
import { renewSession, send, session } from '../api.js';
import { Input, useTyped } from '../form.js';
import { quoted } from '../format.js';
import { t } from '../text.js';
import { trimmed } from '../typed.js';
import { Brand, Dialog, Field, html, tell } from '../ui.js';
import { SignOn } from './sign-on.js';

/** Only this form of the command works at any port, over TLS, and where clients authenticate. */
const FirstPassword = () => {
  const folder = useTyped('', trimmed);
  return html`
    <div class="stack command"><p>${t('Nobody can log in yet. Set a password with bin/barnabas password, on the console’s machine.')}</p>
      <${Input} of=${folder} name="folder" label=${t('The first directory of log.dirs, or the data folder of ke.sh')} />
      ${folder.value ? html`<code>bin/barnabas password --log-dir ${quoted(folder.value)}</code>` : html`<p class="soft small">${t('Fill in the fields to get the command.')}</p>`}</div>`;
};

/** What visitors see who are not let in yet. */
export const Login = () => {
  const [user, setUser] = useState('admin');
  const [password, setPassword] = useState('');
  const [failure, setFailure] = useState('');
  const [busy, setBusy] = useState(false);
  const logIn = async (event) => {
    event.preventDefault();
    setBusy(true);
    setFailure('');
    try {
      await send('POST', '/api/session', { user, password });
      await renewSession();
    } catch (error) {
      setFailure(error.message);
    }
    setBusy(false);
  };
  return html`
    <main class="door"><div class="card">
      <${Brand} />
      ${session.value.hasSignOn && html`<${SignOn} />`}
      ${session.value.hasPassword
        ? html`<form class="stack" onSubmit=${logIn}>
            <${Field} name=${t('Username')}><input name="user" autocomplete="username" value=${user} onInput=${(event) => setUser(event.target.value)} /><//>
            <${Field} name=${t('Password')}><input name="password" type="password" autocomplete="current-password" autofocus=${!session.value.hasSignOn} value=${password} onInput=${(event) => setPassword(event.target.value)} /><//>
            ${failure && html`<div class="notice bad" role="alert"><div>${failure}</div></div>`}
            <button class="button ${session.value.hasSignOn ? '' : 'main'}" disabled=${!password || busy}>${t('Log in')}</button>
          </form>`
        : !session.value.hasSignOn && html`<${FirstPassword} />`}
    </div></main>`;
};

/** Changes the visitor's own password, or sets the first one. */
export const PasswordDialog = ({ onClose }) => {
  const [old, setOld] = useState('');
  const [password, setPassword] = useState('');
  const has = session.value.hasPassword;
  const name = has ? session.value.name : 'admin';
  const set = async () => {
    await send('POST', '/api/password', { old, password });
    await renewSession();
    tell(t('The password of {name} is set.', { name }));
  };
  return html`
    <${Dialog} title=${has ? t('Change password') : t('Set password')} action=${t('Save')} ready=${password.length >= 8 && (old || !has)} onDo=${set} onClose=${onClose}>
      <p class="soft">${has
        ? t('Other sessions of {name}, and Kafka clients with the old password, are disconnected.', { name })
        : t('This is the password of the console’s user admin. Once it is set, every visitor has to log in.')}</p>
      ${has && name === 'admin' && html`<p class="soft small">${t('If barnabas secure made client files, write new ones with barnabas secure --rotate admin instead.')}</p>`}
      <input hidden autocomplete="username" value=${name} />
      ${has && html`<${Field} name=${t('Current password')}><input name="old" type="password" data-first autocomplete="current-password" value=${old} onInput=${(event) => setOld(event.target.value)} /><//>`}
      <${Field} name=${t('New password')} note=${t('At least 8 characters.')}><input name="new" type="password" data-first autocomplete="new-password" value=${password} onInput=${(event) => setPassword(event.target.value)} /><//>
    <//>`;
};
