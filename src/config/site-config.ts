/** How the operator presents the page. The server and `publish` write it into the page: `src/config/site.ts`. */
export interface SiteConfig {
  readonly name?: string;
  /** A `data:` URL, because the page contacts no other host. */
  readonly logo?: string;
  /** As `#rrggbb`. The page derives its readable shades: `web/brand-colors.ts`. */
  readonly color?: string;
  readonly phone?: string;
  readonly email?: string;
  readonly enrollUrl?: string;
  /** Leaves out the views for brokers and analysts. */
  readonly shoppersOnly?: boolean;
}
