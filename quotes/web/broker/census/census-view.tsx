import { useEffect, useLayoutEffect } from 'preact/hooks';
import { toShownId } from '../../../../src/plan/id.ts';
import type { GroupQuoteItem } from '../../../../src/plan/types.ts';
import { toReason, useLoaded } from '../../../../web/api.ts';
import { Band } from '../../../../web/ui/band.tsx';
import { useTitle } from '../../../../web/ui/parts.tsx';
import type { Report } from '../../../people-files/census/report.ts';
import { Note } from '../../ui/note.tsx';
import { ColumnReview } from '../spreadsheet/column-review.tsx';
import { createKept } from '../spreadsheet/kept.ts';
import { CensusForm } from './census-form.tsx';
import { CensusResult, ResultBand } from './census-result.tsx';
import { type Entered, type Inputs, readTabCopy, writeTabCopy } from './entered.ts';
import { firstInputs, type Place, quoteCensus, readFile, toReadingKey } from './inputs.ts';
import { EmployerProposal, maxProposed } from './proposal.tsx';

interface Outcome {
  readonly isBusy?: boolean;
  readonly report?: Report | undefined;
  readonly error?: string;
}

interface State extends Entered {
  readonly counties?: { readonly place: string; readonly all: readonly Place[] };
  /** Each change makes new inputs, so no result is ever shown beside other ones. */
  readonly outcomes: WeakMap<Inputs, Outcome>;
  /** Whether the page was reloaded with a quote, which must be asked for again. */
  readonly isResumed: boolean;
}

const { isQuoted = false, ...resumed } = readTabCopy() ?? {};

const useCensus = createKept<State>({
  inputs: firstInputs,
  outcomes: new WeakMap(),
  employer: '',
  isResumed: isQuoted,
  ...resumed,
});

/** Quotes an employer's census. The file is read in this browser, and is in neither the address nor the history. */
export function CensusView() {
  useTitle('Employers');
  const [{ inputs, counties, outcomes, proposed, employer, isResumed }, update] = useCensus();
  const { source } = inputs;
  const { isBusy = false, report, error } = outcomes.get(inputs) ?? {};
  const change = (changes: Partial<Inputs>) => {
    const isOtherFile = changes.source !== undefined && changes.source.file !== source?.file;
    update({ inputs: { ...inputs, ...changes }, ...(isOtherFile && { employer: '', proposed: undefined }) });
  };
  const show = (outcome: Outcome) => update({ outcomes: outcomes.set(inputs, outcome) });
  const submit = async () => {
    if (isBusy || source === undefined) return;
    show({ isBusy: true });
    try {
      const offerCounties = (all: readonly Place[]) => update({ counties: { place: inputs.place, all } });
      show({ report: await quoteCensus(inputs, source, offerCounties) });
    } catch (failure) {
      show({ error: toReason(failure) });
    }
  };
  const read = useLoaded(async () => source && readFile(inputs, source), toReadingKey(inputs));
  useLayoutEffect(
    () => writeTabCopy({ inputs, proposed, employer }, isResumed || isBusy || report !== undefined),
    [inputs, proposed, employer, isBusy, report, read.value],
  );
  useEffect(() => {
    if (!isResumed) return;
    void submit();
    update({ isResumed: false });
  }, []);
  const plans = listProposed(report, proposed);
  const canPrint = plans.length > 0 || report?.quote.minimumAllowance !== undefined;
  return (
    <>
      {report === undefined ? (
        <Band
          title="Quote an employer"
          text="Names and dates of birth stay in this browser. The census is gone when you close this tab."
        />
      ) : (
        <ResultBand report={report} proposed={plans} canPrint={canPrint} />
      )}
      <CensusForm
        inputs={inputs}
        counties={counties?.place === inputs.place ? counties.all : []}
        isBusy={isBusy}
        isQuoted={canPrint}
        onChange={change}
        onSubmit={submit}
      />
      {error !== undefined && (
        <div role="alert" class="result">
          <Note text={error} isWarning />
        </div>
      )}
      {report !== undefined && canPrint && (
        <EmployerProposal
          report={report}
          plans={plans}
          employer={employer}
          onName={(name) => update({ employer: name })}
        />
      )}
      {report !== undefined && (
        <CensusResult
          report={report}
          proposed={plans}
          onPropose={(chosen) => update({ proposed: chosen.map(({ objectId }) => toShownId(objectId)) })}
        />
      )}
      {source !== undefined && (
        <ColumnReview
          of={{ ...read, value: read.value }}
          source={source}
          purpose={inputs.kind}
          onChange={(source) => change({ source })}
        />
      )}
    </>
  );
}

/** Until the broker chooses, or if this quote has none of their choices, these are the plans with the lowest premiums. */
function listProposed(report: Report | undefined, ids: State['proposed']): GroupQuoteItem[] {
  const all = report?.quote.items?.filter(({ shares }) => shares) ?? [];
  const chosen = all.filter(({ objectId }) => ids?.includes(toShownId(objectId)));
  return (chosen.length > 0 || ids?.length === 0 ? chosen : all).slice(0, maxProposed);
}
