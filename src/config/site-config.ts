/** The operator's branding of the web app. `site.ts` reads it, and the server and `publish` write it into the HTML. */
export interface SiteConfig {
  readonly name?: string;
  /** A `data:` URL, because the page contacts no other host. */
  readonly logo?: string;
  /** The brand color, as `#rrggbb`. `web/brand-colors.ts` derives readable shades from it. */
  readonly color?: string;
  readonly phone?: string;
  readonly email?: string;
  readonly enrollUrl?: string;
  /** Leaves out the views for brokers and analysts. */
  readonly shoppersOnly?: boolean;
}
