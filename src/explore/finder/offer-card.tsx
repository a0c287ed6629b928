import { type Price, toPrice } from '../../plan/cost-sharing.ts';
import { toServiceName } from '../../plan/service-words.ts';
import type { QuoteItem } from '../../plan/types.ts';
import { CompareBox } from '../compare/compared.tsx';
import { DocumentLinks, Link, Metal } from '../parts.tsx';
import { listTerms } from '../plan/terms.ts';
import { type Figure, listOfferFigures } from './figures.ts';
import { features, toPublicId } from './quotes.ts';

/** A plan in the list, with what it costs the household. */
export function OfferCard(given: {
  readonly query: URLSearchParams;
  readonly item: QuoteItem;
  readonly isDental: boolean;
}) {
  const { query, item, isDental } = given;
  const { planName = item.objectId, services = [], notes = [] } = item;
  const id = toPublicId(item);
  return (
    <li class="offer card">
      <div class="title">
        <h3>
          <Link to={{ plan: id }}>{planName}</Link>
        </h3>
        <p class="row">
          <Metal level={item.metalLevel} variant={item.variant} />
          <small>{[item.issuer, item.planType, ...listTraits(item)].filter(Boolean).join(' · ')}</small>
        </p>
        <CompareBox query={query} id={id} name={planName}>
          Compare
        </CompareBox>
      </div>
      <Figures of={listOfferFigures(item, isDental)} />
      {services.length > 0 && (
        <dl class="services">
          {services.map((service) => (
            <div key={service.service}>
              <dt>{toServiceName(service.service)}</dt>
              <dd>
                {/* The types differ only in properties that are undefined, which JSON does not have. */}
                {service.covered === undefined ? 'Not listed' : toPrice(service as Price)}
                {listTerms(service).map((text) => (
                  <small key={text}>{text}</small>
                ))}
              </dd>
            </div>
          ))}
        </dl>
      )}
      {notes.map(({ code, text }) => (
        <p key={code} class="more">
          {text}
        </p>
      ))}
      <DocumentLinks documents={item.documents} class="row documents" />
    </li>
  );
}

export function listTraits(item: QuoteItem): string[] {
  const traits = Object.entries(features).flatMap(([name, text]) =>
    item[name as keyof typeof features] ? [text] : [],
  );
  if (item.needsReferral === undefined) return traits;
  return [item.needsReferral ? 'Specialists need a referral' : 'No referrals needed', ...traits];
}

export function Figures(given: { readonly of: readonly Figure[]; readonly class?: string }) {
  return (
    <dl class={`figures ${given.class ?? ''}`}>
      {given.of.map(({ name, text, notes }) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            {text}
            {notes.map((note) => (
              <small key={note}>{note}</small>
            ))}
          </dd>
        </div>
      ))}
    </dl>
  );
}
