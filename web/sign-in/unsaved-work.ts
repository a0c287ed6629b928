/** Finds the tabs that would lose work by a sign-out. They are those that would ask before they are closed. */
import { toStorageName } from '../site.ts';

interface Message {
  readonly question?: number;
  readonly answer?: number;
  /** The title of the tab that answers, if it has unsaved work. */
  readonly title?: string | undefined;
}

const channel = new BroadcastChannel(toStorageName('unsaved'));

/** A tab that shows a dialog cannot answer. */
const answerWithinMs = 2_000;

/** Returns the tab's title if a view objects to leaving. */
function findOwnWork(): string | undefined {
  return dispatchEvent(new Event('beforeunload', { cancelable: true })) ? undefined : document.title;
}

/** @param isSignedIn whether this tab is among those that are asked */
export function answerAboutWork(isSignedIn: () => boolean): void {
  channel.addEventListener('message', ({ data: { question } }: MessageEvent<Message>) => {
    if (question !== undefined && isSignedIn())
      channel.postMessage({ answer: question, title: findOwnWork() } satisfies Message);
  });
}

/** Returns the answers that have arrived in time. */
function askOtherTabs(count: number): Promise<(string | undefined)[]> {
  const titles: (string | undefined)[] = [];
  const question = Math.random();
  return new Promise((resolve) => {
    if (count <= 0) return resolve(titles);
    const signal = AbortSignal.timeout(answerWithinMs);
    signal.addEventListener('abort', () => resolve(titles));
    const take = ({ data: { answer, title } }: MessageEvent<Message>) => {
      if (answer === question && titles.push(title) >= count) resolve(titles);
    };
    channel.addEventListener('message', take, { signal });
    channel.postMessage({ question } satisfies Message);
  });
}

/**
 * Returns a line for each tab that has unsaved work, or may have some.
 *
 * @param otherTabs how many other tabs are signed in
 */
export async function listUnsavedWork(otherTabs: number): Promise<string[]> {
  const answers = await askOtherTabs(otherTabs);
  const own = findOwnWork();
  return [
    own && `This tab: ${own}`,
    ...answers.map((title) => title && `Another tab: ${title}`),
    answers.length < otherTabs ? 'Perhaps another tab, which is not responding' : undefined,
  ].filter((line) => line !== undefined);
}
