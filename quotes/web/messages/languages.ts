/// <reference path="./po.d.ts" />
import type { Messages } from '@lingui/core';

export type Catalog = Messages;

interface Language {
  /** In the language itself. */
  readonly name: string;
  readonly load?: () => Promise<{ readonly catalog: Catalog }>;
}

/** The languages of the shopper's views, by their tags. Only those who read a translation download it. */
export const languages: Readonly<Record<string, Language>> = {
  en: { name: 'English' },
  es: { name: 'Español', load: () => import('./es.po') },
};
