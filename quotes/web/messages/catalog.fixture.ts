import { compileCatalog, readEnglish, readEntries } from './catalog.ts';
import { translate } from './translate.ts';

export const englishPo = await readEnglish();
const spanishPo = await Bun.file(new URL('es.po', import.meta.url)).text();

export const spanish = translate('es', compileCatalog(englishPo, spanishPo));

/** The page's own texts in Spanish, by their English wording. */
export const texts = Object.fromEntries(
  readEntries(spanishPo).flatMap(({ msgctxt, msgid, msgstr }) => (msgctxt ? [] : [[msgid, msgstr[0]]])),
);

/** Returns a catalog for which a function translates each English message. */
export const writePo = (change) =>
  readEntries(englishPo)
    .map((entry) => Object.assign(entry, { msgstr: [change(entry.msgid)] }))
    .join('\n\n');

/** English the way a translation is made: from `en.po`, codes and values. */
export const fromEnglishPo = translate(
  'en',
  compileCatalog(
    englishPo,
    writePo((message) => message),
  ),
);
