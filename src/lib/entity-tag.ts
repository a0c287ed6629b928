/** Reads the revision in a plan's entity tag, even if a proxy has made the tag weak. Returns NaN without a tag. */
export const toRevision = (etag: string | null | undefined): number => Number(etag?.replaceAll(/\D/g, ''));
