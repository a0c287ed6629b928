import { dirname, join, relative } from 'node:path';
import ts from 'typescript';

const root = dirname(dirname(import.meta.dir));
/** Modules whose functions call an engine. */
const engines = /^src\/(store\/|es\/|consumers\/queues\/(broker|admin-channel)\.ts$)/;
/** The loops that bring writes from the stream to the indices and repair the indices, except their metrics. */
const loops = /^src\/(consumers\/(?!relay\/queue-gauges)|maintenance\/(rebuild|drift)\/)/;

/** A call of `failpoint` in the source. */
interface SourceStep {
  readonly name: string;
  /** `src/…/file.ts:LINE` */
  readonly place: string;
}

/** The steps in the source, and engine calls without a failpoint. */
export interface Source {
  /** All calls `failpoint('name', …)`. */
  readonly steps: readonly SourceStep[];
  /** Calls of engines in a loop that are not part of a step. */
  readonly unnamed: readonly string[];
}

/** The steps in `src`, found by the type checker. */
export const source: Source = readSource();

function readSource(): Source {
  const program = createProgram();
  const checker = program.getTypeChecker();
  const steps: SourceStep[] = [];
  const unnamed: string[] = [];
  for (const file of program.getSourceFiles()) {
    const path = relative(root, file.fileName);
    if (!/^(src|quotes)\//.test(path) || path.includes('.test')) continue;
    const place = (node: ts.Node) =>
      `${path}:${file.getLineAndCharacterOfPosition(node.getStart()).line + 1}`;
    const calls = findCalls(checker, file);
    for (const { call, name } of calls) if (name !== undefined) steps.push({ name, place: place(call) });
    if (!loops.test(path) || engines.test(path)) continue;
    for (const each of calls) {
      if (!isInStep(each, calls) && callsEngine(checker, each.call)) {
        unnamed.push(`${place(each.call)} ${each.call.expression.getText()}`);
      }
    }
  }
  return { steps, unnamed };
}

/** A function call in a file. */
interface Call {
  readonly call: ts.CallExpression;
  /** Name of the step if this is a call of `failpoint`. */
  readonly name: string | undefined;
  /** Whether it is inside the effect of a step. */
  readonly inStep: boolean;
  /** Name of the function that contains the call. */
  readonly by: string;
}

function findCalls(checker: ts.TypeChecker, file: ts.SourceFile): Call[] {
  const calls: Call[] = [];
  const visit = (node: ts.Node, inStep: boolean, by: string): void => {
    const within = readFunctionName(node) ?? by;
    const name = ts.isCallExpression(node) ? readStepName(checker, node) : undefined;
    if (ts.isCallExpression(node)) calls.push({ call: node, name, inStep, by });
    ts.forEachChild(node, (child) => visit(child, inStep || name !== undefined, within));
  };
  visit(file, false, '');
  return calls;
}

/** Returns the name of a declared function or method. */
function readFunctionName(node: ts.Node): string | undefined {
  if (!ts.isFunctionDeclaration(node) && !ts.isMethodDeclaration(node)) return undefined;
  return node.name?.getText();
}

/** Whether a call is inside a step, or in a function that the file calls only from steps. */
function isInStep({ inStep, by }: Call, all: readonly Call[]): boolean {
  if (inStep) return true;
  const callers = all.filter(({ call }) => call.expression.getText().replace(/^this\./, '') === by);
  return callers.length > 0 && callers.every((caller) => caller.by !== by && isInStep(caller, all));
}

function createProgram(): ts.Program {
  const { config } = ts.readConfigFile(join(root, 'tsconfig.json'), ts.sys.readFile);
  const { options, fileNames } = ts.parseJsonConfigFileContent(
    { ...config, include: ['src', 'quotes/handlers', 'quotes/markets'] },
    ts.sys,
    root,
  );
  return ts.createProgram(fileNames, options);
}

/** Returns the name in `failpoint('name', …)`; undefined for other calls. */
function readStepName(checker: ts.TypeChecker, call: ts.CallExpression): string | undefined {
  if (findDeclaringFile(checker.getResolvedSignature(call)) !== 'src/lib/failpoint.ts') return undefined;
  if (!ts.isIdentifier(call.expression) || call.expression.text !== 'failpoint') return undefined;
  const [first] = call.arguments;
  if (first !== undefined && ts.isStringLiteral(first)) return first.text;
  throw new Error(`a step must be named by a literal: ${call.getText()}`);
}

/** Whether the call is of an asynchronous function in `engines`. */
function callsEngine(checker: ts.TypeChecker, call: ts.CallExpression): boolean {
  const signature = checker.getResolvedSignature(call);
  const path = findDeclaringFile(signature) ?? '';
  if (signature === undefined || !engines.test(path) || /\.close$/.test(call.expression.getText()))
    return false;
  const answer = signature.getReturnType();
  return checker.getAwaitedType(answer) !== answer;
}

function findDeclaringFile(signature: ts.Signature | undefined): string | undefined {
  const file = signature?.getDeclaration()?.getSourceFile().fileName;
  return file && relative(root, file);
}
