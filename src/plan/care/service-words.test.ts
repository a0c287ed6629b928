import { expect, test } from 'bun:test';
import { findNamedServices } from './service-words.ts';

test.each([
  ['therapist', 'mental-health-outpatient'],
  ['Counseling', 'mental-health-outpatient'],
  ['physical therapist', 'physical-therapy'],
  ['therapy', 'mental-health-outpatient'],
  ['insulin', 'preferred-brand-drugs'],
  ['Diabetes', 'generic-drugs'],
  ['ER', 'emergency-room'],
  ['x ray', 'x-ray'],
  ['MRI', 'imaging'],
  ['blood w', 'laboratory'],
])('"%s" finds %s first', (text, code) => {
  expect(findNamedServices(text)[0]?.code).toBe(code);
});

test.each(['Ozempic', 'Dr. Nguyen', ' '])('"%s" is no service', (text) => {
  expect(findNamedServices(text)).toEqual([]);
});
