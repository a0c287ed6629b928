import { hasRequestLine, parseConsole, toSearchBody } from '../../../src/lib/kibana-console.ts';
import { planSearchPath, toPlanSearch } from './routes.ts';

/**
 * Returns the search that a text means: plain JSON or, as in Kibana, the request at the cursor. Throws the
 * reason if that is no search. `routes.ts` describes the result.
 */
export function readSearch(text: string, cursor: number): string {
  if (!hasRequestLine(text)) {
    const [only, ...more] = parseConsole(`GET _search ${text}`);
    // The API says best what is wrong with JSON. Without a query, everything matches.
    return only === undefined || 'mistake' in only || more.length > 0 ? text : (only.body ?? '{}');
  }
  const requests = parseConsole(text);
  const begun = parseConsole(text.slice(0, `${text}\n`.indexOf('\n', cursor))).length;
  const request = requests[Math.max(begun - 1, 0)] ?? requests.at(-1);
  if (request === undefined || 'mistake' in request) throw new Error(request?.mistake);
  const { method, path, line } = request;
  const body = toSearchBody({
    ...request,
    path: path.replace(/^v1\/(?:search|elastic\/plans\/_search)\b/, '_search'),
  });
  if (body === undefined)
    throw new Error(
      `${method} ${path} (line ${line}) is not a search. Query runs only GET _search and POST ${planSearchPath}.`,
    );
  return `/${path}`.startsWith(planSearchPath) ? toPlanSearch(body) : body;
}
