/** Who is signed in. Tokens stay in the storage of each tab. Shoppers never load `sign-in/`, which obtains them. */

import type { Me } from './me.ts';
import { listShownNames } from './signed-in-tabs.ts';
import { hasInsurance, site } from './site.ts';
import type { Visitor } from './views.ts';

/** Whether the operator lets anybody read plans. */
const isPublic = document.body.dataset['publicOrg'] !== undefined;

/** Whether the page is in a folder of static files, where nobody signs in. */
export const isPublished = document.body.dataset['published'] !== undefined;

/** A site that frames the page could trick a user into clicks, so nobody is ever signed in there. */
export const isFramed = self !== top;

export const readToken = (): string | null =>
  isPublished || isFramed ? null : sessionStorage.getItem('token');

/** For `maySee`. */
export const readVisitor = (): Visitor => ({
  isPublished,
  isPublic,
  isSignedIn: readToken() !== null,
  isShoppersOnly: site.shoppersOnly === true,
  hasInsurance,
});

let account: typeof import('./sign-in/account.ts') | undefined;

async function loadAccount() {
  account ??= await import('./sign-in/account.ts');
  return account;
}

/** What the API said about the user when the page opened. */
export const readMe = (): Me => account?.me ?? {};

/** Returns the name under which the browser stores something for whoever is signed in, or for anyone if nobody is. */
export function toAccountStorageName(name: string): string {
  const { org = '', subject } = readMe();
  return subject === undefined ? name : `${name} ${JSON.stringify([org, subject])}`;
}

/** Whether the user may have a scope. It is unknown while the API has not said who is signed in. */
export const mayHave = (name: string): boolean =>
  readToken() !== null && (readMe().scopes?.includes(name) ?? true);

/**
 * Returns the token for a request, which may take a renewal or a new sign-in.
 *
 * @param refused the token that the API has answered with 401. It comes back if there is no other.
 */
export const getToken = async (refused?: string): Promise<string | undefined> =>
  readToken() === null ? undefined : (await loadAccount()).getToken(refused);

/** Like `fetch`, with the user's token if there is one. */
export const fetchAsUser = async (request: Request): Promise<Response> =>
  readToken() === null ? fetch(request) : (await loadAccount()).fetchWithToken(request);

/** Sends the user to the identity provider. */
export const signIn = async (): Promise<void> => (await loadAccount()).signIn(false);

export const signInAsOperator = async (): Promise<void> => (await loadAccount()).signIn(true);

export const signOut = (): void => void loadAccount().then((loaded) => loaded.signOut());

/**
 * Takes the provider's answer if it has just sent the user back, or else the sign-in of this tab or another open one.
 * Then asks the API who is signed in.
 */
export async function finishSignIn(): Promise<void> {
  if (isPublished || isFramed) return;
  const isAnswer = /[?#&](code|id_token|error)=/.test(location.href);
  if (isAnswer || readToken() !== null || (await listShownNames()).length > 0)
    await (await loadAccount()).open(isAnswer);
}
