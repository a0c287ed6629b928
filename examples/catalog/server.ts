/** Serves the catalog page and its searches. The token never leaves this process. */
import { join } from 'node:path';
import { layout } from './catalog.ts';
import { requirePlanFields, requireSingleFields } from './layout.ts';
import { connectToPlanbase, type Planbase, RefusedSearchError } from './planbase.ts';
import { BadRequestError } from './requests.ts';
import { search, tryFields } from './search.ts';

const pageFolder = join(import.meta.dir, 'page');
const headers = {
  'content-security-policy': "default-src 'self'; img-src 'self' data:; base-uri 'none'; form-action 'self'",
  'x-content-type-options': 'nosniff',
};

const refuse = (status: number, message: string) => Response.json({ message }, { status, headers });

async function answerSearch(planbase: Planbase, request: Request): Promise<Response> {
  try {
    const body: unknown = await request.json().catch(() => undefined);
    return Response.json(await search(planbase, body), { headers });
  } catch (error) {
    if (error instanceof BadRequestError) return refuse(400, error.message);
    // The reason is not logged either, because it can quote what the customer typed.
    if (error instanceof RefusedSearchError) return refuse(400, 'Try fewer words or other filters.');
    console.error(`A search failed. ${error}`);
    return refuse(503, 'Try again in a moment.');
  }
}

async function start(): Promise<void> {
  requireSingleFields(layout);
  requirePlanFields(layout);
  const planbase = await connectToPlanbase();
  for (const warning of await tryFields(planbase)) console.warn(`Check catalog.ts: ${warning}`);
  const { outputs } = await Bun.build({
    entrypoints: [join(pageFolder, 'main.ts')],
    minify: true,
    define: { 'process.env.NODE_ENV': '"production"' },
  });
  const server = Bun.serve({
    hostname: process.env.CATALOG_HOST ?? '127.0.0.1',
    port: process.env.PORT ?? 8080,
    // In development, Bun shows errors and their source code to the browser.
    development: false,
    reusePort: false,
    maxRequestBodySize: 64 * 1024,
    routes: {
      '/': () => new Response(Bun.file(join(pageFolder, 'index.html')), { headers }),
      '/style.css': () => new Response(Bun.file(join(pageFolder, 'style.css')), { headers }),
      '/main.js': () => new Response(outputs[0], { headers }),
      '/layout.json': () => Response.json(layout, { headers }),
      '/search': { POST: (request) => answerSearch(planbase, request) },
    },
    fetch: () => refuse(404, 'There is no such page.'),
  });
  console.log(`The catalog is at ${server.url}`);
}

await start().catch((error) => {
  // A failed build lists its reasons in `errors`.
  console.error(`The catalog cannot start. ${error.message}`, ...(error.errors ?? []));
  process.exit(1);
});
