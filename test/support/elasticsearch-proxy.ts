import { atEnd } from './at-end.ts';
import { elasticsearch } from './planbase.ts';

/** A proxy to Elasticsearch that disturbs some requests. It is stopped `atEnd`. */
export interface FailingProxy {
  readonly url: string;
  /** Returns the number of bulks that failed, also partially. */
  failed(): number;
  /** Forwards all requests from now on. */
  recover(): void;
}

/** An item in the response to a bulk. */
type Item = Readonly<Record<string, unknown>>;

/**
 * Forwards requests to the instance's Elasticsearch, except bulks of more than `maxBytes`. Proxies in front of a
 * cluster have such limits.
 *
 * @param status response to these bulks
 */
export function limitBulks(maxBytes: number, status: number): FailingProxy {
  return startProxy(async (body) =>
    body.length > maxBytes ? respond(status, { error: 'too much' }) : undefined,
  );
}

/** Forwards requests, except bulk items of this plan, which fail as with a missing shard. */
export function failPlan(plan: string): FailingProxy {
  return startProxy(failSteps(({ routing }) => routing === plan));
}

/** Returns the response to a disturbed request; undefined to forward it. `line` is like `POST /_bulk`. */
export type Disturbance = (
  body: Buffer,
  forward: (body: Buffer) => Promise<Response>,
  line: string,
) => Promise<Response | undefined>;

/** Results of a bulk's item, by the documentation of Elasticsearch's bulk API. */
export const stepFailures = {
  missingShard: {
    status: 503,
    error: { type: 'unavailable_shards_exception', reason: 'primary shard is not active' },
  },
  fullQueue: { status: 429, error: { type: 'es_rejected_execution_exception', reason: 'too much' } },
  badContent: { status: 400, error: { type: 'document_parsing_exception', reason: 'no good' } },
};

/** Fails the chosen items of bulks, and lets Elasticsearch execute the others. */
export function failSteps(
  isChosen: (step: Step) => boolean,
  failure = stepFailures.missingShard,
): Disturbance {
  return async (body, forward, line) => {
    const steps = line.endsWith('/_bulk') ? listSteps(body) : [];
    const isFailing = steps.map(isChosen);
    if (!isFailing.includes(true)) return undefined;
    const remaining = steps.filter((_, i) => !isFailing[i]).map(({ lines }) => lines);
    const { items } = (
      remaining.length > 0 ? await (await forward(Buffer.from(remaining.join('')))).json() : { items: [] }
    ) as {
      items: Item[];
    };
    const rest = items.values();
    const merged = steps.map(({ action }, i) => (isFailing[i] ? { [action]: failure } : rest.next().value));
    return respond(200, { items: merged }, true);
  };
}

/** Answers the requests whose method and path match with 500. */
export function failRequests(pattern: RegExp): Disturbance {
  return async (_body, _forward, line) =>
    pattern.test(line) ? respond(500, { error: 'not now' }, true) : undefined;
}

/** Lets `change` edit the answers to the requests whose method and path match. */
export function changeAnswers(pattern: RegExp, change: (answer, line: string) => void): Disturbance {
  return async (body, forward, line) => {
    if (!pattern.test(line)) return undefined;
    const response = await forward(body);
    const answer = (await response.json()) as object;
    change(answer, line);
    return respond(response.status, answer, true);
  };
}

/** Forwards all requests, except while `during` runs its work. */
export function disturbOnDemand() {
  let current: Disturbance | undefined;
  const { url } = startProxy(async (...request) => current?.(...request), /^/);
  async function during<Result>(disturbance: Disturbance, work: () => Promise<Result>): Promise<Result> {
    current = disturbance;
    try {
      return await work();
    } finally {
      current = undefined;
    }
  }
  return { url, during };
}

/** Delays all bulks and refreshes. */
export function delayWrites(delayMs: number): FailingProxy {
  return startProxy(() => Bun.sleep(delayMs).then(() => undefined), /\/_(bulk|refresh)$/);
}

/** Answers the first bulks with 429, and delays all later ones. */
export function refuseThenDelay(refusals: number, delayMs: number): FailingProxy {
  let bulks = 0;
  return startProxy(async () =>
    ++bulks <= refusals ? respond(429, { error: 'too much' }) : Bun.sleep(delayMs).then(() => undefined),
  );
}

