import { useState } from 'preact/hooks';
import { toReason } from '../../api.ts';
import { Long } from '../../ui/long.tsx';
import { askWorker, saveFile } from '../../ui/worker/ask.ts';

/** Saves plans, with all their variants, as the workbook that Files reads back. */
export function useDownload() {
  const [state, setState] = useState<{ readonly isBusy?: boolean; readonly problems?: readonly string[] }>(
    {},
  );
  /** @param parameters those of `listPlans` */
  const start = async (parameters: object) => {
    if (state.isBusy) return;
    setState({ isBusy: true });
    const pairs = Object.entries(parameters).flatMap(([name, value]) =>
      [value].flat().map((each) => [name, `${each}`]),
    );
    try {
      const { file, left, omission } = await askWorker('download', {
        query: `${new URLSearchParams(pairs)}`,
      });
      saveFile(file, 'plans.xlsx');
      const problems = left.map((reason) => `Not in the workbook: ${reason}`);
      setState({ problems: omission === undefined ? problems : [omission, ...problems] });
    } catch (error) {
      setState({ problems: [toReason(error)] });
    }
  };
  return { isBusy: state.isBusy === true, problems: state.problems ?? [], start };
}

export type Download = ReturnType<typeof useDownload>;

export function DownloadPlans(props: { readonly download: Download; readonly parameters: object }) {
  const { isBusy, start } = props.download;
  return (
    <button type="button" class="plain" aria-disabled={isBusy} onClick={() => start(props.parameters)}>
      {isBusy ? 'Preparing…' : 'Download (.xlsx)'}
    </button>
  );
}

/** The button may be a screen further down. */
const reveal = (element: Element | null) => element?.scrollIntoView({ block: 'nearest' });

export function DownloadProblems({ of: { problems } }: { readonly of: Download }) {
  if (problems.length === 0) return null;
  return (
    <div ref={reveal} role="alert" class="card note part">
      <ul>
        <Long of={problems}>{(text) => <li key={text}>{text}</li>}</Long>
      </ul>
    </div>
  );
}
