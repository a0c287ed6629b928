/** Plans that are published together form a series. A file with some of them is expected to have all. */
import type { Plan } from '../../src/plan/types.ts';

/** The values that the plans of a series share. Of the attributes, only `source` counts. */
export type Series = {
  readonly [Name in '_org' | 'planYear' | 'state' | 'issuer' | 'attributes']?: Plan[Name] | undefined;
};

/** Returns a text that is the same for all plans of a series; undefined for a plan without a year. */
export function nameSeries({ _org, planYear, state, issuer, attributes }: Series): string | undefined {
  if (planYear === undefined) return undefined;
  return JSON.stringify([_org, planYear, state, issuer, attributes?.['source']]);
}
