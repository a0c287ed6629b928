/** The services that shoppers ask about, by their names and by everyday words. */
import { toWords } from './benefits.ts';

export interface NamedService {
  readonly code: string;
  readonly name: string;
  /** Everyday phrases, separated by commas. */
  readonly words: string;
}

const services = [
  ['primary-care', 'Primary care visit', 'pcp, family doctor, pediatrician, sick visit'],
  ['specialist', 'Specialist visit', 'cardiologist, dermatologist, gynecologist, neurologist'],
  [
    'mental-health-outpatient',
    'Mental health visit',
    'therapist, therapy, counseling, counselor, psychologist, psychiatrist',
  ],
  ['generic-drugs', 'Generic drugs', 'rx, prescriptions, medications, medicines, pharmacy, diabetes'],
  [
    'preferred-brand-drugs',
    'Preferred brand drugs',
    'rx, prescriptions, medications, medicines, pharmacy, insulin, diabetes',
  ],
  ['non-preferred-brand-drugs', 'Non-preferred brand drugs', 'insulin'],
  ['specialty-drugs', 'Specialty drugs', 'biologics'],
  [
    'preventive-care',
    'Preventive care',
    'checkup, annual physical, vaccines, flu shot, screening, mammogram',
  ],
  ['urgent-care', 'Urgent care', 'walk-in clinic'],
  ['emergency-room', 'Emergency room', 'er'],
  ['ambulance', 'Ambulance', ''],
  ['hospital-stay', 'Hospital stay', 'inpatient, surgery'],
  ['outpatient-facility', 'Outpatient surgery center', 'operation'],
  ['outpatient-surgeon', 'Outpatient surgeon', ''],
  ['skilled-nursing', 'Skilled nursing facility', ''],
  ['laboratory', 'Lab tests', 'laboratory, labs, blood work, bloodwork, blood tests'],
  ['x-ray', 'X-rays', 'xrays, ultrasound'],
  ['imaging', 'CT, PET and MRI scans', 'imaging, cat scan'],
  ['physical-therapy', 'Physical therapy', 'pt, physical therapist, occupational therapy, rehab'],
  ['speech-therapy', 'Speech therapy', 'speech therapist'],
  ['chiropractic', 'Chiropractic care', 'chiropractor'],
  ['acupuncture', 'Acupuncture', ''],
  ['maternity-care', 'Prenatal and postnatal care', 'pregnancy, pregnant, maternity, midwife'],
  ['childbirth', 'Childbirth', 'birth, delivery, having a baby, pregnancy'],
  ['infertility-treatment', 'Infertility treatment', 'fertility, ivf'],
  ['mental-health-inpatient', 'Mental health hospital stay', 'psychiatric hospital'],
  ['substance-use-outpatient', 'Substance use treatment', 'addiction, alcohol, rehab'],
  [
    'medical-equipment',
    'Durable medical equipment',
    'wheelchair, cpap, crutches, insulin pump, diabetes supplies',
  ],
  ['diabetes-education', 'Diabetes education', ''],
  ['hearing-aids', 'Hearing aids', ''],
  ['eye-exam-adult', 'Eye exam for adults', 'vision, optometrist, eye doctor'],
  ['eye-exam-child', 'Eye exam for children', 'vision, optometrist, eye doctor'],
  ['glasses-child', 'Glasses for children', 'vision, eyeglasses'],
  ['routine-dental-adult', 'Routine dental care for adults', 'dentist, teeth cleaning'],
  ['basic-dental-adult', 'Basic dental care for adults', 'fillings, cavity'],
  ['major-dental-adult', 'Major dental care for adults', 'crowns, root canal, dentures'],
  ['dental-checkup-child', 'Dental checkup for children', 'dentist, teeth cleaning'],
  ['basic-dental-child', 'Basic dental care for children', 'fillings, cavity'],
  ['major-dental-child', 'Major dental care for children', 'crowns, root canal'],
  ['orthodontia-child', 'Orthodontia for children', 'braces, orthodontist'],
] as const;

export const namedServices: readonly NamedService[] = services.map(([code, name, words]) => ({
  code,
  name,
  words,
}));

/** Returns the code itself for a service without a name here. */
export const toServiceName = (code: string, known = namedServices): string =>
  known.find((service) => service.code === code)?.name ?? code;

/** Returns the services for which each typed word begins a word of the name or of one everyday phrase. */
export function findNamedServices(text: string, known = namedServices): NamedService[] {
  const typed = toWords(text);
  if (typed.length === 0) return [];
  const matches = (phrase: string) =>
    typed.every((start) => toWords(phrase).some((word) => word.startsWith(start)));
  return known.filter(({ name, words }) => [name, ...words.split(', ')].some(matches));
}
