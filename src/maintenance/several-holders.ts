import { maxListedHolders } from '../store/choose-holder.ts';
import { BackupError } from './backup/folder.ts';

/** The refusal of a command whose `--plan` could mean the plans of several organizations. */
export function severalHolders(plan: string, orgs: readonly string[]): BackupError {
  const names = orgs.toSorted().slice(0, maxListedHolders).join(', ');
  return new BackupError(
    `The ID ${plan} could mean a plan of several organizations: ${names}. Name one with --org.`,
  );
}
