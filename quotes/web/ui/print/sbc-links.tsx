import { t } from '../../../../web/language.ts';

/** The address of each plan's Summary of Benefits and Coverage, written out for paper. */
export function SbcLinks(props: {
  readonly plans: readonly { readonly name: string; readonly url: string | undefined }[];
}) {
  if (props.plans.every(({ url }) => url === undefined))
    return (
      <p>
        {t('Summary of Benefits and Coverage (SBC)')}: {t('Ask the insurer')}
      </p>
    );
  return (
    <div>
      <b>{t('Summary of Benefits and Coverage (SBC)')}</b>
      {props.plans.map(({ name, url }, at) => (
        <p key={at}>
          {name}: {url === undefined ? t('Ask the insurer') : <a href={url}>{url}</a>}
        </p>
      ))}
    </div>
  );
}
