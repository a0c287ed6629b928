export { addedParameters } from '../../web/address/parameters.ts';
export { maskLink } from '../../web/address/public-link.ts';
export { addedViews, findImpliedView, startView } from '../../web/address/views.ts';
export type { Texts } from '../../web/messages/generated/types.ts';
