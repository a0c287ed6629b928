/**
 * The words by which headers name the values of a plan. A header matches if it has all words of one phrase, in any
 * order, and no others than the optional ones. So an unknown word, as in `Net deductible`, rules a meaning out.
 */
import { namedServices } from '../../../../src/plan/care/service-words.ts';

/** Commas separate the phrases, and an earlier phrase is a more confident match. Spaces separate the optional words. */
export type Entry = readonly [name: string, phrases: string, optional?: string];

/** Optional words in any header. */
export const fillers = 'plan the of for and or to per';

export const fields: readonly Entry[] = [
  [
    'plan',
    'plan id, plan code, plan key, plan number, product id, product code, hios, id, sku, component id, code, key, product number, option number, policy number, contract number, ref, reference',
    'benefit medical dental vision health internal unique our standard variant option package design offering contract policy',
  ],
  [
    'planName',
    'plan name, product name, name, plan, option, product, plan design, offering, package, plan description, product description',
    'marketing display benefit medical dental vision health insurance full long short variant policy program quoted proposed offered',
  ],
  [
    'issuer',
    'carrier, insurance company, underwriter, insured by, insurance provider, administered by, offered by, organization, company, vendor',
    'name medical dental vision health marketing legal network by',
  ],
  ['planType', 'plan type, product type', 'medical health network code'],
  ['metalLevel', 'metal', 'level tier category type aca code'],
  ['market', 'market, segment, line business, lob, group size', 'type coverage code'],
  ['state', 'state, situs', 'code issue name abbr abbreviation'],
  ['planYear', 'year', 'benefit contract coverage policy calendar school business effective'],
  ['validFrom', 'effective, start, valid from, from', 'date day coverage policy contract benefit year on'],
  ['validTo', 'end, valid to, effective to', 'date day coverage policy contract benefit year on'],
  ['attribute hsaEligible', 'hsa', 'eligible is flag individual hdhp ok'],
  ['document sbc', 'sbc, summary benefit', 'url coverage pdf document'],
  ['document brochure', 'brochure', 'url pdf'],
  ['document formulary', 'formulary, drug list', 'url'],
  ['document providerDirectory', 'directory', 'provider url'],
  ['planCopay', 'copay', 'in amount dollar'],
];

export const amounts: readonly Entry[] = [
  ['deductible', 'deductible', 'drug part d dental vision'],
  ['outOfPocketLimit', 'oop', 'max drug'],
];

/** Optional words in the header of a deductible or an out-of-pocket maximum. */
export const amountWords =
  'in out network individual person member only family annual calendar year policy medical health combined total amount dollar standard tier 1';

/** Optional words in the header of a price. */
export const priceWords =
  'in out network copay coinsurance cost share sharing amount dollar percent member plan-pays after-deductible no-deductible visit care service benefit coverage covered standard text';

const drugWords = 'drug retail tier 1 2 3 4 5 30 day supply';
const dentalWords = 'dental adult class type';

const medicalServices: readonly Entry[] = [
  ['primary-care', 'primary, office visit, doctor visit, doctor copay, office copay', 'provider sick'],
  ['specialist', 'specialist, specialty visit, specialty care, specialty doctor', 'office'],
  ['mental-health-outpatient', 'mental, counseling, psychotherapy', 'health outpatient office therapy'],
  ['mental-health-inpatient', 'mental inpatient', 'health hospital stay facility'],
  ['substance-use-outpatient', 'substance', 'use abuse disorder outpatient office treatment'],
  ['generic-drugs', 'generic, drug tier 1', `${drugWords} preferred`],
  ['preferred-brand-drugs', 'preferred brand, brand, preferred drug', `${drugWords} name formulary`],
  [
    'non-preferred-brand-drugs',
    'nonpreferred brand, nonpreferred drug, nonpreferred tier',
    `${drugWords} name`,
  ],
  // "specialist drug" is listed because `spec` is expanded to "specialist," even where it means "specialty."
  ['specialty-drugs', 'specialty drug, specialist drug, specialty tier', drugWords],
  [
    'preventive-care',
    'preventive, wellness visit, annual physical, routine physical, wellness exam, checkup',
    'screening immunization routine office exam',
  ],
  ['urgent-care', 'urgent', 'center facility clinic'],
  ['emergency-room', 'emergency', 'room facility hospital'],
  ['ambulance', 'ambulance, emergency transportation', 'medical ground'],
  ['hospital-stay', 'inpatient, hospital', 'stay facility fee'],
  [
    'outpatient-facility',
    'outpatient facility, outpatient surgery, outpatient hospital, ambulatory surgery',
    'center fee',
  ],
  ['outpatient-surgeon', 'outpatient surgeon, outpatient surgery doctor', 'fee'],
  ['skilled-nursing', 'skilled nursing', 'facility'],
  ['laboratory', 'lab, blood work', 'test diagnostic outpatient'],
  ['x-ray', 'xray', 'diagnostic outpatient'],
  ['imaging', 'imaging, mri, ct', 'advanced major pet scan high tech'],
  ['physical-therapy', 'physical therapy', 'occupational ot outpatient'],
  ['chiropractic', 'chiropractic'],
  ['maternity-care', 'prenatal, maternity care', 'postnatal office'],
  ['childbirth', 'childbirth, maternity delivery, labor delivery', 'inpatient facility'],
  ['infertility-treatment', 'infertility', 'treatment'],
  ['medical-equipment', 'medical equipment', 'durable'],
  ['eye-exam-adult', 'eye exam, vision exam', 'routine adult annual'],
  ['eye-exam-child', 'child eye exam, child vision exam', 'routine'],
  ['routine-dental-adult', 'dental preventive, dental routine, dental cleaning', 'adult diagnostic'],
  ['basic-dental-adult', 'dental basic', 'adult'],
  ['major-dental-adult', 'dental major', 'adult'],
  ['orthodontia-child', 'orthodontia', 'child'],
];

/** Every service also goes by its name and its code. */
export const services: readonly Entry[] = [
  ...medicalServices,
  ...namedServices.map(({ code, name }): Entry => [code, `${name.replaceAll(',', '')}, ${code}`]),
];

/** Replaces the medical services in a sheet of dental plans, where "office visit" does not mean primary care. */
export const dentalServices: readonly Entry[] = [
  [
    'routine-dental-adult',
    'preventive, routine, cleaning, class i, class 1, class a, type i, type 1, type a',
    `${dentalWords} diagnostic exam`,
  ],
  [
    'basic-dental-adult',
    'basic, intermediate, class ii, class 2, class b, type ii, type 2, type b',
    `${dentalWords} restorative filling`,
  ],
  [
    'major-dental-adult',
    'major, class iii, class 3, class c, type iii, type 3, type c',
    `${dentalWords} restorative crown`,
  ],
  ['orthodontia-child', 'orthodontia, ortho', 'child class type iv 4 d'],
];

/** Services that are matched only in a sheet of vision plans. */
export const visionServices: readonly Entry[] = [['eye-exam-adult', 'exam', 'routine comprehensive']];
