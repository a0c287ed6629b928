import { listServices, type Service } from '../../../../src/plan/care/benefits.ts';
import { toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import { isYes } from '../../../../src/plan/kind.ts';
import type { ChangeLine } from '../../../../src/plan/rates/describe.ts';
import type { Plan } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { toLevelName } from '../../../../web/ui/levels.ts';
import { say } from '../../messages/language.ts';
import { listTerms } from '../../ui/service-terms.ts';

/** A plan, with what its quote says about an HSA. The law can overrule the plan's attribute. */
export type Quoted = Plan & { readonly isHsaEligible?: boolean | undefined };

const traits = [
  ['HSA-eligible', ({ isHsaEligible }: Quoted) => isHsaEligible],
  [
    'Specialists need a referral',
    ({ attributes: { referralRequired } = {} }: Quoted) =>
      referralRequired === undefined ? undefined : isYes(referralRequired),
  ],
] as const;

const limits = {
  deductible: 'Deductible',
  drugDeductible: 'Drug deductible',
  outOfPocketLimit: 'Out-of-pocket maximum',
} as const;

const familyLimits = {
  familyDeductible: 'Family deductible',
  familyDeductiblePerPerson: 'Family deductible per person',
  familyDrugDeductible: 'Family drug deductible',
  familyDrugDeductiblePerPerson: 'Family drug deductible per person',
  familyOutOfPocketLimit: 'Family out-of-pocket maximum',
  familyOutOfPocketLimitPerPerson: 'Family out-of-pocket maximum per person',
} as const;

/** Says what changes for members in network, limits and common services first. */
export function listBenefitChanges(from: Quoted, to: Quoted, isFamily: boolean): ChangeLine[] {
  const compare = (name: string, read: (plan: Quoted) => string | undefined): ChangeLine[] => {
    const [was = t('Not listed'), is = t('Not listed')] = [read(from), read(to)];
    return was === is ? [] : [{ name, from: was, to: is }];
  };
  const keyOf = ({ code, name }: Service) => code ?? name;
  const services = new Map([...listServices(to), ...listServices(from)].map((each) => [keyOf(each), each]));
  return [
    ...compare(t('Metal level'), ({ metalLevel }) => metalLevel && toLevelName(metalLevel)),
    ...compare(t('Plan type'), ({ planType }) => planType),
    ...traits
      .filter(([, read]) => read(from) !== undefined && read(to) !== undefined)
      .flatMap(([name, read]) => compare(t(name), (plan) => (read(plan) ? t('Yes') : t('No')))),
    ...Object.entries({ ...limits, ...(isFamily && familyLimits) }).flatMap(([key, name]) =>
      compare(t(name), ({ planCostShares }) => {
        const amount = planCostShares[key as keyof typeof limits];
        return amount === undefined ? undefined : toMoney(amount);
      }),
    ),
    ...[...services].flatMap(([key, service]) =>
      compare(say.benefit(service), (plan) => {
        const own = listServices(plan).find((each) => keyOf(each) === key);
        return own && [say.price(own), ...listTerms(own)].join('; ');
      }),
    ),
  ];
}
