import type { Report } from '../../../insurance/people-files/census/report.ts';
import type { GroupQuoteItem } from '../../../src/plan/types.ts';
import { toReason, useLoaded } from '../../api.ts';
import { Band } from '../../ui/band.tsx';
import { Note } from '../../ui/note.tsx';
import { useTitle } from '../../ui/parts.tsx';
import { ColumnReview } from '../spreadsheet/column-review.tsx';
import { createKept } from '../spreadsheet/kept.ts';
import type { Source } from '../spreadsheet/source.ts';
import { CensusForm } from './census-form.tsx';
import { CensusResult, ResultBand } from './census-result.tsx';
import { firstInputs, type Inputs, type Place, quoteCensus, readFile, toReadingKey } from './inputs.ts';
import { EmployerProposal, maxProposed } from './proposal.tsx';

interface Outcome {
  readonly isBusy?: boolean;
  readonly report?: Report | undefined;
  readonly error?: string;
}

interface State {
  readonly inputs: Inputs;
  readonly counties?: { readonly place: string; readonly all: readonly Place[] };
  /** Each change makes new inputs, so no result is ever shown beside other ones. */
  readonly outcomes: WeakMap<Inputs, Outcome>;
  /** The IDs of the plans for the proposal, once the broker has chosen. */
  readonly proposed?: readonly string[] | undefined;
  readonly employer: string;
}

const useCensus = createKept<State>({ inputs: firstInputs, outcomes: new WeakMap(), employer: '' });

/** Quotes an employer's census. The file is read in this browser, and is in neither the address nor the history. */
export function CensusView() {
  useTitle('Employers');
  const [{ inputs, counties, outcomes, proposed, employer }, update] = useCensus();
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
        <ResultBand report={report} canPrint={canPrint} />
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
          onPropose={(chosen) => update({ proposed: chosen.map(({ objectId }) => objectId) })}
        />
      )}
      {source !== undefined && (
        <Review inputs={inputs} source={source} onChange={(source) => change({ source })} />
      )}
    </>
  );
}

/** Until the broker chooses, these are the plans with the lowest premiums. */
function listProposed(report: Report | undefined, ids: State['proposed']): GroupQuoteItem[] {
  const all = report?.quote.items?.filter(({ shares }) => shares) ?? [];
  return all.filter(({ objectId }) => ids?.includes(objectId) ?? true).slice(0, maxProposed);
}

function Review(props: {
  readonly inputs: Inputs;
  readonly source: Source;
  readonly onChange: (source: Source) => void;
}) {
  const { inputs, source, onChange } = props;
  const read = useLoaded(() => readFile(inputs, source), toReadingKey(inputs));
  return <ColumnReview of={read} source={source} purpose={inputs.kind} onChange={onChange} />;
}
