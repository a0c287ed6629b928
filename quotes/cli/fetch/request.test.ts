import { expect, test } from 'bun:test';
import { addRequest, readRequest } from './request.ts';

const read = (request: unknown) => readRequest({ folder: 'site', previous: undefined, request });

test.each([
  [[], '"states" is not an object'],
  [{ states: { constructor: { latestYear: 2027 } } }, 'there is no state "constructor"'],
  [{ states: { TX: { latestYear: '../2027' } } }, '"latestYear" of TX'],
  [{ states: { TX: { latestYear: 2027, drugs: 'no' } } }, '"drugs" of TX'],
  [{ states: { PA: { latestYear: 2027, ratingAreas: ['/home/areas.csv'] } } }, '"ratingAreas" of PA'],
  [{ states: {}, addressOptions: ['remove-missing'] }, '"addressOptions"'],
])('the invalid request %j in planbase.json is refused', async (request, text) => {
  await expect(read(request)).rejects.toThrow(`planbase.json has an invalid "request": ${text}`);
});

test('a record cannot smuggle in options', async () => {
  const { markets, isDerived, ...request } = await read({ states: {}, removeMissing: true, 'base-url': 'x' });
  expect(request).toEqual({ states: {}, addressOptions: [] });
});

test("fetching last year keeps the later year's table of rating areas", () => {
  const toRequest = (latestYear: number) => ({
    states: { PA: { latestYear, ratingAreas: [`of ${latestYear}`] } },
    addressOptions: [],
  });
  expect(addRequest(toRequest(2027), toRequest(2026))).toEqual(toRequest(2027));
  expect(addRequest(toRequest(2026), toRequest(2027))).toEqual(toRequest(2027));
});
