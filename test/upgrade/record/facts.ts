import { join } from 'node:path';
import { decodeJwt, importJWK, SignJWT } from 'jose';
import type { Send } from './change-sets.ts';
import { plan } from './plan.ts';

export const factsPlan = 'has-facts';
export const writerName = 'Ann Müller';

/** Adds a person's name to a token of a checkout's `./dev token`, which has no option for one. */
export async function withWriterName(token: string, checkout: string): Promise<string> {
  const key = await Bun.file(join(checkout, '.planbase/dev/secrets/signing-key.jwk.json')).json();
  return new SignJWT({ ...decodeJwt(token), name: writerName })
    .setProtectedHeader({ alg: key.alg, kid: key.kid })
    .sign(await importJWK(key));
}

/** Writes two linked revisions with marks and the writer's name, the second one by a transaction's `patch`. */
export async function writeFacts(send: Send, token: string): Promise<void> {
  const transact = async (write: object) => {
    const body = { writes: [{ objectId: factsPlan, ...write }] };
    const response = await send('POST', '/v1/transactions', body, { authorization: `Bearer ${token}` });
    return (await response.json()).items[0];
  };
  const { revision } = await transact({
    action: 'put',
    revision: 0,
    plan: plan(factsPlan),
    marks: ['clean'],
  });
  await transact({ action: 'patch', revision, patch: { planType: 'patched' }, marks: ['reviewed'] });
}
