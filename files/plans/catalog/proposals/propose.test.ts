import { expect, test } from 'bun:test';
import { toCsv } from '../../../sheets/csv.ts';
import { openTables } from '../../../sheets/table.ts';
import { convertCatalog } from '../catalog.fixture.ts';
import { readSheet } from '../sheet.ts';
import { findHeaderRow } from './header-row.ts';
import { proposeMeanings } from './propose.ts';

const open = async (csv) => (await openTables(new File([csv], 'plans.csv')))[0];

/** @param columns the cells by header, separated by `|` */
async function propose(columns, settled = {}) {
  const cells = Object.values(columns).map((column) => column.split('|'));
  const rows = cells.at(-1).map((_, row) => cells.map((column) => column[row] ?? ''));
  const table = await open([Object.keys(columns), ...rows].map((row) => toCsv(row)).join(''));
  const { meanings, warnings } = proposeMeanings(await readSheet(table, 1), new Map(Object.entries(settled)));
  return { meanings: [...meanings.values()], warnings };
}

const proposeOne = async (header, cells) => (await propose({ Remark: 'x', [header]: cells })).meanings[1];

test.each([
  ['plan', 'A1|A2', 'id; plan_id; PLANID; Plan #; HIOS Plan ID; PLN_CD; Catalog No.; plan_uid'],
  ['plan, planName', 'Oak One|Elm Two', 'name; plan.name; product_name; planTitle; Plan; Medical Option'],
  ['issuer', 'Birch', 'carrier; Issuer Name; applicant; Companies; Insurance Co.; UW CO; Administered By'],
  ['planType', 'PPO|HMO-POS', 'plan_type; Network Type; network; coverage; Product'],
  ['metalLevel', 'Gold|Silver', 'metal; level; tier; metallicLevel'],
  ['validFrom, planYear', '1/1/2027', 'effective_date; start_date; EFF_DT; Plan Year Start'],
  ['attribute hsaEligible', 'Y|N', 'HSA Eligible; is_hsa; HSA-qualified? (Y/N)'],
  [
    'deductible',
    '$500|900|see SBC',
    'deductible_indiv; in_deductible; med.ded.indv; combined_deductable_person; Annual deductible (Self); INDDED',
  ],
  ['familyDeductible', '900', 'Fam Ded; Deductible (EE + Family)'],
  ['drugDeductible', '90', 'Rx Ded; Annual Part D Deductible'],
  ['out-of-network deductible', '900', 'out_deductible; Non-Network Deductible; NPAR_DED; CY Ded OON'],
  ['planYear', '2027', 'CY'],
  ['benefit outpatient-facility', '$200', 'O/P Surgery'],
  ['outOfPocketLimit', '900', 'oop_max; in_moop; individual_medical_moop; max_out_of_pocket_person'],
  ['out-of-network familyOutOfPocketLimit', '900', 'oon_oop_max_family'],
  ['deductible / familyDeductible', '$500/$1,000|None', 'Ded; Deductible (Ind/Fam); Ded S/F'],
  ['familyDeductible / deductible', '$900/$500', 'Deductible (Family/Single)'],
  ['deductible / out-of-network deductible', '$500/$900', 'Ded In/Out'],
  ['deductible / drugDeductible', '$500/$90', 'Deductible (Medical/Rx)'],
  ['deductible / outOfPocketLimit', '$500/$900', 'Ded / OOP'],
  [
    'benefit primary-care',
    '$20|30',
    'dr_visit_copay; pcp.share; Doctor Visit Co-pay; primary_care_physician',
  ],
  ['benefit specialist', '$20', 'specialist_visit; spec.share; copay_specialist; Specialist Office Visits'],
  ['benefit specialty-drugs', '30%', 'specialty_drugs; spec.rx.share; Tier 4 (Specialty)'],
  ['benefit emergency-room', '$200', 'er_copay; Emergency Care; emergency_room_services; ERCopay'],
  ['benefit ambulance', '$200', 'emergency_transportation_ambulance'],
  ['benefit hospital-stay', '0.2|300', 'in_patient_hosptial; inpatient_facility; hosp.fac.share'],
  ['benefit hospital-stay (coinsurance)', '20|30', 'Inpatient Coins; IP %'],
  ['benefit hospital-stay (plan pays) (after deductible)', '80%', 'Inpatient (plan pays after ded.)'],
  ['benefit generic-drugs', '$5', 'generic_drugs; gen.rx.share; Rx Tier 1'],
  ['benefit laboratory, benefit x-ray', '$5', 'Lab & X-Ray'],
  ['benefit primary-care / benefit specialist', '$20/$40', 'copay; Office Visit (PCP/Spec)'],
  [
    'benefit specialist / out-of-network benefit specialist',
    'In-Network: $20 / Out-of-Network: 40%',
    'Specialist',
  ],
])('proposes "%s" for the cells %s', async (meaning, cells, headers) => {
  for (const header of headers.split('; '))
    expect([header, await proposeOne(header, cells)]).toEqual([header, meaning]);
});

