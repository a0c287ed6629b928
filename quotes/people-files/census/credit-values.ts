/** The values that can rule out a client's tax credit. Only a whole text counts, and any other is undefined. */

import { readYesNo } from '../../../files/sheets/cells.ts';
import { squash } from '../../../files/sheets/header.ts';
import { states } from '../../../src/plan/states.ts';
import { findOwnExchange } from '../../rules/enrollment/exchanges.ts';
import { exchangeSides, ichraMarks } from './vocabulary/cells.ts';
import { toReader } from './vocabulary/phrases.ts';

const exchangeNames = Object.keys(states)
  .flatMap((state) => findOwnExchange(state, Number.POSITIVE_INFINITY)?.name ?? [])
  .map(squash);

const readSide = toReader([...exchangeSides, ['on', exchangeNames.join()]]);
const readIchraWords = toReader(ichraMarks);

const readMark = (text: string): boolean | undefined => /^[x✓✔]$/i.test(text) || readYesNo(text);

/** A yes or no answers the column's header. */
export const readExchange = (text: string): boolean | 'on' | 'off' | undefined =>
  text.includes('?') ? undefined : (readMark(text) ?? readSide(text));

export const readIchraMark = (text: string): boolean | undefined =>
  text.includes('?') ? undefined : (readMark(text) ?? readIchraWords(text));
