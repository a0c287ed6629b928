/** The benefits of the plans in `federal-market.ts`. */
import { federal, type StandardPlan } from './federal-market.ts';

const groups = ['', ' - Adult', ' - Child'];
export const childDental = [
  'Dental Check-Up for Children',
  'Basic Dental Care - Child',
  'Major Dental Care - Child',
];
/** Every medical plan covers these, which include all that the expected cost prices. */
export const services = [
  'Primary Care Visit to Treat an Injury or Illness',
  'Specialist Visit',
  'Emergency Room Services',
  'Urgent Care Centers or Facilities',
  'Generic Drugs',
  'Preferred Brand Drugs',
  'Specialty Drugs',
  'Laboratory Outpatient and Professional Services',
  'X-rays and Diagnostic Imaging',
  'Imaging (CT/PET Scans, MRIs)',
  'Acupuncture',
  'Chiropractic Care',
  'Hearing Aids',
  'Home Health Care Services',
  'Hospice Services',
  'Durable Medical Equipment',
  'Infertility Treatment',
  'Prenatal and Postnatal Care',
  'Skilled Nursing Facility',
  'Dialysis',
  'Mental/Behavioral Health Outpatient Services',
  'Outpatient Rehabilitation Services',
  'Inpatient Hospital Services (e.g., Hospital Stay)',
  'Non-Preferred Brand Drugs',
  'Outpatient Facility Fee (e.g., Ambulatory Surgery Center)',
  'Outpatient Surgery Physician/Surgical Services',
  'Preventive Care/Screening/Immunization',
  'Rehabilitative Occupational and Rehabilitative Physical Therapy',
  'Rehabilitative Speech Therapy',
];

export const benefitNames = [
  ...groups
    .flatMap((group) => services.map((name) => name + group))
    .slice(0, federal.benefits - childDental.length),
  ...childDental,
];

/** Variants 00, 01 and 03 have the same cost sharing. */
export const toDesign = ({ number }: StandardPlan, variant: string): number =>
  number * 7 + (['00', '01', '03'].includes(variant) ? 0 : Number(variant));
