/** What a list by custom fields costs beside one by a plan's usual fields. Each has a bound that no cache has seen. */

import { median } from '../../load/runner/statistics.ts';
import { table } from '../../src/lib/terminal/print.ts';
import type { Bench } from './bench.ts';
import { openCatalog } from './elastic-catalog.ts';
import { ownRoot, startRole } from './harness/processes.ts';
import { toSide } from './harness/sides.ts';
import { measureSlice, pickCopay } from './search-sides.ts';

const plans = 4_000;
const warmUpRounds = 1_500;

export const customListsBench: Bench = {
  name: 'custom-lists',
  about: 'a list with a custom filter and sort in 4,000 plans, beside one by state and deductible',
  parts: ['redis', 'issuer', 'es01', 'es02', 'es03'],
  async run(place) {
    const side = toSide(place, ownRoot, 'elastic');
    const fillTo = await openCatalog(side);
    await fillTo(plans);
    const { url } = await startRole(side, 'api', ownRoot);
    async function list(query: string) {
      const headers = { authorization: `Bearer ${place.token}` };
      const text = await (await fetch(`${url}/v1/plans?include=total&limit=20&${query}`, { headers })).text();
      const page = JSON.parse(text);
      if (!(page.total >= 20)) throw new Error(`${query} does not fill a page: ${text}`);
      return page;
    }
    const [{ value: state }] = (await list('facets=state')).facets.state;
    // Both match nearly half of the plans.
    const sides = Object.entries({
      'state and deductible': (bound: number) =>
        list(`state=${state}&deductibleMin=${bound * 89}&sort=-deductible`),
      'custom value, bound, and sort': (bound: number) =>
        list(`custom=isFeatured:true&custom=commission>=${(bound / 8).toFixed(9)}&customSort=-commission`),
    }).map(([name, ask]) => ({ name, ask, timesUs: [] as number[] }));
    for (let round = 0; round < warmUpRounds; round++)
      await Promise.all(sides.map(({ ask }) => ask(pickCopay())));
    for (let turn = 0; turn < place.slices; turn++)
      for (const side of turn % 2 === 0 ? sides : sides.toReversed())
        side.timesUs.push((await measureSlice(place, side, 1)).tookUs);
    const rows = sides.map(async ({ name, ask, timesUs }) => {
      const ratios = timesUs.map((us, turn) => us / (sides[0]?.timesUs[turn] ?? Number.NaN));
      const figures = [median(timesUs) / 1_000, median(ratios), Math.min(...ratios), Math.max(...ratios)];
      return [name, String((await ask(50)).total), ...figures.map((figure) => figure.toFixed(2))];
    });
    return table([
      [`${plans} plans`, 'matches', 'time ms', 'ratio', 'lowest', 'highest'],
      ...(await Promise.all(rows)),
    ]);
  },
};
