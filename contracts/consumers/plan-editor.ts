import createClient from 'openapi-fetch';
import type { components, paths } from '../../src/routes/generated/types.ts';

type Write = components['schemas']['TransactionWrite'];

/** The new revision of each plan, or the plans that somebody else has changed. */
export type Saved =
  | { readonly changeSet: string; readonly revisions: ReadonlyMap<string, number> }
  | { readonly outdated: readonly string[] };

/** An example client: an editor that saves several plans together. */
export class PlanEditor {
  readonly #client: ReturnType<typeof createClient<paths>>;

  constructor(baseUrl: string, token: string) {
    this.#client = createClient<paths>({ baseUrl, headers: { authorization: `Bearer ${token}` } });
  }

  /** Stores all of the writes, or none. */
  async save(writes: Write[]): Promise<Saved> {
    const { data, error, response } = await this.#client.POST('/v1/transactions', { body: { writes } });
    if (response.status === 412) {
      const pointers = error?.errors?.map(({ pointer }) => pointer);
      const outdated = writes.filter((_, index) => pointers?.includes(`/writes/${index}/revision`));
      return { outdated: outdated.map(({ objectId }) => objectId) };
    }
    if (data === undefined) throw new Error(`a transaction was answered ${response.status}`);
    const revisions = new Map(data.items.map(({ objectId, revision }) => [objectId, revision]));
    return { changeSet: data.changeSet, revisions };
  }
}
