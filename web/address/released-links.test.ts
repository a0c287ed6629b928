import { expect, test } from 'bun:test';
import { upgradeLink } from './released-links.ts';

test.each([
  ['', ''],
  ['county=48453&age=45&planYear=2026', 'county=48453&age=45&planYear=2026'],
  ['county=48201&q=X-ray&service=x-ray&sort=year', 'county=48201&service=x-ray&sort=yearlyCost'],
  ['county=48201&attribute=hsaEligible:Yes', 'county=48201&feature=isHsaEligible'],
  ['county=48201&q=Larkspur', 'county=48201&q=Larkspur&list=all'],
  ['issuer=Cedar', 'issuer=Cedar&list=all'],
])('the older link "%s" is upgraded to "%s", which needs no further upgrade', (released, current) => {
  expect(`${upgradeLink(released)}`).toBe(current);
  expect(`${upgradeLink(current)}`).toBe(current);
});
