import { hidePasswords } from './hide-passwords.ts';

/**
 * Returns the message of an error, or any other thrown value as text. Hides passwords in URLs, and removes the question
 * that Bun's `fetch` appends to connection errors.
 */
export function toReason(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  return hidePasswords(message).replace('. Is the computer able to access the url?', '');
}
