import { atEnd } from '../support/at-end.ts';

const pactPath = '/pacts/provider/planbase/consumer/portal/version/1';
export const brokerToken = 'broker-secret';

/** A stand-in for a Pact Broker with at most one pact. It has the links that a provider's verification follows. */
export function startBroker(pact: object | undefined, { acceptsResults = true } = {}) {
  const received = { selections: [] as unknown[], results: [] as unknown[], branches: [] as string[] };
  const link = (path: string) => ({ href: `${server.url.origin}${path}`, templated: path.includes('{') });
  const hal = (body: object) => Response.json(body, { headers: { 'content-type': 'application/hal+json' } });

  async function answer(request: Request): Promise<Response> {
    if (request.headers.get('authorization') !== `Bearer ${brokerToken}`)
      return new Response(null, { status: 401 });
    const { pathname } = new URL(request.url);
    switch (`${request.method} ${pathname}`) {
      case 'GET /':
        return hal({
          _links: { 'pb:provider-pacts-for-verification': link('/for-verification/{provider}') },
        });
      case 'GET /for-verification/planbase':
        return hal({ _links: { self: link(pathname) } });
      case 'POST /for-verification/planbase': {
        received.selections.push(await request.json());
        const listed = {
          shortDescription: 'latest',
          _links: { self: { ...link(pactPath), name: 'portal' } },
        };
        return hal({
          _embedded: { pacts: pact === undefined ? [] : [listed] },
          _links: { self: link(pathname) },
        });
      }
      case `GET ${pactPath}`: {
        const _links = {
          'pb:publish-verification-results': link('/results'),
          'pb:provider': link('/planbase'),
        };
        return hal({ ...pact, _links });
      }
      case 'GET /planbase':
        return hal({ _links: { 'pb:branch-version': link('/branches/{branch}/{version}') } });
      case 'POST /results':
        if (!acceptsResults) return new Response(null, { status: 403 });
        received.results.push(await request.json());
        return hal({});
      default:
        if (request.method !== 'PUT') return new Response(null, { status: 404 });
        received.branches.push(pathname);
        return hal({});
    }
  }

  const server = Bun.serve({ hostname: '127.0.0.1', port: 0, fetch: answer });
  atEnd(() => server.stop(true));
  return { url: server.url.origin, pactUrl: link(pactPath).href, received };
}
