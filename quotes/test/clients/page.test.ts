import { test } from 'bun:test';
import { newCustomer } from '../../../test/clients/customer.ts';
import { token } from '../../../test/support/planbase.ts';
import { readExamples } from '../../../test/tutorial/examples.ts';
import { expectNoStaleEdit, expectShownOutput, listExamples } from '../../../test/tutorial/follow.ts';
import { listPages } from '../../../test/tutorial/pages.ts';

const customer = newCustomer();
await customer.loadExamples();

test.each(listPages('quotes/docs/insurance/api.md'))(
  'the commands of %s print what it shows',
  async (_, page) => {
    const ownToken = await token({ org: customer.org });
    const read = (text: string) =>
      readExamples(
        text
          .replaceAll('http://127.0.0.1:17480', customer.url)
          .replaceAll('example.com', customer.org)
          .replaceAll('$(./dev token)', ownToken),
      );
    expectNoStaleEdit(page, await expectShownOutput(listExamples(page, read), process.env));
  },
);
