/**
 * Finds insurers that would disappear. That is rare in a correction but common in an extract, so `import` and `publish` ask
 * first.
 */
import type { Plan } from '../plan/types.ts';

const parts = ['plans', 'rates', 'benefits'] as const;

export type Part = (typeof parts)[number];

type Lists = { readonly [Name in 'premiums' | 'benefits']?: readonly unknown[] | undefined };

export const hasPart = (plan: Lists, part: Part): boolean =>
  part === 'plans' || Boolean(plan[part === 'rates' ? 'premiums' : part]?.length);

export interface FormerInsurer {
  /** Its HIOS ID, if it has one. */
  readonly id: string | undefined;
  /** Whether none of its new plans has the part. */
  lacks(part: Part): boolean;
  /** Returns one of its former plans that has the part and would lose it. */
  findFormer(part: Part): Promise<Pick<Plan, 'issuer'> | undefined>;
}

/** Returns what an insurer would lose altogether, such as `no rates of Bayou Health 99901`. */
export async function listVanishing({ id, lacks, findFormer }: FormerInsurer): Promise<string[]> {
  const losses: string[] = [];
  for (const part of lacks('plans') ? (['plans'] as const) : parts.filter(lacks)) {
    const plan = await findFormer(part);
    if (plan !== undefined) losses.push(`no ${part} of ${toName(plan.issuer, id)}`);
  }
  return losses;
}

function toName(issuer: string | undefined, id: string | undefined): string {
  if (id === undefined) return issuer ?? 'the insurer without a name';
  return issuer?.includes(id) ? issuer : `${issuer ?? 'insurer'} ${id}`;
}
