const paths = {
  info: 'M10 2a8 8 0 1 0 .01 0M10 9.5V14M10 6.3v.1',
  warn: 'M10 3l8 14H2zM10 8.5V12M10 14.5v.1',
  phone: 'M4 3h3l1.5 4-2 1.5a10 10 0 0 0 5 5l1.5-2 4 1.5v3l-1 1A14 14 0 0 1 3 4z',
  pill: 'M3.5 11l7.5-7.5a3.9 3.9 0 0 1 5.5 5.5L9 16.5A3.9 3.9 0 0 1 3.5 11zM7.3 7.3l5.4 5.4',
  check: 'M4 10.5l4 4 8-9',
  search: 'M9 3a6 6 0 1 0 .01 0M13.5 13.5L17 17',
  print: 'M6 7V3h8v4M6 14H3V7h14v7h-3M6 11h8v6H6z',
  calendar: 'M3 5h14v12H3zM3 9h14M7 3v3M13 3v3',
  right: 'M4 10h12M11 5l5 5-5 5',
  up: 'M10 17V4M5 9l5-5 5 5',
  down: 'M10 3v13M5 11l5 5 5-5',
};

export type IconName = keyof typeof paths;

/** Decorative only: the text next to it must say the same. */
export function Icon({ of: name }: { readonly of: IconName }) {
  return (
    <svg class="icon" viewBox="0 0 20 20" aria-hidden="true">
      <path d={paths[name]} />
    </svg>
  );
}
