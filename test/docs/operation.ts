import type { Page } from 'playwright-core';

export interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly text: string;
}

/** Opens an operation in Swagger UI, ready to be executed. */
export async function openOperation(page: Page, operationId: string) {
  const block = page.locator(`.opblock[id$="-${operationId}"]`);
  // Real clicks would wait for each animation.
  const toggle = () => block.locator('.opblock-summary-control').dispatchEvent('click');
  await toggle();
  await block.locator('.try-out__btn:not(.cancel)').dispatchEvent('click');
  return {
    block,
    close: toggle,
    async fill(parameter: string, value: string): Promise<void> {
      const input = block.locator(`[data-param-name="${parameter}"] input`);
      await input.fill(value);
      // Until then, Swagger UI waits for more typing.
      await input.blur();
    },
    /** Sends what the form has. */
    async execute(): Promise<Answer> {
      const [response] = await Promise.all([
        page.waitForResponse((each) => each.request().resourceType() === 'fetch'),
        block.locator('button.execute').dispatchEvent('click'),
      ]);
      const answer = { status: response.status(), headers: response.headers(), text: await response.text() };
      await block.locator('.live-responses-table .response', { hasText: `${answer.status}` }).waitFor();
      return answer;
    },
  };
}
