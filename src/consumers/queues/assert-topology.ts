import { BrokerAsPromised } from 'rascal';
import { assertingConfig, type Missing, type RascalDeps } from './rascal-config.ts';

/** The timeouts are needed because a broker that is frozen, or has a memory or disk alarm, does not respond. */
const timeoutMs = 10_000;
const closeTimeoutMs = 1_000;

/**
 * Creates the missing parts of the RabbitMQ topology (the exchange and the queues), and all bindings, with Rascal.
 * Rascal asserts (declares) them only when it connects, so this function needs a connection of its own. If that fails,
 * Rascal leaves the connection open (seen: 21.0), and the signal closes it.
 */
export async function assertTopology(deps: RascalDeps, missing: Missing): Promise<void> {
  const closing = new AbortController();
  const timeout = Promise.withResolvers<never>();
  const timer = setTimeout(() => timeout.reject(new Error('RabbitMQ did not answer in time')), timeoutMs);
  try {
    await Promise.race([connectOnce(assertingConfig(deps, missing, closing.signal)), timeout.promise]);
  } finally {
    clearTimeout(timer);
    closing.abort();
  }
}

/** Connects and disconnects. A broker whose creation has failed must be shut down, too, because it keeps a timer. */
async function connectOnce(config: object): Promise<void> {
  let broker: BrokerAsPromised | undefined;
  try {
    broker = await BrokerAsPromised.create(config);
    broker.on('error', () => {});
  } catch (error) {
    // The error has the broker in a property whose name, a symbol, is in `error.broker`.
    const { broker: key } = error as { readonly broker?: symbol };
    if (key !== undefined) broker = (error as Record<symbol, BrokerAsPromised>)[key];
    throw error;
  } finally {
    if (broker !== undefined) await Promise.race([broker.shutdown(), Bun.sleep(closeTimeoutMs)]);
  }
}
