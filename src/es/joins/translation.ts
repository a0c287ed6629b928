/**
 * Translates a `has_child` of plans into a search for their join tokens: terms in a plan's own document that list the
 * values of its children (see `tokens.ts`). Each step returns undefined if tokens cannot express its clause.
 *
 * No result contains `match_all` or `match_none`. Elasticsearch would simplify the clauses around those, and drop their
 * inner hits.
 */
import type { FieldValue } from '../../plan/document/tree.ts';
import type { Query } from '../client.ts';
import { joinField, relations } from '../generated/mapping.ts';
import { tree } from '../generated/tree.ts';
import { findOwnAmountOf } from '../own-amounts.ts';
import {
  type Bounds,
  type Condition,
  isPlainJoin,
  listRequired,
  mapBool,
  readCondition,
  readOnlyValue,
} from './read-clauses.ts';
import { codeField, copiedFields, type Subject, toPrefix, toPresenceToken, toToken } from './tokens.ts';

const childRelations = new Map<string, readonly string[]>(Object.entries(relations));
const isChildOf = (parent: string, child: string) => childRelations.get(parent)?.includes(child) === true;
const isOnlyChild = (relation: string) =>
  tree.children.some(({ list, node }) => !list && node.relation === relation);

const hasToken = (token: string): Query => ({ term: { joinTokens: token } });
/** Stands in for `match_none`: no plan has this token. */
const noPlan = hasToken('-');

/** Matches plans whose tokens say that they have an object of the subject's relation and code. */
const hasObject = (subject: Subject): Query => hasToken(toPresenceToken(subject));

/** The translation of one join. */
export class Translation {
  /** Whether the result is right only for plans in which no code repeats. */
  needsUniqueCodes = false;
  readonly #org: FieldValue | undefined;

  /** @param org the organization to which the enclosing query restricts the plans, if any */
  constructor(org: FieldValue | undefined) {
    this.#org = org;
  }

  /** Matches plans in which some object of the relation `parent` matches the join. */
  ofJoin(join: NonNullable<Query['has_child']>, parent = tree.relation): Query | undefined {
    const { type, query = {} } = join;
    if (!isPlainJoin(join) || !isChildOf(parent, type)) return undefined;
    // A plan and its objects have the same organization, so a clause on `_org` can test the plan instead. It is dropped
    // if the enclosing query already requires that organization, because testing it twice costs 50% more.
    const { ofOrg = [], others = [] } = Object.groupBy(listRequired(query), (clause) => {
      const org = readOnlyValue(clause, '_org');
      if (org === undefined) return 'others';
      return org === this.#org ? 'implied' : 'ofOrg';
    });
    const tokenQuery = this.#ofSomeObject(type, others);
    return tokenQuery && ofOrg.length > 0 ? { bool: { filter: [tokenQuery, ...ofOrg] } } : tokenQuery;
  }

  /** Matches plans in which one and the same object of this relation matches all clauses. */
  #ofSomeObject(relation: string, clauses: readonly Query[]): Query | undefined {
    const code = clauses
      .map((clause) => readOnlyValue(clause, codeField))
      .find((value) => hasFieldType(codeField, value));
    const subject = { relation, ...(code !== undefined && { code }) };
    const others = clauses.filter(
      (clause) => code === undefined || readOnlyValue(clause, codeField) !== code,
    );
    const [first] = others;
    if (first === undefined) return hasObject(subject);
    if (others.length === 1) {
      const condition = readCondition(first);
      if (condition) return this.#ofCondition(subject, condition);
      if (first.has_child && code === undefined) return this.ofJoin(first.has_child, relation);
    }
    // Tokens do not say which object they come from, so two conditions could be met by two different objects. Several
    // conditions can therefore be translated only if the relation or the code identifies a single object.
    if (!isOnlyChild(relation)) {
      if (code === undefined) return undefined;
      this.needsUniqueCodes = true;
    }
    return this.#ofOneObject(subject, { bool: { filter: [{ match_all: {} }, ...others] } });
  }

  /**
   * Translates a query on a subject of which a plan has at most one object. All the subject's tokens then come from
   * that object, so each clause can be tested on its own. `match_all` becomes the test that the plan has the object.
   */
  #ofOneObject(subject: Subject, query: Query): Query | undefined {
    const { bool, has_child, has_parent } = query;
    if (listRequired(query).length === 0) return hasObject(subject);
    if (bool) return mapBool(bool, (clause) => this.#ofOneObject(subject, clause));
    if (has_child && subject.relation === tree.relation) return this.ofJoin(has_child);
    if (has_parent?.parent_type === tree.relation && isChildOf(tree.relation, subject.relation))
      return this.#ofOneObject({ relation: tree.relation }, has_parent.query ?? {});
    const org = readOnlyValue(query, '_org');
    if (org !== undefined) return org === this.#org ? hasObject(subject) : query;
    const condition = readCondition(query);
    return condition && this.#ofCondition(subject, condition);
  }

  /**
   * Like `ofCondition`, but tests a range on the plan's own copy of the amount, if there is one. That is faster than a
   * range of tokens, which visits one token for each distinct amount.
   */
  #ofCondition(subject: Subject, condition: Condition): Query | undefined {
    const { field, bounds } = condition;
    const copy = subject.code === undefined ? findOwnAmountOf(subject.relation, field) : undefined;
    return bounds && copy ? { range: { [copy]: bounds } } : ofCondition(subject, condition);
  }
}

/**
 * Returns whether a value has its field's type. Elasticsearch converts other values, such as "30" for a number. Tokens
 * would not match those, so such a search keeps its join.
 */
const hasFieldType = (field: string, value: unknown) => typeof value === copiedFields.get(field);

/** Matches plans in which some object of the subject meets a condition. */
function ofCondition(subject: Subject, { field, values, bounds }: Condition): Query | undefined {
  if (field === tree.id && !values && !bounds) return hasObject(subject);
  if (field === joinField && values) return values.includes(subject.relation) ? hasObject(subject) : noPlan;
  if (subject.relation === tree.relation || !copiedFields.has(field)) return undefined;
  if (!(values ?? Object.values(bounds ?? {})).every((value) => hasFieldType(field, value))) return undefined;
  // Only the tokens of numbers sort like their values.
  if (bounds) return copiedFields.get(field) === 'number' ? ofRange(subject, field, bounds) : undefined;
  if (field === codeField && subject.code !== undefined)
    return !values || values.includes(subject.code) ? hasObject(subject) : noPlan;
  if (!values) return { prefix: { joinTokens: toPrefix(subject, field) } };
  const [token, ...more] = values.map((value) => toToken(subject, field, value));
  if (token === undefined) return noPlan;
  return more.length === 0 ? hasToken(token) : { terms: { joinTokens: [token, ...more] } };
}

/**
 * Matches a range of numbers. An open end must be closed, or it would also match the tokens of other fields. The lower one
 * is closed at the field's prefix, because each digit of the long token for -Infinity would add to the range's automaton.
 */
function ofRange(subject: Subject, field: string, { gt, gte, lt, lte = Infinity }: Bounds): Query {
  const toBound = (value: FieldValue) => toToken(subject, field, value);
  const least = gte === undefined ? toPrefix(subject, field) : toBound(gte);
  const lower = gt === undefined ? { gte: least } : { gt: toBound(gt) };
  const upper = lt === undefined ? { lte: toBound(lte) } : { lt: toBound(lt) };
  return { range: { joinTokens: { ...lower, ...upper } } };
}
