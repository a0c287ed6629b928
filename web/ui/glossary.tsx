/** Explains the terms of health insurance where they appear. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { type Text, t } from '../messages/language.ts';
import { Metal } from './parts.tsx';
import { openSheet, Sheet } from './sheet.tsx';

const glossary = {
  premium: ['Monthly premium', 'What you pay each month to have the plan, even if you get no care.'],
  expectedCost: [
    'Expected cost',
    'All premiums plus what people of your age pay for care in this plan, on average. It is an estimate.',
  ],
  badYear: ['Bad year', 'About 1 year in 10 costs this much or more, premiums included. It is an estimate.'],
  yearlyCost: ['Estimated yearly cost', 'All premiums plus what you would pay for the care that you expect.'],
  deductible: [
    'Deductible',
    'What you pay for care each year before the plan starts to pay, although many plans cover some visits and drugs sooner.',
  ],
  worstCase: [
    'Worst case',
    'All premiums plus the out-of-pocket maximum: the most that covered, in-network care can cost you in a plan year.',
  ],
  maximum: [
    'Out-of-pocket maximum',
    'The most that you pay in a year for covered, in-network care, not counting premiums.',
  ],
  copay: ['Copay', 'A fixed amount that you pay for a service, such as $30 for a visit.'],
  coinsurance: [
    'Coinsurance',
    'Your percentage of the cost of a service: at 40%, you pay $400 of a $1,000 bill.',
  ],
  metal: [
    'Metal levels',
    'Bronze, Silver, Gold and Platinum plans pay about 60%, 70%, 80% and 90% of the cost of care on average; the level says nothing about its quality.',
  ],
  catastrophic: [
    'Catastrophic',
    'A plan with a very high deductible and no tax credit, for people under 30 or with an exemption.',
  ],
  reduced: [
    'Silver 73, 87 and 94',
    'Silver plans with extra savings for your income: at the same premium, they pay about 73%, 87% or 94% of the cost of care instead of 70%.',
  ],
  hsa: [
    'HSA-eligible',
    'With this plan, you can put money into a health savings account (HSA) and pay for care from it. Deposits lower your taxes and the income that counts for the tax credit.',
  ],
  HMO: [
    'HMO',
    'Covers only doctors in its network, except in an emergency, and you often need a referral to see a specialist.',
  ],
  EPO: [
    'EPO',
    'Covers only doctors in its network, except in an emergency, and you usually need no referral to see a specialist.',
  ],
  PPO: ['PPO', 'Also covers doctors outside its network, at a higher cost, and you need no referrals.'],
  POS: [
    'POS',
    'Also covers doctors outside its network, at a higher cost, but you usually need a referral to see a specialist.',
  ],
} as const satisfies Record<string, readonly [name: Text, meaning: Text]>;

export type TermName = keyof typeof glossary;

export const toPlanTypeTerm = (type = ''): TermName | undefined =>
  (['HMO', 'EPO', 'PPO', 'POS'] as const).find((name) => name === type.toUpperCase());

/** Of all prices, only a percentage needs an explanation. */
export const toPriceTerm = (price: { readonly coinsurance?: number | undefined }): TermName | undefined =>
  price.coinsurance ? 'coinsurance' : undefined;

let explain = (_names: readonly TermName[]): void => {};

interface Reach {
  /** Takes the term out of the tab order. In a long list, keyboard users get one `GlossaryButton` instead. */
  readonly isInList?: boolean | undefined;
}

/** Explains a term when it is pressed. Without a term, it is only its text. */
export function Term(
  props: Reach & { readonly of: TermName | undefined; readonly children: ComponentChildren },
) {
  const { of: name, children } = props;
  if (name === undefined) return <>{children}</>;
  return (
    <button
      type="button"
      class="term"
      aria-haspopup="dialog"
      tabIndex={props.isInList ? -1 : 0}
      onClick={() => explain([name])}
    >
      {children}
    </button>
  );
}

export function toMetalTerm(level = '', variant = '01'): TermName | undefined {
  if (['04', '05', '06'].includes(variant)) return 'reduced';
  if (/catastrophic/i.test(level)) return 'catastrophic';
  return /bronze|silver|gold|platinum/i.test(level) ? 'metal' : undefined;
}

export function ExplainedMetal(
  props: Reach & { readonly level: string | undefined; readonly variant: string | undefined },
) {
  const { variant } = props;
  return (
    <Term of={toMetalTerm(props.level, variant)} isInList={props.isInList}>
      {/* The Marketplace, too, calls an expanded bronze plan Bronze. */}
      <Metal level={props.level?.replace(/^Expanded /, '')} variant={variant} />
    </Term>
  );
}

export function PlanType({ type, isInList }: Reach & { readonly type: string | undefined }) {
  return (
    <Term of={toPlanTypeTerm(type)} isInList={isInList}>
      {type}
    </Term>
  );
}

export function GlossaryButton() {
  return (
    <button type="button" class="link" onClick={() => explain(Object.keys(glossary) as TermName[])}>
      {t('What the terms mean')}
    </button>
  );
}

/** The one sheet in which all terms are explained. */
export function Glossary() {
  const [names, setNames] = useState<readonly TermName[]>([]);
  explain = (chosen) => {
    setNames(chosen);
    openSheet('glossary');
  };
  return (
    <Sheet id="glossary" label={t('What the terms mean')}>
      <dl>
        {names.map((name) => (
          <div key={name}>
            <dt>{t(glossary[name][0])}</dt>
            <dd>{t(glossary[name][1])}</dd>
          </div>
        ))}
      </dl>
    </Sheet>
  );
}
