/** Which plans `variant=standard` leaves out of a list, in the index and in memory. */
import type { Plan } from '../../plan/types.ts';
import type { Query } from '../client.ts';
import { listAttributes } from '../documents.ts';

/**
 * CMS, the agency behind HealthCare.gov, can publish a plan in several versions, called variants. The standard variant
 * (01) is sold on the exchange. This matches the others: the one sold off the exchange (00), and those with reduced
 * cost sharing (02 to 06). Some stored plans have the two digits only at the end of `hiosPlanId`.
 */
const pattern = /^(variant:|hiosPlanId:.*-)0[02-6]$/s;

/** Lucene needs no anchors or flag: it matches the whole text, and its dot includes line breaks. */
export const hasOtherVariant: Query = { regexp: { attributes: pattern.source.slice(1, -1) } };

export const isOtherVariant = (plan: Plan): boolean =>
  listAttributes(plan).some((attribute) => pattern.test(attribute));
