import type { ExampleMarket } from '../../add-on/example-market.ts';
import { toOrg, writeExamples } from '../../cli/examples.ts';
import { program } from '../../src/lib/terminal/program.ts';
import { exampleState, exampleYears, makeExampleMarket } from '../cli/examples/market.ts';
import { exampleQuote, markExamples, writeExampleMarket } from '../cli/examples/write.ts';

export const exampleMarket: ExampleMarket | undefined = {
  list: (target) => makeExampleMarket(toOrg(target)),
  async write(target, signal) {
    await writeExamples(target, signal);
    await writeExampleMarket(target, signal);
  },
  markAsFictional: markExamples,
  listNextSteps(apiUrl, isPublic) {
    const authorization = isPublic ? '' : ` -H "Authorization: Bearer $(${program} token)"`;
    const body = JSON.stringify(exampleQuote);
    return [
      ['Find a plan', `${apiUrl}/explore#view=finder`],
      [
        'Get a quote',
        `curl ${apiUrl}/v1/quotes${authorization} -H 'Content-Type: application/json' -d '${body}'`,
      ],
      ['Load real plans', `${program} fetch ${exampleYears.at(-1)} --state ${exampleState}`],
    ];
  },
};
