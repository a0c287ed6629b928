/** The language of the page. */
import { toServiceName as findServiceName } from '../../../src/plan/care/service-words.ts';
import type { Query } from '../../../web/address/query.ts';
import { setPageLanguage, t } from '../../../web/language.ts';
import { english, type Words } from './english.ts';
import { languages } from './languages.ts';

/** Says things in the language of the page. */
export let say = english;

/** Returns the first of the wanted languages that the page has. `es-MX` is `es`. */
export function chooseLanguage(wanted: readonly string[]): string {
  const findKnown = (tag: string) =>
    Object.keys(languages).filter((known) => new RegExp(`^${known}\\b`, 'i').test(tag));
  return wanted.flatMap(findKnown)[0] ?? 'en';
}

/** The switch comes before the browser's own languages. */
export const readLanguage = (query: Query): string =>
  chooseLanguage([query.get('lang') ?? '', ...navigator.languages]);

/** Returns what the switch offers. */
export const listOtherLanguages = () => Object.entries(languages).filter(([tag]) => tag !== say.language);

export async function loadWords(language: string): Promise<Words> {
  const load = languages[language]?.load;
  if (load === undefined) return english;
  const [{ translate }, { catalog }] = await Promise.all([import('./translate.ts'), load()]);
  return translate(language, catalog);
}

export function speak(words = english): void {
  say = words;
  setPageLanguage(words);
}

/** Joins with commas and "and". */
export const toList = (items: readonly (string | number)[]): string =>
  new Intl.ListFormat(say.language).format(items.map(String));

export const toServiceName = (code: string): string => findServiceName(code, say.services);

export const listAges = (ages: readonly (string | number)[]): string =>
  t('{count, plural, one {Age {ages}} other {Ages {ages}}}', { count: ages.length, ages: ages.join(', ') });

export const countPlans = (count: number): string =>
  t('{count, plural, one {# plan} other {# plans}}', { count });
