import { toShellWord } from '../../lib/shell-word.ts';

/** A problem that `doctor` has found and that needs action, such as a setting that is unsafe for production. */
export interface Finding {
  readonly part: 'redis' | 'rabbitmq' | 'elasticsearch' | 'issuer' | 'planbase';
  /** What is wrong, and what it risks. */
  readonly problem: string;
  /** The command that fixes it, or the line of a configuration. Commands for several servers have a line each. */
  readonly fix: string;
}

/** Something worth knowing that needs no action. */
export interface Note extends Pick<Finding, 'part'> {
  readonly note: string;
}

/** Returns whether a version such as `7.0.15` is at least this one. */
export function isAtLeast(version: string, [major, minor]: readonly [number, number]): boolean {
  const [ownMajor = 0, ownMinor = 0] = version.split('.').map(Number);
  return ownMajor > major || (ownMajor === major && ownMinor >= minor);
}

/** Returns the option with which curl and redis-cli trust the CAs in a file, quoted for a shell if it needs that. */
export function toCaOption(caFile: string | undefined): string[] {
  return caFile === undefined ? [] : ['--cacert', toShellWord(caFile)];
}
