import { toPrintable } from '../lib/printable.ts';
import { areDetailsHeld, sayDetail } from './details.ts';

const barWidth = 20;

/** The progress of a task. */
export interface Progress {
  readonly done: number;
  /** Undefined if it is unknown. */
  readonly total: number | undefined;
  /** The task in progress, and its counts. */
  readonly text: string;
}

/** One line on standard error: redrawn on a terminal, otherwise printed every few seconds. */
export class ProgressBar {
  readonly #terminal = process.stderr.isTTY === true;
  readonly #timer: ReturnType<typeof setInterval>;
  #progress: Progress | undefined;
  #drawn: Progress | undefined;

  constructor() {
    this.#timer = setInterval(() => this.#draw(), this.#terminal ? 200 : 5_000);
  }

  at(progress: Progress): void {
    this.#progress = progress;
  }

  /** Clears the bar, so that something else can be printed. */
  clear(): void {
    if (!this.#terminal || this.#drawn === undefined) return;
    process.stderr.write('\r\x1b[K');
    this.#drawn = undefined;
  }

  /** Prints a line above the bar. It is sanitized, because it may have text from files or stored plans. */
  say(text: string): void {
    this.clear();
    sayDetail(toPrintable(text));
  }

  /** Stops drawing. */
  end(): void {
    clearInterval(this.#timer);
    this.clear();
  }

  #draw(): void {
    if (this.#progress === undefined || this.#progress === this.#drawn) return;
    if (!this.#terminal && areDetailsHeld()) return;
    this.#drawn = this.#progress;
    const text = toText(this.#progress, this.#terminal);
    // A line that wraps cannot be redrawn.
    const width = (process.stderr.columns || Number.POSITIVE_INFINITY) - 1;
    process.stderr.write(this.#terminal ? `\r\x1b[K${text.slice(0, width)}` : `${text}\n`);
  }
}

function toText({ done, total, text }: Progress, terminal: boolean): string {
  if (total === undefined) return text;
  const share = total === 0 ? 1 : Math.min(done / total, 1);
  const percent = `${Math.floor(share * 100)}%`.padStart(4);
  if (!terminal) return `${percent}  ${text}`;
  const full = Math.round(share * barWidth);
  return `[${'█'.repeat(full)}${'░'.repeat(barWidth - full)}]${percent}  ${text}`;
}
