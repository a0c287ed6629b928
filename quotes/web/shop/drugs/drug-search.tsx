import { useState } from 'preact/hooks';
import type { DrugNames } from '../../../../src/plan/types.ts';
import { client, take, useLoaded } from '../../../../web/api.ts';
import { t } from '../../../../web/language.ts';
import { Loaded } from '../../../../web/ui/parts.tsx';
import { nameProduct } from '../../../rules/drugs/catalog.ts';
import { SearchField } from '../../ui/search-field.tsx';
import { toDose, toLabelName } from './label-name.ts';

const maxMatches = 5;

/** Returns undefined if the site has none. */
export async function loadDrugNames(): Promise<DrugNames | undefined> {
  const answer = await client.GET('/v1/drug-names');
  return answer.response.status === 404 ? undefined : await take(Promise.resolve(answer));
}

async function loadSearch() {
  const [names, { openSearch }] = await Promise.all([
    loadDrugNames(),
    import('../../../rules/drugs/search.ts'),
  ]);
  return { search: names && openSearch(names) };
}

/** Downloads all names on first use and searches them in the browser, so that no server learns what the shopper looks for. */
export function DrugSearch({ onAdd }: { readonly onAdd: (rxcui: string, name: string) => void }) {
  const [text, setText] = useState<string>();
  const isUsed = text !== undefined;
  const names = useLoaded(async () => (isUsed ? await loadSearch() : undefined), `${isUsed}`);
  const typed = text?.trim() ?? '';
  const hasNoList = names.value !== undefined && names.value.search === undefined;
  const add = (rxcui: string, name: string) => {
    onAdd(rxcui, name);
    setText('');
    document.getElementById('drug')?.focus();
  };
  return (
    <>
      <SearchField
        id="drug"
        label={t('Add a drug by its brand or generic name')}
        unfinished={hasNoList ? '' : t('Choose one from the list, or clear this field.')}
        spellcheck={false}
        maxLength={100}
        value={text ?? ''}
        onFocus={({ currentTarget }) => {
          setText((typed) => typed ?? '');
          // On a phone, the keyboard would cover the matches.
          if (matchMedia('(pointer: coarse)').matches) currentTarget.scrollIntoView();
        }}
        onInput={setText}
      />
      <div aria-live="polite">
        {typed.length > 1 && (
          <Loaded of={names}>
            {(loaded) => {
              const search = loaded?.search;
              if (search === undefined)
                return (
                  <p class="soft">
                    {t('We have no drug lists here. Each plan’s page links to the insurer’s own.')}
                  </p>
                );
              const matches = search(typed, maxMatches);
              if (matches.length === 0)
                return <p class="soft">{t('We found no drug called “{text}”.', { text: typed })}</p>;
              return (
                <ul class="matches" translate={false}>
                  {matches[0]?.isInexact && <li class="soft">{t('Did you mean one of these?')}</li>}
                  {matches.map((match) => (
                    <li key={match.name}>
                      <b>{toLabelName(match.name)}</b> <small>{match.genericName?.toLowerCase()}</small>
                      <span class="row">
                        {match.products.map((product) => {
                          const name = toLabelName(nameProduct(match, product));
                          return (
                            <button
                              key={product.rxcui}
                              type="button"
                              class="chip"
                              aria-label={`${t('Add')} ${name}`}
                              onClick={() => add(product.rxcui, name)}
                            >
                              <span aria-hidden="true">+</span>{' '}
                              {product.strength ? toDose(product.strength) : t('Add')}
                            </button>
                          );
                        })}
                      </span>
                    </li>
                  ))}
                </ul>
              );
            }}
          </Loaded>
        )}
      </div>
    </>
  );
}
