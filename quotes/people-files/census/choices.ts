/** The columns whose cells are one of a few choices. */
import { readYesNo } from '../../../files/sheets/cells.ts';
import { toBase } from './columns.ts';
import { readExchange, readIchraMark } from './credit-values.ts';
import { eligibilities, readEligibility } from './immigration.ts';
import {
  readCoverage,
  readPayType,
  readRelationship,
  readStatus,
  readTobacco,
  readWaived,
} from './values.ts';

/** Each choice is a text that `read` understands, so that it can replace a value. */
function toChoices<Value>(read: (text: string) => Value | undefined, choices: readonly string[]) {
  const readAs = (text: string) => choices.find((choice) => read(choice) === read(text));
  return { choices, readAs };
}

const units = toChoices(readPayType, [
  'Hourly',
  'Weekly',
  'Biweekly',
  'Semimonthly',
  'Monthly',
  'Quarterly',
  'Yearly',
  'Salary',
]);

const choicesByColumn: Readonly<Record<string, ReturnType<typeof toChoices> | undefined>> = {
  relationship: toChoices(readRelationship, ['Self', 'Spouse', 'Child']),
  status: toChoices(readStatus, ['Active', 'Not eligible', 'Waived']),
  coverage: toChoices(readCoverage, [
    'Enrolled',
    'Waived',
    'Employee only',
    'Employee + spouse',
    'Employee + children',
    'Employee + 1',
    'Employee + dependents',
    'Family',
  ]),
  tobacco: toChoices(readTobacco, ['Yes', 'No']),
  waived: toChoices(readWaived, ['Yes', 'No']),
  active: toChoices(readYesNo, ['Yes', 'No']),
  inactive: toChoices(readYesNo, ['Yes', 'No']),
  creditEligibility: toChoices(readEligibility, eligibilities),
  exchange: toChoices(readExchange, ['On exchange', 'Off exchange', 'Yes', 'No']),
  ichra: toChoices(readIchraMark, ['Yes', 'No']),
  payType: units,
  payFrequency: units,
};

export const findChoices = (name = '') => choicesByColumn[toBase(name)];
