import type { Blocking } from './connection.ts';

const repeatEveryMs = 10_000;

/**
 * Subscribes whenever a connection is ready, and again every ten seconds until it ends. That has two reasons. Redis
 * leaves the connection open when it refuses a channel, so nothing else would notice that an operator has allowed it.
 * And a connection notices a dead server, and moves on to its successor, only while it waits for an answer.
 *
 * @param receiving a new connection that is dedicated to this subscription
 * @param onAnswer gets the error of each attempt, or undefined if it has succeeded
 */
export function keepSubscribed(
  receiving: Blocking,
  channel: string,
  onAnswer: (error: Error | undefined) => void,
): void {
  const subscribe = () => receiving.subscribe(channel).then(() => onAnswer(undefined), onAnswer);
  receiving.on('ready', () => {
    void subscribe();
    const repeats = setInterval(subscribe, repeatEveryMs).unref();
    receiving.once('close', () => clearInterval(repeats));
  });
}
