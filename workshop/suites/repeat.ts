import type { Environment } from '../../local/instance.ts';
import { usualSeed } from '../../test/support/seed.ts';
import type { EngineSet } from '../tools/newer-engines.ts';

/** Everything that decides what the tests of a run do. */
export interface Choices {
  readonly seed: number;
  readonly isAll: boolean;
  readonly engines?: EngineSet | undefined;
  readonly hasQualifiedKeys?: boolean | undefined;
  readonly elasticsearch?: string | undefined;
  /** Only tests whose names contain this. */
  readonly name?: string | undefined;
  /** The environment of `./dev test`. */
  readonly env: Environment;
}

/** Variables with which a developer chooses other cases or another cluster. */
const choosingVariables = /^PLANBASE_(TEST_(SEEDS|EVERYTHING|FAULT_RUNS|MARKET|SIDES)|ELASTICSEARCH_NODES)$/;

export const pickChoosingVariables = (env: Environment): Environment =>
  Object.fromEntries(Object.entries(env).filter(([variable]) => choosingVariables.test(variable)));

const quote = (word: string) => (/^[\w+,./:-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/**
 * Returns the command that runs a suite or a file again with the same choices. It never narrows a run to the test that
 * failed, because that test may continue the one before it.
 */
export function toRepeatCommand(operand: string, choices: Choices): string {
  const { seed, isAll, engines, hasQualifiedKeys, elasticsearch, name, env } = choices;
  const variables = Object.entries(pickChoosingVariables(env)).map(
    ([variable, value = '']) => `${variable}=${quote(value)}`,
  );
  const words = [
    operand,
    ...(isAll ? ['--all'] : []),
    ...(isAll || seed !== usualSeed ? ['--seed', String(seed)] : []),
    ...(engines === undefined ? [] : ['--engines', engines]),
    ...(hasQualifiedKeys ? ['--qualified-keys'] : []),
    ...(elasticsearch === undefined ? [] : ['--elasticsearch', hideCredentials(elasticsearch)]),
    ...(name === undefined ? [] : ['--name', name]),
  ];
  return [...variables, './dev test', ...words.map(quote)].join(' ');
}

function hideCredentials(address: string): string {
  const { protocol, username, password, host, pathname } = new URL(address);
  return username === '' && password === '' ? address : `${protocol}//USER:PASSWORD@${host}${pathname}`;
}
