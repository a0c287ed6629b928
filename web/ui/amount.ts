/** Dollars as people type them. Much of Latin America writes 38.000,50, and the United States 38,000.50. */
import { t } from '../language.ts';

/** `38,00` may be a typo for `38,000`, so a comma starts the cents only after four digits. */
const forms = [
  String.raw`[1-9]\d{0,2}([, ]\d{3}){1,2}(\.\d\d)?`,
  String.raw`[1-9]\d{0,2}([. ]\d{3}){1,2}(,\d\d)?`,
  String.raw`\d{1,8}(\.\d\d?)?`,
  String.raw`\d{4,8},\d\d`,
];
const pattern = String.raw` *\$? *(${forms.join('|')}) *\$? *`;

/** Returns undefined for an empty text, and NaN for one that a field refuses. */
export function readAmount(text: string): number | undefined {
  if (text === '') return undefined;
  const amount = new RegExp(`^${pattern}$`).exec(text)?.[1];
  return Number(amount?.replace(/[., ](?=\d{3})/g, '').replace(',', '.'));
}

/** The attributes of every dollar field. An input of the type `number` would read 1.200 as $1.20. */
export const toAmountAttributes = () =>
  ({
    inputMode: 'decimal',
    autocomplete: 'off',
    pattern,
    title: t('An amount in dollars, such as 38,000'),
  }) as const;
