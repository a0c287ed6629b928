export type Stage =
  'api' | 'redis' | 'relay' | 'rabbitmq' | 'consumers' | 'elasticsearch' | 'history' | 'dead-letters';

export interface Trouble {
  readonly stage: Stage;
  /** One sentence that names the cause. */
  readonly title: string;
  /** What it means for users. */
  readonly effect: string;
  readonly remedy: string;
  /** The error, as it was reported. */
  readonly reason?: string | undefined;
}

export const butSaved = (cause: string) => `${cause}, but every change is saved.`;
