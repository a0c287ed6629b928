import { expect } from 'bun:test';
import type { Page } from 'playwright-core';
import { makeFolder } from '../../../test/support/at-end.ts';
import { readEnd } from '../../../test/support/command.ts';

/** Opens one of the views that the menu has under Quotes. */
export async function openFromQuotes(page: Page, name: string): Promise<void> {
  await page.getByRole('banner').getByText('Quotes', { exact: true }).click();
  await page.getByRole('banner').getByRole('link', { name }).click();
}

/** Runs `planbase publish`, and fails unless it succeeds. */
export async function publish(...args: string[]): Promise<void> {
  const child = Bun.spawn([process.execPath, 'cli/main.ts', 'publish', ...args], {
    env: { ...process.env, DEV_CALLED_IN: makeFolder() },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const { code, errors } = await readEnd(child);
  expect(code, errors).toBe(0);
}
