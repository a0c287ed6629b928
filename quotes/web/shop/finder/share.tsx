import type { Quote } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { isFramed, readVisitor } from '../../../../web/session.ts';
import { Link } from '../../../../web/ui/parts.tsx';
import { maySee } from '../../../../web/views.ts';
import { hasBrokerMark } from '../../broker-mark.ts';
import { DownloadButton } from '../../ui/download.tsx';
import { CopyLink } from './copy-link.tsx';

/** The ways to keep a quote. */
export function Share({ query, quote }: { readonly query: Query; readonly quote: Quote }) {
  const visitor = readVisitor();
  const isBroker = !isFramed && (visitor.isSignedIn || query.has('client') || hasBrokerMark());
  const maySave = isBroker && maySee('professionals', visitor);
  return (
    <div class="keep row screen">
      <CopyLink class="chip" />
      {maySave && (
        <Link to={{ view: 'clients' }} class="button chip">
          {t('Save household')}
        </Link>
      )}
      {isBroker && quote.total > 0 && (
        <DownloadButton
          fileName="quote"
          toSheets={async () => (await import('../details.tsx')).toOfferSheets(query)}
        />
      )}
    </div>
  );
}
