import type { Changes } from '../../address/query.ts';
import { t } from '../../messages/language.ts';
import { Link } from '../../ui/parts.tsx';

/** The link in a view's header that leads back to the list. */
export const BackLink = ({ to = { plan: '', view: '' } }: { readonly to?: Changes }) => (
  <Link class="back screen" to={to}>
    ← {t('Back to plans')}
  </Link>
);
