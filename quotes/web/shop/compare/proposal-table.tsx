/** The parts of the table on paper. */
import type { ComponentChildren } from 'preact';
import { nameIssuer, toShownId } from '../../../../src/plan/id.ts';
import { findKind } from '../../../../src/plan/kind.ts';
import { t } from '../../../../web/language.ts';
import { describeLevel } from '../../../../web/ui/levels.ts';
import { toPremium } from '../../../../web/ui/parts.tsx';
import type { Shopper } from '../../address/shopper.ts';
import { say, toServiceName } from '../../messages/language.ts';
import { isBeforeCredit } from '../finder/notes.tsx';
import type { QuotedPlan } from '../finder/quotes.ts';
import { type Compared, toShortName } from './compared.ts';
import type { Cell, Comparison } from './rows.ts';

/** About as many as fit on one page. Those that were added for the client are shown however many they are. */
const maxServices = 6;

interface PrintedRow {
  readonly name: string;
  readonly cells: readonly (Pick<Cell, 'text' | 'notes'> & Partial<Cell>)[];
}

export function Heads({ plans }: { readonly plans: readonly Compared[] }) {
  return (
    <thead>
      <tr>
        <td />
        {plans.map((each) => {
          const { plan } = each;
          const level = describeLevel({ metalLevel: plan.metalLevel, variant: findKind(plan).variant });
          return (
            <th key={each.id} scope="col">
              {toShortName(each, plans)}
              <small>
                {[nameIssuer(plan), level, plan.planType, plan.planYear].filter(Boolean).join(' · ')}
              </small>
              <small>ID {toShownId(plan.objectId)}</small>
            </th>
          );
        })}
      </tr>
    </thead>
  );
}

/** Uses our own names for services, because insurers' names take several lines. */
export const listCare = ({ mainCare, otherCare }: Comparison) =>
  [...mainCare, ...otherCare].map((row) => ({
    ...row,
    name: say.services.find(({ code }) => code === row.code)?.name ?? row.name,
  }));

export function chooseServices({ services, people }: Shopper, rows: Comparison, plans: readonly Compared[]) {
  const all = listCare(rows);
  const care = people.flatMap((person) => (typeof person.care === 'string' ? [] : person.care));
  const added = [...new Set([...services, ...care.map(({ service }) => service)])].map(
    (code): PrintedRow =>
      all.find((row) => row.code === code) ?? {
        name: toServiceName(code),
        cells: plans.map(() => ({ text: t('Not listed'), notes: [] })),
      },
  );
  const others = all.filter((row) => !added.includes(row));
  // A drug's row is about twice as high.
  const room = Math.max(maxServices - added.length - 2 * rows.drugs.length, 0);
  return { shown: [...added, ...others.slice(0, room)], leftOut: others.length - room };
}

export function Premiums({ plans }: { readonly plans: readonly Compared[] }) {
  const afterCredit = (offer: QuotedPlan | undefined, name: 'credit' | 'netPremium') => {
    if (offer === undefined) return '–';
    const { subsidy } = offer.quote;
    return subsidy !== undefined && subsidy.credit === undefined ? t('Unknown') : toPremium(offer.item[name]);
  };
  const isFull = plans.some(({ offer }) => offer && isBeforeCredit(offer.quote));
  const hasSubsidy = plans.some(({ offer }) => offer?.quote.subsidy);
  return (
    <tbody class="premiums">
      <PlanRow
        name={hasSubsidy || isFull ? t('Monthly premium before credit') : t('Monthly premium')}
        plans={plans}
      >
        {({ offer }) => (offer === undefined ? t('No quote') : toPremium(offer.item.premium))}
      </PlanRow>
      {hasSubsidy && (
        <>
          <PlanRow name={t('Estimated tax credit')} plans={plans}>
            {({ offer }) => afterCredit(offer, 'credit')}
          </PlanRow>
          <PlanRow name={t('Monthly premium after credit')} plans={plans}>
            {({ offer }) => afterCredit(offer, 'netPremium')}
          </PlanRow>
        </>
      )}
    </tbody>
  );
}

function PlanRow(props: {
  readonly name: string;
  readonly plans: readonly Compared[];
  readonly children: (plan: Compared) => ComponentChildren;
}) {
  return (
    <tr>
      <th scope="row">{props.name}</th>
      {props.plans.map((each) => (
        <td key={each.id}>{props.children(each)}</td>
      ))}
    </tr>
  );
}

export function Rows({
  of: rows,
  hasOutside,
}: {
  readonly of: readonly PrintedRow[];
  readonly hasOutside?: boolean;
}) {
  return (
    <tbody>
      {rows.map(({ name, cells }) => (
        <tr key={name}>
          <th scope="row">{name}</th>
          {cells.map(({ text, notes, outside }, index) => (
            <td key={index}>
              {text} <small>{notes.join('. ')}</small>
              {hasOutside && outside && (
                <small>
                  {t('Out of network')}: {outside}
                </small>
              )}
            </td>
          ))}
        </tr>
      ))}
    </tbody>
  );
}
