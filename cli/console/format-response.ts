import { table } from '../../src/lib/terminal/print.ts';
import { isPlanHit, toPlanRows } from './plan-rows.ts';
import type { ConsoleResponse } from './send.ts';

/** `SearchResult` of the contract. */
interface Result {
  readonly total?: { readonly value: number };
  readonly hits: readonly {
    readonly relation: string;
    readonly objectId: string;
    readonly planId: string;
    readonly score: number | null;
    readonly source: unknown;
  }[];
  readonly aggregations?: unknown;
}

/** https://www.elastic.co/guide/en/elasticsearch/reference/7.17/search-search.html */
interface ElasticResult extends Pick<Result, 'aggregations'> {
  readonly hits: Pick<Result, 'total'> & {
    readonly hits: readonly {
      readonly _id: string;
      readonly _score: number | null;
      readonly _source?: { readonly planId?: string; readonly relation?: string | { readonly name: string } };
    }[];
  };
}

const sourceColumns = 70;

/** Formats a response: hits as a table, everything else as JSON. */
export function formatResponse({ status, body, tookMs }: ConsoleResponse, asJson: boolean): string {
  const head = `${status} in ${tookMs.toFixed(0)} ms`;
  if (asJson || typeof body !== 'object' || body === null || !('hits' in body)) {
    const text = typeof body === 'string' ? body : JSON.stringify(body, null, 2);
    return text === '' ? head : `${head}\n${text}`;
  }
  const { total, hits, aggregations } = Array.isArray(body.hits)
    ? (body as Result)
    : toResult(body as ElasticResult);
  const elasticHits: readonly object[] | undefined = (body as ElasticResult).hits.hits;
  const rows = elasticHits?.every(isPlanHit) ? toPlanRows(elasticHits) : toObjectRows(hits);
  return [
    `${head}, ${total?.value ?? 'an unknown number'} found`,
    ...(hits.length > 0 ? [table(rows)] : []),
    ...(aggregations === undefined ? [] : [JSON.stringify(aggregations, null, 2)]),
  ].join('\n');
}

function toObjectRows(hits: Result['hits']): string[][] {
  const rows = hits.map(({ relation, objectId, planId, score, source }) => [
    relation,
    objectId,
    planId,
    score?.toFixed(2) ?? '-',
    shorten(JSON.stringify(source) ?? ''),
  ]);
  return [['relation', 'id', 'plan', 'score', 'source'], ...rows];
}

function shorten(text: string): string {
  return text.length <= sourceColumns ? text : `${text.slice(0, sourceColumns - 1)}…`;
}

function toResult({ hits: { hits, ...total }, aggregations }: ElasticResult): Result {
  const found = hits.map(({ _id: objectId, _score: score, _source: source }) => {
    const { relation = '', planId = '' } = source ?? {};
    return {
      relation: typeof relation === 'string' ? relation : relation.name,
      objectId,
      planId,
      score,
      source,
    };
  });
  return { ...total, hits: found, aggregations };
}
