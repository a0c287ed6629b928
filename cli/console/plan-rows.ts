import type { Plan, Schemas } from '../../packages/planbase-client/contract.ts';
import { toPrintable } from '../../src/lib/printable.ts';

type Hit = Schemas['PlanSearchHit'];

/** Elasticsearch itself names a generation of the index instead, because it has no index called `plans`. */
export const isPlanHit = (hit: object): hit is Hit =>
  '_index' in hit && hit._index === 'plans' && '_version' in hit;

/** Returns a table of the hits of `/v1/elastic`. Whole plans are too long for it, so it has their main facts instead. */
export function toPlanRows(hits: readonly Hit[]): string[][] {
  const areWhole = hits.every(({ _source = {} }) => '_org' in _source && 'planCostShares' in _source);
  const rows = hits.map(({ _id, _version, _score, _source = {} }) => [
    _id,
    String(_version),
    _score?.toFixed(2) ?? '-',
    ...(areWhole ? listFacts(_source) : [JSON.stringify(_source)]),
  ]);
  const header = ['plan', 'revision', 'score', ...(areWhole ? ['name', 'type', 'deductible'] : ['source'])];
  return [header, ...rows.map((row) => row.map(toPrintable))];
}

const listFacts = ({ planName, planType, planCostShares }: Partial<Plan>): string[] =>
  [planName, planType, planCostShares?.deductible].map((fact) => String(fact ?? '-'));
