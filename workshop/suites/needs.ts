/** What the chosen suites need from the machine. */
import type { Service } from '../../local/endpoints.ts';
import { listEnginePrograms } from '../../local/install.ts';
import type { Instance } from '../../local/instance.ts';
import { type Chosen, listTools } from './choose.ts';

/** Tests of the supervisor and of what it reads from /proc. */
const linuxFiles = /^(local[/\\](proc|supervisor)[/\\]|workshop[/\\]suites[/\\]run-suite\.)/;

export function listPrograms(chosen: Chosen, instance: Instance, external: ReadonlySet<Service>): string[] {
  const { needsEngines, programs = [] } = chosen.suite;
  return [
    ...(needsEngines ? listEnginePrograms(instance, external) : []),
    ...programs,
    ...listTools(chosen).flatMap((tool) => tool.listPrograms?.(instance) ?? []),
  ];
}

interface Machine {
  readonly isLinux: boolean;
  /** Returns the programs of a suite that the machine neither has nor can install. */
  listLacking(chosen: Chosen): readonly string[];
}

/** Divides the tests into those that can run on a machine, and the others, each with the reason. */
export function divideByNeeds(chosen: readonly Chosen[], { isLinux, listLacking }: Machine) {
  const possible: Chosen[] = [];
  const leftOut: (readonly [Chosen, string])[] = [];
  for (const each of chosen) {
    const { suite, files } = each;
    const needsLinux = suite.needsEngines || listTools(each).some((tool) => tool.needsLinux);
    const lacking = needsLinux && !isLinux ? ['Linux'] : listLacking(each);
    if (lacking.length > 0) {
      leftOut.push([each, `needs ${lacking.join(', ')}`]);
      continue;
    }
    const others = isLinux ? [] : files.filter((file) => linuxFiles.test(file));
    possible.push({ ...each, files: files.filter((file) => !others.includes(file)) });
    if (others.length > 0)
      leftOut.push([{ ...each, files: others }, 'needs Linux for its tests of processes']);
  }
  return { possible, leftOut };
}
