import { chooseOrg } from '../../src/handlers/choose-org.ts';
import { acquireSlot } from '../../src/handlers/limits.ts';
import { decodeChangeToken } from '../../src/handlers/revision-names.ts';
import { nextTurn } from '../../src/lib/in-turns.ts';
import { loadSurcharge, weighQuote } from '../../src/limits/weights.ts';
import type { Handlers } from '../../src/routes/generated/handlers.ts';
import type { components } from '../../src/routes/generated/types.ts';
import { quoteHousehold } from '../quoting/household.ts';
import type { QuotingContext } from './context.ts';

/** `POST /v1/quotes`. The engines learn only the place and the year; nothing about the people leaves this process. */
export const createQuote: Handlers<QuotingContext>['createQuote'] = async (request, context) => {
  const { body, headers, principal } = request;
  const org = chooseOrg(context, principal, body.org);
  const token = decodeChangeToken(headers['change-token']);
  principal.surcharge?.(weighQuote(body));
  const reader = await context.markets.open(org, token, request, (isLoad) => {
    if (isLoad) principal.surcharge?.(loadSurcharge);
    return acquireSlot(context, 'searches', request);
  });
  // However many visitors ask at once, signed-in callers wait for at most one of their quotes.
  if (principal.isAnonymous) await nextTurn(request.signal);
  // The types differ only in properties that are undefined, which JSON leaves out.
  const answer = (await quoteHousehold(reader.toMarkets(org), body)) as components['schemas']['Quote'];
  return { status: 200, headers: { 'cache-control': 'no-store' }, body: answer };
};
