import { toCustomWords } from '../../es/phrases/custom-words.ts';
import { readPhrase } from '../../es/phrases/read-phrase.ts';
import { findVocabulary } from '../../es/phrases/vocabulary.ts';
import { findNow } from '../../lib/days.ts';
import { readingSurcharge } from '../../limits/weights.ts';
import { chooseCountyOrg } from '../choose-org.ts';
import type { InsuredContext } from '../insurance.ts';
import { findPage } from './find-page.ts';
import type { ListRequest } from './list-request.ts';

/**
 * Like `findPage`, but first parses `q` into filters, so that "gold" selects the plans with that `metalLevel` (a grade
 * of coverage). These filters apply in addition to the request's own filters. Throws `Failure`.
 */
export async function findPageByPhrase(context: InsuredContext, request: ListRequest) {
  const { client, filter, shopper, page } = request;
  if (filter.q === undefined) return findPage(context, request);
  client.principal.surcharge?.(readingSurcharge);
  const vocabulary = await findVocabulary(
    context.search,
    filter.q,
    filter.org,
    page,
    filter.customWords !== undefined,
  );
  const findCounties = await context.insurance.loadCountyFinder();
  const read = readPhrase(filter.q, vocabulary, {
    thisYear: findNow().getFullYear(),
    // A list has only one location, so a place in the text must agree with the request's county, and a typed ZIP code
    // with the request's. A ZIP code that was only inferred from a city gives way to the request's.
    findCounties: (words) =>
      findCounties(words).filter(
        ({ county, zipCode }) =>
          county === (shopper?.place.county ?? county) &&
          (zipCode === undefined ||
            !words.includes(zipCode) ||
            zipCode === (shopper?.place.zipCode ?? zipCode)),
      ),
  });
  const { findsNothing, nameWords, ...reading } = read;
  const customWords = filter.customWords && toCustomWords(filter.q, vocabulary, read);
  const { q, county, zipCode, ...phrase } = reading.conditions;
  const org = filter.org ?? (county === undefined ? undefined : chooseCountyOrg(context, client.principal));
  const found = await findPage(context, {
    ...request,
    filter: {
      ...filter,
      org,
      q,
      customWords,
      phrase: findsNothing ? { objectId: [] } : { ...phrase, nameWords },
    },
    corrects: request.corrects && !findsNothing,
    ...(county !== undefined && {
      shopper: {
        people: [],
        premiumMax: undefined,
        ...shopper,
        place: { county, zipCode: shopper?.place.zipCode ?? zipCode, day: filter.validOn },
      },
    }),
  });
  // `unmatched` lists request parameters, so a county that came from the text is reported as `q`.
  const unmatched = found.counted.unmatched?.map((name) =>
    name === 'county' && shopper === undefined ? 'q' : name,
  );
  return {
    ...found,
    counted: { ...found.counted, reading, ...(unmatched && { unmatched: [...new Set(unmatched)] }) },
  };
}
