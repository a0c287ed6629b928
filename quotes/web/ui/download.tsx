import { useState } from 'preact/hooks';
import type { Sheet } from '../../../files/sheets/sheet.ts';
import { toReason } from '../../../web/api.ts';
import { t } from '../../../web/language.ts';
import { loadScript } from '../../../web/ui/on-demand.tsx';

/** A button that saves sheets as a workbook. The code that writes it is loaded on the first press. */
export function DownloadButton(props: {
  /** Without `.xlsx`. */
  readonly fileName: string;
  readonly toSheets: () => readonly Sheet[] | Promise<readonly Sheet[]>;
}) {
  const [state, setState] = useState<{ readonly isBusy?: boolean; readonly error?: string }>({});
  const download = async () => {
    if (state.isBusy) return;
    setState({ isBusy: true });
    try {
      const { askWorker, saveFile } = await loadScript(() => import('../../../web/ui/worker/ask.ts'));
      saveFile(await askWorker('write', { sheets: await props.toSheets() }), `${props.fileName}.xlsx`);
      setState({});
    } catch (error) {
      setState({ error: toReason(error) });
    }
  };
  return (
    <>
      <button class="chip" type="button" aria-disabled={state.isBusy} onClick={download}>
        {state.isBusy ? t('Preparing…') : t('Download (.xlsx)')}
      </button>
      {state.error !== undefined && (
        <span role="alert" class="note">
          {state.error}
        </span>
      )}
    </>
  );
}
