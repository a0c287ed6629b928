import { useLayoutEffect, useState } from 'preact/hooks';
import { type Filter, listRevisions, read, type Send } from '../../../files/change-sets/history.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { findVariantInId, listVariantIds } from '../../../src/plan/id.ts';
import type { Plan } from '../../../src/plan/types.ts';
import type { Query } from '../../address/query.ts';
import { navigate, toHref } from '../../navigation/location.ts';
import { Field } from '../../ui/field.tsx';
import { findPerson } from './people.ts';

/** As typed. Days are in the browser's time zone, and include both ends. */
const noFilters = { person: '', changedPlan: '', from: '', to: '' };
type Filters = typeof noFilters;

/** The filters are in the address, so that they outlast Back and a reload. */
export function readFilters(query: Query): Filters {
  const readDay = (name: 'from' | 'to') => /^\d{4}-\d\d-\d\d$/.exec(query.get(name) ?? '')?.[0] ?? '';
  return {
    person: query.get('person') ?? '',
    changedPlan: query.get('changedPlan') ?? '',
    from: readDay('from'),
    to: readDay('to'),
  };
}

export const hasFilters = (filters: Filters): boolean => Object.values(filters).some((value) => value !== '');

/** Returns the parameters for the lists of change sets and revisions. */
export async function toParameters(
  send: Send,
  { person, changedPlan: plan, from, to }: Filters,
): Promise<Filter> {
  return {
    person: person.trim() === '' ? undefined : await findPerson(send, person.trim()),
    objectId: plan.trim() === '' ? undefined : await findPlanIds(send, plan.trim()),
    from: toMidnight(from, 0),
    to: toMidnight(to, 1),
  };
}

function toMidnight(day: string, daysLater: number): string | undefined {
  if (day === '') return undefined;
  const time = new Date(`${day}T00:00`);
  time.setDate(time.getDate() + daysLater);
  return time.toISOString();
}

/** `maxItems` of the parameter `objectId`. */
const maxIds = 20;

/** Only its `objectId` finds a deleted plan, because search no longer has it. */
async function findPlanIds(send: Send, text: string): Promise<string[]> {
  const exact = findVariantInId(text) === undefined ? [text] : listVariantIds(text);
  if ((await listRevisions(send, { objectId: exact, limit: '1' })).items.length > 0) return exact;
  const query = new URLSearchParams({ q: text, limit: `${maxIds + 1}` });
  const { items = [] } = (await read<{ items: Plan[] }>(send, `/v1/plans?${query}`)) ?? {};
  if (items.length > maxIds)
    throw new ExplainedError(`Too many plans match “${text}”. Enter the plan's ID, or its whole objectId.`);
  if (items.length === 0)
    throw new ExplainedError(`No plan matches “${text}”. For a deleted plan, enter its whole objectId.`);
  return items.map(({ objectId }) => objectId);
}

export function FilterForm(props: {
  readonly applied: Filters;
  /** To suggest. */
  readonly people: readonly string[];
}) {
  const [draft, setDraft] = useState(props.applied);
  useLayoutEffect(() => setDraft(props.applied), [JSON.stringify(props.applied)]);
  const bind = (name: keyof Filters) => ({
    id: `activity-${name}`,
    value: draft[name],
    onInput: (event: { readonly currentTarget: HTMLInputElement }) =>
      setDraft({ ...draft, [name]: event.currentTarget.value }),
  });
  return (
    <form
      class="card activity-filters"
      aria-label="Filters"
      onSubmit={(event) => {
        event.preventDefault();
        navigate(toHref(draft));
      }}
    >
      <Field for="activity-person" label="Person">
        <input {...bind('person')} list="activity-people" placeholder="Anyone" autocomplete="off" />
        <datalist id="activity-people">
          {props.people.map((person) => (
            <option key={person} value={person} />
          ))}
        </datalist>
      </Field>
      <Field for="activity-changedPlan" label="Plan">
        <input {...bind('changedPlan')} maxLength={128} placeholder="Name or ID" autocomplete="off" />
      </Field>
      <Field for="activity-from" label="From">
        <input {...bind('from')} type="date" max={draft.to || '2999-12-31'} />
      </Field>
      <Field for="activity-to" label="Through">
        <input {...bind('to')} type="date" max="2999-12-31" />
      </Field>
      <button type="submit">Filter</button>
      {hasFilters(props.applied) && (
        <button type="button" class="link" onClick={() => navigate(toHref(noFilters))}>
          Clear filters
        </button>
      )}
    </form>
  );
}
