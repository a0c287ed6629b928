/** The worker thread of `BodyScreen`. It validates each body, and answers why it is refused, or null if it is valid. */
import { parentPort } from 'node:worker_threads';
import { addRemedies } from '../handlers/compiler/remedies.ts';
import { respellBody } from '../handlers/compiler/spellings.ts';
import { judgeBody } from './body-verdict.ts';
import * as checks from './generated/validators.js';

export interface Question {
  readonly bytes: Uint8Array;
  readonly check: keyof typeof checks;
  readonly hint: string | undefined;
}

const byName = { ...checks };

parentPort?.on('message', ({ bytes, check, hint }: Question) => {
  // This does not use `addRemediesAndReferral`, which can point a client to `/v1/elastic`. That would make this thread
  // load the search compiler, and with it Elasticsearch's client.
  const verdict = judgeBody(bytes, byName[check], hint, respellBody, addRemedies);
  parentPort?.postMessage('value' in verdict ? null : verdict);
});
