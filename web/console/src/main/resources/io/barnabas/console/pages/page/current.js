import { useEffect } from '../lib/hooks.js';
import { useData } from '../api.js';

/**
 * Like useData, but reloads `everyMs` after each response. An error replaces the data, so that data from before
 * an outage does not look current.
 * @param {string} path
 * @param {number} everyMs
 */
export const useCurrent = (path, everyMs) => {
  const loaded = useData(path);
  useEffect(() => {
    const timer = setTimeout(loaded.reload, everyMs);
    return () => clearTimeout(timer);
  }, [loaded.data, loaded.error]);
  useEffect(() => {
    document.addEventListener('visibilitychange', loaded.reload);
    return () => document.removeEventListener('visibilitychange', loaded.reload);
  });
  return loaded;
};
