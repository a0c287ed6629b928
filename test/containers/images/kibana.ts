#!/usr/bin/env bun
/** A replacement for Kibana: only the two requests for data views, as Kibana's documentation describes them. */
const views = new Map<string, unknown>();

Bun.serve({
  port: 5601,
  routes: {
    '/api/data_views/data_view': {
      async POST(request) {
        const { headers } = request;
        const { data_view } = await request.json();
        const hasHeaders = headers.has('kbn-xsrf') && headers.get('content-type') === 'application/json';
        if (!hasHeaders || !data_view?.title || views.has(data_view.id))
          return new Response(null, { status: 400 });
        views.set(data_view.id, data_view);
        return Response.json({ data_view });
      },
    },
    '/api/data_views/data_view/:id': ({ params: { id } }) =>
      views.has(id) ? Response.json({ data_view: views.get(id) }) : new Response(null, { status: 404 }),
  },
});
process.on('SIGTERM', () => process.exit());
