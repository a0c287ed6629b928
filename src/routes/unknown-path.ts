/**
 * Returns the `detail` of the 404 for a path that no route has. Released clients tell this 404 from that of a missing
 * plan by its first words, so those must stay.
 *
 * @param routes the paths that the server has, as Elysia writes them: `/v1/plans/:objectId`
 */
export function explainUnknownPath(path: string, routes: readonly string[]): string {
  return `There is no operation at this path. ${advise(path, routes)}`;
}

function advise(path: string, routes: readonly string[]): string {
  // Elasticsearch searches at /_search and at /INDEX/_search.
  if (/\/_search\/?$/.test(path)) return 'To search, send the query to POST /v1/search.';
  if (path.endsWith('/')) return 'Remove the trailing slash, or add the missing ID.';
  const segments = `/v1${path.replace(/^(\/v1(?=\/))+/, '')}`.split('/');
  const meant = routes.find((route) => matches(route, segments));
  if (meant === undefined) return 'If an ID in the path contains a slash, encode it as %2F.';
  const mistake = path.startsWith('/v1/') ? 'The path repeats /v1.' : 'The path lacks /v1.';
  return `${mistake} Use ${meant.replaceAll(/:(\w+)/g, '{$1}')}.`;
}

function matches(route: string, segments: readonly string[]): boolean {
  const expected = route.split('/');
  return (
    expected.length === segments.length &&
    expected.every((part, index) =>
      part.startsWith(':') ? segments[index] !== '' : part === segments[index],
    )
  );
}
