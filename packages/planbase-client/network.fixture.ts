import { connect } from './index.ts';

export const problem = (status: number, code: string, errors = [], headers = {}) =>
  Response.json({ type: `urn:planbase:problem:${code}`, title: code, status, errors }, { status, headers });
export const stored = (revision: number, body = {}) =>
  Response.json(body, { headers: { etag: `W/"${revision}"`, 'change-token': `${revision}` } });
export const lost = () => Promise.reject(new TypeError('lost'));
export const cut = () => new Response('{"ite', { headers: { 'content-type': 'application/json' } });
export const page = () => new Response('<p>', { headers: { 'content-type': 'text/html' } });
export const silent = () => new Promise(() => {});

/** Returns a client whose network gives these answers in turn. */
export function open(answers, options = {}) {
  const requests: Request[] = [];
  async function fetch(request: Request) {
    const answer = answers[requests.push(request) - 1];
    return typeof answer === 'function' ? answer() : answer;
  }
  const planbase = connect({ url: 'http://planbase.invalid/api/', fetch, ...options });
  return { planbase, requests, sent: (name: string) => requests.map(({ headers }) => headers.get(name)) };
}

export const failure = (call: Promise<unknown>) =>
  call.then(
    () => 'no error',
    (error) => error,
  );
