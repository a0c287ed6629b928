import type { ComponentChildren } from 'preact';
import { findToday } from '../../../../src/lib/days.ts';
import { toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import { toShownId } from '../../../../src/plan/id.ts';
import { type Query, toQuery } from '../../../../web/address/query.ts';
import { navigate } from '../../../../web/navigation/location.ts';
import { Band } from '../../../../web/ui/band.tsx';
import { Field } from '../../../../web/ui/field.tsx';
import { readShopper } from '../../address/shopper.ts';
import { listAges } from '../../messages/language.ts';
import { findNamesakes, saveHousehold } from './changes.ts';
import { findClient, findEarlierCredit, findQuery, findSavedYear, nameClient } from './household.ts';
import type { Saved } from './list.ts';
import { keepingRisk, StorageFault } from './list-notes.tsx';
import type { OpenList } from './use-list.ts';

function describeHousehold(query: Query): string {
  const { people, income } = readShopper(query);
  const place = query.has('zipCode') ? `ZIP code ${query.get('zipCode')}` : `County ${query.get('county')}`;
  const ages = listAges(people.map(({ age }) => age));
  return [place, ages, income === undefined ? [] : `Income ${toMoney(income)}`].flat().join(' · ');
}

/** Saves the household that the plan finder had: as a new client, or as the one from whom the finder was opened. */
export function SaveForm(props: {
  readonly query: Query;
  readonly open: OpenList;
  /** The ID under which the plan finder was given the client's current plan. */
  readonly openedPlan: string | undefined;
  readonly onSaved: (status: string) => void;
  readonly download: ComponentChildren;
}) {
  const { query, open } = props;
  const opened = findClient(open.list, query);
  // A list that is only in the tab stays there until the broker says otherwise.
  const keeps = open.isKept || open.list.clients.length === 0;
  const save = (name: string) => {
    const [namesake, other] = findNamesakes(open.list, name);
    const isOpened = opened !== undefined && nameClient(opened) === name;
    const question = `Replace the household of ${name}? Cancel saves a second client of this name.`;
    const known = isOpened ? opened : namesake && !other && confirm(question) ? namesake : undefined;
    // What the export says about today's credit is not a change by the broker.
    const isListed = isOpened && 'losesCredit' in findEarlierCredit(opened);
    const household = toQuery(
      {
        view: '',
        page: '',
        plan: '',
        client: '',
        clientName: '',
        policy: '',
        group: '',
        ...(isListed && { losesCredit: '' }),
      },
      query,
    );
    let saved: Saved = { query: `${household}`, savedOn: findToday() };
    const before = opened && findQuery(opened, open.list.planYear).get('currentPlan');
    const plan = query.get('currentPlan');
    // The plan finder replaces a plan's name with its ID, which is not a change by the broker.
    if (isOpened && before && plan === props.openedPlan && toShownId(plan) !== toShownId(before))
      saved = {
        ...saved,
        query: `${toQuery({ currentPlan: before }, household)}`,
        planYear: findSavedYear(saved),
      };
    const isStored = open.change((list) => saveHousehold(list, known?.key, name, saved), keeps);
    props.onSaved(isStored ? `${name} is saved.` : '');
    navigate(isOpened ? `#view=clients&client=${opened.id}` : '#view=clients', 'replaceState');
  };
  return (
    <>
      <Band title="Save this household" text={describeHousehold(query)} />
      <form
        class="terms card part"
        aria-label="Save this household"
        onSubmit={(event) => {
          event.preventDefault();
          save(`${new FormData(event.currentTarget).get('name')}`.trim());
        }}
      >
        <StorageFault open={open} />
        <div class="fields">
          <Field for="name" label="Client’s name">
            <input
              id="name"
              name="name"
              defaultValue={opened && nameClient(opened)}
              required
              pattern=".*\S.*"
              maxLength={100}
              autocomplete="off"
            />
          </Field>
          <button type="submit" class="go">
            Save
          </button>
          <a href="#view=clients">All clients</a>
          {props.download}
        </div>
        <small>
          {keeps
            ? `Your list of clients stays in this browser. ${keepingRisk}`
            : 'Your list of clients is only in this tab, until you choose to keep it.'}
        </small>
      </form>
    </>
  );
}
