/** What the terms of health insurance mean. It is loaded when somebody asks. */
import { type Text, t } from '../../../web/language.ts';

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

/** Without a term, it explains them all. */
export function Definitions({ of: term }: { readonly of: TermName | undefined }) {
  return (
    <dl>
      {(term === undefined ? Object.values(glossary) : [glossary[term]]).map(([name, meaning]) => (
        <div key={name}>
          <dt>{t(name)}</dt>
          <dd>{t(meaning)}</dd>
        </div>
      ))}
    </dl>
  );
}
