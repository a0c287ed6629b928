/**
 * Keeps the private parameters of the page. Links and history entries have only a random key for them, which means
 * nothing once they are erased. What the tab has shown is in its `sessionStorage`, for Back and a reload. What it has only
 * linked to is in memory. A new tab asks the others for the key of its link.
 */
import { toStorageName } from '../site.ts';

type Parts = Readonly<Record<string, string>>;

interface Message {
  readonly wanted?: string;
  readonly found?: readonly [key: string, text: string];
  readonly erased?: readonly string[];
}

const name = toStorageName('private');
const channel = new BroadcastChannel(name);
const send = (message: Message) => channel.postMessage(message);

/** A link from elsewhere has nobody to answer, and then opens this much later. */
const answerWithinMs = 2_000;

/** Returns undefined if the browser denies its storage, as it may in a frame. */
function readStored(): Parts | undefined {
  try {
    return JSON.parse(sessionStorage.getItem(name) ?? '{}') ?? {};
  } catch {
    return undefined;
  }
}

/** The texts by their keys. */
let known = new Map<string, string>();
/** The texts that this tab has shown. */
let shown: Parts = {};

/** Takes over the storage, which another page of this tab may have changed. */
export function loadParts(): void {
  const stored = readStored();
  if (stored === undefined) return;
  shown = stored;
  known = new Map(Object.entries(stored));
}

/** Whether the parts outlast a reload. */
export const canStore = (): boolean => readStored() !== undefined;

function store(parts: Parts): void {
  shown = parts;
  try {
    if (Object.keys(parts).length === 0) sessionStorage.removeItem(name);
    else sessionStorage.setItem(name, JSON.stringify(parts));
  } catch {
    // They last until a reload.
  }
}

export const makeKey = (): string =>
  String.fromCharCode(...crypto.getRandomValues(new Uint8Array(16)).map((byte) => 97 + (byte % 26)));

export function toKey(text: string): string {
  for (const [key, each] of known) if (each === text) return key;
  const key = makeKey();
  known.set(key, text);
  return key;
}

/** Stores what the tab now shows, and returns its key. */
export function keepPart(text: string, key = toKey(text)): string {
  known.set(key, text);
  store({ ...shown, [key]: text });
  return key;
}

export const findPart = (key: string): string | undefined => known.get(key);

/** Ends when another tab has told what the key stands for, or none has in time. */
export function askOtherTabs(key: string): Promise<void> {
  return new Promise((resolve) => {
    const signal = AbortSignal.timeout(answerWithinMs);
    signal.addEventListener('abort', () => resolve());
    const take = ({ data: { found } }: MessageEvent<Message>) => {
      if (found?.[0] !== key) return;
      known.set(...found);
      resolve();
    };
    channel.addEventListener('message', take, { signal });
    send({ wanted: key });
  });
}

export function eraseParts(): void {
  send({ erased: Object.keys(shown) });
  known.clear();
  store({});
}

/** Answers other tabs. `onErased` is called when one erases a household that this tab has shown, too. */
export function listenToOtherTabs(onErased: () => void): void {
  channel.addEventListener('message', ({ data: { wanted = '', erased } }: MessageEvent<Message>) => {
    const text = known.get(wanted);
    if (text !== undefined) send({ found: [wanted, text] });
    if (erased?.some((key) => key in shown)) onErased();
  });
}
