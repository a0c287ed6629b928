import { expect, test } from 'bun:test';
import { readBook } from './read-book.ts';

async function read(header, cells, planYear = 2027) {
  const text = `Client,DOB,ZIP,Income,Plan,${header}\nAl Ash,6/1/1986,77004,30000,12345TX0010001,${cells}`;
  return (await readBook(new File([text], 'b.csv'), planYear)).clients[0];
}

function describeCredit({ household, losesCredit, remarks }) {
  const ruledOut = losesCredit ? 'loses' : 'none';
  const people = household.people.map(({ isCreditEligible = true }) =>
    isCreditEligible ? 'keeps' : ruledOut,
  );
  return `${people}${remarks.length > 0 ? ', in doubt' : ''}`;
}

test.each([
  ['Citizenship', 'U.S. Citizen', 'keeps'],
  ['Citizenship', 'USA', 'keeps'],
  ['Citizenship', '', 'keeps'],
  ['Immigration Status', 'Lawful Permanent Resident (LPR)', 'keeps'],
  ['Immigration Status', 'Cuban/Haitian Entrant', 'keeps'],
  ['Immigration Status', 'COFA', 'keeps'],
  ['Immigration Status', 'Temporary Protected Status', 'loses'],
  ['Immigration Status', 'Asylum pending', 'loses'],
  ['Citizenship/Immigration Status', 'H-1B', 'loses'],
  ['Legal Status', 'DACA', 'none'],
  ['Immigration Status', 'Green card pending', 'keeps, in doubt'],
  ['Immigration Status', 'Cuban parolee', 'keeps, in doubt'],
  ['Citizenship', 'Non-citizen', 'keeps, in doubt'],
  ['Citizenship', 'Mexican citizen', 'keeps, in doubt'],
  ['Citizenship', 'Citizen of the United States', 'keeps'],
  ['Citizenship', 'Mexico', 'keeps, in doubt'],
  ['US Citizen', 'Yes', 'keeps'],
  ['US Citizen', 'No', 'keeps, in doubt'],
  ['Lawfully Present', 'Yes', 'keeps, in doubt'],
  ['US Citizen,Immigration Status', 'No,Green card', 'keeps'],
  ['APTC Eligible', 'No', 'none'],
  ['Citizenship,Spouse DOB,Spouse Citizenship', 'Citizen,2/2/1988,Refugee', 'keeps,loses'],
  ['Citizenship,Spouse DOB', 'Refugee,2/2/1988', 'loses,keeps, in doubt'],
  ['ICHRA,Spouse DOB', 'Yes,2/2/1988', 'none,none'],
  ['ICHRA Indicator', 'No', 'keeps'],
  ['ICHRA', 'Ineligible', 'keeps'],
  ['ICHRA', '$0.00', 'keeps'],
  ['ICHRA', 'Unknown', 'keeps, in doubt'],
  ['ICHRA', 'Offered?', 'keeps, in doubt'],
  ['ICHRA', '1/1/2027', 'keeps, in doubt'],
  ['ICHRA,Allowance', 'Ask employer,350', 'keeps, in doubt'],
  ['ICHRA Allowance', 'TBD', 'keeps, in doubt'],
  ['Exchange', 'Enhanced Direct Enrollment', 'keeps'],
  ['Exchange', 'Covered California', 'keeps'],
  ['Exchange', 'Not specified', 'keeps, in doubt'],
  ['Immigration Status', 'Non-immigrant student visa', 'loses'],
  ['Immigration Status', 'Former refugee', 'keeps, in doubt'],
  ['Immigration Status', 'Not DACA', 'keeps, in doubt'],
])('the column %s with %j has this effect on the tax credit: %s', async (header, cells, credit) => {
  expect(describeCredit(await read(header, cells))).toBe(credit);
});

test('a refugee keeps the credit in 2026, and has none to lose in 2028', async () => {
  const clients = [await read('Citizenship', 'Refugee', 2026), await read('Citizenship', 'Refugee', 2028)];
  expect(clients.map(describeCredit)).toEqual(['keeps', 'none']);
});

test.each([
  ['On Exchange', 'No', true],
  ['On Exchange', 'Yes', undefined],
  ['Off Exchange', 'Y', true],
  ['Off Exchange', 'N', undefined],
  ['On/Off Exchange', 'Off', true],
  ['On/Off Exchange', 'On', undefined],
  ['On/Off Exchange', 'No', undefined],
  ['Exchange', 'Off-Marketplace', true],
  ['Exchange', 'Enhanced Direct Enrollment', undefined],
  ['Exchange', 'Not specified', undefined],
  ['Exchange', 'Direct', undefined],
])('the column %s with %s sets isOffExchange to %p', async (header, cell, isOff) => {
  expect((await read(header, cell)).isOffExchange).toBe(isOff);
});

test.each([
  ['ICHRA Member', 'X', {}],
  ['ICHRA,Allowance', 'Yes,$350', { allowance: 350 }],
  ['ICHRA Allowance', '4200/year', { allowance: 350 }],
  ['ICHRA Allowance', '0', undefined],
  ['ICHRA,Allowance', 'Declined,350', undefined],
  ['Allowance', '350', undefined],
  ['ICHRA,Citizenship', 'Yes,TPS', undefined],
])('the column %s with %s is read as the ICHRA offer %j', async (header, cells, ichra) => {
  expect((await read(header, cells)).ichra).toEqual(ichra);
});
