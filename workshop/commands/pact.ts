import { existsSync } from 'node:fs';
import { userPath } from '../../cli/user-path.ts';
import { org } from '../../contracts/consumers/plans.ts';
import { toEndpoints } from '../../local/endpoints.ts';
import { chooseInstance, type Environment } from '../../local/instance.ts';
import { defaultTokenRequest, fetchToken, requireOrg } from '../../local/token.ts';
import { defineCommand, UsageError } from '../../src/commands/command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { onInterrupt } from '../../src/lib/terminal/interrupt.ts';
import { type Choice, verifyPacts } from '../pact/verify.ts';

/** What Pact recommends: each consumer's main branch, and the versions that are in use. */
const defaultSelectors = ['{"mainBranch":true}', '{"deployedOrReleased":true}'];

export const pact = defineCommand(
  'pact',
  "verify a consumer's pact against a running instance",
  {
    purpose:
      `Verifies pacts from files, URLs, or a Pact Broker. It works in the organization ${org}, whose plans it ` +
      'deletes. A broker or URL gets PACT_BROKER_TOKEN, or PACT_BROKER_USERNAME and PACT_BROKER_PASSWORD. See ' +
      'docs/store/pacts.md for the provider states.',
    operands: [['[PACT…]', 'Pact files, folders of them, or URLs.']],
    options: {
      broker: { value: 'URL', text: 'Verify the pacts that this Pact Broker has for the provider planbase.' },
      selector: {
        value: 'JSON',
        isRepeated: true,
        text: `A consumer version selector for --broker. Can be repeated. Default: ${defaultSelectors.join(' and ')}.`,
      },
      publish: { value: 'VERSION', text: 'Publish the results to the broker, for this provider version.' },
      branch: { value: 'NAME', text: "The provider's branch, for --publish and for selectors." },
    },
    exitCodes: '1 if an interaction fails, if there is none, or if the results cannot be published.',
    examples: [
      'pact contracts/pacts',
      'pact https://broker.example.com/pacts/provider/planbase/consumer/portal/latest',
      'pact --broker https://broker.example.com --publish 1.1.0 --branch main',
    ],
  },
  async ({ values: { broker, selector, publish, branch }, operands, env }) => {
    if (operands.length === 0 && broker === undefined) throw new UsageError('Specify a pact or --broker.');
    if (broker === undefined && selector.length > 0) throw new UsageError('--selector requires --broker.');
    if (broker !== undefined && !isUrl(broker))
      throw new UsageError('--broker must be an HTTP or HTTPS URL.');
    if (publish === '') throw new UsageError('--publish needs a version.');
    if (publish !== undefined && !operands.every(isUrl))
      throw new UsageError('--publish works only with pacts from a broker, not with files.');
    requireOneOrigin([broker ?? [], operands].flat().filter(isUrl), env);
    const choice: Choice = {
      ...(operands.length > 0 && { pactUrls: operands.map(toSource) }),
      ...(broker !== undefined && {
        pactBrokerUrl: broker,
        consumerVersionSelectors: (selector.length > 0 ? selector : defaultSelectors).map(parseSelector),
      }),
      ...(publish !== undefined && { publishVerificationResult: true, providerVersion: publish }),
      ...(branch && { providerVersionBranch: branch }),
    };
    const instance = chooseInstance(env);
    const { apiUrl, rabbitmqUrl } = toEndpoints(instance, env);
    const token = await fetchToken(instance, env, { ...defaultTokenRequest, org });
    requireOrg(token, org, env);
    return (await verifyPacts({ url: apiUrl, token }, rabbitmqUrl, choice, onInterrupt())) ? 0 : 1;
  },
);

const isUrl = (text: string) => /^https?:\/\//.test(text) && URL.canParse(text);

/** Pact's verifier sends the broker's credentials to every URL. Throws `UsageError` if that would be another server, too. */
function requireOneOrigin(urls: readonly string[], env: Environment): void {
  const [first, other] = new Set(urls.map((url) => new URL(url).origin));
  if (other !== undefined && (env['PACT_BROKER_TOKEN'] || env['PACT_BROKER_PASSWORD']))
    throw new UsageError(
      `The broker's credentials would go to both ${first} and ${other}. Run the command once for each, with its own.`,
    );
}

function toSource(operand: string): string {
  if (isUrl(operand)) return operand;
  const path = userPath(operand);
  if (!existsSync(path)) throw new ExplainedError(`There is no file or folder ${path}.`);
  return path;
}

function parseSelector(text: string): object {
  try {
    const selector: unknown = JSON.parse(text);
    if (typeof selector === 'object' && selector !== null && !Array.isArray(selector)) return selector;
  } catch {
    // Gets the same message as other JSON.
  }
  throw new UsageError(`--selector must be a JSON object, such as {"branch":"main"}, but is ${text}.`);
}
