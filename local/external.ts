import { toReason } from '../src/lib/error-reason.ts';
import { ExplainedError } from '../src/lib/explained-error.ts';
import { hidePasswords } from '../src/lib/hide-passwords.ts';
import type { Print } from '../src/lib/terminal/print.ts';
import { isProduction, program } from '../src/lib/terminal/program.ts';
import { type Endpoints, type Service, variables } from './endpoints.ts';
import { describeLoading, redisAnswers } from './engines/redis.ts';
import { answersOk } from './part.ts';

const timeoutMs = 3_000;
const loadingEveryMs = 500;

/** Whether the service at an address is ready. A rejection means that it does not respond. */
const probes: Readonly<Record<Service, (address: string, signal: AbortSignal) => Promise<boolean>>> = {
  redis: (address) => redisAnswers(address, timeoutMs),
  rabbitmq: rabbitmqAnswers,
  elasticsearch: answersOk,
  issuer: (address, signal) =>
    answersOk(`${address.replace(/\/$/, '')}/.well-known/openid-configuration`, signal),
};

/** Returns what is wrong with each address of an external service; undefined for those that work. */
export function findFaults(endpoints: Endpoints, service: Service): Promise<(string | undefined)[]> {
  const { redisUrl, rabbitmqUrl, elasticsearchUrls, authIssuer } = endpoints;
  const addresses = {
    redis: [redisUrl],
    rabbitmq: [rabbitmqUrl],
    elasticsearch: elasticsearchUrls,
    issuer: [authIssuer],
  };
  return Promise.all(
    addresses[service].map(async (address) => {
      const url = URL.parse(address);
      if (url === null) return `${variables[service]} must be a URL.`;
      const name = `${variables[service]}: ${hidePasswords(url.href)}`;
      try {
        const isReady = await probes[service](address, AbortSignal.timeout(timeoutMs));
        return isReady ? undefined : `${name} responded with an error.`;
      } catch (error) {
        return `${name} is not responding (${toReason(error)}).`;
      }
    }),
  );
}

/** Waits for as long as an external Redis says that it is loading its data. */
export async function untilLoaded({ external, redisUrl }: Endpoints, print: Print, signal?: AbortSignal) {
  const isLoading = async () => {
    const progress = describeLoading(redisUrl, timeoutMs).catch(() => undefined);
    return (await Promise.race([progress, Bun.sleep(timeoutMs)])) !== undefined;
  };
  if (!external.has('redis') || !(await isLoading())) return;
  print('Waiting for Redis to load its data …');
  while (await isLoading()) {
    await Bun.sleep(loadingEveryMs);
    signal?.throwIfAborted();
  }
}

/** Throws an ExplainedError that names those of the external services of which no address works. */
export async function requireExternal(
  endpoints: Endpoints,
  services: Iterable<Service> = endpoints.external,
): Promise<void> {
  const found = await Promise.all([...services].map((service) => findFaults(endpoints, service)));
  const faults = found.filter((each) => !each.includes(undefined)).flat();
  if (faults.length === 0) return;
  const other = isProduction
    ? 'correct its variable'
    : `unset its variable so that ${program} up starts its own`;
  throw new ExplainedError(`${faults.join('\n')}\nStart the missing service, or ${other}.`);
}

/** Whether a broker accepts the user of this address. */
async function rabbitmqAnswers(address: string): Promise<boolean> {
  // Loaded only for an external broker, because it would delay every command.
  const { AdminChannel } = await import('../src/consumers/queues/admin-channel.ts');
  const channel = new AdminChannel(address);
  try {
    await channel.run(async () => {});
    return true;
  } finally {
    await channel.close();
  }
}
