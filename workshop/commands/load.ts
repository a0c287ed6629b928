import { join } from 'node:path';
import { userPath } from '../../cli/user-path.ts';
import { toEndpoints } from '../../local/endpoints.ts';
import { chooseInstance } from '../../local/instance.ts';
import { defaultTokenRequest, fetchToken } from '../../local/token.ts';
import { defineCommand } from '../../src/commands/command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { onInterrupt } from '../../src/lib/terminal/interrupt.ts';
import { runLoad } from '../load/run.ts';
import { reportFolder } from '../reports.ts';

export const load = defineCommand(
  'load',
  'run a load test against a running instance',
  {
    purpose:
      'Runs a k6 script from load/ against a running instance or another API, with k6 if it is installed, otherwise ' +
      'with the built-in runner. Then checks every acknowledged write, writes a report, and ' +
      'deletes the plans. See docs/develop/testing.md.',
    operands: [
      ['SCRIPT', 'smoke, steady, spike, soak, search, transactions, freshness, quotes, import, or crud.'],
    ],
    options: {
      rate: { value: 'N', text: 'Iterations per second. The default depends on the script.' },
      duration: { value: '3m', text: 'Duration of the load, such as 90s or 3m.' },
      vus: { value: 'N', text: 'Number of concurrent clients for crud.' },
      plans: {
        value: 'N',
        text: 'Number of plans to create before the load. For import: number of plans to import.',
      },
      fault: { text: 'Stop es02 during the middle third. Requires --duration.' },
      keep: { text: 'Do not delete the plans afterward.' },
      report: { value: 'FILE', text: 'Write the HTML report to this file.' },
      url: { value: 'URL', text: 'URL of another API.' },
      token: { value: 'TOKEN', text: 'Bearer token for --url, with the plans:read and plans:write scopes.' },
      org: { default: 'load.example', value: 'ORG', text: 'The organization that owns the plans.' },
    },
    exitCodes: '1 on any error, including if a threshold was missed or an acknowledged write was lost.',
    examples: [
      'load steady',
      'load steady --duration 3m --fault',
      'load spike --rate 200 --report spike.html',
    ],
  },
  async ({ values, operands, env }) => {
    const instance = chooseInstance(env);
    const [script] = operands;
    if (script === undefined || operands.length > 1) throw new ExplainedError('Specify one load script.');
    const { duration, org, plans, rate, token, url, vus } = values;
    if (values.fault && duration === undefined) throw new ExplainedError('--fault requires --duration.');
    if (values.fault && url !== undefined) throw new ExplainedError('--fault cannot be combined with --url.');
    const signal = onInterrupt();
    const api = {
      url: (url ?? toEndpoints(instance, env).apiUrl).replace(/\/$/, ''),
      token: token ?? (await fetchToken(instance, env, { ...defaultTokenRequest, org })),
    };
    const getAdminToken = () => fetchToken(instance, env, { ...defaultTokenRequest, scope: 'plans:admin' });
    const request = {
      script,
      api,
      org,
      admin: url === undefined ? { ...api, token: await getAdminToken() } : undefined,
      variables: {
        ...(rate && { LOAD_RATE: rate }),
        ...(vus && { LOAD_VUS: vus }),
        ...(duration && { LOAD_DURATION: duration }),
        ...(plans && { LOAD_PLANS: plans }),
      },
      fault: values.fault ? duration : undefined,
      keep: values.keep,
      report:
        values.report === undefined
          ? join(reportFolder(instance), `load-${script}.html`)
          : userPath(values.report),
    };
    return runLoad(instance, request, signal);
  },
);
