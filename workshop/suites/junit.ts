import { DOMParser, type Element } from '@xmldom/xmldom';

interface Failure {
  /** File, relative to the project, and line of the test. */
  readonly place: string;
  /** Undefined for a failure outside of a test. */
  readonly name: string | undefined;
  /** The first lines of the error. */
  readonly message: string;
}

export interface Report {
  readonly passed: number;
  readonly failed: number;
  /** Includes to-dos. */
  readonly skipped: number;
  readonly failures: readonly Failure[];
  readonly tests: readonly { readonly file: string; readonly name: string; readonly tookMs: number }[];
}

const messageLines = 30;

/** Reads a report of `bun test --reporter=junit`. Returns undefined if the text is no such report. */
export function readJunit(xml: string): Report | undefined {
  const root = parse(xml);
  if (root?.tagName !== 'testsuites') return undefined;
  const total = (name: string) => Number(root.getAttribute(name) ?? 0);
  const [tests, failed, skipped] = [total('tests'), total('failures') + total('errors'), total('skipped')];
  const failures = [...root.getElementsByTagName('failure')].map(readFailure);
  const timed = [...root.getElementsByTagName('testcase')].map((testcase) => ({
    file: testcase.getAttribute('file') ?? '',
    name: testcase.getAttribute('name') ?? '',
    tookMs: Number(testcase.getAttribute('time') ?? 0) * 1_000,
  }));
  return { passed: tests - failed - skipped, failed, skipped, failures, tests: timed };
}

function parse(xml: string): Element | undefined {
  try {
    const parser = new DOMParser({ onError: () => {} });
    return parser.parseFromString(xml, 'text/xml').documentElement ?? undefined;
  } catch {
    return undefined;
  }
}

function readFailure(failure: Element): Failure {
  const testcase = failure.parentNode as Element;
  const text = failure.textContent || failure.getAttribute('message') || '';
  const line = testcase.getAttribute('line');
  return {
    place: `${testcase.getAttribute('file')}${line === null ? '' : `:${line}`}`,
    name: line === null ? undefined : (testcase.getAttribute('name') ?? undefined),
    message: text.trim().split('\n').slice(0, messageLines).join('\n'),
  };
}
