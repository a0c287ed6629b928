import { useId, useRef, useState } from 'preact/hooks';
import { count } from '../../../lib/count.ts';
import { findKind } from '../../../plan/kind.ts';
import type { Plan, Premium } from '../../../plan/types.ts';
import { toQuery } from '../../address/query.ts';
import { toHref } from '../../navigation/location.ts';
import { Field } from '../../ui/field.tsx';
import { Link, toPremium } from '../../ui/parts.tsx';
import { CellInput } from './cell.tsx';
import { type Editor, toCell } from './editor.ts';
import { applyEdits, typeInto } from './edits.ts';
import { type AreaRates, describeScaling, findRate, readFactor } from './rate-fields.ts';

type Group = Editor['rateGroups'][number];
type Sample = readonly [title: string, read: (rates: AreaRates) => number | undefined];

const byAge: readonly Sample[] = [
  ['Age 0–14', (rates) => findRate(rates, 0)],
  ['Age 40', (rates) => findRate(rates, 40)],
  ['Age 64+', (rates) => findRate(rates, 64)],
];
const byTier: readonly Sample[] = [
  ['Couple', ({ familyPrices }) => familyPrices?.couple],
  ['Adult and child', ({ familyPrices }) => familyPrices?.adultAndOneChild],
  ['Couple and child', ({ familyPrices }) => familyPrices?.coupleAndOneChild],
];

export function RateTables({ editor }: { readonly editor: Editor }) {
  const { rateGroups } = editor;
  return (
    <>
      {rateGroups.map((group) =>
        group.fields.length > 0 ? (
          <RateTable key={group.column.title} editor={editor} group={group} />
        ) : (
          <p key={group.column.title} class="foot">
            {rateGroups.length > 1 ? `${group.column.title}: no rates.` : 'This plan has no rates.'} Import
            them under <Link to={{ view: 'files', list: 'all', plan: '' }}>Files</Link>.
          </p>
        ),
      )}
    </>
  );
}

function toPositionHref(plan: Plan, { counties = [], zipCodes = {}, validFrom = '' }: Premium): string {
  const { market, variant } = findKind(plan);
  const quarter = Math.ceil(Number(validFrom.slice(5, 7)) / 3) || 1;
  const changes = {
    view: 'position',
    state: plan.state ?? '',
    planYear: `${plan.planYear ?? ''}`,
    metal: plan.metalLevel?.replace('Expanded ', '') ?? 'all',
    county: counties[0] ?? Object.keys(zipCodes)[0] ?? '',
    market: market === 'small-group' ? `q${quarter}` : '',
    exchange: variant === '00' ? 'any' : '',
    age: '21',
  };
  return toHref(changes, toQuery({}));
}

function RateTable({
  editor,
  group: { column, fields },
}: {
  readonly editor: Editor;
  readonly group: Group;
}) {
  const { plans, change } = editor;
  const edited = applyEdits(column.plan, editor.draft.edits);
  const hasTiers = fields.some(({ premium }) => premium.familyPrices !== undefined);
  const [samples, base] = hasTiers ? [byTier, 'One adult'] : [byAge, 'Age 21'];
  const [typed, setTyped] = useState('');
  const id = useId();
  const whose = editor.rateGroups.length > 1 ? `, ${column.title}` : '';
  const isUnreadable = typed !== '' && readFactor(typed.trim()) === undefined;
  // Starts from the draft as it was on focus, so that edits of single areas survive until the text is a valid percentage.
  const atFocus = useRef(editor.draft);
  const changeAll = (text: string) => {
    setTyped(text);
    const cells = readFactor(text.trim()) ? fields.map((field) => toCell(field, column)) : [];
    change(() => cells.reduce((next, cell) => typeInto(next, plans, cell, text), atFocus.current));
  };
  return (
    <>
      <div class="row intro">
        <p>
          <b>Monthly rates{plans.length > 1 && `: ${column.title.toLowerCase()}`}</b>
          <small>
            Type a rate or a percentage. All {hasTiers ? 'family tiers' : 'ages and tobacco rates'} scale with
            it.
          </small>
        </p>
        {fields.length > 1 && !editor.isReadOnly && (
          <Field class="push" for={id} label={`Change all areas${whose}`}>
            <input
              id={id}
              placeholder="-5%"
              autocomplete="off"
              value={typed}
              aria-invalid={isUnreadable}
              onFocus={() => {
                atFocus.current = editor.draft;
              }}
              onInput={({ currentTarget }) => changeAll(currentTarget.value)}
              onBlur={() => isUnreadable || setTyped('')}
            />
            {isUnreadable && <small>Such as -5% or +2.5%</small>}
          </Field>
        )}
      </div>
      <div class="scroll">
        <table class="rates" aria-label={`Rates${whose}`}>
          <thead>
            <tr>
              <th scope="col">Rating area</th>
              <th scope="col">{base}</th>
              {samples.map(([title]) => (
                <th key={title} scope="col">
                  {title}
                </th>
              ))}
              <th scope="col">
                <span class="hide">Competitors</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {fields.map((field) => {
              const [before = {}, after = {}] = [field.read(column.plan), field.read(edited)];
              const { counties = [], zipCodes = {} } = field.premium;
              const countyCount = new Set([...counties, ...Object.keys(zipCodes)]).size;
              return (
                <tr key={field.key}>
                  <th scope="row">
                    {field.name}{' '}
                    <small>
                      {[count(countyCount, 'county', 'counties'), describeScaling(before, after)]
                        .filter(Boolean)
                        .join(' · ')}
                    </small>
                  </th>
                  <td>
                    <CellInput
                      editor={editor}
                      field={field}
                      column={column}
                      label={`${field.name}, ${base.toLowerCase()}${whose}`}
                    />
                  </td>
                  {samples.map(([title, read]) => {
                    const rate = read(after);
                    const text = rate === undefined ? '–' : toPremium(rate);
                    return (
                      <td key={title} class="worked-out">
                        {rate === read(before) ? text : <b>{text}</b>}
                      </td>
                    );
                  })}
                  <td>
                    <a
                      href={toPositionHref(column.plan, field.premium)}
                      aria-label={`Market position, ${field.name}${whose}`}
                    >
                      Market position
                    </a>
                  </td>
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>
    </>
  );
}
