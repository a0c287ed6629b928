import { expect, test } from 'bun:test';
import { existsSync, readFileSync } from 'node:fs';
import ts from 'typescript';

const levels = ['warn', 'error', 'fatal'] as const;

/** Returns the messages in a source file that are logged as warnings or errors, each with its level. */
function findMessages(text: string): string[] {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isCallExpression(node)) {
      const { expression: callee } = node;
      // `logger.warn(…)`, or `logger[isNew ? 'info' : 'warn'](…)`.
      const isLog = 'expression' in callee && /logger$/i.test((callee.expression as ts.Node).getText());
      const how = ts.isPropertyAccessExpression(callee)
        ? callee.name.text
        : ts.isElementAccessExpression(callee)
          ? callee.argumentExpression.getText()
          : '';
      const level = levels.find((name) => how === name || how.includes(`'${name}'`));
      const message = node.arguments.at(-1);
      if (isLog && level !== undefined) {
        if (message === undefined || !ts.isStringLiteral(message))
          throw new Error(`the message must be a text: ${node.getText()}`);
        found.push(`${message.text}: ${level}`);
      }
    }
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile('x.ts', text, ts.ScriptTarget.Latest, true));
  return found;
}

test('docs/reference/metrics.md explains every warning and error', () => {
  const files = [...new Bun.Glob('{src,files,quotes,web}/**/*.ts').scanSync('.')].filter(
    (file) => !/test|generated/.test(file),
  );
  const texts = files.map((file) => readFileSync(file, 'utf8')).filter((text) => /logger[[.]/.test(text));
  const logged = new Set(texts.flatMap(findMessages));
  const section = ['docs/reference/metrics.md', 'quotes/docs/reference/metrics.md']
    .filter((page) => existsSync(page))
    .map((page) => readFileSync(page, 'utf8').split('## Warnings and errors\n')[1])
    .join('');
  const explained = [...section.matchAll(/^\| (`[^|]+`) \| (\w+) \|/gm)].flatMap(([, texts = '', level]) =>
    Array.from(texts.matchAll(/`([^`]+)`/g), ([, text]) => `${text}: ${level}`),
  );
  expect(explained.sort()).toEqual([...logged].sort());
  expect(logged.size).toBeGreaterThan(30);
});
