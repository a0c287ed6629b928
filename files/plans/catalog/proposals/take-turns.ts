/**
 * Before an import, the user answers questions about a sheet's columns. An answer replaces a column's whole mapping, so
 * a second answer about the same column would undo the first. Only one question at a time may therefore change a
 * column.
 */
import type { Answer, Question } from '../review-types.ts';
import { quote } from './phrasing.ts';

const listChanged = ({ corrections }: Answer): string[] =>
  corrections.flatMap(({ header, value }) => (value === undefined ? header : []));

/**
 * Removes the answers that change columns from a question if an earlier question can change one of those columns. The
 * question itself is still shown, so that the user sees all that is open.
 */
export function takeTurns(questions: readonly Question[]): Question[] {
  const taken = new Set<string>();
  return questions.map((question) => {
    const headers = question.answers.flatMap(listChanged);
    const shared = headers.find((header) => taken.has(header));
    if (shared === undefined) {
      for (const header of headers) taken.add(header);
      return question;
    }
    return {
      ...question,
      text: `${question.text} First answer the question above that involves ${quote(shared)}.`,
      headers: [],
      answers: question.answers.filter((answer) => listChanged(answer).length === 0),
    };
  });
}
