/** Derives the page's colors from the operator's one, so that text keeps a contrast of 4.5 to 1 (WCAG 2.2, 1.4.3). */

type Channels = readonly number[];

function toLuminance(channels: Channels): number {
  const [red = 0, green = 0, blue = 0] = channels
    .map((each) => each / 255)
    .map((each) => (each <= 0.04045 ? each / 12.92 : ((each + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

const mix = (channels: Channels, gray: number, share: number): Channels =>
  channels.map((each) => Math.round(each + (gray - each) * share));

/** Mixes in as little black or white as it takes, which keeps the hue. */
function shade(channels: Channels, gray: 0 | 255, isReadable: (luminance: number) => boolean): string {
  let share = 0;
  while (!isReadable(toLuminance(mix(channels, gray, share)))) share += 0.01;
  return `#${mix(channels, gray, share)
    .map((each) => each.toString(16).padStart(2, '0'))
    .join('')}`;
}

/**
 * Returns the values of the three variables of `ui/base.css`.
 *
 * @param color as `#rrggbb`
 */
export function toBrandColors(color: string): Record<string, string> {
  const channels = [1, 3, 5].map((at) => Number.parseInt(color.slice(at, at + 2), 16) || 0);
  return {
    '--brand-on-light': shade(channels, 0, (luminance) => luminance <= 0.13),
    '--brand-on-dark': shade(channels, 255, (luminance) => luminance >= 0.48),
    // A large area in a pure color would glare.
    '--deep': shade(mix(channels, 64, 0.25), 0, (luminance) => luminance <= 0.035),
  };
}
