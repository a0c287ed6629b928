import { existsSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join } from 'node:path';
import type { Environment } from '../../local/instance.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import type { Grant } from '../../src/lib/grant.ts';
import { withLock } from '../../src/lib/terminal/lock.ts';
import type { paths } from '../../src/routes/generated/types.ts';
import { replaceFile } from '../replace-file.ts';

export type Provider = paths['/v1/sign-in']['get']['responses'][200]['content']['application/json'];

export interface Login {
  /** As the person has approved it. The refresh token goes nowhere else, whatever the API says later. */
  readonly provider: Provider;
  readonly grant: Grant;
}

/** A person's sign-in to one API, which only they can read. */
export class LoginFile {
  readonly url: string;
  readonly #path: string;

  constructor(url: string, { XDG_CONFIG_HOME: chosen = '' }: Environment) {
    const folder = isAbsolute(chosen) ? chosen : join(homedir(), '.config');
    this.url = url.replace(/\/$/, '');
    this.#path = join(folder, 'planbase', 'logins', `${encodeURIComponent(this.url)}.json`);
  }

  exists(): boolean {
    return existsSync(this.#path);
  }

  /** Returns undefined if the file is missing or damaged. A new login mends both. */
  async read(): Promise<Login | undefined> {
    const login = await Bun.file(this.#path)
      .json()
      .catch(() => undefined);
    return login?.provider && login.grant ? login : undefined;
  }

  /** Replaces or removes the login. Commands take turns, because using a refresh token twice ends the sign-in. */
  async update<Next extends Login | undefined>(
    change: (last: Login | undefined) => Promise<Next>,
  ): Promise<Next> {
    const path = this.#path;
    await mkdir(dirname(path), { recursive: true, mode: 0o700 }).catch((cause) => {
      throw new ExplainedError(`Cannot create ${dirname(path)}. Set XDG_CONFIG_HOME to a folder of yours.`, {
        cause,
      });
    });
    return await withLock(`${path}.lock`, async () => {
      const last = await this.read();
      const next = await change(last);
      if (next === undefined) await rm(path, { force: true });
      else if (next !== last) {
        await writeFile(`${path}.new`, JSON.stringify(next), { mode: 0o600 });
        await replaceFile(`${path}.new`, path);
      }
      return next;
    });
  }
}
