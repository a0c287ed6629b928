import { t } from '../../../../web/language.ts';
import { OnDemand } from '../../../../web/ui/on-demand.tsx';
import { openSheet, Sheet } from '../../../../web/ui/sheet.tsx';

export function CopyLink(props: { readonly class?: string }) {
  return (
    <>
      <button type="button" class={props.class} onClick={() => openSheet('share')}>
        {t('Copy link')}
      </button>
      <Sheet id="share" label={t('Copy link')}>
        <OnDemand load={() => import('./extras.ts')}>{({ LinkFields }) => <LinkFields />}</OnDemand>
      </Sheet>
    </>
  );
}
