import { saveFile } from '../../../../web/ui/worker/ask.ts';

/** Takes a file that is chosen or dropped, or the example. */
export function FilePicker(props: {
  readonly file: File | undefined;
  readonly label: string;
  readonly hint: string;
  readonly example: File;
  /** Endings besides those of spreadsheets, such as `.json`. */
  readonly accepts?: string;
  /** Whether choosing a file is the main thing to do on the screen. */
  readonly isPrimary?: boolean;
  readonly onChoose: (file: File) => void;
}) {
  const { file, example } = props;
  const choose = async (chosen: File | undefined) => {
    if (chosen === undefined) return;
    // It is read again after each correction, and a browser refuses that once the file on disk has changed.
    const copy = await chosen.arrayBuffer().then(
      (bytes) => new File([bytes], chosen.name),
      () => chosen,
    );
    props.onChoose(copy);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the button inside does the same
    <div
      class="drop card row"
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        void choose(event.dataTransfer?.files[0]);
      }}
    >
      {file === undefined ? <span>{props.hint}</span> : <b>{file.name}</b>}
      <button class="link push" type="button" onClick={() => props.onChoose(example)}>
        Use an example
      </button>
      <button class="link" type="button" onClick={() => saveFile(example, example.name)}>
        Save the example
      </button>
      <label class={props.isPrimary ? 'button go' : 'button'}>
        {props.label}{' '}
        <input
          class="hide"
          type="file"
          accept={['.xlsx,.csv,.tsv,.txt', props.accepts ?? []].flat().join()}
          required={file === undefined}
          onChange={async ({ currentTarget }) => {
            await choose(currentTarget.files?.[0]);
            // So that the same file can be chosen again, once it is corrected.
            currentTarget.value = '';
          }}
        />
      </label>
    </div>
  );
}
