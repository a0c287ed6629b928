import { destination, type Logger as PinoLogger, pino } from 'pino';
import { hidePasswords } from './hide-passwords.ts';

/** Writes JSON lines to standard output. Passwords in URLs are hidden. Never log a token or a body. */
export type Logger = PinoLogger;

/** Maximum number of lines per write: the system call costs more than formatting a line. */
const batchLines = 256;
/** Maximum time that a line is buffered. SIGKILL loses the buffered lines. */
const batchMs = 100;

/** Creates a logger that adds role and pid to every line. Buffered lines are written when the process ends. */
export function createLogger(role: string, level: string): Logger {
  const base = { role, pid: process.pid };
  const formatters = { level: (name: string) => ({ level: name }) };
  return pino({ level, base, formatters, timestamp: createTimestamp() }, createBatch());
}

/** Creates a buffer that writes many lines together. pino's own buffering takes twice as much CPU on Bun. */
function createBatch(): { write(line: string): void } {
  const output = destination({ dest: 1, sync: true });
  let lines: string[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  const flush = () => {
    clearTimeout(timer);
    timer = undefined;
    if (lines.length === 0) return;
    output.write(lines.join(''));
    lines = [];
  };
  process.on('exit', flush);
  return {
    write(line) {
      timer ??= setTimeout(flush, batchMs);
      if (lines.push(hidePasswords(line)) >= batchLines) flush();
    },
  };
}

/** Returns a function for the member `time`, in ISO 8601. Lines of the same millisecond share the text. */
function createTimestamp(): () => string {
  let textMs = Number.NaN;
  let text = '';
  return () => {
    const nowMs = Date.now();
    if (nowMs !== textMs) text = `,"time":"${new Date(nowMs).toISOString()}"`;
    textMs = nowMs;
    return text;
  };
}
