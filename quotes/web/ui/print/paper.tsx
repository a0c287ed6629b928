/** A document for a client or an employer. The screen shows it as a sheet, and a page that has one prints nothing else. */

import type { ComponentChildren } from 'preact';
import { findToday, toLongDay } from '../../../../src/lib/days.ts';
import { siteName } from '../../../../web/site.ts';
import { say } from '../../messages/language.ts';
import type { Agency } from './agency.ts';

interface Props {
  readonly agency: Agency;
  /** What the document is, and for whom: `2027 health plans for Pat Lee`. */
  readonly subject: string;
  /** The conclusion. */
  readonly title: string;
  /** One or two sentences that follow from it. */
  readonly lead?: ComponentChildren;
  /** It follows the date, at the end of the last page. */
  readonly smallPrint: ComponentChildren;
  /** Shrinks a document that would not fit on one page. */
  readonly isOnePage?: boolean;
  /** For a view that shows the same in another form on the screen. */
  readonly isPrintOnly?: boolean;
  readonly children: ComponentChildren;
}

export function Paper({ agency, subject, title, lead, smallPrint, children, ...props }: Props) {
  const classes = ['letter', props.isOnePage && 'one-page', props.isPrintOnly && 'print-only'];
  return (
    <article class={classes.filter(Boolean).join(' ')} lang={say.language} aria-label={subject}>
      <header translate={false}>
        {agency.logo !== undefined && <img src={agency.logo} alt="" />}
        <p>
          <b>{agency.name || agency.agent || siteName}</b>
          <small>{agency.name && agency.agent}</small>
        </p>
        <p>
          <b>{agency.phone}</b>
          <small>{agency.email}</small>
        </p>
      </header>
      <div class="subject">
        <p>{subject}</p>
        <h1>{title}</h1>
        {lead && <p>{lead}</p>}
      </div>
      {children}
      <footer>
        {toLongDay(findToday(), say.language)} · {smallPrint}
      </footer>
    </article>
  );
}

/** What the reader should do, and by when. */
export function NextStep(props: { readonly title: string; readonly children?: ComponentChildren }) {
  return (
    <section class="next-step">
      <h2>{props.title}</h2>
      <p>{props.children}</p>
    </section>
  );
}

/** Letter paper within the margins of `print.css`, less a little for rounding. */
const pageHeightPx = 970;

/**
 * How much room a text takes depends on the reader's fonts, so it is measured just before printing. Smaller text also
 * needs fewer lines, so it shrinks in steps.
 */
function fitPages(): void {
  const papers = [...document.querySelectorAll<HTMLElement>('.letter.one-page')];
  for (const paper of papers) paper.classList.add('measured');
  for (let percent = 100, tall = papers; tall.length > 0 && percent >= 50; percent -= 3) {
    for (const paper of tall) paper.style.setProperty('--fit', `${percent / 100}`);
    tall = tall.filter(({ offsetHeight }) => (offsetHeight * percent) / 100 > pageHeightPx);
  }
  for (const paper of papers) paper.classList.remove('measured');
}

addEventListener('beforeprint', fitPages);
