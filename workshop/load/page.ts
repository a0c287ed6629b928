import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { percentiles, type Series } from './series.ts';

export interface Report {
  readonly title: string;
  /** Lines about the run and its outcome. */
  readonly facts: readonly string[];
  readonly series: readonly Series[];
}

/** Renders the report as a self-contained HTML page with plots by uPlot. */
export async function renderPage({ title, facts, series }: Report): Promise<string> {
  const built = await Bun.build({
    entrypoints: [fileURLToPath(import.meta.resolve('./plots.js'))],
    target: 'browser',
    minify: true,
  });
  const script = (await built.outputs[0]?.text()) ?? '';
  const style = readFileSync(fileURLToPath(import.meta.resolve('uplot/dist/uPlot.min.css')), 'utf8');
  const rows = series.map(({ name, requests, failures, distribution, max }) => [
    name,
    sum(requests),
    sum(failures),
    ...[...distribution, max].map((value) => value.toFixed(2)),
  ]);
  const heads = ['request', 'count', 'failed', ...percentiles.map((percentile) => `p${percentile}`), 'max'];
  const plots: readonly (readonly [string, string])[] = [
    ['p50', 'Median, ms'],
    ['p99', '99th percentile, ms'],
    ['requests', 'Requests a second'],
    ['failures', 'Failures a second'],
    ['distribution', 'Latency by percentile, ms'],
  ];
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>${Bun.escapeHTML(title)}</title>
<style>${style}
body { font: 14px/1.5 system-ui, sans-serif; margin: 16px auto; max-width: 1120px; padding: 0 16px; }
table { border-collapse: collapse; } td, th { padding: 2px 10px; text-align: right; } td:first-child { text-align: left; }
</style>
<h1>${Bun.escapeHTML(title)}</h1>
<ul>${facts.map((fact) => `<li>${Bun.escapeHTML(fact)}</li>`).join('')}</ul>
<h2>Latency, ms</h2>
<table><tr>${heads.map((head) => `<th>${head}</th>`).join('')}</tr>
${rows.map((row) => `<tr>${row.map((cell) => `<td>${Bun.escapeHTML(`${cell}`)}</td>`).join('')}</tr>`).join('\n')}
</table>
${plots.map(([id, name]) => `<h2>${name}</h2><div id="${id}"></div>`).join('\n')}
<script type="application/json" id="series">${escapeScript(JSON.stringify({ series, percentiles }))}</script>
<script>${escapeScript(script)}</script>
</html>
`;
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

/** Escapes text so that it cannot close the script element around it. */
function escapeScript(text: string): string {
  return text.replaceAll('</', '<\\/');
}
