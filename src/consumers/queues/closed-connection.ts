import amqplib, { type Connection } from 'amqplib/callback_api';

type Done = (error: unknown, result?: Connection) => void;

/**
 * Rascal notices a closed connection one turn of the event loop late (seen: 21.0). If it opens a channel in that turn,
 * amqplib throws instead of calling back, and Rascal never opens a channel again, not even after reconnecting. This makes
 * amqplib call back with the error. Rascal does not reveal its connections, so it replaces the function that opens them.
 */
export function reportClosedConnections(): void {
  const { connect } = amqplib;
  Object.assign(amqplib, {
    connect(url: string, options: object, done: Done) {
      connect(url, options, (error, connection) => {
        if (!error) callBackWithErrors(connection);
        done(error, connection);
      });
    },
  });
}

function callBackWithErrors(connection: Connection): void {
  for (const method of ['createChannel', 'createConfirmChannel'] as const) {
    const create: (done: (error: unknown) => void) => void = connection[method].bind(connection);
    Object.assign(connection, {
      [method](done: (error: unknown) => void) {
        try {
          create(done);
        } catch (error) {
          done(error);
        }
      },
    });
  }
}
