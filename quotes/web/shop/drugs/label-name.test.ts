import { expect, test } from 'bun:test';
import { toLabelName } from './label-name.ts';

test.each([
  ['ELIQUIS (Oral Pill) 5 mg', 'Eliquis 5 mg'],
  ['OZEMPIC 1 MG Dose 1.5 ML semaglutide 1.34 MG/ML Pen Injector [Ozempic]', 'Ozempic 1 mg pen'],
  ['OZEMPIC 1.34 MG/ML Pen Injector (0.25, 0.5 mg/dose)', 'Ozempic 0.25, 0.5 mg pen'],
  ['OZEMPIC 1.34 MG/ML Pen Injector (0.25, 0.5, 1 mg/dose)', 'Ozempic 1 mg pen'],
  ['OZEMPIC 3 ML semaglutide 1.34 MG/ML Pen Injector', 'Ozempic 1 mg pen'],
  ['OZEMPIC 3 ML semaglutide 2.68 MG/ML Pen Injector', 'Ozempic 2 mg pen'],
  ['OZEMPIC 0.25 MG, 0.5 MG Dose 1.5 ML semaglutide 1.34 MG/ML Pen Injector', 'Ozempic 0.25 mg, 0.5 mg pen'],
  ['MOUNJARO 0.5 ML tirzepatide 10 MG/ML Auto-Injector', 'Mounjaro 5 mg/0.5 ml auto-injector'],
  ['24 HR metformin 500 MG Extended Release Oral Tablet', 'Metformin 500 mg 24-hour ER tablet'],
  ['TOPROL XL (Oral Pill) 50 mg', 'Toprol XL 50 mg'],
  ['diclofenac (Topical) 1% Gel', 'Diclofenac (topical) 1% gel'],
])('the drug name %s is displayed as %s', (name, label) => expect(toLabelName(name)).toBe(label));
