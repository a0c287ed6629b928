import { chart, everything, example, parseObjects, runHelm } from './tools.ts';

/** Returns the rules of a release, and the label that its PodMonitor gives every metric, as in a selector. */
export async function renderAlerts(home: string, namespace: string, release: string) {
  const args = ['template', release, chart, '--namespace', namespace, '--values', example('operators')];
  const { code, output, errors } = await runHelm(home, args, everything);
  if (code !== 0) throw new Error(`helm template failed: ${errors}`);
  const findSpec = (wanted: string) => parseObjects(output).find(({ kind }) => kind === wanted).spec;
  const [{ targetLabel, replacement }] = findSpec('PodMonitor').podMetricsEndpoints[0].relabelings;
  return { rules: findSpec('PrometheusRule'), label: `${targetLabel}="${replacement}"` };
}
