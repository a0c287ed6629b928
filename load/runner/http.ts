import { milliseconds } from './durations.ts';
import type { Tags } from './metrics.ts';
import { rejectOthers } from './refusals.ts';
import type { Request, Response } from './request.ts';

interface Params {
  readonly headers?: Readonly<Record<string, string>>;
  readonly tags?: Tags;
  readonly timeout?: string | number;
  readonly responseType?: 'text';
  /** From `expectedStatuses`. */
  readonly responseCallback?: readonly number[];
}

type Arguments = [method: string, url: string, body?: string | null, params?: Params];

interface Transport {
  /** Returns the tags of the current scenario and group. */
  readTags(): Tags;
  sendBlocking(request: Request): Response;
  send(request: Request): Promise<Response>;
}

/** Returns the default export of `k6/http`. */
export function makeHttp({ readTags, sendBlocking, send }: Transport) {
  function toRequest(...[method, url, body = null, params = {}]: Arguments): Request {
    const { headers = {}, tags, timeout = '60s', responseCallback, responseType, ...others } = params;
    rejectOthers('request parameter', others);
    if (body !== null && typeof body !== 'string')
      throw new Error('This runner sends only text as a body. Use JSON.stringify.');
    const timeoutMs = milliseconds(timeout);
    return {
      method,
      url,
      body,
      headers,
      timeoutMs,
      expected: responseCallback,
      tags: { ...readTags(), ...tags },
    };
  }

  const request = (...args: Arguments) => withJson(sendBlocking(toRequest(...args)));
  const withMethod = (method: string) => (url: string, body?: string | null, params?: Params) =>
    request(method, url, body, params);
  return {
    request,
    asyncRequest: async (...args: Arguments) => withJson(await send(toRequest(...args))),
    get: (url: string, params?: Params) => request('GET', url, null, params),
    post: withMethod('POST'),
    put: withMethod('PUT'),
    patch: withMethod('PATCH'),
    del: withMethod('DELETE'),
    expectedStatuses(...statuses: readonly number[]) {
      if (statuses.every(Number.isInteger)) return statuses;
      throw new Error('This runner knows only single expected statuses, not ranges.');
    },
  };
}

function withJson(response: Response) {
  return {
    ...response,
    json(selector?: string): unknown {
      if (selector !== undefined)
        throw new Error('This runner does not know selectors. Use json() without one.');
      return JSON.parse(response.body ?? '');
    },
  };
}
