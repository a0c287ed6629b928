/** The remedies under "Past breaks" in docs/operate/upgrade.md compile. */
import type { Hit, Planbase, paths, Schemas } from './index.ts';

export function useUntypedSource(hit: Hit): unknown[] {
  const source: Record<string, unknown> = hit.source ?? {};
  source['creationDate'] = new Date(String(source['creationDate']));
  source['issuer'] ??= null;
  const row = [source['planName'], source['planYear'] as string];
  row.push(hit.revision, typeof source['copay'] === 'string' ? source['copay'].trim() : source['copay']);
  return row;
}

export function passOnlyRevision(
  { plans }: Planbase,
  row: { revision: number; reason: null },
): Promise<void> {
  return plans.delete('gold', { revision: row.revision });
}

export function selectByNames(
  field: Extract<Schemas['NumberField'], Schemas['SourceField']>,
  relation: Extract<Schemas['ChildRelation'] | Schemas['ParentRelation'], Schemas['Relation']>,
): Schemas['SearchRequest'] {
  return { query: { term: { relation } }, sort: [field], _source: [field] };
}

export function selectByOtherNames(
  field: Extract<Schemas['GroupField'] | keyof Schemas['MatchPhraseClause'], Schemas['SourceField']>,
): Schemas['SearchRequest'] {
  return { _source: [field] };
}

export const labels: Partial<Record<keyof Schemas['HighlightFields'], string>> = {
  planName: 'Plan',
  name: 'Service',
};

export function toRow(benefit: Schemas['Benefit']): Record<string, string | number | boolean | undefined> {
  const { otherTiers, limit, custom, ...row } = benefit;
  return row;
}

export function readCaching(
  headers: paths['/v1/plans/{objectId}']['get']['responses'][200]['headers'],
): string {
  return headers['Cache-Control'];
}