test.each([
  [
    'number',
    '500|900',
    'Net deductible; Remaining Deductible; embedded_deductible; annual_max; Tier 1; inpatient_physician; rx_copay; nonpreferred_generic_drug_share; Chiropractic visits; ER Contribution; Rx OOP Max; Generic Mail Order; revision',
  ],
  ['text', '11|12', 'carrier_id; Group #; sic_level; ZIP'],
  ['text', 'Harbor|Summit', 'network_name; plan_pdf_file_name; type; Network Type; market; Deductible'],
  ['text', '004100|5200', 'Account'],
  ['text', '1,2|3', 'Areas'],
  ['text', '$10/$25', 'Generic Rx'],
  ['yes/no', 'Y|N', 'pcp_required; PCP; Deductible'],
  ['date', '1/31/2027', 'DATECAPTURE; updated_at; Renewal Date'],
  ['list', 'MN; WI|IA|ND', 'States'],
])('proposes a custom %s for the cells %s', async (type, cells, headers) => {
  for (const header of headers.split('; '))
    expect([header, await proposeOne(header, cells)]).toEqual([
      header,
      expect.stringMatching(`^custom \\w+ \\(${type}\\)$`),
    ]);
});

test('two columns get the same proposed meaning only if they complement each other', async () => {
  const { meanings, warnings } = await propose({
    'Medical ded': '500|',
    'Combined ded': '|900',
    'ER copay': '$100|$200',
    'ER coinsurance': '10%|20%',
    'Preferred generic': '$3|$4',
    Generic: '$9|$10',
  });
  expect(meanings).toEqual([
    'deductible',
    'deductible',
    'benefit emergency-room',
    'benefit emergency-room',
    'custom preferredGeneric (number)',
    'benefit generic-drugs',
  ]);
  expect(warnings).toEqual([expect.stringContaining('"Preferred generic"')]);
});

test('a meaning or a name that a person has given is not proposed again', async () => {
  const { meanings } = await propose(
    { Ref: 'A', Name: 'Oak', Area: 'N', Region: 'S' },
    { Ref: 'plan', Area: 'custom region (text)' },
  );
  expect(meanings).toEqual(['planName', 'custom region_2 (text)']);
});

test('columns that only resemble dates or decimals do not hide real ones', async () => {
  const { meanings } = await propose({
    Card: '15/50/90|10/25/50',
    Areas: '1,2',
    Ded: '$1,500',
    Start: '3/1/26|4/1/26',
  });
  expect(meanings.slice(2)).toEqual(['deductible', 'validFrom, planYear']);
});

test('a dental sheet has no medical services', async () => {
  const { meanings } = await propose({
    Preventive: '0%',
    'Class II': '20%',
    Major: '50%',
    'Office visit': '$5',
  });
  expect(meanings).toEqual([
    'benefit routine-dental-adult',
    'benefit basic-dental-adult',
    'benefit major-dental-adult',
    'custom officeVisit (number)',
  ]);
});

test('ignores the columns beyond 100 custom fields, and says so', async () => {
  const { meanings, warnings } = await propose(
    Object.fromEntries(Array.from({ length: 102 }, (_, at) => [`Extra ${at}`, 'x'])),
  );
  expect(meanings.slice(99)).toEqual(['custom extra99 (text)', 'ignore', 'ignore']);
  expect(warnings).toEqual([expect.stringContaining('ignores 2 columns: "Extra 100" and "Extra 101"')]);
});

test('a price below the heading "Out-of-network" is not proposed as one in network', async () => {
  const { reviews } = await convertCatalog(',In-network,,Out-of-network\nID,Ded,PCP,ER\nA,500,$20,$300\n');
  expect(reviews[0].columns.map(({ meaning }) => meaning)).toEqual([
    'plan',
    'deductible',
    'benefit primary-care',
    'custom er (number)',
  ]);
});

test.each([
  ['below titles', 'Our plans,,,\nCarrier,Birch,,\n,,,\nName,Ded,Desk,Fee\nOak,500,4,9\n', 4],
  ['without known words', 'Clave,Nombre,Tipo,Prima,Zona\nA,Roble,PPO,500,Sur\n', 1],
  ['nowhere in a legend', 'Word,Meaning\nDeductible,What you pay first\nPCP,Your doctor\n', undefined],
])('finds the header %s', async (_, csv, row) => {
  expect(findHeaderRow(await open(csv))).toBe(row);
});

test.each([
  ['Transpose it', ',Oak,Elm\nPremium,400,500\nDeductible,$500,$900\nSpecialist,$40,$50\n'],
  ['a row for each network', 'Name,Level,Ded\nOak,In-Network,0\nOak,Out-of-Network,50\n'],
])('refuses another shape of table with the words "%s"', async (words, csv) => {
  await expect(convertCatalog(csv)).rejects.toThrow(words);
});

test('an inpatient price for two services is not proposed for outpatient care', async () => {
  expect(await proposeOne('Inpatient Mental Health & Substance Use', '$400')).not.toContain('outpatient');
});
