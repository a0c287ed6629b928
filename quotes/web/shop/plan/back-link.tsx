import type { ComponentProps } from 'preact';
import type { Changes } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { Link, Loaded } from '../../../../web/ui/parts.tsx';

/** The link in a view's header that leads back to the list. */
export const BackLink = ({ to = { plan: '', view: '' } }: { readonly to?: Changes }) => (
  <Link class="back screen" to={to}>
    ← {t('Back to plans')}
  </Link>
);

/** Like `Loaded`, for a view whose link back is part of what is loaded. After a failure, it has that link anyway. */
export function LoadedDetails<Value>(props: ComponentProps<typeof Loaded<Value>>) {
  const { value, error } = props.of;
  return (
    <>
      <Loaded {...props} />
      {value === undefined && error !== undefined && (
        <p>
          <BackLink />
        </p>
      )}
    </>
  );
}
