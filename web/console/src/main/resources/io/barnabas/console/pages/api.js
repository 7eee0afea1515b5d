// Asks the broker.
import { useEffect, useState } from './lib/hooks.js';
import { signal } from './lib/signals.js';
import { t } from './text.js';

/** Who the visitor is: without a name the visitor has to log in. */
export const session = signal({ name: '', hasPassword: false });

/** The name of the cluster that is shown; empty for the broker's own. Another one means a new page. */
export const cluster = new URLSearchParams(location.search).get('cluster') ?? '';

/** The clusters to choose from. */
export const clusters = signal({ hasOwn: true, others: [] });

/** The console's root is where this script lies, which may be below a proxy's prefix. It ends with a slash. */
export const root = new URL('.', import.meta.url);

/**
 * The URL of a path. All paths in the pages are relative to the console's root.
 * @param {string} path begins with a slash
 */
export const urlOf = (path) => root.href + path.slice(1);

/** The URL at which the shown cluster serves a path of the API. */
export const inCluster = (path) =>
  urlOf(cluster && !/^\/api\/(session|password|clusters)/.test(path) ? `/api/clusters/${encodeURIComponent(cluster)}${path}` : path);

export const renewSession = async () => {
  const known = await get('/api/session');
  if (known.name !== null) {
    clusters.value = await get('/api/clusters');
  }
  session.value = known;
};

const answerOf = async (response) => {
  const body = await response.text();
  if (response.status === 401) {
    renewSession().catch(() => {}); // the login is shown
  }
  if (!response.ok) {
    throw new Error(body.trim() || `${response.status} ${response.statusText}`);
  }
  return body ? JSON.parse(body) : null;
};

const noResponse = t('The console does not respond. Its broker may be down; this page keeps trying.');

const reach = async (path, options) => {
  try {
    return await fetch(inCluster(path), options);
  } catch (failure) {
    if (failure.name === 'AbortError') {
      throw failure;
    }
    throw new Error(noResponse);
  }
};

export const get = async (path, signal) => answerOf(await reach(path, { signal }));

export const send = async (method, path, body, signal) =>
  answerOf(
    await reach(path, {
      method,
      signal,
      // No other site can set the second, so it proves the origin where a proxy has replaced Host.
      headers: { 'Content-Type': 'application/json', 'X-Requested-With': 'Barnabas' },
      body: body instanceof Blob ? body : JSON.stringify(body ?? {}),
    }),
  );

/** The path with a query of what is not empty. */
export const query = (path, values) => {
  const given = Object.entries(values).filter(([, value]) => value !== '' && value != null && value !== false);
  return given.length ? `${path}?${new URLSearchParams(given)}` : path;
};

/** After this, data that was asked for again counts as stale; after a minute, it is asked for anew. */
const overdueMs = 5000;

/**
 * Data of a path, asked for again from time to time while the page is looked at.
 * When that fails or hangs, the data stays, and `stale` says since when and why.
 * @param {string} path empty for none
 * @param {number} everyMs 0 for once
 * @param {boolean} evenHidden for a page whose title tells the state
 */
export const useData = (path, everyMs = 0, evenHidden = false) => {
  const [state, setState] = useState({ data: null, error: null });
  const [asked, setAsked] = useState(0);
  useEffect(() => {
    const stop = new AbortController();
    let timer;
    const fail = (error) => setState((before) => ({ ...before, data: before.path === path ? before.data : null, error, path }));
    const warn = () => setState((before) => (before.data && before.path === path ? { ...before, error: before.error ?? new Error(noResponse) } : before));
    const ask = async () => {
      if (path && (evenHidden || !document.hidden)) {
        const overdue = everyMs && setTimeout(warn, overdueMs);
        try {
          const data = await get(path, everyMs ? AbortSignal.any([stop.signal, AbortSignal.timeout(12 * overdueMs)]) : stop.signal);
          setState({ data, error: null, path, atMs: Date.now() });
        } catch (error) {
          if (stop.signal.aborted) {
            return;
          }
          fail(error);
        } finally {
          clearTimeout(overdue);
        }
      }
      if (everyMs && !stop.signal.aborted) {
        timer = setTimeout(ask, everyMs);
      }
    };
    ask();
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [path, everyMs, asked]);
  // While another path is loading, what was there stays, so that nothing flickers.
  const stale = state.data && everyMs && state.error ? { sinceMs: state.atMs, why: state.error.message } : null;
  return { data: state.data, error: stale ? null : state.error, stale, isCurrent: state.path === path, reload: () => setAsked((count) => count + 1) };
};

/** Events of a path until it is closed: handlers by their names. */
export const listen = (path, handlers) => {
  const source = new EventSource(inCluster(path));
  Object.entries(handlers).forEach(([name, handler]) =>
    source.addEventListener(name, (event) => handler(event.data ? JSON.parse(event.data) : null)),
  );
  return source;
};
