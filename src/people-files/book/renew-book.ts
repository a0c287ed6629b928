/** Asks for each client's renewal, as the plan finder does for one. No premium is calculated here. */

import { findToday } from '../../lib/days.ts';
import { inGroups } from '../../lib/groups.ts';
import { addDays, findCoverageStart } from '../../plan/enrollment/coverage-start.ts';
import type { Day } from '../../plan/enrollment/periods.ts';
import { parseObjectId, splitVariant, toObjectId, toShownId } from '../../plan/id.ts';
import { fromCents, toCents } from '../../plan/money.ts';
import { type Conclusion, conclude, isFromCurrentServer } from '../../plan/renewal/conclusion.ts';
import { findSwitching, findSwitchStart, losesPlan } from '../../plan/renewal/switching.ts';
import { isCreditEligible } from '../../plan/subsidy/applicants.ts';
import type { Quote, QuoteRequest } from '../../plan/types.ts';
import type { NewPolicy } from './client.ts';
import { type Declining, quoteDeclining } from './decline-ichra.ts';
import { createNameFinder, createPlanFinder } from './find-plan.ts';
import type { Book, Client } from './read-book.ts';
import { preferStated } from './stated.ts';

/** Answers `POST /v1/quotes`, with the reason if the request is invalid. It throws if no client can be quoted. */
export type AskQuote = (request: QuoteRequest) => Promise<Quote | { readonly refusal: string }>;

export interface Renewed {
  readonly client: Client;
  /** Why there is no quote. */
  readonly problems: readonly string[];
  readonly request?: QuoteRequest;
  /** It has a `renewal`, and the cheapest plan of the metal level as its only item. Without a current plan, it has `picks`. */
  readonly quote?: Quote;
  /** There is one for each renewal. */
  readonly conclusion?: Conclusion;
  /** The last day to act, if it is known and has not passed. */
  readonly deadline?: Day | undefined;
  /** An active policy for the new year, with its plan's name. Such a client is not quoted. */
  readonly enrolled?: NewPolicy;
  /** A policy for the new year that was canceled, with its plan's name. */
  readonly canceled?: NewPolicy;
  readonly declining?: Declining | undefined;
}

export interface Renewals {
  readonly book: Book;
  /** Largest increase first, then unknown changes, then clients without a quote. */
  readonly rows: readonly Renewed[];
}

/** Half of the searches that an organization may run at once by default. The first quote in a county is one. */
const concurrency = 8;
const runLength = 20;

/** Those that a proposal compares. */
const services = ['primary-care', 'specialist'];

