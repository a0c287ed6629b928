/**
 * Failpoints are the steps of the write protocol, under their names in the model (`workshop/model/names.ts`): every effect of a
 * process on another process, Redis, RabbitMQ or Elasticsearch. With the setting `FAILPOINT`, a process kills or
 * freezes itself at one of them, so that tests can cover a crash between any two steps.
 */

/** The step at which a process kills or freezes itself, once. */
export interface Failpoint {
  /** SIGKILL, or SIGSTOP until somebody sends SIGCONT. */
  readonly how: 'kill' | 'freeze';
  readonly when: 'before' | 'after';
  readonly failpoint: string;
}

const form = /^(kill|freeze) (before|after) ([a-zA-Z.-]+)$/;

let active: Failpoint | undefined;

/** Parses a text like `kill before relay.announce`; returns undefined if it has another form. */
export function parseFailpoint(text: string): Failpoint | undefined {
  const [, how, when, failpoint] = form.exec(text) ?? [];
  if (failpoint === undefined) return undefined;
  // The casts are safe, because the regular expression accepts no other values.
  return { how: how as Failpoint['how'], when: when as Failpoint['when'], failpoint };
}

/** Makes this process kill or freeze itself at a step. For tests only. */
export function setFailpoint(point: Failpoint): void {
  active = point;
}

/** Runs a step of the protocol: one effect on another process or an engine, or one read of its state. */
export function failpoint<T>(name: string, effect: () => Promise<T>): Promise<T> {
  return active?.failpoint === name ? trigger(active, effect) : effect();
}

async function trigger<T>(point: Failpoint, effect: () => Promise<T>): Promise<T> {
  const signalSelf = () => process.kill(process.pid, point.how === 'kill' ? 'SIGKILL' : 'SIGSTOP');
  active = undefined;
  if (point.when === 'before') {
    signalSelf();
    return effect();
  }
  try {
    const result = await effect();
    signalSelf();
    return result;
  } catch (error) {
    // The step has failed: trigger at the next attempt.
    active = point;
    throw error;
  }
}
