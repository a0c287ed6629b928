import type { QuoteItem } from '../../../src/plan/types.ts';
import { toLevelName, toVariantLabel } from '../../../web/ui/levels.ts';

/** The Marketplace, too, calls an expanded bronze plan Bronze. */
export function describeLevel({ metalLevel, variant }: Pick<QuoteItem, 'metalLevel' | 'variant'>): string {
  const level = metalLevel && toLevelName(metalLevel.replace(/^Expanded /, ''));
  const label = toVariantLabel(variant);
  return [label?.startsWith(level ?? '') ? undefined : level, label].filter(Boolean).join(', ');
}
