import { openSheet, Sheet } from '../../ui/sheet.tsx';
import { CountiesForm } from './area-forms.tsx';
import { CellInput } from './cell.tsx';
import { type Editor, toCell } from './editor.ts';
import { applyEdits, isIn, putBack, removeRow } from './edits.ts';
import { ageRows, type RateSlot, tierSlots } from './rate-slots.ts';

/** Every rate of one rating area: the one that the editor last showed, or else the first. */
export function AgeTable({ editor }: { readonly editor: Editor }) {
  const { plans, rateGroups, shownCell, change } = editor;
  const areas = rateGroups.flatMap(({ column, fields }) =>
    fields.map((field) => ({
      column,
      field,
      name: rateGroups.length > 1 ? `${field.name}, ${column.title}` : field.name,
    })),
  );
  const area =
    areas.find(
      ({ field, column }) => shownCell && isIn(shownCell, { field, objectId: column.plan.objectId }),
    ) ?? areas[0];
  if (area === undefined) return null;
  const { column, field, name } = area;
  const cell = toCell(field, column);
  const rates = field.read(applyEdits(column.plan, editor.draft.edits));
  // The tables of one area are told apart by their order, so only the last can go.
  const isLast = !areas.some((other) => other.column === column && other.field.key === field.nextKey);
  const hasTiers = rates?.familyPrices !== undefined;
  const hasAges = !hasTiers || (rates.prices ?? field.read(column.plan)?.prices) !== undefined;
  const toInput = (slot: RateSlot) => (
    <td>
      <CellInput editor={editor} field={field} column={column} slot={slot} label={`${slot.name}, ${name}`} />
    </td>
  );
  return (
    <>
      <div class="row intro">
        <p>
          <b>Single rates</b>
          <small>Correct one, or paste columns from a spreadsheet.</small>
        </p>
        <select
          class="push"
          aria-label="Single rates of"
          value={areas.indexOf(area)}
          onChange={({ currentTarget }) => {
            const chosen = areas[currentTarget.selectedIndex] ?? area;
            editor.show(toCell(chosen.field, chosen.column), false);
          }}
        >
          {areas.map((each, at) => (
            <option key={each.name} value={at}>
              {each.name}
            </option>
          ))}
        </select>
        {!editor.isReadOnly && rates && (
          <button type="button" class="link" onClick={() => openSheet('area-counties-form')}>
            Counties
          </button>
        )}
        {!editor.isReadOnly && isLast && (
          <button
            type="button"
            class="link"
            onClick={() => change((draft) => (rates ? removeRow : putBack)(draft, plans, cell))}
          >
            {rates ? 'Remove' : 'Keep'} this area
          </button>
        )}
      </div>
      {rates && (
        <table key={name} aria-label={`Single rates, ${name}`}>
          <thead>
            <tr>
              <th scope="col">{hasTiers ? 'Who' : 'Age'}</th>
              <th scope="col">Monthly rate</th>
              {hasAges && <th scope="col">With tobacco</th>}
            </tr>
          </thead>
          <tbody>
            {hasTiers &&
              tierSlots.map((slot) => (
                <tr key={slot.key}>
                  <th scope="row">{slot.name}</th>
                  {toInput(slot)}
                  {hasAges && <td />}
                </tr>
              ))}
            {hasAges &&
              ageRows
                .filter(({ age }) => age <= (field.premium.lastAge ?? age))
                .map(({ age, regular, tobacco }) => (
                  <tr key={age}>
                    <th scope="row">{regular.name}</th>
                    {toInput(regular)}
                    {toInput(tobacco)}
                  </tr>
                ))}
          </tbody>
        </table>
      )}
      <Sheet id="area-counties-form" label={name} done="Cancel">
        <CountiesForm editor={editor} column={column} field={field} />
      </Sheet>
    </>
  );
}
