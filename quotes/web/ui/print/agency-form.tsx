import { useState } from 'preact/hooks';
import type { Letterhead, useAgency } from './agency.ts';
import { NameField } from './name-field.tsx';

const labels = { name: 'Agency', phone: 'Agency’s phone', agent: 'Your name' } as const;

/** Asks a broker for the letterhead. It starts closed once the agency's name and phone number are known. */
export function AgencyForm({ of }: { readonly of: ReturnType<typeof useAgency> }) {
  const { agency, typed, isRemembered, change } = of;
  const [startsOpen] = useState(agency.name === '' || agency.phone === '');
  const field = (name: keyof Letterhead) => (
    <NameField
      id={`agency-${name}`}
      label={labels[name]}
      value={typed[name]}
      onInput={(text) => change(name, text)}
    />
  );
  return (
    <details class="agency screen" open={startsOpen}>
      <summary>{startsOpen ? 'Add your agency to the letterhead' : 'Change the letterhead'}</summary>
      <div>
        {field('name')}
        {field('phone')}
        {field('agent')}
      </div>
      <small role="status">
        {isRemembered
          ? 'This browser remembers them for your next proposal.'
          : 'This browser’s storage is blocked or full, so it cannot remember them.'}
      </small>
    </details>
  );
}
