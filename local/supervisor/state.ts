import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { toReason } from '../../src/lib/error-reason.ts';
import type { Part } from '../part.ts';
import { isAlive, type ProcessIdentity } from '../proc/identity.ts';

/** The running processes, on disk so that ./dev can stop them if the supervisor was killed. */
export interface RunState {
  readonly supervisor: ProcessIdentity;
  readonly parts: readonly RunningPart[];
  /** PLANBASE_PORT_BASE, if it was set for the start. */
  readonly portBase?: string | undefined;
}

interface StateFile {
  readonly stateFile: string;
}

export interface RunningPart {
  readonly name: string;
  readonly kind: Part['kind'];
  /** Leader of the part's session. */
  readonly process: ProcessIdentity;
  readonly stopWithinMs: number;
}

/**
 * Synchronous, so that every process is recorded before another one starts. On a full disk, the file stays as it is: a
 * supervisor that ended because of that would leave all its processes behind.
 */
export function writeState({ stateFile }: StateFile, state: RunState): void {
  const draft = `${stateFile}.draft`;
  try {
    writeFileSync(draft, JSON.stringify(state));
    renameSync(draft, stateFile);
  } catch (error) {
    console.log(`The running processes are not recorded: ${toReason(error)}`);
  }
}

/** Returns the PLANBASE_PORT_BASE of a running instance, so that other commands find it without this variable, too. */
export function readPortBase(instance: StateFile): string | undefined {
  const state = readState(instance);
  return state !== undefined && isAlive(state.supervisor) ? state.portBase : undefined;
}

/** Returns the last written state; undefined if the last run ended gracefully. */
export function readState({ stateFile }: StateFile): RunState | undefined {
  try {
    // Only writeState writes this file, and it replaces the file atomically.
    return JSON.parse(readFileSync(stateFile, 'utf8')) as RunState;
  } catch {
    return undefined;
  }
}
