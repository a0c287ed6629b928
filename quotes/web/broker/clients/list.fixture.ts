import { readBook } from '../../../people-files/book/read-book.ts';
import { startList } from './list.ts';
import { importBook } from './update.ts';

export const now = new Date(2026, 10, 27);
export const empty = startList(now);
export const plan = '98101TX0010003';

export async function importRows(
  list,
  rows,
  header = 'Client,DOB,Phone,ZIP,Income,Current plan',
  planYear = 2027,
) {
  const book = await readBook(new File([[header, ...rows].join('\n')], 'book.csv'), planYear);
  return importBook(list, book, '2026-11-27');
}

/** As a list of version 1 stores it, with every parameter that a household could have. */
export const firstVersionQuery = [
  'county=48201&zipCode=77004&age=52&age=50&age=8&self=0&spouse=1&dependent=2&needsNoCoverage=2&usesTobacco=0',
  'isPregnant=1&getsNoCredit=1&isTribalMember=0&hasNoProgram=1&care=diabetes&care=specialist_4_180_1&care=low',
  'drug=0_617318_12_70&income=61000&previousIncome=58000&householdSize=4&hasExemption=yes&services=x-ray',
  `currentPlan=example.com%3A${plan}-01%3A2026&compare=example.com%3A98102TX0010002-01%3A2027`,
  'compare=example.com%3A98101TX0010004-01%3A2027&metalLevel=Silver&sort=deductible&lang=es',
].join('&');

export const firstVersion = [{ name: 'Lee Former', query: firstVersionQuery, savedOn: '2026-12-26' }];
