/** Says everything from a catalog. Only those who read a translation download this script. */

import { toLongDay } from '../../../src/lib/days.ts';
import { namedServices } from '../../../src/plan/care/service-words.ts';
import type { PlanSource } from '../../../src/plan/types.ts';
import { isYearOver } from '../../rules/rating/source.ts';
import type { Words } from './english.ts';
import type { Catalog } from './languages.ts';
import { type Locale, toLocale } from './locale.ts';
import { sayCitation, sayNote, sayPlace, sayRenewal, sayRenewalNote, saySubsidy } from './notes.ts';
import { sayLimit, sayPrice } from './prices.ts';

export function translate(language: string, catalog: Catalog): Words {
  const locale = toLocale(language, catalog);
  const { say, find, text } = locale;
  return {
    language,
    text,
    price: (price) => sayPrice(locale, price),
    limit: (limit) => sayLimit(locale, limit),
    place: (name) => sayPlace(locale, name),
    services: namedServices.map(({ code, name }) => ({
      code,
      name: find(`service.${code}`) ?? name,
      words: find(`service-words.${code}`) ?? '',
    })),
    // A benefit that only some insurers have keeps the name that they filed.
    benefit: ({ code, name }) => find(`service.${code}`) ?? name,
    // A kind of note that a newer server has added stays in English.
    assumption: (note) => sayNote(locale, 'assumption', note) ?? note.text,
    planNote: (note) => sayNote(locale, 'plan-note', note) ?? note.text,
    renewalNote: (note) => sayRenewalNote(locale, note) ?? note.text,
    step: (step) => ({
      text: sayNote(locale, 'step', step) ?? step.text,
      source: sayCitation(locale, step.source),
    }),
    subsidy: (subsidy) => saySubsidy(locale, subsidy),
    renewal: (renewal) => sayRenewal(locale, renewal),
    source: (source) => source && saySource(locale, source),
    yearWarning: (planYear, now) => (isYearOver(planYear, now) ? say('year-over', { planYear }) : undefined),
    disclaimer: () => say('disclaimer'),
  };
}

function saySource(
  { say, language }: Locale,
  { publisher, date, landscape, isEdited }: PlanSource,
): string | undefined {
  if ((publisher ?? date) === undefined) return undefined;
  const day = date ? toLongDay(date, language) : 'none';
  return say('source', { publisher: publisher ?? 'none', day, landscape: isEdited ? 'edited' : landscape });
}
