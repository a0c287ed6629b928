import type { Print } from '../src/lib/terminal/print.ts';
import { followLogs } from './follow.ts';
import type { Instance } from './instance.ts';
import { roleNames } from './parts.ts';

/** A line of a log, with members of these messages. */
interface LogLine {
  readonly msg?: string;
  readonly left?: number;
}

const texts: Readonly<Record<string, (line: LogLine) => string>> = {
  'upgrading store': ({ left }) =>
    `upgrading data from an earlier version${left ? `: ${left} plans and changes left` : ''}`,
  'store upgraded': () => 'data upgraded',
  'waiting for rebuild': () => 'the search index belongs to another version',
  'deserted rebuild abandoned': () => "abandoning another version's unfinished rebuild of the search index",
  'rebuild started': () =>
    'rebuilding the search index for this version; searches use the old one until it is done',
};

/** Prints the progress of an upgrade of the data, from the logs of the processes. Returns a function that stops this. */
export function printUpgrades(instance: Instance, print: Print): () => void {
  let last = '';
  return followLogs(instance, roleNames, (_part, text) => {
    const line = parse(text);
    const progress = texts[line.msg ?? '']?.(line);
    // Several processes upgrade the data at the same time.
    if (progress === undefined || progress === last) return;
    last = progress;
    print(progress);
  });
}

function parse(text: string): LogLine {
  try {
    // Roles log objects; anything else has none of the members.
    return (JSON.parse(text) ?? {}) as LogLine;
  } catch {
    return {};
  }
}
