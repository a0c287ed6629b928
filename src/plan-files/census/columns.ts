/** The columns of a census, by the names that HR systems and brokers give them. */
import { squash } from '../sheets/header.ts';

const names = {
  id: /^(?:id|idnumber|number|no|num|(?:family|file|badge|payroll|personnel)(?:id|number|no))$/,
  /** Links dependents like an id, but is never shown. */
  ssn: /^(?:ssn|socialsecuritynumber)$/,
  name: /^(?:full|legal|payroll)?name$/,
  firstName: /^(?:legal)?(?:first|firstname|givenname|fname)$/,
  lastName: /^(?:legal)?(?:last|lastname|surname|familyname|lname)$/,
  relationship: /^rel(?:ation(?:ship)?)?(?:code|type|to(?:employee|ee|subscriber))?$/,
  birth: /^(?:dob|dateofbirth|birth(?:date|day|dt)|born)$/,
  age: /^(?:current)?age$/,
  tobacco:
    /^(?:use[sd])?(?:tobacco|smoker|nicotine)(?:use|user|status)?(?:yn|(?:in)?(?:the)?[lp]ast\d+months)?$/,
  zipCode: /^(?:zip(?:code)?[45]?|(?:zip)?postal(?:code)?|postcode|postalzipcode)$/,
  county: /^(?:county(?:name|code|fips(?:code)?)?|fips(?:county)?(?:code)?)$/,
  state: /^(?:state|st|statecode|stateprovince)$/,
  income: /^(?:annual|yearly)?(?:householdincome|magi)$/,
  yearlyPay:
    /^(?:(?:annual|annualized|yearly)(?:base|gross)?(?:salary|pay|income|wages?|earnings|compensation|rate)|w2(?:box1)?(?:wages|income)?)$/,
  monthlyPay: /^monthly(?:base|gross)?(?:salary|pay|income|wages?|earnings)$/,
  hourlyPay: /^(?:hourly(?:pay)?(?:rate|wage)?|(?:pay|rate|wage)perhour)$/,
  /** Its unit is in the cell or in one of the next two columns. */
  pay: /^(?:base|gross|regular)?(?:salary|pay|income|wages?|earnings|compensation|rate|payrate|rateofpay)(?:amount)?$/,
  payType:
    /^(?:(?:pay|rate|salary|wage|compensation)(?:type|basis|unit|per)|per|hourlysalar(?:y|ied)|salar(?:y|ied)hourly)$/,
  payFrequency: /^(?:pay|salary)?(?:frequency|period|schedule)$/,
  allowance: /^(?:monthly)?(?:ichra|hra)?allowance$/,
  coverage:
    /^(?:medical|health)?(?:coverage|tier|election|enrollment|enroll(?:ed|ing)?)(?:tier|type|level|status|code|election)?$/,
  waived: /^(?:medical)?(?:waive[dr]?|waiving|declined?)(?:coverage|medical)?(?:yn)?$/,
  status: /^(?:employment|eligibility)?status$/,
  active: /^(?:is)?(?:active|eligible|benefits?eligible)(?:yn)?$/,
  endDate: /^(?:(?:term|termination|separation)date|dateoftermination)$/,
} as const;

export type Column = keyof typeof names;

/** Words in front of a name that do not change its meaning. */
const owner =
  /^(?:employee|ee|emp|subscriber|associate|worker|member|home|residence|residential|primary|mailing|address)+/;
/** A dependent in the employee's own row, such as `Spouse DOB`, `Child 2 Age` or `Child DOB 2`. */
const relative = /^(spouse|child|dependent|dep)(?:number)?(\d*)([a-z]+)(\d*)$/;
const relativeColumns: readonly Column[] = [
  'birth',
  'age',
  'tobacco',
  'relationship',
  'name',
  'firstName',
  'lastName',
];

const findName = (text: string): Column | undefined =>
  (Object.keys(names) as Column[]).find((name) => names[name].test(text));

/** Returns a `Column`, or for a dependent in the employee's row a name such as `child2.birth`. */
export function toColumn(header: string): string | undefined {
  const [, remark = ''] = /\(([^()]*)\)/.exec(header) ?? [];
  const rest = header.replace(/\([^()]*\)|['\u2019]s\b/g, '').replace('#', 'number');
  // `DOB (spouse)` is `Spouse DOB`, and `ZIP (work)` is not the home's.
  const plain = squash(/^(?:spouse|child|dep|work|office)/i.test(remark) ? remark + rest : rest);
  if (/^(?:employee|member|subscriber|associate|worker)$/.test(plain)) return 'name';
  // Each member of a family has their own, so these link nobody.
  if (/^(?:member(?:id|number|ssn)|ssn|socialsecuritynumber|number|no|num)$/.test(plain)) return undefined;
  const bare = plain.replace(owner, '');
  const own = findName(squash(remark) + bare) ?? findName(bare) ?? findName(plain);
  if (own !== undefined) return own;
  const [, who, before, ending = '', after] = relative.exec(plain) ?? [];
  const name = findName(ending);
  if (name === undefined || !relativeColumns.includes(name)) return undefined;
  const person = `${who === 'dep' ? 'dependent' : who}${before}${after}`;
  return person === 'dependent' && name === 'relationship' ? name : `${person}.${name}`;
}

/** Whether the result may be wrong because a column with this title is not read. */
export function mayMatter(title: string, kind: 'small-group' | 'ichra'): boolean {
  if (/gender|\bsex|ssn|social|\bid\b|phone|mail|address|zip|city|state\b/i.test(title)) return false;
  return (
    kind === 'ichra'
      ? /terminat|allowance/i
      : /terminat|dob|birth|\bages?\b|spouse|child|dependent|tobacco|smok|waive/i
  ).test(title);
}
