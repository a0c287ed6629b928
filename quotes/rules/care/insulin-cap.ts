/** A state's cap on what a member pays for 30 days of insulin. `insulin-law.ts` has each state's. */

/** `preferred`: only generics and preferred brands. `uncertain`: not applied, because the law has exceptions or may not be in force. */
export type Scope = 'all' | 'preferred' | 'uncertain';

export interface InsulinCap {
  /** For one fill. */
  readonly cents: number;
  /** Whether all of a person's insulins share it. */
  readonly isPerPerson: boolean;
  readonly scope: Scope;
  readonly law: string;
}

/** Returns the cap if it applies to an insulin that is paid as this benefit. */
export function applyCap(cap: InsulinCap | undefined, service: string): InsulinCap | undefined {
  const isPreferred = /^(?:preferred-|tier-1b-|tier-2-)?(?:generic|brand)(?:-drugs?)?$/.test(service);
  return cap?.scope === 'all' || (cap?.scope === 'preferred' && isPreferred) ? cap : undefined;
}
