import { isFileSetting, withFiles } from './config/files.ts';
import { findSettingsWithoutQuotes } from './config/quote-settings.ts';
import { findConflicts, findDangers, minBodiesBytes } from './config/rules.ts';
import { withoutServiceLinks } from './config/service-links.ts';
import type { Setting } from './config/setting.ts';
import { type Config, settings } from './config/settings.ts';

export type { Config };

const names = new Set(Object.values(settings).map(({ name }) => name));

/** Environment variables. An empty one counts as not set. */
export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * `MARKET_BYTES` is the size of the cache of plans' rates. If the process has less memory than this, its default is
 * halved, because evicting rates is better than being killed for lack of memory.
 */
const memoryForMarketsBytes = 1_536 * 1_048_576;

/**
 * Reads the settings from the environment, and from files that it names. Throws one error that lists all mistakes.
 *
 * @param unused required settings that the caller does not read, so that they may be missing
 * @param memoryBytes the memory limit of the process, or else its machine's memory
 */
export function readConfig(
  variables: Environment,
  unused: readonly (keyof Config)[] = [],
  memoryBytes = process.constrainedMemory(),
): Config {
  const mistakes: string[] = [];
  const given = withFiles(withoutServiceLinks(variables), names, mistakes);
  // With Sentinels, `REDIS_URL` is optional. A placeholder will do, because they supply the primary's address.
  const env = isSet(given, 'REDIS_SENTINELS')
    ? { ...given, REDIS_URL: given['REDIS_URL'] || 'redis://redis' }
    : given;
  const entries = Object.entries(settings).map(([key, each]) => {
    const isRequired = each.isRequired && !unused.some((name) => name === key);
    return [key, read({ ...each, isRequired }, env, mistakes)];
  });
  // Without mistakes, each value has the type of its setting.
  const values = Object.fromEntries(entries) as Config;
  // The defaults are raised if bodies of the maximum size would not fit.
  const raiseDefault = (value: number, name: string) =>
    isSet(env, name) ? value : Math.max(value, minBodiesBytes(values));
  const isSmall = !isSet(env, settings.marketBytes.name) && memoryBytes < memoryForMarketsBytes;
  const config: Config = {
    ...values,
    bodiesBytes: raiseDefault(values.bodiesBytes, settings.bodiesBytes.name),
    orgBodiesBytes: raiseDefault(values.orgBodiesBytes, settings.orgBodiesBytes.name),
    marketBytes: isSmall ? values.marketBytes / 2 : values.marketBytes,
  };
  if (mistakes.length === 0) mistakes.push(...findConflicts(config));
  mistakes.push(...findSettingsWithoutQuotes(env));
  if (mistakes.length > 0) throw new Error(`Some settings are invalid:\n  ${mistakes.join('\n  ')}`);
  return config;
}

/** Returns warnings about dangerous settings, and about unknown variables that look like settings. */
export function listWarnings(config: Config, env: Environment): string[] {
  return [
    ...findDangers(config),
    ...unknownNames(withoutServiceLinks(env)).map((name) => `${name} is not a known setting and is ignored.`),
  ];
}

function read(
  { name, field, fallback, isRequired }: Setting<unknown>,
  env: Environment,
  mistakes: string[],
): unknown {
  const text = isSet(env, name) ? env[name]?.trim() : fallback;
  if (text === undefined) {
    if (isRequired) mistakes.push(`${name} is missing`);
    return undefined;
  }
  const value = field.parse(text);
  if (value !== undefined) return value;
  // The value is not shown, because it may contain a password.
  const found = field.listMistakes?.(text) ?? [`must be ${field.allowed}`];
  mistakes.push(...found.map((mistake) => `${name} ${mistake}`));
  return undefined;
}

function isSet(env: Environment, name: string): boolean {
  return (env[name] ?? '').trim() !== '';
}

/** First words of variables that other programs use, too. */
const commonWords = new Set(['NODE', 'LOG', 'OTEL', 'REQUESTS', 'PUBLIC', 'TRUSTED']);
const settingWords = new Set(
  [...names].map((name) => name.split('_', 1)[0] ?? '').filter((word) => !commonWords.has(word)),
);
/** Variables of `./dev`, of clients and of `compose/.env` that begin with the same words as settings. */
const foreignNames = new Set([
  ...['API_URL', 'RABBITMQ_MANAGEMENT_URL', 'AUTH_CLIENT_ID', 'AUTH_CLIENT_SECRET', 'AUTH_TOKEN_COMMAND'],
  ...['API_ADDRESS', 'RABBITMQ_VERSION', 'REDIS_MEMORY', 'REDIS_VERSION'],
]);

function unknownNames(env: Environment): string[] {
  return Object.keys(env)
    .filter(
      (name) => settingWords.has(name.split('_', 1)[0] ?? '') && !names.has(name) && !foreignNames.has(name),
    )
    .filter((name) => !isFileSetting(name, names) && !isFileSetting(name, foreignNames))
    .sort();
}

/** Returns the settings that all processes of a store must share, as text, by the names of their variables. */
export function sharedSettings({ streamBytes, retryDelaysMs }: Config): Readonly<Record<string, string>> {
  return { STREAM_BYTES: `${streamBytes}`, RETRY_DELAYS_MS: retryDelaysMs.join(',') };
}
