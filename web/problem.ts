import type { components } from '../src/routes/generated/types.ts';

type Problem = Partial<components['schemas']['Problem']>;

/** A refusal by the API. Its message is for people, and changes with the language: code asks `isAbout`. */
export class ProblemError extends Error {
  readonly problem: Problem;

  constructor(message: string, problem: Problem) {
    super(message);
    this.problem = problem;
  }
}

/** Whether the API has refused a request because of what its body says. */
export const isInvalid = (error: unknown): error is ProblemError =>
  error instanceof ProblemError && error.problem.type === 'urn:planbase:problem:invalid-body';

/** Whether the API has refused a request because of this property of its body. */
export const isAbout = (error: unknown, pointer: string): boolean =>
  isInvalid(error) && error.problem.errors?.some((each) => each.pointer === pointer) === true;
