import { count } from '../lib/count.ts';
import { eraseHistory, type Selection } from '../maintenance/erase.ts';
import { withEngines } from '../roles/engines.ts';
import { orFault } from './backup.ts';
import { defineCommand, exitCodes, UsageError } from './command.ts';
import { withStoreConfig } from './with-config.ts';

const dayMs = 86_400_000;

export const erase = defineCommand(
  'erase',
  'erase revisions from the history for good',
  {
    purpose:
      'Erases the revisions that match all given options. An existing plan keeps its current revision, so delete a plan ' +
      'first to erase all of it. Run it while the Planbase processes are running, with Elasticsearch credentials that ' +
      'may delete from the history. See docs/operate/backup.md.',
    options: {
      plan: {
        value: 'ID',
        text: 'The revisions of the plan with this objectId. If several organizations have had one, add --org.',
      },
      org: { value: 'ORG', text: 'The revisions of this organization.' },
      'older-than': {
        value: 'DAYS',
        text: 'The revisions that were replaced or deleted more than this many days ago.',
      },
      write: { text: 'Erase them. Without it, the command only counts them.' },
    },
    exitCodes:
      '0 done; 1 some revisions cannot be erased yet, or --org is needed; 2 invalid options; 3 an engine is unreachable or refuses; 130 interrupted.',
    examples: ['erase --plan gold', 'erase --org example.com --write', 'erase --older-than 2555 --write'],
  },
  ({ values, env }) => {
    const selection = toSelection(values.plan, values.org, values['older-than']);
    const isPreview = !values.write;
    return withStoreConfig(env, (config, signal) =>
      orFault(async () => {
        const { erased, needed, recent } = await withEngines(config, (engines) =>
          eraseHistory(engines, selection, { isPreview, signal }),
        );
        console.log(describeErased(erased, isPreview));
        if (needed > 0) console.log(describeNeeded(needed, selection));
        if (recent === 0) return exitCodes.success;
        console.log(
          `Still in the change stream, and not erased: ${count(recent, 'revision')}. A change leaves it after ` +
            'STREAM_KEEP_MS (an hour by default), once there is a newer one. Run this command again then.',
        );
        return exitCodes.failure;
      }),
    );
  },
);

function toSelection(plan: string | undefined, org: string | undefined, days: string | undefined): Selection {
  if ((plan ?? org ?? days) === undefined)
    throw new UsageError('Say what to erase, with --plan, --org, or --older-than.');
  if (days !== undefined && !/^\d{1,4}$/.test(days))
    throw new UsageError(`--older-than must be a whole number of days up to 9999, not ${days}.`);
  return { plan, org, cutoffMs: days === undefined ? undefined : Date.now() - Number(days) * dayMs };
}

function describeErased(erased: number, isPreview: boolean): string {
  if (erased === 0) return 'Found no revisions that can be erased.';
  if (isPreview)
    return `Would erase ${count(erased, 'revision')}. Add --write to do so; it cannot be undone.`;
  return `Erased ${count(erased, 'revision')}. Existing backups still have them, so back up to a new folder.`;
}

function describeNeeded(needed: number, { cutoffMs }: Selection): string {
  return cutoffMs === undefined
    ? `Kept: the current revision of ${count(needed, 'existing plan')}. Delete a plan to erase all of it.`
    : `Kept: ${count(needed, 'revision')} still in effect on ${new Date(cutoffMs).toISOString().slice(0, 10)}.`;
}
