/** Signs the user in again in a second window, so that this page keeps its work. */

import { render } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { toReason } from '../../src/lib/error-reason.ts';
import { type Attempt, newAttempt, promptForAccount, toSignInUrl } from './provider.ts';

/** A provider's opener policy can cut the link between two windows, but not a channel. */
const channelPrefix = 'popup.';

/** In the popup, passes the provider's answer to the page that waits for it. Returns whether this is the popup. */
export function handOver(answer: URLSearchParams): boolean {
  const state = answer.get('state');
  if (!state?.startsWith(channelPrefix)) return false;
  new BroadcastChannel(state).postMessage(`${answer}`);
  history.replaceState(null, '', location.pathname);
  close();
  return true;
}

async function askInPopup(attempt: Attempt, prompt: string | null): Promise<URLSearchParams> {
  if (open(await toSignInUrl(attempt, prompt), 'sign-in', 'popup,width=520,height=720') === null)
    throw new Error('Allow pop-ups for this site, and try again.');
  const channel = new BroadcastChannel(attempt.state);
  const { data } = await new Promise<MessageEvent<string>>((resolve) => {
    channel.onmessage = resolve;
  });
  channel.close();
  return new URLSearchParams(data);
}

interface Offer {
  readonly scope: string;
  /** Rejects with the reason to try again. */
  readonly accept: (attempt: Attempt, answer: URLSearchParams) => Promise<void>;
}

/** Resolves when the user has signed in or declined. */
export async function offerPopup(offer: Offer): Promise<void> {
  const place = document.body.appendChild(document.createElement('div'));
  await new Promise<void>((resolve) => render(<Expired {...offer} onClose={() => resolve()} />, place));
  render(null, place);
  place.remove();
}

function Expired({ scope, accept, onClose }: Offer & { readonly onClose: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [failure, setFailure] = useState<string>();
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const signIn = async () => {
    const attempt = newAttempt(scope, channelPrefix);
    try {
      await accept(attempt, await askInPopup(attempt, failure === undefined ? null : promptForAccount));
      dialog.current?.close();
    } catch (error) {
      setFailure(toReason(error));
    }
  };
  return (
    <dialog ref={dialog} class="sheet card" lang="en" aria-labelledby="expired" onClose={onClose}>
      <div>
        <h2 id="expired">Your session has ended</h2>
        <p>Sign in again to continue. Your work stays on this page.</p>
        {failure !== undefined && (
          <p role="alert" class="note banner">
            {failure}
          </p>
        )}
      </div>
      <p class="row">
        <button type="button" class="go" onClick={signIn}>
          Sign in
        </button>
        <button type="button" onClick={() => dialog.current?.close()}>
          Not now
        </button>
      </p>
    </dialog>
  );
}
