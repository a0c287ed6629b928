/**
 * Shows how the finder, a broker's work list and a proposal word each household's renewal. The terminal prints the work
 * list's lines. After a change of the rules, run this file with `--update-snapshots`, and review the difference.
 */
import { expect, test } from 'bun:test';
import { toWholeWorstCase } from '../rules/drugs/notes.ts';
import { findQuoteCalendar } from '../rules/enrollment/quote-calendar.ts';
import { conclude } from '../rules/renewal/conclusion.ts';
import { describeConclusion } from '../rules/renewal/conclusion-words.ts';
import { askRenewal } from '../rules/renewal/renewal.fixture.ts';
import { current, households } from './advice-gallery.fixture.ts';
import { listCautions } from './broker/book/cautions.ts';
import { openLetter } from './broker/book/letter.ts';
import { concludeRenewal } from './shop/renewal/conclusion.ts';
import { listReminders } from './shop/renewal/reminders.ts';
import { toRenewing } from './shop/renewal/renewing.ts';

const describePlan = (label, item) =>
  `${label}${item.planName} (${item.variant}): ${item.netPremium} a month, ${item.expectedYearlyCost} expected, ${item.badYearCost} in a bad year, ${toWholeWorstCase(item)} at worst`;

const describe = (label, ...sentences) => `${label}${sentences.filter(Boolean).join(' ')}`;

for (const [name, plans, overrides, { today = '2026-11-27', ...options } = {}] of households) {
  test(name, () => {
    const { request, quote } = askRenewal(plans, { income: 120_000, ...overrides }, { current, ...options });
    const conclusion = conclude(request, quote);
    const calendar = findQuoteCalendar(today, request, quote);
    const renewing = toRenewing(request, quote, calendar);
    const client = { request, quote, conclusion, names: [], today, calendar };
    const lines = [
      `Decision:  ${conclusion.kind}`,
      ...(quote.renewal.item ? [describePlan('Successor: ', quote.renewal.item)] : []),
      ...conclusion.options.map((each) =>
        describePlan(each === conclusion.option ? 'Advised:   ' : 'Other:     ', each.item),
      ),
      describe('Finder:    ', ...Object.values(concludeRenewal(renewing)), ...listReminders(renewing)),
      describe('Work list: ', ...Object.values(describeConclusion(conclusion, quote, calendar))),
      describe('Proposal:  ', ...Object.values(openLetter(client)), listCautions(client)),
    ];
    expect(`\n${lines.join('\n')}\n`).toMatchSnapshot();
  });
}
