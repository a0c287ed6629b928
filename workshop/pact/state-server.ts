import type { Api } from '../../local/api.ts';
import { toReason } from '../../src/lib/error-reason.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { messageStates } from './messages.ts';
import { emptyOrganization } from './organization.ts';
import { type Parameters, states, type Values } from './states.ts';

/** What Pact's verifier sends before and after an interaction, once for each state. Without any, `state` is empty. */
interface StateChange {
  readonly action: 'setup' | 'teardown';
  readonly state: string;
  readonly params?: Parameters;
}

/**
 * Serves provider states at `/state`, and the message of the last one at `/message`. Pact's own state handlers would let
 * an interaction pass although its state is unknown or has failed.
 */
export function serveStates(api: Api, rabbitmqUrl: string, onProblem: (problem: string) => void) {
  let message: object | undefined;

  async function change({ action, state, params = {} }: StateChange): Promise<Values> {
    if (action === 'teardown') return reset();
    if (state === '') return {};
    const prepare = states.get(state);
    if (prepare !== undefined) return prepare(api, params);
    const announce = messageStates.get(state);
    if (announce === undefined) {
      const known = [...states.keys(), ...messageStates.keys()].map((name) => `"${name}"`);
      throw new ExplainedError(`There is no such state. Choose from ${known.join(', ')}.`);
    }
    message = await announce(api, rabbitmqUrl);
    return {};
  }

  async function reset(): Promise<Values> {
    message = undefined;
    await emptyOrganization(api);
    return {};
  }

  /** The verifier would repeat a request that fails with a 5xx. */
  function refuse(problem: string): Response {
    onProblem(problem);
    return new Response(problem, { status: 422 });
  }

  return Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    idleTimeout: 0,
    routes: {
      '/state': {
        async POST(request) {
          const asked = (await request.json()) as StateChange;
          try {
            return Response.json(await change(asked));
          } catch (error) {
            // No teardown follows. If this fails, too, the last cleanup reports it.
            await reset().catch(() => {});
            return refuse(`The ${asked.action} of the state "${asked.state}" failed. ${toReason(error)}`);
          }
        },
      },
      '/message': () =>
        message === undefined
          ? refuse('A message needs one of the states of messages.')
          : Response.json(message),
    },
  });
}
