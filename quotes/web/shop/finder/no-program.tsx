import { t } from '../../../../web/language.ts';
import { join } from '../../../rules/sentences.ts';
import { type Shopper, withProgram } from '../../address/shopper.ts';
import { changePeople } from './change-shopper.ts';
import { describeExemptions } from './work-requirement.tsx';

/** What follows from saying that somebody is not eligible for a public program, and how to take it back. */
export function NoProgram({ shopper }: { readonly shopper: Shopper }) {
  const undo = () => changePeople(shopper, withProgram);
  return (
    <>
      {shopper.people.some(({ wasDenied, getsNoCredit }) => wasDenied && getsNoCredit)
        ? join(
            t('Whoever was denied Medicaid under the work requirement gets no tax credit.'),
            t('Apply again as soon as you meet it, or if you are exempt.'),
            describeExemptions(),
          )
        : t(
            'You said that some people are not eligible for a public program. Anyone who is eligible for one cannot get a tax credit.',
          )}{' '}
      <button type="button" class="link" onClick={undo}>
        {t('Undo')}
      </button>
    </>
  );
}
