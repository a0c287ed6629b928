import { hasQuotes } from '#add-on/installed.ts';
import type { SiteConfig } from '../src/config/site-config.ts';

/** The site that this page is part of. */
export const site: SiteConfig = JSON.parse(document.body.dataset['site'] ?? '{}');

export const siteName = site.name ?? 'Planbase';

/** The folder of the page, because a proxy may serve the API below a path. */
export const baseUrl = location.origin + location.pathname.replace(/\/explore\/?$/, '');

/** Browsers share their storage among all sites of a host, so each site's names have its path. */
export const toStorageName = (name: string): string =>
  `planbase-${name}:${location.pathname.replace(/\/(index\.html)?$/, '')}/`;

/** False if the server gives no quotes, because they are not installed or because of `INSURANCE=off`. */
export const hasInsurance = hasQuotes && document.body.dataset['insurance'] !== 'off';
