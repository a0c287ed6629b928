/** Reads an employer's census, and asks for its quote. */

import type { components } from '../../../../src/routes/generated/types.ts';
import { client, take } from '../../../../web/api.ts';
import { readAmount } from '../../../../web/ui/amount.ts';
import { askWorker } from '../../../../web/ui/worker/ask.ts';
import type { Tasks } from '../../../../web/ui/worker/tasks.ts';
import type { Report } from '../../../people-files/census/report.ts';
import { type Terms, toGroupRequest } from '../../../people-files/census/terms.ts';
import { describeRefusal } from '../../../people-files/refusals.ts';
import { findPlaces } from '../../find-places.ts';
import { oncePerKey } from '../spreadsheet/kept.ts';
import { type Source, toSpreadsheet } from '../spreadsheet/source.ts';
import { allowInTabCopy, type Inputs, type Share } from './entered.ts';

export type Place = components['schemas']['Place'];

const today = new Date();

export const firstInputs: Inputs = {
  kind: 'small-group',
  effectiveDate: new Date(Date.UTC(today.getFullYear(), today.getMonth() + 1)).toISOString().slice(0, 10),
  allowance: '',
  place: '',
  county: '',
  employee: { number: '50', unit: 'percent' },
  dependents: { number: '0', unit: 'percent' },
};

/** Changes when the census must be read again. */
export const toReadingKey = ({ source, kind, effectiveDate }: Inputs): string =>
  `${source?.version} ${kind} ${effectiveDate}`;

const once = oncePerKey<ReturnType<Tasks['census']>>();

export function readFile(inputs: Inputs, source: Source) {
  const effectiveDate = inputs.effectiveDate || firstInputs.effectiveDate;
  return once(toReadingKey(inputs), async () => {
    const read = await askWorker('census', { ...toSpreadsheet(source), kind: inputs.kind, effectiveDate });
    if ('review' in read && !read.review.mayHaveSecrets) await allowInTabCopy(source.file);
    return read;
  });
}

/** Returns undefined if the census needs a decision, which its review then shows. */
export async function quoteCensus(
  inputs: Inputs,
  source: Source,
  offerCounties: (places: readonly Place[]) => void,
): Promise<Report | undefined> {
  const census = await readFile(inputs, source).catch(() => undefined);
  if (census !== undefined && 'encodingQuestion' in census)
    throw new Error('First choose the correct text below, so that names are read correctly.');
  if (census === undefined || 'stop' in census) return undefined;
  const terms = await findTerms(inputs, offerCounties);
  const answer = await client.POST('/v1/group-quotes', { body: toGroupRequest(census, terms) });
  if (answer.response.status === 422) throw new Error(describeRefusal(answer.error, 422));
  return { census, terms, quote: await take(Promise.resolve(answer)) };
}

async function findTerms(inputs: Inputs, offerCounties: (places: readonly Place[]) => void): Promise<Terms> {
  const { kind, effectiveDate, place } = inputs;
  if (kind === 'ichra') return { kind, effectiveDate, allowance: Number(readAmount(inputs.allowance)) };
  const places = await findPlaces(place.trim());
  const found = places.length === 1 ? places[0] : places.find(({ county }) => county === inputs.county);
  if (places.length === 0)
    throw new Error(`We cannot find “${place}”. Enter a ZIP code, or a city and state.`);
  offerCounties(places.length > 1 ? places : []);
  if (found === undefined)
    throw new Error('This place is in several counties. Choose the employer’s county.');
  const readShare = ({ number, unit }: Share) => ({
    [unit]: Number(unit === 'percent' ? number : readAmount(number)),
  });
  const { county, zipCode } = found;
  return {
    kind,
    effectiveDate,
    // For a ZIP code alone, the quote says whether it has assumed the county.
    ...((zipCode === undefined || places.length > 1) && { county }),
    ...(zipCode !== undefined && { zipCode }),
    contribution: { employee: readShare(inputs.employee), dependents: readShare(inputs.dependents) },
  };
}
