import plan from '../../examples/plan.json' with { type: 'json' };
import queries from '../../examples/seed-queries.json' with { type: 'json' };
import { program } from '../../src/lib/terminal/program.ts';

/**
 * Prints each of the eight queries as a user would type it, and sends it. Returns whether all succeeded.
 *
 * @param sendText sends the request in a text, prints the response, and returns whether it succeeded
 */
export async function sendExamples(sendText: (text: string) => Promise<boolean>): Promise<boolean> {
  console.log(`These queries look for the sample plan ${plan.objectId} of ${plan._org}.`);
  console.log(`If they find nothing, load it with ${program} examples.\n`);
  for (const [index, { title, body }] of queries.entries()) {
    const text = `# ${index + 1}. ${title}\nGET _search\n${JSON.stringify(body)}`;
    console.log(text);
    // The queries are valid, so the remaining ones would fail for the same reason, such as a refused token.
    if (!(await sendText(text))) return false;
  }
  return true;
}
