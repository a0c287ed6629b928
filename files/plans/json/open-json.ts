/** Reads plans in JSON as the items of an import, so that they are decided and reviewed like those of a table. */

import { tree } from '../../../src/es/generated/tree.ts';
import { findNow } from '../../../src/lib/days.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { isObject, type Json } from '../../../src/lib/json/value.ts';
import { completePlan, isWhole, type Supplies } from '../../../src/plan/brief/complete.ts';
import { toShownId } from '../../../src/plan/id.ts';
import type { PlanInput } from '../../../src/plan/types.ts';
import { type NamedFile, nameOf } from '../../text/decode.ts';
import { type FileLine, parseInPlace } from '../../text/file-line.ts';
import { NotJsonError, PlanFile, unclosedArray } from '../../text/plan-file.ts';
import type { Item } from '../layout.ts';
import type { PlanFiles } from '../layouts.ts';
import { JsonDoubts } from './doubts.ts';
import { readJsonBytes } from './zipped-json.ts';

/** Returns why a value is not a valid plan; undefined if it is. */
export type FindFault = (value: Json) => Promise<string | undefined>;

/** Finds what a plan leaves out: the stored plan that it would replace, and the organization of a new one. */
export type FindSupplies = (input: PlanInput) => Promise<Omit<Supplies, 'now'>>;

/** Higher than the API's limit, because the text may be indented. */
const maxPlanBytes = 8 * 1_048_576;

export function openJson(
  file: NamedFile,
  findFault: FindFault,
  findSupplies: FindSupplies,
  encoding?: string,
): PlanFiles {
  const name = nameOf(file);
  return {
    reason: undefined,
    async *read(): AsyncGenerator<Item> {
      const plans = new PlanFile(readJsonBytes(file), 0, maxPlanBytes, encoding);
      const seen = new Set<string>();
      const doubts = new JsonDoubts('Plan');
      let number = 0;
      for await (const line of readLines(plans, name)) {
        const skip = (fault: string): Item => ({
          kind: 'gap',
          text: `Plan ${number} of ${name} was skipped. ${fault}`,
        });
        number++;
        const read = await readPlan(line, findFault, findSupplies);
        if (typeof read === 'string') yield skip(read);
        else if (seen.has(read.plan.objectId)) yield skip(`The file already has ${read.plan.objectId}.`);
        else {
          const { plan: whole, revision } = read;
          const { objectId, planYear = '' } = whole;
          seen.add(objectId);
          doubts.add(whole, number);
          const plan = { objectId, id: toShownId(objectId), planYear: `${planYear}`, revision, whole };
          yield { kind: 'plan', plan };
        }
      }
      for (const text of doubts.list()) yield { kind: 'note', text, isWarning: true };
      if (number === 0) yield { kind: 'gap', text: `${name} has no plans.` };
      if (plans.isUnclosed) yield { kind: 'gap', text: `${name} ${unclosedArray}` };
      if (plans.isCut) yield { kind: 'gap', text: `${name} is an incomplete export. Export it again.` };
    },
  };
}

async function* readLines(plans: PlanFile, name: string): AsyncGenerator<FileLine> {
  try {
    yield* plans.lines();
  } catch (cause) {
    if (!(cause instanceof NotJsonError)) throw cause;
    const advice = 'Choose a workbook, a CSV file, plans in JSON, or CMS Public Use Files.';
    throw new ExplainedError(`${name} is neither a table nor JSON. ${advice}`, { cause });
  }
}

/** Reads a plan, or one with its revision as exports have it. Returns a message if it is neither. */
async function readPlan(line: FileLine, findFault: FindFault, findSupplies: FindSupplies) {
  if (line.bytes === undefined) return 'It is too large.';
  const parsed = parseInPlace(line.bytes, line);
  if ('detail' in parsed) return parsed.detail;
  // The cast is safe, because the value comes from `JSON.parse`.
  const value = parsed.value as Json;
  const { plan = value, revision = 0 } = isObject(value) && 'plan' in value ? value : { plan: value };
  if (typeof revision !== 'number' || !Number.isSafeInteger(revision) || revision < 0)
    return 'Its revision is not a whole number.';
  const fault = await findFault(plan);
  if (fault !== undefined) return fault;
  // The cast is safe, because `findFault` has validated the plan.
  const input = plan as unknown as PlanInput;
  const whole = isWhole(tree, input)
    ? input
    : completePlan(tree, input, { ...(await findSupplies(input)), now: findNow() });
  return { plan: whole, revision: revision || undefined };
}