/** Answers all flushes with 500. */
export function failFlushes(): FailingProxy {
  return startProxy(async () => respond(500, { error: 'not now' }, true), /\/_flush$/);
}

/** Fails all refreshes, including those that are part of a bulk. */
export function failRefreshes(): FailingProxy {
  return startProxy(async (body, forward) => {
    if (body.length === 0) return respond(500, { error: 'not now' }, true);
    const answer = await (await forward(body)).text();
    return respond(
      200,
      JSON.parse(answer.replaceAll('"forced_refresh":true', '"forced_refresh":false')),
      true,
    );
  }, /\/_(bulk|refresh)$/);
}

/** Answers all searches with 503. */
export function failSearches(): FailingProxy {
  return startProxy(async () => respond(503, { error: 'no shard' }, true), /\/_search$/);
}

/** Answers each search with what `replace` returns for its body, or forwards it if that is undefined. */
export function replaceSearches(
  replace: (body: string) => { status: number; body: object } | undefined,
): FailingProxy {
  return startProxy(async (body) => {
    const answer = replace(body.toString());
    return answer && respond(answer.status, answer.body, true);
  }, /\/_search$/);
}

/** Refuses to move aliases, so that a rebuild repeats its last step and never finishes. */
export function failAliasChanges(): FailingProxy {
  return startProxy(async () => respond(500, { error: 'not now' }, true), /\/_aliases$/);
}

/** Lets `change` edit the result of each search. */
export function changeSearchResults(change: (result: unknown) => void): FailingProxy {
  return startProxy(
    changeAnswers(/^/, (result) => change(result)),
    /\/_search$/,
  );
}

/** Records all searches. After `hold`, those that match wait until the function that it returns is called. */
export function holdSearches(pattern: RegExp, paths = /\/_search$/) {
  const searches: string[] = [];
  let gate = Promise.resolve();
  const { url } = startProxy(async (body) => {
    searches.push(body.toString());
    if (pattern.test(body.toString())) await gate;
    return undefined;
  }, paths);
  const hold = () => {
    const { promise, resolve } = Promise.withResolvers<void>();
    gate = promise;
    return resolve;
  };
  return { url, searches, hold };
}

/** @param disturbed paths of the requests that `disturb` gets */
function startProxy(disturb: Disturbance, disturbed = /\/_bulk$/): FailingProxy {
  let failed = 0;
  let isFailing = true;
  const server = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    idleTimeout: 60,
    async fetch(request) {
      const { method } = request;
      const { pathname, search } = new URL(request.url);
      const headers = new Headers(request.headers);
      for (const name of ['host', 'content-length']) headers.delete(name);
      headers.set('accept-encoding', 'identity');
      const forward = (body: Buffer) =>
        fetch(elasticsearch + pathname + search, { method, headers, ...(body.length > 0 && { body }) });
      const body = Buffer.from(await request.arrayBuffer());
      const isDisturbed = isFailing && disturbed.test(pathname);
      const response = isDisturbed ? await disturb(body, forward, `${method} ${pathname}`) : undefined;
      if (response === undefined) return forward(body);
      failed += 1;
      return response;
    },
  });
  atEnd(() => server.stop(true));
  return {
    url: server.url.origin,
    failed: () => failed,
    recover() {
      isFailing = false;
    },
  };
}

/** An item of a bulk request. It has one line for a removal, otherwise two. */
interface Step {
  readonly action: string;
  readonly id: string;
  readonly routing: string;
  readonly lines: string;
}

function listSteps(body: Buffer): Step[] {
  const lines = body.toString().split('\n').slice(0, -1);
  const steps: Step[] = [];
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i] ?? '';
    // By the documentation of Elasticsearch's bulk API.
    const [[action, { _id: id, routing }]] = Object.entries(JSON.parse(line));
    const source = action === 'delete' ? '' : `${lines[++i]}\n`;
    steps.push({ action, id, routing, lines: `${line}\n${source}` });
  }
  return steps;
}

export function respond(status: number, body: object, isElastic = false): Response {
  const headers = {
    'content-type': 'application/json',
    ...(isElastic && { 'x-elastic-product': 'Elasticsearch' }),
  };
  return new Response(JSON.stringify(body), { status, headers });
}
