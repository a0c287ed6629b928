/** What to do before applying. */
import type { Plan } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { OutLink } from '../../../../web/ui/parts.tsx';

/** Links to the insurer's own lists, or says what to ask where the files have none. */
export function CheckCare({
  plan,
  hasDrugs,
}: {
  readonly plan: Plan | undefined;
  readonly hasDrugs: boolean;
}) {
  const { providerDirectory, network, formulary } = plan?.documents ?? {};
  const directory = providerDirectory ?? network;
  return (
    <div>
      <h3>{hasDrugs ? t('Check your doctors and drugs') : t('Check your dentist')}</h3>
      <ul class="points">
        <li>
          {directory === undefined ? (
            t('Ask each office, or the insurer, whether they are in the network of this exact plan.')
          ) : (
            <>
              {t('Networks differ, even among one insurer’s plans.')}{' '}
              <OutLink href={directory}>{t('Search the insurer’s directory')}</OutLink>
            </>
          )}
        </li>
        {hasDrugs && (
          <li>
            {formulary === undefined ? (
              t('Ask the insurer whether the plan covers your drugs, and what each one costs.')
            ) : (
              <>
                {t('Drug lists change during the year.')}{' '}
                <OutLink href={formulary}>{t('Look up your drugs')}</OutLink>
              </>
            )}
          </li>
        )}
      </ul>
    </div>
  );
}

export const ReadyList = () => (
  <ul class="points">
    <li>{t('Birth dates and Social Security numbers of everyone who applies')}</li>
    <li>{t('Immigration documents, for anyone who is not a citizen')}</li>
    <li>{t('Pay stubs, W-2 forms or last year’s tax return')}</li>
    <li>{t('Details of your current coverage, and of any that a job offers')}</li>
  </ul>
);
