/**
 * A socket error does not say whether Redis or RabbitMQ was at the other end. So when the relay between them pauses, it
 * begins the reason with that engine's name. The web app's Pipeline view reads the name from there.
 */
import { toReason } from './error-reason.ts';

const engines = ['Redis', 'RabbitMQ'] as const;
type Engine = (typeof engines)[number];

/** Returns the engine with whose name a reason begins. */
export const findEngine = (reason: string): Engine | undefined =>
  engines.find((engine) => reason.startsWith(engine));

/** Begins an error's message with the name of this engine, unless a step closer to the failure has already named one. */
export function toEngineReason(engine: Engine, error: unknown): string {
  const reason = toReason(error);
  return findEngine(reason) === undefined ? `${engine}: ${reason}` : reason;
}

/** Returns a handler for a promise's `catch`, which throws the error again with the engine's name. */
export const blame =
  (engine: Engine) =>
  (error: unknown): never => {
    throw new Error(toEngineReason(engine, error), { cause: error });
  };
