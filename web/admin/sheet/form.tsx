import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { toReason } from '../../api.ts';
import { Field } from '../../ui/field.tsx';

/** A form that shows its errors. `onSubmit` gets the trimmed texts by name, and throws to show one. */
export function Form(props: {
  readonly action: string;
  readonly onSubmit: (text: (name: string) => string, form: HTMLFormElement) => void | Promise<void>;
  readonly children: ComponentChildren;
}) {
  const [state, setState] = useState<{ readonly isBusy?: true; readonly error?: string }>({});
  const submit = async (form: HTMLFormElement) => {
    const data = new FormData(form);
    setState({ isBusy: true });
    try {
      await props.onSubmit((name) => `${data.get(name) ?? ''}`.trim(), form);
      setState({});
    } catch (error) {
      setState({ error: toReason(error) });
    }
  };
  return (
    <form
      class="plan-form"
      onSubmit={(event) => {
        event.preventDefault();
        if (!state.isBusy) void submit(event.currentTarget);
      }}
    >
      {props.children}
      {state.error !== undefined && (
        <p role="alert" class="note banner">
          {state.error}
        </p>
      )}
      <button type="submit" class="go" aria-disabled={state.isBusy}>
        {props.action}
      </button>
    </form>
  );
}

export function TextField(props: {
  readonly id: string;
  readonly name: string;
  readonly label: string;
  readonly required?: boolean;
  readonly defaultValue?: string;
  readonly placeholder?: string;
  readonly list?: string;
  readonly onInput?: (event: { readonly currentTarget: HTMLInputElement }) => void;
}) {
  const { label, ...input } = props;
  return (
    <Field for={props.id} label={label}>
      <input type="text" {...input} autocomplete="off" />
    </Field>
  );
}
