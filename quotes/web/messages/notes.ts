/** Says the notes and results of the rules from their codes and values. */

import { type Variant, variantLabels } from '../../../src/plan/id.ts';
import type { Note, Renewal, Subsidy } from '../../../src/plan/types.ts';
import type {
  AssumptionValues,
  InYear,
  PlanNoteValues,
  RenewalNoteValues,
  StepValues,
} from '../../rules/rating/note-codes.ts';
import type { RuleMessages } from './generated/types.ts';
import type { Locale } from './locale.ts';

interface Kinds {
  assumption: AssumptionValues;
  'plan-note': PlanNoteValues;
  'renewal-note': InYear<RenewalNoteValues>;
  step: StepValues;
}

type FindMisfit<Id extends string, Values> = Id extends keyof RuleMessages
  ? `${Id} has no value ${Exclude<keyof RuleMessages[Id] & string, keyof Values | 'yearBefore'>}`
  : `${Id} is not in en.po`;

type Misfits = {
  [Kind in keyof Kinds]: {
    [Code in keyof Kinds[Kind] & string]: FindMisfit<`${Kind}.${Code}`, Kinds[Kind][Code]>;
  }[keyof Kinds[Kind] & string];
}[keyof Kinds];

/** Fails the type check if a note has no message, or if its message uses a value that the note does not have. */
export type EveryNoteFits<None extends never = Misfits> = None;

/** `Harris County, TX` is `el condado de Harris, TX` in Spanish. */
export function sayPlace({ find }: Locale, place: string): string {
  const [, name, kind, state] = /^(.+) (County|Parish), (.+)$/.exec(place) ?? [];
  return find(`place.${kind}`, { name, state }) ?? place;
}

const quoteService = ({ say, find }: Locale, code: string): string =>
  say('name.quoted', { name: find(`service.${code}`) ?? say('name.unknown-service') });

/** The values that are codes or English names. */
const valueWords: Readonly<Record<string, (locale: Locale, value: string) => string | undefined>> = {
  county: sayPlace,
  listedIn: (locale, counties) =>
    counties
      .split('; ')
      .map((county) => sayPlace(locale, county))
      .reduce((first, second) => locale.say('place.or', { first, second })) || undefined,
  // The type of a note's values says that this is a variant.
  variant: ({ text }, variant) => text(variantLabels[variant as Variant]),
  service: quoteService,
  services: (locale, codes) =>
    codes
      .split(' ')
      .map((code) => quoteService(locale, code))
      .join(', '),
  status: ({ find }, status) => find(`subsidy.${status}`),
};

/** Returns undefined for a code without a message. */
export function sayNote(locale: Locale, kind: keyof Kinds, { code, values = {} }: Note): string | undefined {
  const worded = Object.entries(values).map(([name, value]) => {
    const toWords = valueWords[name];
    return [name, toWords === undefined ? value : toWords(locale, `${value}`)];
  });
  const yearBefore = Number(values['planYear']) - 1;
  return locale.find(`${kind}.${code}`, { ...Object.fromEntries(worded), yearBefore });
}

/** A renewal has the notes of both years' plans, and notes of its own. */
export function sayRenewalNote(locale: Locale, source: Note): string | undefined {
  const note = sayNote(locale, 'plan-note', source);
  return note === undefined
    ? sayNote(locale, 'renewal-note', source)
    : locale.say('note-in-year', { planYear: `${source.values?.['planYear']}`, note });
}

/** The forms of citations that have words in them. Each plan year adds citations, but no messages. */
const citations = [
  ['citation.poverty', /^HHS poverty guidelines for (\d+), (.+)$/],
  ['citation.section', /^(.+), section (\S+)$/],
  ['citation.and', /^(.+) and (\S+)$/],
  ['citation.rounding', /^(.+); rounding inferred from HealthCare\.gov$/],
] as const;

export function sayCitation({ say }: Locale, citation: string): string {
  for (const [id, form] of citations) {
    const [, first, second = ''] = form.exec(citation) ?? [];
    if (first !== undefined) return say(id, { first, second });
  }
  return citation;
}

export function saySubsidy({ say }: Locale, subsidy: Subsidy): string {
  const { credit, reason } = subsidy;
  if (credit) return say('subsidy.credit', { credit });
  const status = say(`subsidy.${subsidy.status}`);
  return reason === undefined
    ? status
    : say('subsidy.reason', { status, reason: say(`no-benchmark.${reason}`) });
}

export function sayRenewal({ say }: Locale, { status, planName, previous, hasInsurerLeft }: Renewal): string {
  const { planName: name = say('name.own-plan'), issuer = say('name.own-insurer') } = previous;
  const next = planName ?? say('name.next-plan');
  const year = previous.planYear + 1;
  const sentence = say(`renewal.${status}`, { name, next, year, naming: next === name ? 'same' : 'new' });
  if (!hasInsurerLeft) return sentence;
  const outcome =
    status === 'ended' || status === 'not-stored' ? say('renewal.choose-again', { name }) : sentence;
  return say('renewal.insurer-left', { issuer, year, outcome });
}
