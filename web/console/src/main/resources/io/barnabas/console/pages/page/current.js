import { useEffect } from '../lib/hooks.js';
import { useData } from '../api.js';

/**
 * As useData, asked for again after each response. A failure replaces the data: a state from before an outage
 * must not pass for the present one.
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
