/**
 * Codes of services whose names in the public files of CMS (https://www.cms.gov/marketplace/resources/data/public-use-files)
 * are long, misspelt or cut off. All others are derived from the name.
 */
const codes: Readonly<Record<string, string>> = {
  'Abortion for Which Public Funding is Prohibited': 'abortion',
  'Austism Spectrum Disorders': 'autism-spectrum-disorders',
  'Basic Dental Care - Adult': 'basic-dental-adult',
  'Basic Dental Care - Child': 'basic-dental-child',
  Biomarke: 'biomarker-testing',
  Biomarkers: 'biomarker-testing',
  'Chiropractic Care': 'chiropractic',
  'Community Health Worke': 'community-health-worker',
  'Cosmetic Orthodonita': 'cosmetic-orthodontia',
  'Delivery and All Inpatient Services for Maternity Care': 'childbirth',
  'Dental Check-Up for Children': 'dental-checkup-child',
  Doulas: 'doula',
  'Durable Medical Equipment': 'medical-equipment',
  'Emergency Room Services': 'emergency-room',
  'Emergency Transportation/Ambulance': 'ambulance',
  'Eye Glasses for Adult': 'glasses-adult',
  'Eye Glasses for Adults': 'glasses-adult',
  'Eye Glasses for Children': 'glasses-child',
  'Genetic Testing for Cance': 'genetic-testing-for-cancer',
  'Habilitation Services': 'habilitation',
  'Home Health Care Services': 'home-health',
  'Hospice Services': 'hospice',
  'Inherited Metabolic Disorders - PKU': 'inherited-metabolic-disorder-pku',
  'Inpatient Hospital Services (e.g., Hospital Stay)': 'hospital-stay',
  'Inpatient Physician and Surgical Services': 'hospital-physician',
  'Inpatient Rehabilitation Services': 'inpatient-rehabilitation',
  'Laboratory Outpatient and Professional Services': 'laboratory',
  'Long-Term/Custodial Nursing Home Care': 'nursing-home',
  'Major Dental Care - Adult': 'major-dental-adult',
  'Major Dental Care - Child': 'major-dental-child',
  'Medical Service Drugs': 'medical-service-drug',
  'Mental/Behavioral Health Inpatient Services': 'mental-health-inpatient',
  'Mental/Behavioral Health Outpatient Services': 'mental-health-outpatient',
  'Non-Preferred Generic': 'non-preferred-generic-drugs',
  'Orthodontic Services to Treat Orofacial Anomalies': 'orthodontic-services-for-orofacial-anomalies',
  'Other Practitioner Office Visit (Nurse, Physician Assistant)': 'other-practitioner',
  'Outpatient Facility Fee (e.g., Ambulatory Surgery Center)': 'outpatient-facility',
  'Outpatient Rehabilitation Services': 'rehabilitation',
  'Outpatient Surgery Physician/Surgical Services': 'outpatient-surgeon',
  'Preferred Generic': 'preferred-generic-drugs',
  'Prenatal and Postnatal Care': 'maternity-care',
  'Preventative Drugs': 'preventive-drugs',
  'Preventive Care/Screening/Immunization': 'preventive-care',
  'Primary Care Visit to Treat an Injury or Illness': 'primary-care',
  'Private-Duty Nursing': 'private-nursing',
  'Prosthetic Devices': 'prosthetics',
  'Pulmonary Rehabilitation Therapy': 'pulmonary-rehabilitation',
  'Rehabilitative Occupational and Rehabilitative Physical Therapy': 'physical-therapy',
  'Rehabilitative Speech Therapy': 'speech-therapy',
  'Reversible Contraveptives': 'reversible-contraceptives',
  'Routine Dental Services (Adult)': 'routine-dental-adult',
  'Routine Eye Exam (Adult)': 'eye-exam-adult',
  'Routine Eye Exam for Children': 'eye-exam-child',
  'Skilled Nursing Facility': 'skilled-nursing',
  'Specialist Visit': 'specialist',
  'Substance Abuse Disorder Inpatient Services': 'substance-use-inpatient',
  'Substance Abuse Disorder Outpatient Services': 'substance-use-outpatient',
  'Treatment for Temporomandibular Joint Disorders': 'jaw-joint',
  'Urgent Care Centers or Facilities': 'urgent-care',
  'Well Baby Visits and Care': 'well-baby',
  'X-rays and Diagnostic Imaging': 'x-ray',
};

const maxLength = 64;

/** Returns the code of a service, which is the same in every plan. */
export function toServiceCode(name: string): string {
  // A stray quotation mark in a file must not hide a service from quotes.
  const plain = name.replaceAll('"', '');
  const known = Object.hasOwn(codes, plain) ? codes[plain] : undefined;
  return known ?? spell(name.replaceAll(/\([^()]*\)/g, ''));
}

function spell(name: string, ending = ''): string {
  const code = name
    .replaceAll('&', ' and ')
    .toLowerCase()
    .normalize('NFD')
    .replaceAll(/\p{M}/gu, '')
    .replaceAll(/[^a-z0-9]+/g, '-')
    .replace(/^-/, '')
    .slice(0, maxLength - ending.length)
    .replace(/-$/, '');
  // A name may have no such characters.
  return (code || 'service') + ending;
}

const compare = (a: string, b: string): number => Number(a > b) - Number(a < b);

interface Named {
  readonly name: string;
  readonly code?: string | undefined;
}

/**
 * Returns the benefits of a plan, each with a code that no other one has, whatever their order. If several should have
 * the same code, the one that has it in the stored plan keeps it, or else the one with the shortest name gets it. The
 * others keep their stored codes, or get their full names.
 *
 * @param stored the codes of the stored plan by name
 */
export function assignCodes<Benefit extends Named>(
  benefits: readonly Benefit[],
  stored: ReadonlyMap<string, string> = new Map(),
): ReadonlyMap<string, Benefit> {
  const ranked = benefits
    .map((benefit) => {
      const { name } = benefit;
      const code = benefit.code ?? stored.get(name) ?? toServiceCode(name);
      return { benefit, name, code, rank: stored.get(name) === code ? 0 : name.length };
    })
    .toSorted((a, b) => a.rank - b.rank || compare(a.name, b.name));
  const assigned = new Map<string, Benefit>();
  const others = ranked.filter(({ benefit, code }) => {
    if (assigned.has(code)) return true;
    assigned.set(code, benefit);
    return false;
  });
  for (const { benefit, name } of others) {
    const own = stored.get(name);
    let code = own === undefined || assigned.has(own) ? spell(name) : own;
    for (let number = 2; assigned.has(code); number++) code = spell(name, `-${number}`);
    assigned.set(code, benefit);
  }
  return assigned;
}
