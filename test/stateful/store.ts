import { expect } from 'bun:test';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readHead } from '../../src/store/feed/exports.ts';
import { forgetRemoved, trim } from '../../src/store/indexing/changes.ts';
import { runInProcess } from '../support/command-in-process.ts';
import { waitMs } from '../support/own-planbase.ts';
import { readPipeline } from '../support/pipeline.ts';
import { call, until } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import type { OwnRole } from '../support/role.ts';
import { openStack, type Stack } from '../support/stack.ts';

const settings = {
  SHUTDOWN_GRACE_MS: '0',
  SWEEP_EVERY_MS: '200',
  RETRY_DELAYS_MS: 'none',
  COMMIT_DEADLINE_MS: '30000',
};

/** A separate Planbase, which may lose data. */
export class DamagedStore implements AsyncDisposable {
  readonly stack: Stack;
  readonly folder = mkdtempSync(join(tmpdir(), 'planbase-stateful-'));
  backupFolder = join(this.folder, 'backup');
  /** An engine may lack any revision up to this one. */
  damagedUpTo = -1;
  /** Whether Redis has started over without a backup. */
  isReborn = false;
  /** Whether a restore may have lost writes that the operator has neither recovered nor accepted. */
  hasOpenLosses = false;
  #roles: OwnRole[] = [];

  static async open() {
    return new DamagedStore(await openStack(settings));
  }

  constructor(stack: Stack) {
    this.stack = stack;
  }

  get url(): string {
    return this.#roles[0].url;
  }

  async start(more = {}) {
    const roles = ['api', 'relay', 'search-consumer', 'history-consumer'] as const;
    this.#roles = await Promise.all(roles.map((role) => this.stack.start(role, more)));
  }

  async stop() {
    await this.settle();
    await Promise.all(this.#roles.map((role) => role.stop()));
  }

  run(command, ...args: string[]) {
    return runInProcess(command, args, { ...process.env, ...this.stack.settings });
  }

  async mustRun(command, ...args: string[]) {
    const { code, said } = await this.run(command, ...args);
    expect(code, said).toBe(0);
  }

  settle() {
    return until('nothing is pending', waitMs, async () => {
      const { relay, search, history } = await readPipeline(this.url);
      return relay.waiting + search.pending + history.pending === 0;
    });
  }

  /** Writes for another organization. Returns a revision that is newer than all others, even lost ones. */
  async tick(): Promise<number> {
    expect((await call('POST', '/v1/plans', { base: this.url, body: planNumber(unique()) })).status).toBe(
      201,
    );
    return Number(await readHead(this.stack.redis.store));
  }

  /** Does what an hour does: changes leave the stream, and Redis forgets deleted plans. */
  async age() {
    const { store } = this.stack.redis;
    await this.tick();
    await this.settle();
    await until('the stream is trimmed', waitMs, async () => {
      await trim(store, 0);
      return (await store.redis.xlen(store.names.changes)) <= 1;
    });
    await forgetRemoved(store, 1_000, 0);
  }

  async [Symbol.asyncDispose]() {
    await this.stack.stop();
    rmSync(this.folder, { recursive: true });
  }
}
