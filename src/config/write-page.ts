/** `bun src/config/write-page.ts`: writes docs/reference/settings.md. */
import { renderSettings } from './page.ts';

await Bun.write(new URL('../../docs/reference/settings.md', import.meta.url), renderSettings());
