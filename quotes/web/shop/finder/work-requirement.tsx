import { toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import { t } from '../../../../web/language.ts';
import { workIncome } from '../../../rules/subsidy/work-requirement.ts';
import { Note } from '../../ui/note.tsx';

export const describeExemptions = (): string =>
  t(
    'Exemptions include a disability or serious illness, pregnancy, tribal membership, and caring for a child under 14 or a disabled person.',
  );

export const WorkRequirement = () => (
  <Note
    text={t(
      'For Medicaid, adults who earn under {amount} a month may have to show 80 hours a month of work, school or volunteering.',
      { amount: toMoney(workIncome) },
    )}
  >
    {describeExemptions()}
  </Note>
);
