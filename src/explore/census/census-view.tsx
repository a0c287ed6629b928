import { useState } from 'preact/hooks';
import type { Report } from '../../plan-files/census/report.ts';
import { type Terms, toGroupRequest } from '../../plan-files/census/terms.ts';
import { client, take, toReason } from '../api.ts';
import { askWorker } from '../files/session.ts';
import { useTitle } from '../parts.tsx';
import { CensusForm } from './census-form.tsx';
import { CensusResult } from './census-result.tsx';

interface State {
  readonly isBusy?: boolean;
  readonly report?: Report;
  readonly error?: string;
}

/** Quotes an employer's census. The file is read in this browser, and is in neither the address nor the history. */
export function CensusView() {
  useTitle('Employers');
  const [{ isBusy = false, report, error }, setState] = useState<State>({});
  const quoteCensus = async (file: File, findTerms: () => Promise<Terms>) => {
    if (isBusy) return;
    setState({ isBusy: true });
    try {
      const terms = await findTerms();
      const census = await askWorker('census', { file, terms });
      const quote = await take(client.POST('/v1/group-quotes', { body: toGroupRequest(census, terms) }));
      setState({ report: { census, terms, quote } });
    } catch (failure) {
      setState({ error: toReason(failure) });
    }
  };
  return (
    <>
      <div class="head">
        <h1>Quote an employer</h1>
        <p>Names and dates of birth stay in this browser, and nothing from the census is stored.</p>
      </div>
      <CensusForm isBusy={isBusy} onSubmit={quoteCensus} />
      {error !== undefined && (
        <p role="alert" class="note banner">
          {error}
        </p>
      )}
      {report !== undefined && <CensusResult report={report} />}
    </>
  );
}
