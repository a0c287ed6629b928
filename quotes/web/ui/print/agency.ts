/** Who a document is from: the site's operator, or the agency that a broker has named in this browser. */
import { useState } from 'preact/hooks';
import { isFramed, toAccountStorageName } from '../../../../web/session.ts';
import { site, toStorageName } from '../../../../web/site.ts';

/** What a broker can type. A blank is unknown. */
export interface Letterhead {
  readonly name: string;
  readonly phone: string;
  /** The person at the agency. */
  readonly agent: string;
}

export interface Agency extends Letterhead {
  readonly email?: string | undefined;
  readonly logo?: string | undefined;
}

/** The agent's key has no site prefix, because the name is stored once for the whole host. */
const storageNames = {
  name: toStorageName('agency'),
  phone: toStorageName('agency-phone'),
  agent: 'planbase-broker',
} as const;

/** A browser may deny access to its storage, most often in a frame. */
function openStorage(): Storage | undefined {
  try {
    return isFramed ? undefined : localStorage;
  } catch {
    return undefined;
  }
}

function readLetterhead(): Letterhead {
  // An account starts with what was entered without one.
  const read = (field: keyof Letterhead) =>
    openStorage()?.getItem(toAccountStorageName(storageNames[field])) ??
    openStorage()?.getItem(storageNames[field]) ??
    '';
  return { name: read('name'), phone: read('phone'), agent: read('agent') };
}

/** Returns whether the browser has kept it. */
function remember(field: keyof Letterhead, text: string): boolean {
  const storage = openStorage();
  try {
    const name = toAccountStorageName(storageNames[field]);
    if (text === '' && name === storageNames[field]) storage?.removeItem(name);
    else storage?.setItem(name, text);
    return storage !== undefined;
  } catch {
    return false;
  }
}

/** A broker's own agency does not inherit the operator's logo, phone number or email address. */
function toAgency(typed: Letterhead): Agency {
  const [name, phone, agent] = [typed.name.trim(), typed.phone.trim(), typed.agent.trim()];
  if (name !== '') return { name, phone, agent };
  return {
    name: site.name ?? '',
    phone: phone || (site.phone ?? ''),
    agent,
    email: site.email,
    logo: site.logo,
  };
}

/** Give `agency` to `Paper`, and all of it to `AgencyForm`. */
export function useAgency() {
  const [typed, setTyped] = useState(readLetterhead);
  const [isRemembered, setRemembered] = useState(true);
  const change = (field: keyof Letterhead, text: string) => {
    setTyped((last) => ({ ...last, [field]: text }));
    setRemembered(remember(field, text));
  };
  return { agency: toAgency(typed), typed, isRemembered, change };
}
