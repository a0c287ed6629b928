import type { Random } from '../../../workshop/chaos/random.ts';

const bodies = [
  ['text/html', '<h1>Sorry</h1>'],
  ['text/plain', 'Back soon'],
  ['text/plain', ''],
  ['application/json', '{"message":"OK"}'],
  ['application/json', 'null'],
  ['application/problem+json', '{"type":"about:blank","errors":"none"}'],
  ['application/x-ndjson', '{"message":"OK"}\n'],
];

/** The client treats these in some special way. */
const statuses = [201, 204, 302, 304, 307, 401, 403, 404, 412, 429, 503];

/** Returns what a proxy may answer by itself, before or after it has passed a request on. */
export function proxyAnswers(random: Random) {
  const others = Array.from({ length: 4 }, () => random.integer(200, 599));
  return [
    ...bodies.map((body) => [200, ...body]),
    ...[...statuses, ...others].map((status) => [status, ...random.pick(bodies)]),
  ].flatMap(([status, type, body]) => {
    // nginx gives its static pages such a tag.
    const headers = { 'content-type': type, etag: '"65a1f3c2-1f1"' };
    return [false, true].map((isAfter) => ({ status, body, headers, isAfter }));
  });
}
