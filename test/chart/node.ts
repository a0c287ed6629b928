import { atEnd, makeFolder } from '../support/at-end.ts';
import { startContainer } from './container.ts';
import type { ControlPlane } from './control-plane.ts';

/**
 * Stands in for the scheduler and the kubelet of one namespace: it starts each pod that the API server has admitted,
 * reports its probes and its end, and stops it with SIGTERM after its `preStop` sleep. It restarts nothing. It is
 * stopped `atEnd`.
 *
 * @param images by image, the project folder that it stands for
 */
export function startNode({ call }: ControlPlane, namespace: string, images: Record<string, string>) {
  const base = `/api/v1/namespaces/${namespace}`;
  /** By the pod's UID, in the order of their start. */
  const started = new Map();
  /** Such as `start api planbase:1.0.0`, and `end …`. */
  const events: string[] = [];
  const node = {
    folder: makeFolder(),
    images,
    events,
    /** Returns the processes of a component, including those that have ended. */
    list: (component: string) => [...started.values()].filter((each) => each.component === component),
    /** Waits until every process that has started so far has ended. */
    untilAllHaveEnded: () => Promise.all([...started.values()].map(({ child }) => child.exited)),
    async readSecret(name: string) {
      const { data } = await call('GET', `${base}/secrets/${name}`);
      return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, atob(value)]));
    },
    /** Returns the address of a ready pod behind a Service's URL. */
    async resolve(url: string) {
      const { hostname, port } = new URL(url);
      const { spec } = await call('GET', `${base}/services/${hostname}`);
      const { targetPort } = spec.ports.find((each) => each.port === Number(port || 80));
      const selector = Object.entries(spec.selector).map((pair) => pair.join('='));
      const { items } = await call('GET', `${base}/pods?labelSelector=${selector}`);
      const pod = items.find(
        ({ metadata }) => !metadata.deletionTimestamp && started.get(metadata.uid)?.isReady,
      );
      if (!pod.spec.containers[0].ports.some(({ name }) => name === targetPort))
        throw new Error(`No pod has the port ${targetPort}.`);
      return started.get(pod.metadata.uid).url;
    },
  };

  async function sync(pod) {
    const { name, uid, labels, deletionTimestamp } = pod.metadata;
    const [{ image, startupProbe, livenessProbe, readinessProbe, lifecycle }] = pod.spec.containers;
    const address = `${base}/pods/${name}`;
    if (!started.has(uid)) {
      const component = labels['app.kubernetes.io/component'];
      await call('POST', `${address}/binding`, { metadata: { name }, target: { name: 'node' } });
      const running = await startContainer(pod, node);
      started.set(uid, { ...running, component, image });
      events.push(`start ${component} ${image}`);
      void running.child.exited.then(() => events.push(`end ${component} ${image}`));
    }
    const own = started.get(uid);
    const hasEnded = own.child.exitCode !== null || own.child.signalCode !== null;
    if (deletionTimestamp && hasEnded) return call('DELETE', `${address}?gracePeriodSeconds=0`);
    if (deletionTimestamp && !own.isStopping) {
      own.isStopping = true;
      const sleepMs = (lifecycle?.preStop.sleep.seconds ?? 0) * 1000;
      void Bun.sleep(sleepMs).then(() => own.child.kill('SIGTERM'));
    }
    const passes = async ({ httpGet }) => (await fetch(own.url + httpGet.path).catch(() => undefined))?.ok;
    const probes = [startupProbe, livenessProbe, readinessProbe].filter(Boolean);
    own.isReady = !hasEnded && probes.length > 0 && (await Promise.all(probes.map(passes))).every(Boolean);
    const phase = hasEnded ? (own.child.exitCode === 0 ? 'Succeeded' : 'Failed') : 'Running';
    const conditions = [{ type: 'Ready', status: own.isReady ? 'True' : 'False' }];
    const status = JSON.stringify({ phase, conditions });
    if (status !== own.status) await call('PATCH', `${address}/status`, { status: { phase, conditions } });
    own.status = status;
    if (phase === 'Failed' && !own.isPrinted) console.error(`${name} failed:\n${await own.output}`);
    own.isPrinted = phase === 'Failed';
  }

  let isStopped = false;
  const running = (async () => {
    while (!isStopped) {
      // Helm may delete a pod at any moment.
      for (const pod of (await call('GET', `${base}/pods`)).items) await sync(pod).catch(console.error);
      await Bun.sleep(200);
    }
  })();
  atEnd(async () => {
    isStopped = true;
    await running;
    for (const { child } of started.values()) child.kill('SIGKILL');
    await node.untilAllHaveEnded();
  });
  return node;
}
