import { openSheet, Sheet } from '../../ui/sheet.tsx';
import { addAttribute, listAttributeFields } from './attribute-fields.ts';
import { FieldTable } from './detail-table.tsx';
import type { Editor } from './editor.ts';
import { Form, TextField } from './form.tsx';

export function AttributeTable({ editor }: { readonly editor: Editor }) {
  const attributeFields = listAttributeFields([...editor.plans, ...editor.edited]);
  return (
    <>
      {attributeFields.length > 0 && (
        <FieldTable editor={editor} label="Attributes" fields={attributeFields} />
      )}
      <div class="row foot">
        {!editor.isReadOnly && <AddAttribute editor={editor} />}
        <small class="push">Publishing a plan makes its attributes public, too.</small>
      </div>
    </>
  );
}

function AddAttribute({ editor: { plans, draft, change } }: { readonly editor: Editor }) {
  const add = (text: (name: string) => string, form: HTMLFormElement) => {
    const added = addAttribute(draft, plans, text('name'), text('value'));
    if (typeof added === 'string') throw new Error(added);
    change(() => added);
    form.closest('dialog')?.close();
  };
  return (
    <>
      <button type="button" class="link" onClick={() => openSheet('add-attribute')}>
        Add an attribute
      </button>
      <Sheet id="add-attribute" label="Add an attribute" done="Cancel">
        <Form action="Add" onSubmit={add}>
          <TextField id="attribute-name" name="name" label="Name" placeholder="costCenter" required />
          <TextField id="attribute-value" name="value" label="Value" required />
        </Form>
      </Sheet>
    </>
  );
}
