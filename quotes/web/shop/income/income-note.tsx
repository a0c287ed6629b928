import type { Quote } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { OutLink } from '../../../../web/ui/parts.tsx';
import { Note } from '../../ui/note.tsx';
import { findApplication } from '../enroll/exchanges.ts';

/** What a household can do about the limit that it is near. It never suggests stating an income that nobody expects. */
export function IncomeNote({ quote }: { readonly quote: Quote }) {
  const { subsidy } = quote;
  const savings = t('Money you put in a pre-tax 401(k), IRA or HSA can lower the income that counts.');
  if (subsidy?.status === 'income-too-high')
    return <Note text={`${t('Did you subtract retirement savings?')} ${savings}`} />;
  if (subsidy?.status !== 'income-too-low') {
    const advance = t(
      'Not sure what you’ll earn? Take less of the credit now, and get the rest at tax time.',
    );
    return <Note text={`${advance} ${savings}`} />;
  }
  return (
    <Note text={t('Count all you expect to earn. That includes tips and side jobs.')}>
      {subsidy.isCoverageGap
        ? t('Still under? Your state’s Medicaid covers few adults.')
        : t('Still under? Medicaid has other ways to qualify.')}{' '}
      <OutLink href={findApplication('medicaid', quote)}>{t('Check Medicaid anyway')}</OutLink>
      {' · '}
      <ClinicLink />
    </Note>
  );
}

export const ClinicLink = () => (
  <OutLink href="https://findahealthcenter.hrsa.gov/">{t('Find a low-cost clinic')}</OutLink>
);
