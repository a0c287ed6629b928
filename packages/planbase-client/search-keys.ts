import type { Http, Schemas } from './contract.ts';
import { take } from './error.ts';
import { pickOptions } from './options.ts';
import type { Settings } from './transport.ts';

/** Manages the keys with which a browser or a partner searches some plans and fields. */
export class SearchKeys {
  readonly #http: Http;

  constructor(http: Http) {
    this.#http = http;
  }

  /** Returns all of the organization's keys, oldest first, without their secrets. */
  async list(settings?: Settings): Promise<Schemas['SearchKey'][]> {
    return [...(await take(this.#http.GET('/v1/search-keys', { ...pickOptions(settings) }))).items];
  }

  /** Reports what a key would show, and creates nothing. */
  preview(key: Schemas['SearchKeyRequest'], settings?: Settings): Promise<Schemas['SearchKeyPreview']> {
    const params = { query: { isDryRun: true } };
    return take(this.#http.POST('/v1/search-keys', { ...pickOptions(settings), params, body: key }));
  }

  /** Only this result has the key's secret. */
  async create(key: Schemas['SearchKeyRequest'], settings?: Settings): Promise<Schemas['CreatedSearchKey']> {
    const created = await take(this.#http.POST('/v1/search-keys', { ...pickOptions(settings), body: key }));
    // The cast is safe, because only a dry run has another result.
    return created as Schemas['CreatedSearchKey'];
  }

  /** Throws `not-found` if there is no such key. */
  async revoke(keyId: string, settings?: Settings): Promise<void> {
    const init = { ...pickOptions(settings), params: { path: { keyId } } };
    await take(this.#http.DELETE('/v1/search-keys/{keyId}', init));
  }

  /** Makes a suspended key work again. Throws `not-found` if there is no such key. */
  async resume(keyId: string, settings?: Settings): Promise<void> {
    const init = { ...pickOptions(settings), params: { path: { keyId } } };
    await take(this.#http.DELETE('/v1/search-keys/{keyId}/suspension', init));
  }
}
