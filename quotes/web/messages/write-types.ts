/** `bun quotes/web/messages/write-types.ts`: writes the types of the messages, and checks their translations. */
import { join } from 'node:path';
import { compileCatalog, readEnglish, writeTypes } from './catalog.ts';

const english = await readEnglish();
await Bun.write(join(import.meta.dir, 'generated/types.ts'), writeTypes(english));
for (const name of new Bun.Glob('*.po').scanSync(import.meta.dir))
  if (name !== 'en.po') compileCatalog(english, await Bun.file(join(import.meta.dir, name)).text());
