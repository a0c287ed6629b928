/** Which plans `variant=standard` leaves out of a list, in the index and in memory. */
import type { Plan } from '../../plan/types.ts';
import type { Query } from '../client.ts';
import { listAttributes } from '../documents.ts';

/**
 * Matches the variants of a CMS plan besides the standard one on the exchange (01): off it (00), and for people with low
 * incomes (02 to 06). Plans of earlier imports have the two digits only at the end of their CMS id.
 */
const pattern = /^(variant:|hiosPlanId:.*-)0[02-6]$/s;

/** Lucene needs no anchors or flag: it matches the whole text, and its dot includes line breaks. */
export const hasOtherVariant: Query = { regexp: { attributes: pattern.source.slice(1, -1) } };

export const isOtherVariant = (plan: Plan): boolean =>
  listAttributes(plan).some((attribute) => pattern.test(attribute));
