/** What a renewing shopper has to know before and after looking at the plans. */
import type { QuoteItem } from '../../../plan/types.ts';
import { t } from '../../messages/language.ts';
import { findExchange } from '../../ui/exchange.ts';
import { Note } from '../../ui/note.tsx';
import { OutLink } from '../../ui/parts.tsx';
import { listDrugChanges } from '../drugs/words.ts';
import { listReminders } from './reminders.ts';
import type { Renewing } from './renewing.ts';

/** Shown above the plans. */
export function Warnings({ of: renewing }: { readonly of: Renewing }) {
  const { renewal } = renewing.quote;
  const dropped = renewal.drugs?.filter(({ change }) => change === 'loses-coverage');
  const texts = [describeEnding(renewing), ...listDrugChanges({ ...renewal, drugs: dropped })];
  return <>{texts.map((text) => text && <Note key={text} text={text} isWarning />)}</>;
}

function describeEnding({ quote, mustChoose, isAllMedicare, switching }: Renewing): string | undefined {
  if (!mustChoose && !quote.renewal.hasInsurerLeft) return undefined;
  const ends = t('Your plan ends December 31.');
  if (isAllMedicare || switching.status === 'unknown') return ends;
  const site = findExchange(quote).name;
  if (switching.status === 'in-time')
    return `${ends} ${t('If you do nothing, {site} may pick a new one for you.', { site })}`;
  if (switching.status === 'before-loss')
    return `${ends} ${t('Tell {site} that you are losing it, so that a new plan can start January 1.', { site })}`;
  return t('Your plan ended December 31. Check whether {site} picked a new one for you.', { site });
}

/** Shown below the plans. */
export function Reminders({ of: renewing }: { readonly of: Renewing }) {
  const { renewal } = renewing.quote;
  const other = renewing.options[0]?.item;
  return (
    <>
      {other && <Doctors item={other} isNewInsurer={other.issuer !== renewal.previous.issuer} />}
      {listReminders(renewing).map((text) => (
        <Note key={text} text={text} />
      ))}
    </>
  );
}

function Doctors({ item, isNewInsurer }: { readonly item: QuoteItem; readonly isNewInsurer: boolean }) {
  const directory = item.documents?.['providerDirectory'] ?? item.documents?.['network'];
  const warning = isNewInsurer
    ? t('A new insurer may mean new doctors.')
    : t('Another plan may have other doctors, even with the same insurer.');
  return (
    <Note text={warning}>
      {directory === undefined ? (
        t('Before you switch, ask the insurer if yours are in its network.')
      ) : (
        <OutLink href={directory}>{t('Check yours before you switch')}</OutLink>
      )}
    </Note>
  );
}
