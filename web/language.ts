/**
 * The texts of the parts that shoppers see, too, such as the frame and dialogs. The console is only in English, so its
 * own views write their texts directly. Quotes bring the translations.
 */
import type { Texts } from '#add-on/web/vocabulary.ts';

export type Text = keyof Texts;

export type Values = Readonly<Record<string, string | number | undefined>>;

/** The arguments after a message's ID. They are optional if the message's values are unknown. */
export type ValuesOf<Named> = unknown extends Named
  ? [Values?]
  : [keyof Named] extends [never]
    ? []
    : [Named & Values];

const plural = /^\{count, plural, one \{(.*)\} other \{(.*)\}\}$/;

/** Knows only the two forms of ICU that English texts use, which saves their readers the download of Lingui. */
export function fillIn(text: string, values: Values = {}): string {
  const { count = 0 } = values;
  const form = plural.exec(text)?.[count === 1 ? 1 : 2]?.replace('#', () => count.toLocaleString('en-US'));
  return (form ?? text).replaceAll(/\{(\w+)\}/g, (_, name: string) => `${values[name]}`);
}

interface Language {
  /** A tag, such as `en`. */
  readonly language: string;
  readonly text: (text: string, values?: Values) => string;
}

let current: Language = { language: 'en', text: fillIn };

export const readPageLanguage = (): string => current.language;

export function setPageLanguage(language: Language): void {
  current = language;
}

/** Translates a text and fills in its values: `t('Age {age}', { age: 40 })`. */
export const t = <T extends Text>(text: T, ...[values]: ValuesOf<Texts[T]>): string =>
  current.text(text, values);
