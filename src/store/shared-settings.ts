import { storeFormat } from '../format.ts';
import { toReason } from '../lib/error-reason.ts';
import type { Store } from './connection.ts';
import { lackedReplica, mapRedisErrors } from './errors.ts';
import { setNotes } from './indexing/notes.ts';
import { readFormat } from './upgrade.ts';

/** Settings that all processes of a store must share, by the names of their environment variables. */
type SharedSettings = Readonly<Record<string, string>>;

const formatPollMs = 500;

/**
 * Stores the settings of this role, now and after each reconnect, and logs differences from other roles. Call it once
 * for each process.
 */
export function watchSharedSettings(store: Store, role: string, settings: SharedSettings): void {
  const shareOnceWritable = async () => {
    // A store takes no notes until it is converted or restored. This loop ends with the connection.
    while ((await readFormat(store)) < storeFormat) await Bun.sleep(formatPollMs);
    await shareSettings(store, role, settings);
  };
  const share = () => {
    shareOnceWritable().catch((error: unknown) => {
      // A new group takes no write until a replica follows.
      if (error instanceof Error && lackedReplica(error.cause)) return void setTimeout(share, 1_000).unref();
      const reason = toReason(error);
      store.logger.warn({ reason }, 'settings of other roles not read');
    });
  };
  store.redis.on('ready', share);
  if (store.redis.status === 'ready') share();
}

/** Stores the settings of a role, and logs differences from other roles. */
export async function shareSettings(store: Store, role: string, settings: SharedSettings): Promise<void> {
  await setNotes(store, 'settings', { [role]: JSON.stringify(settings) });
  for (const warning of await settingWarnings(store))
    store.logger.warn({ warning }, 'roles have different settings');
}

/** Returns a sentence for each setting that differs between roles. Throws `Failure('unavailable')`. */
export async function settingWarnings({ redis, names }: Store): Promise<string[]> {
  const noted = await mapRedisErrors(redis.hgetall(names.key('settings')));
  const byName = new Map<string, Map<string, string[]>>();
  for (const [role, text] of Object.entries(noted).sort()) {
    // The cast is safe, because only `shareSettings` writes this JSON.
    for (const [name, value] of Object.entries(JSON.parse(text) as SharedSettings)) {
      const values = byName.get(name) ?? new Map<string, string[]>();
      byName.set(name, values.set(value, [...(values.get(value) ?? []), role]));
    }
  }
  return [...byName]
    .filter(([, values]) => values.size > 1)
    .map(([name, values]) => {
      const each = [...values].map(([value, roles]) => `${value} (${roles.join(', ')})`);
      return `${name} differs: ${each.join(', ')}. Give all processes the same value and restart them.`;
    });
}
