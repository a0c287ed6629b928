import { expect } from 'bun:test';
import { runInProcess } from '../support/command-in-process.ts';
import { waitMs } from '../support/own-planbase.ts';
import { call, token, until } from '../support/planbase.ts';
import { Gate } from './gate.ts';
import { type ChangeSet, listWrites, type State, type Write } from './model.ts';
import { describePlan } from './plans.ts';
import { Random } from './random.ts';
import type { DamagedStore } from './store.ts';

/** One seed: an organization with an importer and a staff member, and all that is true of its plans. */
/** What the organizations of a run do. */
export interface Scenario {
  /** One that is listed twice is twice as likely. */
  readonly actions: readonly ((org: Org) => Promise<void>)[];
  /** Gives an organization its first plans. */
  importFirst(org: Org): Promise<void>;
  afterAction?(org: Org): Promise<void>;
  /** Resumes an interrupted import of another kind than JSON. */
  finishImport?(org: Org): Promise<void>;
}

export class Org implements AsyncDisposable {
  readonly store: DamagedStore;
  readonly seed: number;
  readonly scenario: Scenario;
  readonly name: string;
  readonly random: Random;
  readonly gate: Gate;
  readonly tokens = { importer: '', staff: '' };
  readonly log: string[] = [];
  readonly changeSets: ChangeSet[] = [];
  /** The imports that were interrupted, by kind. */
  readonly interrupted = new Map();
  /** The plans whose last write is a deletion, with the engines that may have lost it. */
  readonly deletions = new Map<string, Set<'redis' | 'history'>>();
  /** The market is not whole without these plans. */
  required = new Set<string>();
  state: State = new Map();
  /** The store's newest revision when `state` was read. */
  head = 0;
  /** What was true at the last backup. */
  backedUp;
  /** The writes that Redis has just lost, each with the versions that its plan has had since. */
  lostWrites = [];

  static async open(store: DamagedStore, seed: number, scenario: Scenario) {
    const org = new Org(store, seed, scenario);
    for (const subject of Object.keys(org.tokens))
      org.tokens[subject] = await token({ org: org.name, subject });
    return org;
  }

  constructor(store: DamagedStore, seed: number, scenario: Scenario) {
    this.store = store;
    this.scenario = scenario;
    this.seed = seed;
    this.name = `seed${seed}.example`;
    this.random = new Random(seed);
    this.gate = new Gate(store);
  }

  /** Calls the API as the staff member, until it is not busy. */
  async send(method: string, path: string, body?: unknown, more = {}): Promise<Response> {
    const headers = { authorization: `Bearer ${this.tokens.staff}`, 'cache-control': 'no-cache', ...more };
    let response: Response;
    await until(`${method} ${path} is answered`, waitMs, async () => {
      response = await call(method, path, { base: this.store.url, body, headers });
      return response.status !== 503 && response.status !== 429;
    });
    return response;
  }

  async mustSend(...request: Parameters<Org['send']>): Promise<Response> {
    const response = await this.send(...request);
    expect(response.ok, await response.clone().text()).toBe(true);
    return response;
  }

  /** Runs a command as the importer. */
  async run(command, ...args: string[]) {
    const ran = await runInProcess(command, [
      ...args,
      '--url',
      this.gate.url,
      '--token',
      this.tokens.importer,
    ]);
    const options = args.filter((each) => !each.startsWith(this.store.folder)).join(' ');
    this.log.push(`${command.name} ${options}: exit ${ran.code}`, ran.said.replaceAll(/^/gm, '  > '));
    return ran;
  }

  async readDeclaration() {
    const response = await this.send('GET', '/v1/markets/TX/2027?hasOptionalPlans=true');
    return response.ok ? await response.json() : {};
  }

  /** Reads the plans from Redis, and returns how they have changed. */
  async observe(): Promise<Write[]> {
    const response = await this.mustSend('GET', '/v1/exports?hasRevisions=true');
    const lines = (await response.text())
      .split('\n')
      .filter(Boolean)
      .map((line) => JSON.parse(line));
    const state = new Map(lines.map((line) => [line.plan.objectId, line]));
    const writes = listWrites(this.state, state, this.head);
    [this.state, this.head] = [state, Number(response.headers.get('change-token'))];
    for (const { id, before, after } of writes)
      this.log.push(`  ${id}: ${describePlan(before?.plan)} → ${describePlan(after?.plan)}`);
    for (const { id, versionsSince } of this.lostWrites) versionsSince.push(state.get(id)?.plan);
    return writes;
  }

  /** Adds what has changed to a change set. */
  async record(id: string) {
    const writes = await this.observe();
    const set = this.changeSets.find((each) => each.id === id) ?? {
      id,
      writes: [],
      undos: [],
    };
    if (set.writes.length === 0 && writes.length > 0) this.changeSets.push(set);
    set.writes.push(...writes);
    this.log.push(`  in ${id}`);
    for (const write of writes) {
      if (write.after === undefined) this.deletions.set(write.id, new Set());
      else this.deletions.delete(write.id);
      for (const job of this.interrupted.values())
        job.isDisturbed ||= write.after === undefined || id.startsWith('undo-');
    }
    return { set, writes };
  }

  [Symbol.asyncDispose]() {
    return this.gate.close();
  }
}
