import { ExplainedError } from '../../src/lib/explained-error.ts';

interface Callback extends AsyncDisposable {
  /** The redirect address. */
  readonly url: string;
  /** The parameters with which the provider has sent the browser back. */
  readonly answer: Promise<URLSearchParams>;
}

const maxFormBytes = 100_000;

/** Waits on this computer for the browser. Any page can send it here, so only a request with this `state` counts. */
export function listenForCallback(state: string, redirect: URL | undefined): Callback {
  const port = Number(redirect?.port ?? 0);
  const answer = Promise.withResolvers<URLSearchParams>();
  const receive = async (request: Request) => {
    const text = request.method === 'POST' ? await request.text() : new URL(request.url).search;
    const parameters = new URLSearchParams(text);
    if (parameters.get('state') !== state) return new Response(null, { status: 404 });
    // The server may close as soon as the answer is known, so let this response leave first.
    setImmediate(answer.resolve, parameters);
    return new Response('You can close this tab and return to the terminal.');
  };
  try {
    const server = Bun.serve({
      hostname: '127.0.0.1',
      port,
      reusePort: false,
      maxRequestBodySize: maxFormBytes,
      fetch: receive,
    });
    return {
      url: redirect?.href ?? `${server.url.origin}/callback`,
      answer: answer.promise,
      [Symbol.asyncDispose]: () => server.stop(true),
    };
  } catch (cause) {
    throw new ExplainedError(
      `Cannot listen on port ${port}. Stop the program that uses it, or choose another --redirect that your provider allows.`,
      { cause },
    );
  }
}
