import type { Send } from '../../../insurance/plan-files/change-sets/history.ts';
import { ExplainedError } from '../../../lib/explained-error.ts';
import { fetchWithRetries } from '../../../lib/fetch-with-retries.ts';
import { baseUrl } from '../../api.ts';
import { forgetToken, readToken } from '../../session.ts';

/** @param signal ends all requests */
export const openSend =
  (signal: AbortSignal): Send =>
  (method, path, body, headers) =>
    fetchWithRetries({
      url: baseUrl + path,
      makeInit: async () => ({
        method,
        cache: 'no-store',
        headers: {
          authorization: `Bearer ${readToken()}`,
          ...(body !== undefined && { 'content-type': 'application/json' }),
          ...headers,
        },
        body: body === undefined ? null : JSON.stringify(body),
      }),
      async read(response) {
        if (response.status === 401) forgetToken();
        // An answer that breaks off is asked for again.
        await response.clone().arrayBuffer();
        return response;
      },
      giveUp({ response }) {
        if (response !== undefined) return response;
        throw new ExplainedError('Planbase is not responding. Check your connection.');
      },
      signal,
    });
