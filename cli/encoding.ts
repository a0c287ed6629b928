/** The option `--encoding` of the commands that read people's files. */
import { createDecoder, EncodingError } from '../files/text/encoding-question.ts';
import { type Options, UsageError } from '../src/commands/command.ts';
import { ExplainedError } from '../src/lib/explained-error.ts';
import { toPrintable } from '../src/lib/printable.ts';

export const encodingOption = {
  encoding: {
    value: 'NAME',
    text: "The encoding of text files without a byte order mark, such as windows-1252 or macintosh for Excel's plain CSV. Default: utf-8.",
  },
} as const satisfies Options;

/** Returns the standard name of an encoding, such as `windows-1252` for `latin1`. */
export function readEncoding(name: string | undefined): string | undefined {
  try {
    return name === undefined ? undefined : createDecoder(name).encoding;
  } catch {
    throw new UsageError('--encoding takes a name such as windows-1252, macintosh, or utf-16le.');
  }
}

/** Rethrows an error. If naming the file's encoding would help, the message then shows what each choice would read. */
export function offerEncodings(cause: unknown): never {
  if (!(cause instanceof EncodingError)) throw cause;
  const { readings } = cause.question;
  const width = Math.max(...readings.map(({ encoding }) => encoding.length));
  const lines = [
    cause.message,
    'Or add the option that reads its text correctly:',
    ...readings.map(({ encoding, word }) => `  --encoding ${encoding.padEnd(width)}  ${word}`),
  ];
  throw new ExplainedError(lines.map(toPrintable).join('\n'), { cause });
}
