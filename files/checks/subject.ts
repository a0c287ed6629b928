/** One variant, as the checks read it. */
import { hasPrice } from '../../src/plan/has-price.ts';
import { findKind, type PlanKind } from '../../src/plan/kind.ts';
import type { Benefit, Plan } from '../../src/plan/types.ts';

export interface Subject {
  readonly plan: Plan;
  readonly kind: PlanKind;
  /** By the name that a finding has for them. */
  readonly benefits: ReadonlyMap<string, Benefit>;
}

export function toSubject(plan: Plan): Subject {
  const benefits = new Map<string, Benefit>();
  for (const benefit of plan.benefits ?? []) benefits.set(benefit.code ?? benefit.objectId, benefit);
  return { plan, kind: findKind(plan), benefits };
}

/** Services that are essential health benefits in every state. The law on cost sharing does not reach all the others. */
export const essentialServices: ReadonlySet<string> = new Set([
  'primary-care',
  'specialist',
  'emergency-room',
  'urgent-care',
  'hospital-stay',
  'hospital-physician',
  'outpatient-facility',
  'outpatient-surgeon',
  'skilled-nursing',
  'childbirth',
  'mental-health-outpatient',
  'generic-drugs',
  'preferred-brand-drugs',
  'non-preferred-brand-drugs',
  'specialty-drugs',
  'medical-equipment',
  'imaging',
  'speech-therapy',
  'physical-therapy',
  'laboratory',
  'x-ray',
]);

/** Returns the essential services that have a price, with their codes. */
export function listEssentials({ benefits }: Subject): (readonly [string, Benefit])[] {
  const found: (readonly [string, Benefit])[] = [];
  for (const code of essentialServices) {
    const benefit = benefits.get(code);
    if (benefit !== undefined && hasPrice(benefit)) found.push([code, benefit]);
  }
  return found;
}
