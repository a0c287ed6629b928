import { readWhole, readYear, readYesNo } from '../../../files/sheets/cells.ts';
import type { Row } from '../../../files/sheets/row.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { findKind, type PlanKind } from '../../../src/plan/kind.ts';
import { readName, readState } from './values.ts';

/** The scope within which the ID of a service area or network is unique. */
export interface Seller extends Pick<PlanKind, 'market' | 'isDental'> {
  readonly planYear: number;
  readonly state: string;
  readonly issuer: number;
}

interface Entry<Value> {
  /** Undefined if the row applies to all markets. */
  readonly market: Seller['market'] | undefined;
  readonly isDental: boolean | undefined;
  readonly value: Value;
}

function readMarket(text: string): Seller['market'] | undefined {
  const { market } = findKind({ objectId: '', market: text });
  return market === 'other' ? undefined : market;
}

/**
 * Service areas or networks by their ids. An insurer may use one id for different things in the individual and the
 * small group market, and for medical and dental plans.
 */
export class IssuerIndex<Value> {
  /** The states that the file has rows for. */
  readonly states = new Set<string>();
  readonly #entries = new Map<string, Entry<Value>[]>();
  readonly #idColumn: string;
  readonly #create: () => Value;

  constructor(idColumn: string, create: () => Value) {
    this.#idColumn = idColumn;
    this.#create = create;
  }

  /** Returns the entry for a row's ID, and its state; undefined if one of the identifying cells is unreadable. */
  open(row: Row): { readonly state: string; readonly value: Value } | undefined {
    const planYear = row.require('BusinessYear', readYear);
    const state = row.require('StateCode', readState);
    const issuer = row.require('IssuerId', (text) => readWhole(text.replace(/^(\d\d)[,.](\d{3})$/, '$1$2')));
    const id = row.require(this.#idColumn, readName);
    const market = row.cell('MarketCoverage', readMarket);
    const dental = row.cell('DentalOnlyPlan', readYesNo);
    if (planYear === undefined || state === undefined || issuer === undefined || id === undefined)
      return undefined;
    if (market.kind === 'unreadable' || dental.kind === 'unreadable') return undefined;
    this.states.add(state);
    const entries = getOrAdd(this.#entries, `${planYear} ${state} ${issuer} ${id}`, () => []);
    const known = entries.find((each) => each.market === market.value && each.isDental === dental.value);
    const entry = known ?? { market: market.value, isDental: dental.value, value: this.#create() };
    if (known === undefined) entries.push(entry);
    return { state, value: entry.value };
  }

  /** Returns several values if some rows name the market and others do not. */
  find({ planYear, state, issuer, market, isDental }: Seller, id: string | undefined): Value[] {
    return (this.#entries.get(`${planYear} ${state} ${issuer} ${id}`) ?? [])
      .filter((entry) => (entry.market ?? market) === market && (entry.isDental ?? isDental) === isDental)
      .map(({ value }) => value);
  }
}