export async function renewBook(
  book: Book,
  ask: AskQuote,
  onProgress?: (done: number) => void,
  now = new Date(),
): Promise<Renewals> {
  const { file, planYear, clients } = book;
  const findPlan = createPlanFinder(planYear, ask);
  const addPlanName = createNameFinder(planYear, ask);
  const statesByPlace = new Map<string, string>();

  async function renewUnlessEnrolled(client: Client): Promise<Renewed> {
    if (client.newPolicy === undefined) return renew(client);
    const policy = await addPlanName(client.household, client.newPolicy);
    return policy.isCanceled
      ? { ...(await renew(client)), canceled: policy }
      : { client, problems: [], enrolled: policy };
  }

  /** The start depends on the state and on whether the plan ends. Only a quote tells those, so a few clients take two. */
  async function renew(client: Client): Promise<Renewed> {
    const place = toPlace(client);
    const findStart = (state: string, isPlanLost: boolean) => {
      const { reason, earliest } = findCoverageStart(state, now, client.coverageEnds);
      return reason === 'losing-coverage' && earliest.startsWith(`${planYear}-`)
        ? earliest
        : findSwitchStart(state, planYear, now, isPlanLost);
    };
    const likely = findStart(statesByPlace.get(place) ?? '', false);
    const row = await renewFrom(client, likely);
    const { quote } = row;
    if (quote === undefined) return row;
    statesByPlace.set(place, quote.state);
    const isPlanLost = losesPlan(quote.renewal);
    const start = findStart(quote.state, isPlanLost);
    const renewed = start === likely ? row : await renewFrom(client, start);
    return {
      ...renewed,
      deadline: findDeadline(renewed, now, isPlanLost),
      declining: await quoteDeclining(renewed, ask),
    };
  }

  async function renewFrom(client: Client, effectiveDate: string): Promise<Renewed> {
    const { household, problems, row } = client;
    const fail = (reason?: string) => ({ client, problems: [`${file} row ${row}: ${reason}`] });
    if (household === undefined) return { client, problems };
    if (client.planId === '') {
      const request: QuoteRequest = {
        ...household,
        planYear,
        effectiveDate,
        services,
        include: ['expectedCost', 'picks'],
        limit: 0,
      };
      const quote = await ask(request);
      return 'refusal' in quote ? fail(quote.refusal) : { client, problems, request, quote };
    }
    const variant = client.isOffExchange ? '00' : splitVariant(toShownId(client.planId)).variant;
    const plan = await findPlan(client, household);
    if ('refusal' in plan) return fail(plan.refusal);
    const request: QuoteRequest = {
      ...household,
      people: household.people.map((person) =>
        client.losesCredit && !isCreditEligible(person) ? { ...person, wasCreditEligible: true } : person,
      ),
      planYear,
      effectiveDate,
      services,
      include: ['expectedCost'],
      currentPlan: addVariant(plan.objectId, variant),
      ...(plan.metalLevel !== undefined && { filter: { metalLevel: [plan.metalLevel] } }),
      limit: plan.metalLevel === undefined ? 0 : 1,
    };
    const quote = await ask(request);
    if ('refusal' in quote) return fail(quote.refusal);
    const { renewal } = quote;
    if (renewal === undefined) return fail('The answer has no renewal.');
    if (!isFromCurrentServer(renewal)) return fail('The answer names no best choice. Upgrade the server.');
    const birthDates = client.members.map(({ birthDate }) => birthDate);
    const previous = preferStated(client.stated, renewal.previous);
    return {
      client,
      problems,
      request,
      quote,
      conclusion: conclude(request, { ...quote, renewal: { ...renewal, previous } }, birthDates),
    };
  }

  const rows: Renewed[] = [];
  const waiting = toRuns(clients);
  const work = async () => {
    for (let run = waiting.pop(); run !== undefined; run = waiting.pop()) {
      for (const client of run) {
        rows.push(await renewUnlessEnrolled(client));
        onProgress?.(rows.length);
      }
    }
  };
  await Promise.all(Array.from({ length: concurrency }, work)).finally(() => waiting.splice(0));
  const toRank = (row: Renewed) => findIncrease(row) ?? (row.quote ? -1e12 : -2e12);
  return { book, rows: rows.sort((a, b) => toRank(b) - toRank(a) || a.client.row - b.client.row) };
}

function findDeadline(
  { client, quote, conclusion }: Renewed,
  now: Date,
  isPlanLost: boolean,
): Day | undefined {
  if (quote === undefined) return undefined;
  if (conclusion?.isAllMedicare) {
    // Medicare starts on time only for someone who signs up before that month.
    const days = conclusion.medicare.flatMap(({ dates }) =>
      dates ? [addDays(dates.start, -1), dates.signUpTo] : [],
    );
    return days.sort().find((day) => day >= findToday(now));
  }
  const { reason, deadline } = findCoverageStart(quote.state, now, client.coverageEnds);
  return reason === 'losing-coverage'
    ? deadline
    : findSwitching(quote.state, quote.planYear, now, isPlanLost).deadline;
}

const toPlace = ({ household }: Client) => household?.county ?? household?.zipCode ?? '';

/** The first quote in a county waits for its plans. With neighbors in one run, the other runs go on meanwhile. */
function toRuns(clients: readonly Client[]): Client[][] {
  const sorted = clients.toSorted((a, b) => toPlace(a).localeCompare(toPlace(b)));
  return inGroups(sorted, runLength);
}

function addVariant(objectId: string, variant: string | undefined): string {
  const parts = parseObjectId(objectId);
  return parts && variant ? toObjectId(parts.org, `${parts.id}-${variant}`, parts.planYear) : objectId;
}

/** The change in the monthly premium after the credit; undefined if either year's is unknown. */
export function findIncrease({ quote }: Renewed): number | undefined {
  const [before, now] = [quote?.renewal?.previous.netPremium, quote?.renewal?.netPremium];
  return before === undefined || now === undefined ? undefined : fromCents(toCents(now) - toCents(before));
}
