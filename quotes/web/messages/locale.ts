/** Formats the messages of one catalog. */
import { setupI18n } from '@lingui/core';
import type { Values, ValuesOf } from '../../../web/language.ts';
import type { RuleMessages } from './generated/types.ts';
import { toKey } from './key.ts';
import type { Catalog } from './languages.ts';

/** `{credit, number, money}` */
const formats = {
  money: { style: 'currency', currency: 'USD', trailingZeroDisplay: 'stripIfInteger' },
} as const;

export function toLocale(language: string, catalog: Catalog) {
  // Amounts and dates are written as speakers of the language write them in the United States.
  const tag = `${language}-US`;
  const i18n = setupI18n({ locale: tag, messages: { [tag]: catalog } });
  const format = (key: string, values: Values = {}): string =>
    // ICU has no test for an absent value, so messages select on `none`.
    i18n._(key, new Proxy(values, { get: (_, name: string) => values[name] ?? 'none' }), { formats });
  return {
    language,
    text: (text: string, values?: Values) => format(toKey(text), values),
    say: <Id extends keyof RuleMessages>(id: Id, ...[values]: ValuesOf<RuleMessages[Id]>) =>
      format(id, values),
    /** For an ID that comes from data. Returns undefined if there is no such message. */
    find: (id: string, values?: Values) => (Object.hasOwn(catalog, id) ? format(id, values) : undefined),
  };
}

export type Locale = ReturnType<typeof toLocale>;
