import type { Changes } from '../../../../web/address/query.ts';
import { t } from '../../../../web/messages/language.ts';
import { Link } from '../../../../web/ui/parts.tsx';

/** The link in a view's header that leads back to the list. */
export const BackLink = ({ to = { plan: '', view: '' } }: { readonly to?: Changes }) => (
  <Link class="back screen" to={to}>
    ← {t('Back to plans')}
  </Link>
);
