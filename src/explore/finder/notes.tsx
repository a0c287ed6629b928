import { isYes } from '../../plan/kind.ts';
import type { Plan, Quote } from '../../plan/types.ts';
import { describeCare } from './my-care.tsx';
import { readKind } from './quotes.ts';
import { describeShopper, readShopper } from './shopper.ts';

/** Warns if one of the plans is made up. */
export function FictionalNote({ plans }: { readonly plans: readonly Plan[] }) {
  const isFictional = plans.some(({ attributes }) => isYes(attributes?.['fictional']));
  return isFictional ? (
    <p class="note banner">Fictional example plans, with made-up prices. They are not for sale.</p>
  ) : null;
}

/** For whom the amounts of a quote are, what they mean, and what they assume. */
export function OfferNotes({ query, quote }: { readonly query: URLSearchParams; readonly quote: Quote }) {
  return (
    <section class="assumptions" aria-labelledby="assumptions">
      <h2 id="assumptions">About these prices</h2>
      <p>{describeShopper(readShopper(query), quote.countyName)}</p>
      {listAssumptions(query, quote).map((text) => (
        <p key={text}>{text}</p>
      ))}
      <p>{quote.disclaimer}</p>
      <p>ZIP codes and cities are from GeoNames (geonames.org), licensed under CC BY 4.0.</p>
    </section>
  );
}

export function listAssumptions(query: URLSearchParams, quote: Quote): string[] {
  const texts = quote.assumptions.filter(({ code }) => code !== 'fictional').map(({ text }) => text);
  if (readKind(query) === 'dental') return texts;
  const care = describeCare(readShopper(query), quote);
  return [
    `The estimated yearly cost is 12 premiums plus what you would pay for your care (${care}). The worst case is 12 premiums plus the out-of-pocket maximum; care that is not covered or out of network is extra.`,
    ...texts,
  ];
}
