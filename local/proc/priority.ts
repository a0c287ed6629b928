/** A third of the normal share of a busy CPU. */
const nice = 5;

/*
 * Linux groups the processes of each session, and `nice` alone counts only within such a group: sched(7). Without root,
 * only one process in 100 ms may set the priority of its group.
 */
const script = `group=/proc/self/autogroup
for pause in 0.1 0.2 0.3 0.4 0.5; do
  [ ! -w $group ] || echo ${nice} 2>/dev/null >$group && break
  sleep $pause
done
exec nice -n ${nice} "$@"`;

/**
 * Returns a command line that runs `command`, in a session of its own, with low priority: on a busy machine, the API and
 * Redis go first, because clients wait for them.
 */
export function withLowPriority(command: readonly string[]): string[] {
  return ['sh', '-c', script, 'sh', ...command];
}

/** Applies `withLowPriority` to a Planbase process if it is a consumer. The other roles cannot wait. */
export const withPriorityOf = (role: string, command: readonly string[]): readonly string[] =>
  role.endsWith('-consumer') ? withLowPriority(command) : command;
