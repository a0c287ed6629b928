import { isProduction } from '../src/lib/terminal/program.ts';
import { toEndpoints } from './endpoints.ts';
import { chooseInstance, openInstance } from './instance.ts';

/**
 * Adds Planbase's addresses on this machine to `no_proxy`. Bun sends even requests for 127.0.0.1 to the proxy in the
 * environment, which cannot reach them.
 */
export function bypassProxy(env: Record<string, string | undefined>): void {
  if (!Object.keys(env).some((name) => /^(?:http|all)_proxy$/i.test(name))) return;
  const own = isProduction
    ? [URL.parse(toEndpoints(chooseInstance(env), env).apiUrl)?.host ?? '']
    : ['dev', 'test'].flatMap((name) =>
        Object.values(openInstance(name, env).ports).map((port) => `127.0.0.1:${port}`),
      );
  const local = own.filter((host) => host.startsWith('127.0.0.1:'));
  env['no_proxy'] = [env['no_proxy'] || env['NO_PROXY'], ...local].filter(Boolean).join();
}
