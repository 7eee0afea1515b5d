import { inCluster, query } from '../api.js';
import { t } from '../text.js';
import { html } from '../ui.js';

/** A link that downloads an API path as CSV. @param {{ path: string, values?: Record<string, unknown> }} props */
export const CsvLink = ({ path, values = {} }) => html`
  <a class="button quiet" href=${query(inCluster(path), { ...values, format: 'csv' })} download>${t('Download CSV')}</a>`;
