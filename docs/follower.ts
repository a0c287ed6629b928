/** Keeps a copy of all plans that its token may see: an export, and then every change after it. */
export class Follower {
  /** Bodies by objectId, byte for byte as stored. */
  readonly plans = new Map<string, string>();
  readonly #revisions = new Map<string, number>();
  readonly #url: string;
  readonly #token: string;
  /** Of an export that is not complete yet. */
  #mark: string | undefined;
  #next = '';

  constructor(url: string, token: string) {
    this.#url = url;
    this.#token = token;
  }

  /**
   * Reads all plans. Throws when the export breaks off; call it again, and it continues after the last mark that it
   * has met. Starts over after an export that was read to its end, or that the store no longer knows.
   */
  async begin(): Promise<void> {
    const from = this.#mark;
    const path = '/v1/exports?hasMarks=true&hasRevisions=true';
    const response =
      from === undefined ? await this.#get(path) : await this.#get(`${path}&from=${from}`, 400);
    if (!response.ok) {
      this.#mark = undefined;
      return this.begin();
    }
    if (from === undefined) this.#keepOnly(new Set());
    for await (const line of readLines(response)) {
      const { revision = 0, plan, token, complete, problem } = JSON.parse(line) as ExportLine;
      if (plan !== undefined) this.#set(plan.objectId, revision, line.slice(line.indexOf('{', 1), -1));
      else this.#mark = token;
      if (problem !== undefined) throw new Error(`the export broke off: ${problem.title}`);
      if (complete) {
        this.#mark = undefined;
        this.#next = `/v1/changes?since=${response.headers.get('change-token')}`;
        return;
      }
    }
    throw new Error('the export broke off');
  }

  /** Applies all changes up to now. Compares with the manifest when the feed no longer has its position (410). */
  async catchUp(): Promise<void> {
    for (;;) {
      const response = await this.#get(this.#next, 410);
      if (response.status === 410) {
        await this.#reconcile();
        continue;
      }
      // Changes, by the contract.
      const { items } = (await response.json()) as { items: (Entry & { plan: unknown })[] };
      for (const { objectId, revision, plan } of items) {
        // Stored bodies are canonical JSON, which is what JSON.stringify makes of them.
        if (plan === null) this.#delete(objectId);
        else this.#set(objectId, revision, JSON.stringify(plan));
      }
      const next = readNext(response) ?? this.#next;
      // A page may be empty where all changes belong to others: the end is where the next page is this one.
      const atEnd = items.length === 0 && readSince(next) === readSince(this.#next);
      this.#next = next;
      if (atEnd) return;
    }
  }

  /** Fetches only the plans that differ from the manifest, and drops those that it lacks. */
  async #reconcile(): Promise<void> {
    const listed = new Set<string>();
    let since: string | null | undefined;
    for (let path: string | undefined = '/v1/manifest'; path !== undefined; ) {
      const response = await this.#get(path, 404);
      // Up to 1.0.0, the API has no manifest.
      if (!response.ok) return this.begin();
      since ??= response.headers.get('change-token');
      for (const { objectId, revision } of ((await response.json()) as { items: Entry[] }).items) {
        listed.add(objectId);
        if (this.#revisions.get(objectId) !== revision) await this.#fetchPlan(objectId);
      }
      path = readNext(response);
    }
    this.#keepOnly(listed);
    this.#next = `/v1/changes?since=${since}`;
  }

  async #fetchPlan(objectId: string): Promise<void> {
    const response = await this.#get(`/v1/plans/${encodeURIComponent(objectId)}`, 404);
    const revision = Number(response.headers.get('etag')?.replaceAll(/\D/g, ''));
    if (response.ok) this.#set(objectId, revision, await response.text());
    else this.#delete(objectId);
  }

  #set(objectId: string, revision: number, body: string): void {
    this.plans.set(objectId, body);
    this.#revisions.set(objectId, revision);
  }

  #delete(objectId: string): void {
    this.plans.delete(objectId);
    this.#revisions.delete(objectId);
  }

  #keepOnly(objectIds: ReadonlySet<string>): void {
    for (const objectId of this.plans.keys()) if (!objectIds.has(objectId)) this.#delete(objectId);
  }

  /** Throws for an error status, unless it is `expected`. */
  async #get(path: string, expected?: number): Promise<Response> {
    const headers = {
      authorization: `Bearer ${this.#token}`,
      accept: 'application/json, application/x-ndjson',
      // A cached plan could be older than the manifest says.
      'cache-control': 'no-cache',
    };
    const response = await fetch(new URL(path, this.#url), { headers });
    if (!response.ok && response.status !== expected) throw new Error(`${path} answered ${response.status}`);
    return response;
  }
}

interface Entry {
  readonly objectId: string;
  readonly revision: number;
}

/** A plan with its revision, or a mark, by the contract. */
interface ExportLine {
  readonly revision?: number;
  readonly plan?: { readonly objectId: string };
  readonly token?: string;
  readonly complete?: true;
  readonly problem?: { readonly title: string };
}

/** The lines of an answer as they come; one without an end is left out. */
async function* readLines(response: Response): AsyncGenerator<string, void, undefined> {
  let rest = '';
  const decoder = new TextDecoder();
  for await (const chunk of response.body ?? []) {
    const lines = (rest + decoder.decode(chunk, { stream: true })).split('\n');
    rest = lines.pop() ?? '';
    yield* lines;
  }
}

function readNext(response: Response): string | undefined {
  return /<([^>]+)>; *rel="?next"?/.exec(response.headers.get('link') ?? '')?.[1];
}

function readSince(path: string): string | null {
  return new URLSearchParams(path.slice(path.indexOf('?'))).get('since');
}
