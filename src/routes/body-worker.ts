/** The thread of a `BodyScreen`. It answers each question with a refusal, or with null for a valid body. */
import { parentPort } from 'node:worker_threads';
import { addRemedies } from '../handlers/search/remedies.ts';
import { respellBody } from '../handlers/search/spellings.ts';
import { judgeBody } from './body-verdict.ts';
import * as checks from './generated/validators.js';

export interface Question {
  readonly bytes: Uint8Array;
  readonly check: keyof typeof checks;
  readonly hint: string | undefined;
}

const byName = { ...checks };

parentPort?.on('message', ({ bytes, check, hint }: Question) => {
  // A referral to the other route would make this thread load the compiler, and with it Elasticsearch's client.
  const verdict = judgeBody(bytes, byName[check], hint, respellBody, addRemedies);
  parentPort?.postMessage('value' in verdict ? null : verdict);
});
