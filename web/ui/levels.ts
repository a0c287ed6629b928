import { variantLabels } from '../../src/plan/id.ts';
import type { QuoteItem } from '../../src/plan/types.ts';
import { type Text, t } from '../language.ts';

const levelNames = {
  Catastrophic: 'Catastrophic',
  Bronze: 'Bronze',
  'Expanded Bronze': 'Expanded Bronze',
  Silver: 'Silver',
  Gold: 'Gold',
  Platinum: 'Platinum',
  High: 'Dental (high)',
  Low: 'Dental (low)',
} as const satisfies Record<string, Text>;

/** A level that is none of the usual ones keeps its name. */
export function toLevelName(level: string): string {
  const found = Object.entries(levelNames).find(([name]) => name.toLowerCase() === level.toLowerCase());
  return found === undefined ? level : t(found[1]);
}

/** Returns undefined for the usual variant. */
export function toVariantLabel(variant = '01'): string | undefined {
  const found = Object.entries(variantLabels).find(([name]) => name === variant);
  return found === undefined || variant === '01' ? undefined : t(found[1]);
}

/** The Marketplace, too, calls an expanded bronze plan Bronze. */
export function describeLevel({ metalLevel, variant }: Pick<QuoteItem, 'metalLevel' | 'variant'>): string {
  const level = metalLevel && toLevelName(metalLevel.replace(/^Expanded /, ''));
  const label = toVariantLabel(variant);
  return [label?.startsWith(level ?? '') ? undefined : level, label].filter(Boolean).join(', ');
}
