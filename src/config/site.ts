/** Reads the file with which an operator makes the plan finder their own: quotes/docs/site/finder.md. */
import { readFile } from 'node:fs/promises';
import { dirname, extname, resolve } from 'node:path';
import { toReason } from '../lib/error-reason.ts';
import { ExplainedError } from '../lib/explained-error.ts';
import type { Field } from './fields.ts';
import type { SiteConfig } from './site-config.ts';

const matching = (pattern: RegExp, allowed: string): Field<string> => ({
  parse: (text) => (pattern.test(text) ? text : undefined),
  allowed,
});

const imageTypes: Readonly<Record<string, string>> = {
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.jpg': 'image/jpeg',
  '.jpeg': 'image/jpeg',
  '.webp': 'image/webp',
};

/** The logo is part of the page, which every shopper downloads before they see anything. */
const maxLogoBytes = 32_768;

const fields: Record<keyof SiteConfig, Field<string | boolean>> = {
  name: matching(/^\P{Cc}{1,60}$/u, 'a name of at most 60 characters'),
  logo: {
    parse: (path) =>
      extname(path).toLowerCase() in imageTypes && !/^\w+:\/\//.test(path) ? path : undefined,
    allowed: 'the path of an SVG, PNG, JPEG or WebP file',
  },
  color: { parse: toLongColor, allowed: 'a color like #0a5e54' },
  phone: matching(/^\+?[\d ().-]{3,24}$/, 'a phone number like 713-555-0100'),
  email: matching(/^[\w.+'-]{1,64}@[\w.-]{3,255}$/, 'an email address'),
  enrollUrl: {
    parse: (text) => (/^https?:\/\//i.test(text) && URL.canParse(text) ? text : undefined),
    allowed: 'a URL that starts with https://',
  },
  shoppersOnly: {
    parse: (text) => (text === 'true' ? true : text === 'false' ? false : undefined),
    allowed: 'true or false',
  },
};

/** @throws {ExplainedError} with all mistakes in the file */
export async function readSiteConfig(path: string): Promise<SiteConfig> {
  const refuse = (problem: string): never => {
    throw new ExplainedError(`The site configuration ${path} cannot be used: ${problem}.`);
  };
  const given: unknown = await readFile(path)
    // Decoding drops the byte order mark that some editors write.
    .then((bytes) => JSON.parse(new TextDecoder().decode(bytes)))
    .catch((cause) => refuse(toReason(cause)));
  if (typeof given !== 'object' || given === null || Array.isArray(given))
    return refuse('it must be a JSON object');
  const site: Record<string, string | boolean> = {};
  const mistakes: string[] = [];
  for (const [name, value] of Object.entries(given)) {
    const field = Object.entries(fields).find(([known]) => known === name)?.[1];
    const text = name === 'shoppersOnly' ? JSON.stringify(value) : value;
    const parsed = typeof text === 'string' ? field?.parse(text.trim()) : undefined;
    if (parsed !== undefined) site[name] = parsed;
    else if (field !== undefined) mistakes.push(`${name} must be ${field.allowed}`);
    else mistakes.push(`${JSON.stringify(name)} is none of ${Object.keys(fields).join(', ')}`);
  }
  if (mistakes.length > 0) return refuse(mistakes.join('; '));
  const { logo } = site;
  if (typeof logo !== 'string') return site;
  const image = await readFile(resolve(dirname(path), logo)).catch((cause) => refuse(toReason(cause)));
  if (image.length > maxLogoBytes) return refuse(`${logo} is larger than 32 KiB`);
  return {
    ...site,
    logo: `data:${imageTypes[extname(logo).toLowerCase()]};base64,${image.toString('base64')}`,
  };
}

function toLongColor(text: string): string | undefined {
  if (!/^#(?:[\da-f]{3}){1,2}$/i.test(text)) return undefined;
  return (text.length === 4 ? text.replaceAll(/\w/g, '$&$&') : text).toLowerCase();
}
