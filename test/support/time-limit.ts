/**
 * bunfig.toml preloads this, so that a plain `bun test` passes on a busy machine, where Bun's limit of five seconds
 * fails tests that are only slow. `./dev test` gives each suite a limit of its own instead.
 *
 * Bun 1.5 has no setting for the limit, and forgets `setDefaultTimeout` after each file (oven-sh/bun#7789). So a plugin
 * calls it again whenever Bun looks for the next test file.
 */
import { setDefaultTimeout } from 'bun:test';

if (process.env['PLANBASE_TEST_SUITE'] === undefined) {
  Bun.plugin({
    name: 'time-limit',
    setup({ onResolve }) {
      onResolve({ filter: /\.test\.ts$/ }, () => {
        setDefaultTimeout(240_000);
      });
    },
  });
}
