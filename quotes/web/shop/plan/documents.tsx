import type { QuoteItem } from '../../../../src/plan/types.ts';
import { type Text, t } from '../../../../web/language.ts';
import { OutLink } from '../../../../web/ui/parts.tsx';

const documentNames = {
  sbc: 'Summary of Benefits and Coverage (SBC)',
  formulary: 'Drug list (formulary)',
  providerDirectory: 'Provider directory',
  network: 'Provider directory',
  brochure: 'Brochure',
} as const satisfies Record<string, Text>;

const toDocumentName = (kind: string): string =>
  Object.hasOwn(documentNames, kind) ? t(documentNames[kind as keyof typeof documentNames]) : kind;

export function DocumentLinks(props: { readonly documents: QuoteItem['documents'] }) {
  const documents = Object.entries(props.documents ?? {});
  if (documents.length === 0) return null;
  return (
    <ul>
      {documents.map(([kind, address]) => (
        <li key={kind}>
          <OutLink href={address} class="onward">
            {toDocumentName(kind)}
          </OutLink>
        </li>
      ))}
    </ul>
  );
}
