/** The links that quotes add to the header and the footer. */
import { keepLasting, type Query } from '../../web/address/query.ts';
import { listAllowed } from '../../web/header-and-footer.tsx';
import { t } from '../../web/language.ts';
import { toHref } from '../../web/navigation/location.ts';
import { isPublished } from '../../web/session.ts';
import { site } from '../../web/site.ts';
import { findSection } from '../../web/views.ts';
import { listOtherLanguages, say } from './messages/language.ts';
import { HelpLink } from './ui/help-link.tsx';

interface Props {
  readonly query: Query;
  /** Whether the view is one of the shopper's. */
  readonly isShopping: boolean;
}

export function HeaderLinks({ query, isShopping }: Props) {
  return (
    <>
      {isShopping &&
        listOtherLanguages().map(([lang, { name }]) => (
          <a key={lang} href={toHref({ lang })} lang={lang} translate={false}>
            {name}
          </a>
        ))}
      {(isShopping || isPublished) && <NewQuote query={query} class={isShopping ? 'wide' : ''} />}
      {isShopping && site.phone === undefined && <HelpLink />}
      {isPublished && !isShopping && <ToolsMenu query={query} />}
    </>
  );
}

export function FooterLinks({ query, isShopping }: Props) {
  return (
    <>
      {isShopping && <NewQuote query={query} class="phone" />}
      {/* These views are only in English. */}
      {isPublished &&
        isShopping &&
        say.language === 'en' &&
        listProfessional(query).map(({ name, to, label }) => (
          <a key={name} href={toHref({}, to)}>
            {label}
          </a>
        ))}
    </>
  );
}

function NewQuote(props: { readonly query: Query; readonly class: string }) {
  return (
    <a class={props.class} href={toHref({}, keepLasting(props.query))} data-starts-over>
      {t('New quote')}
    </a>
  );
}

const listProfessional = (query: Query) =>
  listAllowed(query).flatMap((view) => (view.audience === 'professionals' ? view : []));

/** The menu of a published site's views for professionals. */
function ToolsMenu({ query }: Pick<Props, 'query'>) {
  const section = findSection(query);
  return (
    <div class="tools-menu" lang="en">
      {listProfessional(query).map(({ name, label, to }) => (
        <a key={name} href={toHref({}, to)} aria-current={name === section ? 'page' : undefined}>
          {label}
        </a>
      ))}
    </div>
  );
}
