import type { Quote } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { Link } from '../../../../web/ui/parts.tsx';
import type { Split } from '../../../rules/quote/policy.ts';
import { readPolicy } from '../../address/request.ts';
import { Note } from '../../ui/note.tsx';
import { describeQuoted } from '../../ui/policy.ts';
import { toRequest } from './quotes.ts';

/** Says whose policy the prices are for, and leads to the other ways to divide the household. */
export function PolicyNote(props: { readonly query: Query; readonly quote: Quote; readonly split: Split }) {
  const { query, quote, split } = props;
  const quoted = describeQuoted(toRequest(query), quote);
  const link = (policy: string, text: string) => (
    <Link to={{ policy, page: '' }} class="screen">
      {text}
    </Link>
  );
  if (quoted === undefined)
    return <Note text={t('Prices are for one shared policy.')}>{link('', t('Undo'))}</Note>;
  return (
    <Note text={quoted}>
      {split.second.length > 0 && (
        <>
          {link(readPolicy(query) === 'second' ? '' : 'second', t('See the other policy'))}
          <span class="screen">{' · '}</span>
        </>
      )}
      {link('shared', t('Price one shared policy'))}
    </Note>
  );
}
