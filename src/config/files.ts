import { readFileSync } from 'node:fs';

/** The suffix of variables that name a file with the value, such as a secret of a container. */
const suffix = '_FILE';

/**
 * Returns the environment with values from files: `REDIS_URL_FILE=/run/secrets/redis_url` sets `REDIS_URL` to the text
 * of that file, without surrounding white space.
 *
 * @param names the names of all settings
 * @param mistakes receives a line for each file that cannot be read, and for each setting that is given both ways
 */
export function withFiles(
  env: Readonly<Record<string, string | undefined>>,
  names: ReadonlySet<string>,
  mistakes: string[],
): Readonly<Record<string, string | undefined>> {
  const given = [...names].filter((name) => (env[name + suffix] ?? '').trim() !== '');
  const values: Record<string, string> = {};
  for (const name of given) {
    if ((env[name] ?? '').trim() !== '')
      mistakes.push(`${name} and ${name}${suffix} are both set; set only one`);
    try {
      values[name] = readFileSync(env[name + suffix]?.trim() ?? '', 'utf8').trim();
    } catch (error) {
      const code = error instanceof Error && 'code' in error ? error.code : error;
      mistakes.push(`${name}${suffix} names a file that cannot be read: ${code}`);
    }
  }
  return { ...env, ...values };
}

/** Returns whether a variable names the file of a setting. */
export function isFileSetting(variable: string, names: ReadonlySet<string>): boolean {
  return variable.endsWith(suffix) && names.has(variable.slice(0, -suffix.length));
}
