import { expect, test } from 'bun:test';
import { atEnd } from '../support/at-end.ts';
import { send } from '../support/indices.ts';
import { waitMs } from '../support/own-planbase.ts';
import { readPipeline } from '../support/pipeline.ts';
import { elasticsearch, until } from '../support/planbase.ts';
import { freePort } from '../support/redis.ts';
import { startApi } from '../support/role.ts';

test(
  'the pipeline status has each node, also one that is down or never answers',
  async () => {
    const mute = Bun.listen({ hostname: '127.0.0.1', port: 0, socket: { data() {} } });
    atEnd(() => mute.stop(true));
    const [closed, frozen] = [`127.0.0.1:${freePort()}`, `127.0.0.1:${mute.port}`];
    const { url } = await startApi({
      ELASTICSEARCH_URLS: `${elasticsearch},http://user:secret@${closed},http://${frozen}`,
    });
    let found = await readPipeline(url);
    // On a busy machine, a node can take too long.
    await until('the first node has answered', waitMs, async () => {
      found = await readPipeline(url);
      return found.elasticsearch?.nodes[0]?.isUp === true && found.elasticsearch.health !== undefined;
    });
    expect(found.elasticsearch).toEqual({
      nodes: [
        { address: new URL(elasticsearch).host, name: (await send('GET', '/')).name, isUp: true },
        { address: closed, isUp: false, reason: expect.stringContaining('connect') },
        { address: frozen, isUp: false, reason: 'Request timed out' },
      ],
      health: expect.stringMatching(/green|yellow/),
    });
    expect(JSON.stringify(found)).not.toContain('secret');
  },
  2 * waitMs,
);
