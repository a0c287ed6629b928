/** Brings a shopper back to the plan at which they have left the finder's list. */
import { type Query, toQuery } from '../../../web/address/query.ts';

/** The plan at which somebody has left the finder's list, and where it was on the screen. */
let place: { readonly list: string; readonly name: string; readonly top: number } | undefined;

export const hasPlaceToReturnTo = (): boolean => place !== undefined;

const toList = (query: Query): string =>
  `${[...toQuery({ view: '', plan: '', compare: '', lang: '' }, query)].sort()}`;

const listPlaces = () => [...document.querySelectorAll<HTMLElement>('[data-place]')];

export function rememberPlace(link: Element, query: Query): void {
  const card =
    link.closest<HTMLElement>('[data-place]') ??
    listPlaces().find((each) => each.getBoundingClientRect().top >= 0);
  if (card)
    place = { list: toList(query), name: card.dataset['place'] ?? '', top: card.getBoundingClientRect().top };
}

/** Scrolls back to where somebody has left this list. The browser cannot, because the list arrives too late for it. */
export function returnToPlace(query: Query): void {
  const card = listPlaces().find(({ dataset }) => dataset['place'] === place?.name);
  if (card && place?.list === toList(query)) {
    scrollBy(0, card.getBoundingClientRect().top - place.top);
    card.querySelector('a')?.focus({ preventScroll: true });
  }
  place = undefined;
}
