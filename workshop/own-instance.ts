import type { Control } from '../local/control.ts';
import { testElasticsearchVariable } from '../local/endpoints.ts';
import { InstanceInUseError, type StartOptions, startInstance } from '../local/start.ts';
import { stopInstance } from '../local/stop.ts';
import { withEmptyElasticsearch } from './external-elasticsearch.ts';
import { keepLogs } from './reports.ts';

type Options = Omit<StartOptions, 'purge' | 'engines'>;
type Work = (control: Control) => Promise<boolean>;

/**
 * Runs `work` on an instance that is started for it without data, and removed afterwards. Keeps its logs if `work` fails
 * or resolves with true.
 */
export function withOwnInstance(options: Options, work: Work): Promise<void> {
  const url = options.env[testElasticsearchVariable];
  return url ? withEmptyElasticsearch(url, () => runOnInstance(options, work)) : runOnInstance(options, work);
}

async function runOnInstance(options: Options, work: Work): Promise<void> {
  const { instance, print } = options;
  let isOwn = true;
  let isOfInterest = true;
  try {
    const { control } = await startInstance({ ...options, purge: true, engines: 'packages' });
    isOfInterest = await work(control);
  } catch (error) {
    isOwn = !(error instanceof InstanceInUseError);
    throw error;
  } finally {
    if (isOwn) {
      await stopInstance(instance, false, print);
      if (isOfInterest) keepLogs(instance, print);
      await stopInstance(instance, true, print);
    }
  }
}
