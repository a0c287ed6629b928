/** The least that a server can do: it answers every request with a plan from memory. */
import plan from '../../../examples/plan.json' with { type: 'json' };

const body = JSON.stringify(plan);

/** The same headers as in responses of the API. */
const headers = {
  'content-type': 'application/json',
  etag: '"1"',
  'cache-control': 'private, no-cache',
  'cache-status': 'planbase; hit',
  'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
  'x-content-type-options': 'nosniff',
};

Bun.serve({
  hostname: '127.0.0.1',
  port: Number(process.env['API_PORT']),
  development: false,
  fetch: () => new Response(body, { headers }),
});
