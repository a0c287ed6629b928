import { constants } from 'node:os';
import { controlContainer } from '../../local/compose/lifecycle.ts';
import { connect } from '../../local/control.ts';
import { usesCompose } from '../../local/engines/engine-kind.ts';
import { chooseInstance } from '../../local/instance.ts';
import { type Command, type Content, defineCommand } from '../../src/commands/command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { program } from '../../src/lib/terminal/program.ts';

const part = ['<part>', `A name from ${program} status, such as relay or es02.`] as const;
const signal = ['[signal]', 'The signal, such as TERM or SIGSTOP. Default: SIGKILL.'] as const;

export const start = partCommand('start', 'start a stopped part', {
  purpose: 'Starts a stopped part of the running instance and waits until it is ready.',
  operands: [part],
  examples: ['start relay'],
});

export const stop = partCommand('stop', 'stop a part until it is started again', {
  purpose: `Stops a part of the running instance. It stays down until you run ${program} start.`,
  operands: [part],
  examples: ['stop es02'],
});

export const kill = partCommand('kill', 'send a signal to a part', {
  purpose: 'Sends a signal to a part of the running instance. If the part dies, it is restarted.',
  operands: [part, signal],
  examples: ['kill redis', 'kill relay SIGSTOP'],
});

function partCommand(
  operation: 'start' | 'stop' | 'kill',
  summary: string,
  content: Content & Required<Pick<Content, 'operands'>>,
): Command {
  return defineCommand(operation, summary, content, async ({ operands, env }) => {
    const instance = chooseInstance(env);
    const [name, given = 'KILL'] = operands;
    if (name === undefined || operands.length > content.operands.length) {
      const usage = content.operands.map(([operand]) => operand).join(' ');
      throw new ExplainedError(`Usage: ${program} ${operation} ${usage}. See ${program} ${operation} --help`);
    }
    const signal = `SIG${given.toUpperCase().replace(/^SIG/, '')}`;
    if (!isSignal(signal))
      throw new ExplainedError(`There is no signal ${given}. Common ones: KILL, TERM, STOP, CONT.`);
    if (usesCompose(instance)) {
      await controlContainer(instance, operation, name, signal);
      return 0;
    }
    const control = await connect(instance.name);
    await control[operation](name, signal).finally(control.close);
    return 0;
  });
}

const isSignal = (name: string): name is NodeJS.Signals => Object.hasOwn(constants.signals, name);
