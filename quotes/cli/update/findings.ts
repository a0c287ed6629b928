/** What an update could not do, for a reader who has only its log. */

import { hidePasswords } from '../../../src/lib/hide-passwords.ts';
import { toPrintable } from '../../../src/lib/printable.ts';
import { law } from '../../rules/subsidy/law.ts';
import { toKey } from '../publish/edition.ts';
import { isNamed, type MarketName } from '../publish/options.ts';
import type { MarketResult } from '../publish/run-publish.ts';
import { findDueDay } from './years.ts';

interface Problem {
  readonly states: readonly string[];
  readonly year: number;
  readonly reason: string;
}

const name = ({ states, year }: Pick<Problem, 'states' | 'year'>) =>
  `${states.toSorted().join(', ')} ${year}`;

const lacksLaw = (year: number) => `this version of Planbase does not know the tax credit law for ${year}`;

/** The comparison has one line for a reason. The report at its end has the rest. */
const toPhrase = (reason: string) =>
  `its files could not be read: ${hidePasswords(reason).split('\n')[0]?.replace(/\.$/, '')}`;

export class Findings {
  readonly #published: readonly MarketName[];
  readonly #today: string;
  readonly #failures: (Problem & { readonly remedy: string })[] = [];
  readonly #doubts: Problem[] = [];
  readonly #alerts: string[] = [];
  readonly #notes: string[] = [];

  /** @param today as yyyy-MM-dd */
  constructor(published: readonly MarketName[], today: string) {
    this.#published = published;
    this.#today = today;
  }

  /** Nobody needs to act on it. */
  note(text: string): void {
    this.#notes.push(text);
  }

  /** These markets could not be read. The first reason for each counts. */
  fail(all: readonly string[], year: number, reason: string, remedy: string): void {
    const known = this.#failures.flatMap((each) => (each.year === year ? each.states : []));
    const states = all.filter((state) => !known.includes(state));
    if (states.length > 0) this.#failures.push({ states, year, reason, remedy });
  }

  /** These markets were read with flaws. A flaw that the site already has is no reason to call someone every day. */
  doubt(states: readonly string[], year: number, reason: string): void {
    if (states.length > 0) this.#doubts.push({ states, year, reason });
  }

  lackDrugs(states: readonly string[], year: number, reason: string): void {
    this.#alerts.push(
      `${name({ states, year })}: some drug data was not updated, and any earlier version stays. ${reason}`,
    );
  }

  /** An optional file could not be downloaded or read. */
  lackFile(states: readonly string[], year: number, reason: string): void {
    this.note(`${name({ states, year })}: ${reason} Any published values from it stay.`);
  }

  waitForFiles(states: readonly string[], year: number, absence: string): void {
    const also = year in law ? '' : `, and ${lacksLaw(year)}`;
    if (states.every((state) => this.#today < findDueDay(state, year)))
      this.note(
        `${name({ states, year })}: not added, because CMS does not have the files yet${also}.\n${absence}`,
      );
    else
      this.fail(
        states,
        year,
        `The files are overdue${also}.\n${absence}`,
        'Look for them on the website of CMS, and pass their URLs, with {year} for the plan year.',
      );
  }

  waitForLaw(states: readonly string[], year: number): void {
    if (states.length === 0) return;
    const text = `${name({ states, year })}: not added. CMS has the files, but ${lacksLaw(year)}. Upgrade Planbase.`;
    // Open enrollment begins within days of these files.
    const isNeeded = year <= Number(this.#today.slice(0, 4)) + 1;
    (isNeeded ? this.#alerts : this.#notes).push(text);
  }

  /** The published markets whose sources could not be checked. */
  listUnread(): (MarketName & { readonly reason: string })[] {
    return this.#failures.flatMap(({ states, year, reason }) =>
      states
        .filter((state) => this.#isPublished(state, year))
        .map((state) => ({ state, planYear: year, reason: toPhrase(reason) })),
    );
  }

  /** Grows whenever something goes wrong that is sure to need a look. */
  get problemCount(): number {
    return this.#failures.length + this.#alerts.length;
  }

  get hasFailures(): boolean {
    return this.#failures.length > 0;
  }

  /** Prints the report to standard error. Returns whether a person should look. */
  print(results: readonly MarketResult[]): boolean {
    const [notes, alerts] = [[...this.#notes], [...this.#alerts]];
    for (const { states, year, reason } of this.#doubts) {
      const isKnown = states.every((name) =>
        results.some(
          ({ state, planYear, result }) => state === name && planYear === year && result === 'unchanged',
        ),
      );
      (isKnown ? notes : alerts).push(
        `${name({ states, year })}: ${reason}${isKnown ? ' That is not new. For details, add --verbose.' : ''}`,
      );
    }
    for (const { states, year, reason, remedy } of this.#failures) {
      const live = states.filter((state) => this.#isPublished(state, year));
      const stays =
        live.length === 0 ? '' : `\nThe published plans for ${name({ states: live, year })} stay live.`;
      alerts.push(
        `${name({ states, year })}: not ${live.length === 0 ? 'added' : 'updated'}.\n${reason}${stays}\n${remedy}`,
      );
    }
    const unread = this.listUnread();
    for (const market of results) {
      if (market.result !== 'held' || isNamed(unread, market)) continue;
      alerts.push(
        `${toKey(market)}: held, because ${market.reasons.join('; ')}.\nThe published plans stay live. If the new files are right, run update once with --remove-missing.`,
      );
    }
    printList('Notes:', notes);
    printList('Needs a look:', alerts);
    return alerts.length > 0;
  }

  #isPublished(name: string, year: number): boolean {
    return this.#published.some(({ state, planYear }) => state === name && planYear === year);
  }
}

/** The texts may quote files and servers. */
function printList(title: string, texts: readonly string[]): void {
  if (texts.length > 0) console.error(`\n${title}`);
  for (const text of texts)
    for (const [at, line] of hidePasswords(text).split('\n').entries())
      console.error(`${at === 0 ? '-' : ' '} ${toPrintable(line)}`);
}
