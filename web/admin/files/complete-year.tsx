import { states } from '../../../src/plan/states.ts';
import { Field } from '../../ui/field.tsx';
import { declareComplete, type FilesState, isSaving } from './session.ts';

/** Asks for a market whose stored plans are all that it has. */
export function CompleteYear({ state }: { readonly state: FilesState }) {
  return (
    <section class="card part" aria-labelledby="complete">
      <h2 id="complete">Declare a year complete</h2>
      <p class="soft">
        Quotes have a tax credit only once you confirm that all of a state’s silver and dental plans are
        stored.
      </p>
      <form
        class="row"
        onSubmit={(event) => {
          event.preventDefault();
          const data = new FormData(event.currentTarget);
          declareComplete({ state: `${data.get('state')}`, planYear: Number(data.get('planYear')) });
          scrollTo(0, 0);
        }}
      >
        <Field for="complete-state" label="State">
          <select id="complete-state" name="state" required>
            <option value="">Choose</option>
            {Object.entries(states).map(([code, name]) => (
              <option key={code} value={code}>
                {name}
              </option>
            ))}
          </select>
        </Field>
        <Field for="complete-year" label="Plan year">
          <input id="complete-year" name="planYear" type="number" min={2014} max={2999} required />
        </Field>
        <button type="submit" disabled={isSaving(state)}>
          Review
        </button>
      </form>
    </section>
  );
}
