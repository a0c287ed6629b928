import { countTypos } from '../lib/count-typos.ts';
import { elasticBase, isElasticPath, readPath } from './elastic.ts';

/**
 * Returns the `detail` of the 404 for a path that no route has. Never reword "There is no operation at this path":
 * `planbase-client` and the command read it to tell this 404 from that of a missing plan.
 *
 * @param routes the paths that the server has, as Elysia writes them: `/v1/plans/:objectId`
 */
export function explainUnknownPath(path: string, routes: readonly string[]): string {
  return `There is no operation at this path. ${adviseOnElastic(path) ?? advise(path, routes)}`;
}

/** Returns the `detail` of the 405 for a method that a path does not have. */
export function explainUnknownMethod(url: string, allow: string): string {
  const advice = adviseOnElastic(readPath(url));
  return advice === undefined ? `Use one of ${allow}.` : `Use one of ${allow}. ${advice}`;
}

/** Returns the advice for a request that was meant for Elasticsearch; undefined for any other. */
function adviseOnElastic(path: string): string | undefined {
  if (isElasticPath(path) && /\/_(mappings?|field_caps)(\/|$)/.test(path))
    return `Mappings are not supported. To list the fields and their types, use GET ${elasticBase}/plans/_field_caps.`;
  if (isElasticPath(path)) {
    if (/\/(template|_scripts)(\/|$)/.test(path))
      return `Templates and scripts are not supported. Build the search in your program, and send it to POST ${elasticBase}/plans/_search.`;
    return (
      `${elasticBase} has one read-only index, plans, with POST /plans/_search, /plans/_count, /plans/_mget, /plans/_pit, /_msearch, ` +
      'and /_search/scroll, and GET /plans/_doc/ID and /plans/_field_caps. Write and delete plans at /v1/plans.'
    );
  }
  // Elasticsearch has each of these with and without an index before it.
  const [, endpoint] = /\/(_search|_count|_msearch)\/?$/.exec(path) ?? [];
  return endpoint && `To search, send the query to POST ${elasticBase}/plans/${endpoint}.`;
}

function advise(path: string, routes: readonly string[]): string {
  const segments = `/v1${path.replace(/^(\/v1(?=\/))+/, '').replace(/\/$/, '')}`.split('/');
  const exact = routes.find((route) => matches(route, segments, (given, expected) => given === expected));
  const similar = exact === undefined ? findSimilar(path, routes) : undefined;
  if (similar !== undefined) return `Did you mean ${toTemplate(similar)}?`;
  if (path.endsWith('/')) return 'Remove the trailing slash, or add the missing ID.';
  if (exact === undefined) return 'If an ID in the path contains a slash, encode it as %2F.';
  const mistake = path.startsWith('/v1/') ? 'The path repeats /v1.' : 'The path lacks /v1.';
  return `${mistake} Use ${toTemplate(exact)}.`;
}

/** Finds the route for a path with misspelled names, and with any usual prefix, such as `/api` or `/v2`. */
function findSimilar(path: string, routes: readonly string[]): string | undefined {
  const rest = path
    .toLowerCase()
    .replace(/^(\/api(?=\/))?(\/v\d(?=\/))?/, '')
    .replace(/\/$/, '');
  const segments = `/v1${rest}`.split('/');
  return routes.find((route) => matches(route, segments, isSimilar));
}

/** Whether two names differ only as a singular and a plural do, or by one typo. */
function isSimilar(given: string, expected: string): boolean {
  if (given === `${expected}es` || given === expected.replace(/ies$/, 'y')) return true;
  // `countTypos` also accepts a mere beginning, so each name is compared with the other.
  return countTypos(given, expected, 1) <= 1 && countTypos(expected, given, 1) <= 1;
}

function matches(
  route: string,
  segments: readonly string[],
  isSameName: (given: string, expected: string) => boolean,
): boolean {
  const expected = route.split('/');
  return (
    expected.length === segments.length &&
    expected.every((part, index) => {
      const given = segments[index] ?? '';
      return part.startsWith(':') ? given !== '' : isSameName(given, part);
    })
  );
}

const toTemplate = (route: string): string => route.replaceAll(/:(\w+)/g, '{$1}');
