/** `bun workshop/write-counties.ts`: writes the names of all counties and the neighbors of all states, from the Census Bureau's map. */
import { fileURLToPath } from 'node:url';
import { type states, toState } from '../src/plan/states.ts';

/** A state or county in TopoJSON. An arc is a piece of a border; `~n` is arc `n` backward. */
interface Shape {
  readonly id: string;
  readonly properties: { readonly name: string };
  readonly arcs: readonly (readonly (number | readonly number[])[])[];
}

interface Atlas {
  readonly objects: Readonly<Record<'states' | 'counties', { readonly geometries: readonly Shape[] }>>;
}

/** The map names two territories differently. */
const territories: Readonly<Record<string, keyof typeof states>> = { '69': 'MP', '78': 'VI' };

/** Returns the text of each file in `src/plan/places/generated/`. */
export async function describeCounties(): Promise<Readonly<Record<string, string>>> {
  const path = fileURLToPath(import.meta.resolve('us-atlas/counties-10m.json'));
  const { objects } = (await Bun.file(path).json()) as Atlas;
  const stateCodes = new Map(
    objects.states.geometries.map(({ id, properties }) => [id, territories[id] ?? toState(properties.name)]),
  );
  const counties = objects.counties.geometries.flatMap(divideValdezCordova);
  const names = counties.map(({ id, properties }) => {
    const state = stateCodes.get(id.slice(0, 2)) ?? '';
    return [id, `${properties.name}${toKind(state, Number(id.slice(2)))}, ${state}`] as const;
  });
  return {
    'counties.json': JSON.stringify(Object.fromEntries(names.toSorted(([, a], [, b]) => a.localeCompare(b)))),
    'neighbors.json': JSON.stringify(
      findNeighbors(
        objects.states.geometries.map((shape) => ({ ...shape, id: stateCodes.get(shape.id) ?? '' })),
      ),
    ),
  };
}

/** The map is from 2017. Alaska divided this census area in 2019. */
function divideValdezCordova(county: Shape): Shape[] {
  if (county.id !== '02261') return [county];
  return [
    { ...county, id: '02063', properties: { name: 'Chugach' } },
    { ...county, id: '02066', properties: { name: 'Copper River' } },
  ];
}

/** Cities that belong to no county have numbers from 510 on, and often the name of a county. */
function toKind(state: string, number: number): string {
  if (['MD', 'MO', 'VA'].includes(state) && number >= 510) return ' city';
  if (state === 'LA') return ' Parish';
  return ['AK', 'AS', 'DC', 'GU', 'MP', 'PR', 'VI'].includes(state) || number === 510 ? '' : ' County';
}

/** Returns the states that share a border with each state. */
function findNeighbors(shapes: readonly Shape[]): Record<string, string[]> {
  const listArcs = ({ arcs }: Shape) => arcs.flat(2).map((arc) => (arc < 0 ? ~arc : arc));
  const touches = (one: Shape, other: Shape) =>
    !new Set(listArcs(one)).isDisjointFrom(new Set(listArcs(other)));
  const listNeighbors = (shape: Shape) =>
    shapes.filter((other) => other !== shape && touches(shape, other)).map(({ id }) => id);
  return Object.fromEntries(shapes.map((shape) => [shape.id, listNeighbors(shape).toSorted()]));
}

if (import.meta.main) {
  for (const [name, text] of Object.entries(await describeCounties())) {
    await Bun.write(new URL(`../src/plan/places/generated/${name}`, import.meta.url), text);
  }
}
