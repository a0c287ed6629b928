import { createHash } from 'node:crypto';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { Elysia } from 'elysia';
import { acceptsGzip } from '../../lib/accept-encoding.ts';
import { type AnyAnswer, type HeaderValues, Json } from '../answer.ts';
import { type ProtocolOptions, protocol } from '../protocol.ts';
import { readHeader } from '../read-header.ts';
import type { Answers, DeclaredAnswer } from '../response-validation.ts';

/** A document with its headers. */
export interface Representation {
  readonly bytes: Uint8Array<ArrayBuffer>;
  /** All headers except the media type, which the route declares. */
  readonly headers: HeaderValues & { readonly etag: string };
  /** Returns the gzipped document, which is compressed only at the first call. */
  toGzipped(): Promise<Uint8Array<ArrayBuffer>>;
}

/** The Content-Security-Policy of files that are not pages: it allows nothing. */
export const defaultPolicy = "default-src 'none'; frame-ancestors 'none'";

/**
 * Returns a document with its headers. Its entity tag is strong, and depends only on the content and the policy.
 *
 * @param policy the Content-Security-Policy
 */
export function represent(content: string | Uint8Array<ArrayBuffer>, policy = defaultPolicy): Representation {
  const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
  // The entity tag covers the policy, because after a 304 browsers keep the old one.
  const digest = createHash('sha256').update(policy).update('\n').update(bytes).digest('base64url');
  let gzipped: Promise<Uint8Array<ArrayBuffer>> | undefined;
  return {
    bytes,
    // A copy, because the buffer of zlib may be larger than its content.
    toGzipped: () => (gzipped ??= promisify(gzip)(bytes).then((buffer) => new Uint8Array(buffer))),
    headers: {
      etag: `"${digest}"`,
      // The paths stay the same from version to version, so caches must revalidate a stored document.
      'cache-control': 'no-cache',
      'content-security-policy': policy,
      // After sign-in, the URL of the page contains the authorization code.
      'referrer-policy': 'no-referrer',
      'x-content-type-options': 'nosniff',
      vary: 'Accept-Encoding',
    },
  };
}

/** Returns whether `If-None-Match` names the tag, compared weakly (RFC 9110 §13.1.2). */
function isNamed(ifNoneMatch: string, etag: string): boolean {
  // Our tags contain no comma, and no tag contains a quote, so equal text between commas is a whole tag.
  const tags = ifNoneMatch.split(',').map((tag) => tag.trim().replace(/^W\//, ''));
  return ifNoneMatch.trim() === '*' || tags.includes(etag);
}

/** A public document. */
export interface Document {
  /** The URL path, which must have no parameters or percent-encoded characters. */
  readonly path: string;
  readonly mediaType: string;
  /** Returns the current document. */
  readonly current: () => Promise<Representation>;
}

const allow = 'GET, HEAD, OPTIONS';
const headers = [
  'etag',
  'cache-control',
  'content-security-policy',
  'referrer-policy',
  'x-content-type-options',
  'vary',
].map((name) => ({ name, required: true, check: () => [] }));
const encoding = { name: 'content-encoding', required: false, check: () => [] };
const problemMediaType = 'application/problem+json';
const problem: DeclaredAnswer = {
  mediaType: problemMediaType,
  headers: [],
  content: { [problemMediaType]: undefined },
};

function makeAnswers({ mediaType }: Document): Answers {
  return {
    200: { mediaType, headers: [...headers, encoding], content: { [mediaType]: undefined } },
    304: { mediaType: undefined, headers, content: {} },
    400: problem,
    406: problem,
  };
}

/**
 * Creates routes for documents, with the same protocol layer as those of the contract: methods, `Accept` and the log.
 * They ignore the query: the issuer redirects users to the sign-in page with query parameters that only the page's
 * script reads.
 */
export function createDocumentRoutes(documents: readonly Document[], options: ProtocolOptions) {
  const routes = new Elysia({ strictPath: true }).use(protocol(options));
  for (const document of documents) {
    const { path, mediaType } = document;
    routes
      .get(
        path,
        async ({ call, set, request }) => call.target.write(call, set, await answer(document, request)),
        {
          operation: { id: `GET ${path}`, path, answers: makeAnswers(document) },
          produces: [mediaType],
        },
      )
      .all(path, () => undefined, { parse: 'none', methods: { path, allow, accepts: {} } });
  }
  return routes;
}

async function answer({ mediaType, current }: Document, request: Request): Promise<AnyAnswer> {
  const { bytes, headers: plain, toGzipped } = await current();
  const isGzipped = acceptsGzip(readHeader(request.headers, 'accept-encoding') ?? '');
  // RFC 9110 §8.8.3.3: each coding has its own strong tag.
  const headers = isGzipped ? { ...plain, etag: plain.etag.replace(/"$/, '-gzip"') } : plain;
  const given = readHeader(request.headers, 'if-none-match');
  if (given !== null && isNamed(given, headers.etag)) return { status: 304, headers };
  const content = isGzipped ? await toGzipped() : bytes;
  return {
    status: 200,
    headers: isGzipped ? { ...headers, 'content-encoding': 'gzip' } : headers,
    body: mediaType.endsWith('json') ? new Json(content) : content,
  };
}

/** Redirects GET and HEAD of `path` to `location` on this server. */
export function createRedirect(path: string, location: string, options: ProtocolOptions) {
  const redirected = { name: 'location', required: true, check: () => [] };
  const answers = { 302: { mediaType: undefined, headers: [redirected], content: {} } };
  return new Elysia({ strictPath: true })
    .use(protocol(options))
    .get(path, ({ call, set }) => call.target.write(call, set, { status: 302, headers: { location } }), {
      operation: { id: `GET ${path}`, path, answers },
    })
    .all(path, () => undefined, { parse: 'none', methods: { path, allow, accepts: {} } });
}
