import type { Page } from 'playwright-core';

/** Returns the steps that tests take in the list of all plans. */
export function toListSteps(page: Page) {
  const counted = (plans: string) =>
    page
      .getByRole('status')
      .getByText(new RegExp(`^${plans}\\b`))
      .waitFor();
  const box = page.getByLabel('Search by plan');

  async function search(text: string): Promise<void> {
    await box.fill(text);
    await box.press('Enter');
  }

  return { box, counted, search };
}
