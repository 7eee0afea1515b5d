// Single sign-on: redirects to the identity provider, and finishes the login when the browser returns.
import { useState } from '../lib/hooks.js';
import { signal } from '../lib/signals.js';
import { root, send, urlOf } from '../api.js';
import { t } from '../text.js';
import { go, html } from '../ui.js';

// The pending login is not kept in sessionStorage, because a provider's email link may open in another tab.
const pendingKey = `signOn ${root.pathname}`;
const finishedKey = `signedOn ${root.pathname}`;
const failure = signal('');

/** Finishes the login if the provider has redirected here. Resolves to true if the browser is navigating away. */
export const finishSignOn = async () => {
  if (location.origin + location.pathname !== urlOf('/sso/callback')) {
    return false;
  }
  const query = location.search.slice(1);
  const pending = JSON.parse(localStorage.getItem(pendingKey) ?? 'null');
  localStorage.removeItem(pendingKey);
  go('/', true);
  try {
    if (!pending) {
      throw new Error(t('This login was not started in this browser. Log in again.'));
    }
    await send('POST', '/api/session/sso/finish', { root: root.href, query, verifier: pending.verifier });
    sessionStorage.setItem(finishedKey, String(Date.now()));
    history.replaceState(null, '', pending.page);
    location.reload();
    return true;
  } catch (error) {
    failure.value = /** @type {Error} */ (error).message;
    return false;
  }
};

/** Called on logout, so that the logout is not reported as a lost session. */
export const forgetSignOn = () => sessionStorage.removeItem(finishedKey);

/** Redirects only after a click. Otherwise the provider would log a user who just logged out straight back in. */
export const SignOn = () => {
  const [rejected, setRejected] = useState('');
  const [busy, setBusy] = useState(false);
  const start = async () => {
    setBusy(true);
    forgetSignOn();
    try {
      const { url, verifier, warning } = await send('POST', '/api/session/sso/start', { root: root.href });
      localStorage.setItem(pendingKey, JSON.stringify({ verifier, page: location.href }));
      failure.value = warning;
      setRejected(warning && url);
      if (!warning) {
        location.assign(url);
      }
    } catch (error) {
      failure.value = /** @type {Error} */ (error).message;
    }
    setBusy(false);
  };
  const problem = failure.value || (Date.now() - Number(sessionStorage.getItem(finishedKey)) < 30000
    && t('The session ended right after the login. Sessions live on one node, so a load balancer needs sticky sessions.'));
  return html`
    <div class="stack sign-on">
      <button class="button main" disabled=${busy} onClick=${start}>${t('Log in with single sign-on')}</button>
      ${problem && html`<div class="notice bad" role="alert"><div>${problem}</div></div>`}
      ${rejected && html`<button class="button" onClick=${() => location.assign(rejected)}>${t('Continue anyway')}</button>`}
    </div>`;
};
