import { expect, test } from 'bun:test';
import { openInstance } from '../../local/instance.ts';
import { chooseSuites } from './choose.ts';
import { divideByNeeds, listPrograms } from './needs.ts';

const instance = { ...openInstance('test', {}), cacheFolder: '/nonexistent' };
const chosen = chooseSuites(['types', 'contract', 'unit', 'patterns', 'api'], 'default', instance.root);

function divide(isLinux: boolean, lacking: readonly string[], external = new Set()) {
  const { possible, leftOut } = divideByNeeds(chosen, {
    isLinux,
    listLacking: (each) => listPrograms(each, instance, external).filter((name) => lacking.includes(name)),
  });
  return {
    names: possible.map(({ suite }) => suite.name),
    files: possible.flatMap(({ files }) => files),
    reasons: leftOut.map(([{ suite }, reason]) => `${suite.name} ${reason}`),
  };
}

test('a suite is left out for its engines, its programs, or those that install its tools', () => {
  expect(divide(true, ['java', 'nginx', 'go'])).toMatchObject({
    names: ['types', 'unit', 'patterns'],
    reasons: ['contract needs go', 'api needs java, nginx'],
  });
  expect(divide(true, ['java'], new Set(['elasticsearch'])).reasons).toEqual([]);
});

test('on another system, the unit tests run without those that read /proc', () => {
  const { names, files, reasons } = divide(false, []);
  expect(names).toEqual(['types', 'unit', 'patterns']);
  expect(reasons).toEqual([
    'contract needs Linux',
    'unit needs Linux for its tests of processes',
    'api needs Linux',
  ]);
  expect(files).toContain('local/ports.test.ts');
  expect(files).not.toContain('local/proc/identity.test.ts');
});
