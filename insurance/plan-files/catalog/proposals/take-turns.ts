/**
 * An answer states a column's whole meaning, and the last one counts. Answers to two questions about one column would
 * therefore undo each other, so only one question at a time offers them.
 */
import type { Answer, Question } from '../review-types.ts';
import { quote } from './phrasing.ts';

const listChanged = ({ corrections }: Answer): string[] =>
  corrections.flatMap(({ header, value }) => (value === undefined ? header : []));

/**
 * For each column, keeps the answers that change it only in the first such question. Later questions are still shown,
 * because a command-line import may proceed without any answer.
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
      isAwaited: false,
    };
  });
}
