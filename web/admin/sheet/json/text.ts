/** A plan as the text that the user edits, and the places of its mistakes. */
import { type JSONPath, visit } from 'jsonc-parser';
import { isNestedDeeperThan, maxJsonDepth } from '../../../../src/lib/json/depth.ts';
import { findJsonFault, findRepeatedName } from '../../../../src/lib/json/parse.ts';
import { escapeStep } from '../../../../src/plan/document/tree.ts';
import type { Plan, PlanInput } from '../../../../src/plan/types.ts';

export interface Fault {
  /** Into the plan (RFC 6901). */
  readonly pointer: string;
  readonly detail: string;
}

/** A range of characters in the editor's text. */
interface Place {
  /** From 1. */
  readonly line: number;
  /** The characters to select. */
  readonly offset: number;
  readonly length: number;
}

export interface Mistake extends Place {
  readonly message: string;
}

const start: Place = { line: 1, offset: 0, length: 0 };

/** The result of parsing the editor's text: a plan, or a mistake. */
type Reading = { plan: PlanInput; mistake?: undefined } | { plan?: undefined; mistake: Mistake };

export const toText = (plan: Plan): string => JSON.stringify(plan, null, 2);

/**
 * Checks only what the API could no longer see in the parsed plan, which may therefore have any shape.
 *
 * @param objectId the one that the plan must keep
 */
export function readText(text: string, objectId?: string): Reading {
  if (isNestedDeeperThan(maxJsonDepth, text))
    return { mistake: { ...start, message: 'lists and objects are nested too deeply' } };
  const invalid = findJsonFault(text);
  const plan = invalid === undefined ? JSON.parse(text) : undefined;
  const fault = invalid ?? findRepeatedName(text, plan);
  if (fault !== undefined) {
    const { problem, line, column } = fault;
    const offset = text.split('\n', line - 1).reduce((sum, each) => sum + each.length + 1, column - 1);
    return { mistake: { message: problem, line, offset, length: 1 } };
  }
  const refuse = (detail: string) => ({ mistake: locateIn(text)({ pointer: '/objectId', detail }) });
  if (typeof plan?.objectId !== 'string')
    return refuse('is required, as a string. For a list of plans, use Files');
  if (objectId !== undefined && plan.objectId !== objectId)
    return refuse(`must stay ${objectId}. For another plan, use Copy or New plan`);
  return { plan };
}

/** Returns a function that places a fault at its value or, if that is missing, at the object that lacks it. */
export function locateIn(text: string): (fault: Fault) => Mistake {
  const places = new Map<string, Place>();
  const note = (offset: number, length: number, line: number, _column: number, findPath: () => JSONPath) => {
    const steps = findPath().map((step) => `/${escapeStep(`${step}`)}`);
    places.set(steps.join(''), { line: line + 1, offset, length });
  };
  // `parseTree` would add to the script of a published site, which shares this library.
  visit(text, { onObjectBegin: note, onArrayBegin: note, onLiteralValue: (_, ...place) => note(...place) });
  const find = (pointer: string): Place =>
    places.get(pointer) ?? (pointer === '' ? start : find(pointer.slice(0, pointer.lastIndexOf('/'))));
  return ({ pointer, detail }) => ({ ...find(pointer), message: `${pointer} ${detail}`.trim() });
}
