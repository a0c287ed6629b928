import type { EncodingChoice } from '../../files/text/encoding-question.ts';

const names: Readonly<Record<string, string>> = {
  'windows-1252': 'Windows-1252',
  macintosh: 'Mac Roman',
  'utf-16le': 'UTF-16LE',
  'utf-16be': 'UTF-16BE',
};

/** Asks in which encoding a file was saved. It stays after the answer, so that the user can choose again. */
export function AskEncoding(props: {
  readonly of: EncodingChoice;
  readonly onChoose: (encoding: string) => void;
}) {
  const { file, line, readings, chosen } = props.of;
  return (
    <section class="ask-encoding card part" aria-label={`Encoding of ${file}`}>
      <p role="status">
        {chosen === undefined ? (
          <b>
            {file} is not in UTF-8. Which of these is the correct text in line {line}?
          </b>
        ) : (
          `${file} is read as ${names[chosen]}.`
        )}
      </p>
      <div class="row">
        {readings.map(({ encoding, word }) => (
          <button
            key={encoding}
            type="button"
            aria-pressed={encoding === chosen}
            onClick={() => encoding !== chosen && props.onChoose(encoding)}
          >
            <b translate={false}>{word}</b> <small>{names[encoding]}</small>
          </button>
        ))}
      </div>
      {chosen === undefined && (
        <p class="soft">If neither is correct, save the file as “CSV UTF-8” in Excel, and choose it again.</p>
      )}
    </section>
  );
}
