/** The worker asks the page for each token, because only the page can renew one or ask the user. */

import type { GetToken } from '../../../packages/planbase-client/tokens.ts';

export const askPage: GetToken = (refused) =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => {
      port1.close();
      resolve(data.token);
    };
    postMessage({ refused }, { transfer: [port2] });
  });

/** Call it before adding other listeners, which then do not see these questions. */
export function answerWorker(worker: Worker, getToken: GetToken): Worker {
  worker.addEventListener('message', async (event) => {
    const [port] = event.ports;
    if (port === undefined) return;
    event.stopImmediatePropagation();
    port.postMessage({ token: await getToken(event.data.refused).catch(() => undefined) });
  });
  return worker;
}
