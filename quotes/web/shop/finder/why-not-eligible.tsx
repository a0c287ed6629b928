import { t } from '../../../../web/language.ts';
import type { ShopperPerson } from '../../address/shopper.ts';

/** Asks why adults get no Medicaid, because one reason also costs the tax credit. It never asks for an immigration status. */
export function WhyNotEligible(props: {
  readonly members: readonly ShopperPerson[];
  /** Gets those who were denied under the work requirement. */
  readonly onAnswer: (denied: readonly ShopperPerson[]) => void;
}) {
  const { members, onAnswer } = props;
  return (
    <fieldset class="choices">
      <legend>{t('Why not?')}</legend>
      <button type="button" onClick={() => onAnswer(members)}>
        {t('Denied under the work requirement')}
      </button>
      {members.length > 1 &&
        members.map((each, at) => (
          <button key={at} type="button" onClick={() => onAnswer([each])}>
            {t('Only the person age {age} was denied under it', { age: each.age })}
          </button>
        ))}
      <button type="button" onClick={() => onAnswer([])}>
        {t('Another reason')}
      </button>
      <p>
        {t(
          'People without lawful status, and DACA recipients, cannot buy a Marketplace plan. Uncheck “Needs coverage” for them. The rest of the family can still enroll, and we never ask for a status.',
        )}
      </p>
    </fieldset>
  );
}
