import amqplib, { type Channel, type Connection } from 'amqplib/callback_api';

type Done = (error: unknown, result?: Connection) => void;

/**
 * amqplib throws instead of calling back when a connection or channel is closed (seen: 2.4), and Rascal does not expect
 * that (seen: 21.0). Rascal notices a closed connection one turn of the event loop late. If it opens a channel in that
 * turn, it never opens one again, not even after reconnecting. It also closes channels and requeues messages in timers,
 * where an exception would end the process. This function patches amqplib to call back with the error. It wraps
 * `amqplib.connect`, because Rascal does not expose its connections.
 */
export function reportClosedConnections(): void {
  const { connect } = amqplib;
  Object.assign(amqplib, {
    connect(url: string, options: object, done: Done) {
      connect(url, options, (error, connection) => {
        if (!error) protect(connection);
        done(error, connection);
      });
    },
  });
}

function protect(connection: Connection): void {
  callBackIfClosed(connection, 'close');
  for (const method of ['createChannel', 'createConfirmChannel'] as const) {
    callBackIfClosed(connection, method, (channel: Channel) => {
      // `ack` and `nack` have no callback, and need none: the broker redelivers the messages of a closed channel.
      for (const each of ['close', 'cancel', 'ack', 'nack'] as const) callBackIfClosed(channel, each);
    });
  }
}

/** Replaces a method by one that passes the error of a closed connection or channel to its callback, if it has one. */
function callBackIfClosed<Method extends string, Result>(
  target: Record<Method, (...args: never[]) => unknown>,
  method: Method,
  onResult?: (result: Result) => void,
): void {
  const original = target[method];
  target[method] = (...args: unknown[]) => {
    try {
      const result = Reflect.apply(original, target, args);
      onResult?.(result);
      return result;
    } catch (error) {
      if (!(error instanceof Error && error.name === 'IllegalOperationError')) throw error;
      const done = args.at(-1);
      if (typeof done !== 'function') return undefined;
      // Closing what is already closed counts as a success. The callback is deferred so that Rascal notices the lost
      // connection first. Otherwise, Rascal would look for a connection that it has dropped.
      return method === 'close' ? setImmediate(() => done(null)) : done(error);
    }
  };
}
