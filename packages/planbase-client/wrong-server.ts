import { PlanbaseError, readError } from './error.ts';

/**
 * Some features that a 1.1.0 server lacks. Each has a name, the URLs that may use it, and that server's error message.
 */
const additions: readonly (readonly [name: string, url: RegExp, refusal: RegExp])[] = [
  ['The action "patch"', /\/v1\/transactions/, /^\/writes\/\d+\/patch is not an allowed property/],
  ['A write with "marks"', /\/v1\/transactions/, /^\/writes\/\d+\/marks is not an allowed property/],
  ['A terms query on "relation"', /\/v1\/search/, /\/terms\/relation is not an allowed property/],
  ['sort=-revision', /[?&]sort=-revision(&|$)/, /^sort must be one of/],
  ['This filter', /\/v1\/(revisions|change-sets)\?/, /^(actor|person|objectId) is not a query parameter/],
  ['isUndo or hasGap', /\/v1\/change-sets\?/, /^(isUndo|hasGap) is not a query parameter/],
  ['hasLinks', /\/revisions(\/\d+)?\?/, /^hasLinks is not a query parameter/],
  ['hasNames', /[?&]hasNames=/, /^hasNames is not a query parameter/],
  ['ancestorsOf', /\/v1\/plans\/[^/]+\/revisions\?/, /^ancestorsOf is not a query parameter/],
  ['The base of a revision', /\/revisions\/\d+\/base$/, /^There is no operation/],
];

/**
 * Throws if a request under `/v1` succeeds with HTML. A website, sign-in portal, or maintenance page answers any
 * request with 200.
 */
export function refuseWebPage(url: string, { ok, status, headers }: Response): void {
  if (!ok || !headers.get('content-type')?.startsWith('text/html') || !url.includes('/v1/')) return;
  const message = `${new URL(url).origin} responded with a web page. Check the URL of the API.`;
  throw new PlanbaseError('unexpected-response', message, { status });
}

/** Returns the response, unless it shows that the server is too old for the request. */
export async function refuseOldServer({ url }: Request, response: Response): Promise<Response> {
  const { status } = response;
  if (![400, 404, 422].includes(status)) return response;
  const { errors, problem } = await readError(response);
  const reasons = [problem.detail ?? '', ...errors.map(({ pointer, detail }) => `${pointer} ${detail}`)];
  for (const [name, usedBy, refusal] of additions) {
    if (usedBy.test(url) && reasons.some((reason) => refusal.test(reason)))
      throw new PlanbaseError('server-too-old', `${name} needs a Planbase server newer than 1.1.0.`, {
        status,
        problem,
      });
  }
  return response;
}
