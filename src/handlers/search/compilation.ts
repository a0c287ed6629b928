import type { Query } from '../../es/client.ts';
import { anyOf } from '../../es/lists/clauses.ts';
import { escapeStep } from '../../plan/document/tree.ts';
import type { components } from '../../routes/generated/types.ts';
import type { Fault } from '../../routes/generated/validators.js';
import type { Caller } from '../../store/commit.ts';
import { findWantedBenefits, needsChildren } from './benefits.ts';
import { allRelations, toRelation } from './fields.ts';

/** Schemas of the contract. */
export type Schemas = components['schemas'];

/** Limits for one search, in addition to those in its schema. All are checked before Elasticsearch is called. */
export const searchBounds = {
  depth: 8,
  clauses: 100,
  /** Values of all `terms` and `ids`. */
  values: 1_000,
  /** Characters of all analysed texts, times the fields that are searched for each. A character is at most one term. */
  characters: 1_000,
  /** Wildcard and fuzzy clauses, and their bytes, times the fields that are searched for each. */
  patterns: 10,
  patternBytes: 200,
  /** Bytes of one such clause, and the `*` and `?` among them. */
  onePatternBytes: 64,
  wildcards: 8,
  /** Distinct values up to which `cardinality` is close to exact. */
  countedValues: 3_000,
  /** Buckets of all aggregations, and of one histogram. */
  buckets: 5_000,
  histogramBuckets: 1_000,
  /** Nesting depth of aggregations with several buckets, and of all aggregations. */
  bucketLevels: 2,
  aggregationLevels: 5,
  /** Aggregations of a request. */
  aggregations: 50,
  /** Hits and their inner hits. */
  documents: 1_000,
  /** Size of these, if every text in them is as long as the contract allows. */
  megabytes: 32,
  /** Maximum number of documents that a shard collects. */
  terminateAfter: 3_000_000,
} as const;

/** Options of inner hits. */
export interface InnerHits {
  readonly name: string;
  readonly size: number;
  readonly sorts: number;
  readonly source: Schemas['SearchSource'] | undefined;
  /** Maximum size of one. */
  readonly maxBytes: number;
}

/** The limits that all parts of a search share, in words. */
const shared = {
  clauses: 'clauses in a search',
  values: 'values in all terms and ids of a search',
  characters: 'characters of text in a search',
  patterns: 'wildcard and fuzzy clauses in a search',
  patternBytes: 'bytes in the wildcard and fuzzy clauses of a search',
  buckets: 'buckets in a search',
  aggregations: 'aggregations in a search',
} as const;

const withoutBenefits: Query = { terms: { relation: allRelations.filter((name) => name !== 'benefit') } };

/** Maximum number of faults in a response. */
const maxFaults = 1_000;

/** The state of a compilation: the documents that the caller may see, the use of each limit, and the faults. */
export class Compilation {
  /** Matches the documents that the caller may see; undefined if these are all. */
  readonly visible: Query | undefined;
  readonly faults: Fault[] = [];
  readonly inner = new Map<string, InnerHits>();
  readonly #used = {
    clauses: 0,
    values: 0,
    characters: 0,
    patterns: 0,
    patternBytes: 0,
    buckets: 0,
    aggregations: 0,
  };
  #hasBenefits = false;
  readonly #ofBenefits: string[] = [];

  constructor(caller: Caller) {
    this.visible = visibleTo(caller);
  }

  fault(pointer: string, detail: string): void {
    if (this.faults.length < maxFaults) this.faults.push({ pointer, detail });
  }

  /** Returns the relation that the contract allows under this name. */
  relation(name: string): string {
    const relation = toRelation(name);
    this.#hasBenefits ||= relation === 'benefit';
    return relation;
  }

  /** Notes that a part of the search has results only if benefits are among the hits. */
  needBenefits(at: string): void {
    this.#ofBenefits.push(at);
  }

  /**
   * Restricts the outermost query. Benefits are hits only if the search names their relation or asks for them otherwise.
   * If hits need children, none is a benefit anyway, and the search is faster without them.
   */
  scopeHits(query: Query): Query {
    const wanted = this.#hasBenefits ? 'all' : findWantedBenefits(query);
    const hasBenefits = wanted === 'all' || wanted.length > 0;
    if (hasBenefits && !needsChildren(query)) {
      if (wanted === 'all') return this.scope(query);
      return this.scope({ bool: { must: [query], filter: [anyOf([withoutBenefits, ...wanted])] } });
    }
    const detail =
      'needs benefits, which are not among the hits: add {"term":{"relation":"benefit"}} to the query';
    if (!hasBenefits) for (const at of this.#ofBenefits) this.fault(at, detail);
    // Elasticsearch caches the two as one clause. A term that most documents have is slow, and never cached.
    const filter = [...(this.visible === undefined ? [] : [this.visible]), withoutBenefits];
    return { bool: { must: [query], filter: [{ bool: { filter } }] } };
  }

  /** Restricts a query to visible documents, without changing scores. */
  scope(query: Query): Query {
    return this.visible === undefined ? query : { bool: { must: [query], filter: [this.visible] } };
  }

  /** Counts what a part of the search uses, and adds a fault to the one that exceeds the limit. */
  use(what: keyof typeof shared, at: string, count = 1): void {
    const max = searchBounds[what];
    const before = this.#used[what];
    this.#used[what] += count;
    if (before > max || before + count <= max) return;
    const exceeds = what === 'buckets' ? 'could exceed' : 'exceeds';
    this.fault(at, `${exceeds} the limit of ${max} ${shared[what]}`);
  }

  addInnerHits(at: string, inner: InnerHits): void {
    if (this.inner.has(inner.name))
      this.fault(`${at}/name`, 'is already used by another inner_hits; use a unique name');
    this.inner.set(inner.name, inner);
  }
}

/** The rule of `mayRead`, as a filter. */
function visibleTo({ all, org }: Caller): Query | undefined {
  if (all) return undefined;
  return org === undefined ? { match_none: {} } : { term: { _org: { value: org } } };
}

/** Returns the pointer of a member (RFC 6901). */
export function member(at: string, name: string | number): string {
  return `${at}/${escapeStep(String(name))}`;
}
