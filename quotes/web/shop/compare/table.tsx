import { findKind } from '../../../../src/plan/kind.ts';
import { type Changes, toggle } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { Breakable, Link } from '../../../../web/ui/parts.tsx';
import { isYearOver } from '../../../rules/rating/source.ts';
import { ExplainedMetal, Term } from '../../ui/glossary.tsx';
import { type Compared, toShortName } from './compared.ts';
import type { Cell, Comparison } from './rows.ts';

/** Plans side by side. Only their names stay while the rows scroll, so that a phone has room for the prices. */
export function Table(props: {
  readonly plans: readonly Compared[];
  readonly rows: Comparison;
  readonly ids: readonly string[];
}) {
  const { plans, ids } = props;
  const { costs, drugs, mainCare, otherCare, network, about } = props.rows;
  const groups = [
    { group: t('What it costs'), rows: costs },
    { group: t('Prescription drugs'), rows: drugs },
    { group: t('What you pay for care'), rows: mainCare },
    { group: t('Other care'), rows: [...otherCare, ...network] },
    { group: t('About the plan'), rows: about },
  ].filter(({ rows }) => rows.length > 0);
  // These rows are essential, so they are shown even if all plans have the same value.
  const isAlwaysShown = (rows: Comparison['costs']) => rows === costs || rows === drugs;
  const newestYear = Math.max(...plans.map(({ plan }) => plan.planYear ?? 0));
  const toPlan = (id: string): Changes => ({ view: '', plan: id, compare: ids });
  return (
    <div class="card">
      <table class="compare" aria-label={t('Plans side by side')}>
        <thead>
          <tr>
            <th scope="col">
              <span class="hide">{t('Plan')}</span>
            </th>
            {plans.map((each) => (
              <th key={each.id} scope="col" translate={false}>
                <Link to={toPlan(each.id)}>
                  {(each.plan.planYear ?? newestYear) !== newestYear && `${each.plan.planYear}: `}
                  <Breakable text={toShortName(each, plans)} />
                </Link>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          <tr>
            <th scope="row">{t('Plan')}</th>
            {plans.map(({ id, name, plan, offer }) => (
              <td key={id}>
                <ExplainedMetal level={plan.metalLevel} variant={findKind(plan).variant} />

                <small class="screen">
                  {offer !== undefined &&
                    offer.past === undefined &&
                    !isYearOver(offer.quote.planYear, new Date()) && (
                      <Link to={{ ...toPlan(id), view: 'enroll' }}>{t('How to enroll')}</Link>
                    )}

                  <Link to={{ plan: toggle(ids, id) }}>
                    {t('Remove')}
                    <span class="hide"> {name}</span>
                  </Link>
                </small>
              </td>
            ))}
          </tr>
        </tbody>
        {groups.map(({ group, rows }) => (
          <tbody key={group} class={rows.every(({ isSame }) => isSame) && !isAlwaysShown(rows) ? 'same' : ''}>
            <tr class="group">
              <th scope="rowgroup" colSpan={plans.length + 1}>
                {group}
              </th>
            </tr>
            {rows.map(({ name, term, cells, isSame }) => (
              <tr key={name} class={isSame && !isAlwaysShown(rows) ? 'same' : ''}>
                <th scope="row">
                  <Term of={term}>
                    <Breakable text={name} />
                  </Term>
                </th>
                {cells.map((cell, index) => (
                  <td key={plans[index]?.id}>
                    <CellText of={cell} />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        ))}
      </table>
    </div>
  );
}

function CellText({ of: { text, term, isLowest, change, notes, outside } }: { readonly of: Cell }) {
  return (
    <>
      <Term of={term} isInList>
        {isLowest ? <b>{text}</b> : <Breakable text={text} />}
      </Term>
      {change !== undefined && <small class={change.startsWith('+') ? 'more' : ''}>{change}</small>}
      {notes.map((note) => (
        <small key={note}>{note}</small>
      ))}
      {outside !== undefined && (
        <small class="outside">
          {t('Out of network')}: {outside}
        </small>
      )}
    </>
  );
}
