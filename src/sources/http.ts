/** The HTTP client of all sources: logins, time and size limits, and the wording of failures. */

import { unescape as percentDecode } from 'node:querystring';
import { pipeline, type Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { type Dispatcher, errors } from 'undici';
import { errorCode, errorMessage } from '#common/errors';
import { isSecretName, removeSecrets } from '#common/safety/mask-secrets';
import { UserError } from '#common/user-error';
import { dispatcherFor, pauseAskedBy, requestWithRetries } from './dispatcher.ts';
import { type ProxyServer, proxyFor } from './proxy.ts';
import type { Endpoint, SourceContext } from './source.ts';

/** How long a server may say nothing, over all requests since its last answer. */
const PATIENCE_MS = 60_000;
/** A request with `mayShrink` gets this share of `PATIENCE_MS`, which leaves the rest for a smaller request. */
const FIRST_WAIT_SHARE = 2 / 3;
/** A request with `isSlow` may take this many times as long. */
const SLOW_FACTOR = 5;
/** The time limit of a request with `isCleanup`. */
const CLEANUP_MS = 2_000;
const MAX_BODY_BYTES = 128 * 2 ** 20;
const MAX_ERROR_BYTES = 64 * 2 ** 10;
const RETRIED = [429, 502, 503, 504];
/** How a server may answer on a route that it has closed or does not have. */
const NO_ROUTE = [403, 404, 500];
/** What a proxy answers itself if it may not or cannot reach the server. */
const FROM_PROXY = [403, 502, 503, 504];
const SILENCE = /^UND_ERR_(?:HEADERS|BODY)_TIMEOUT$/;
const TENANT_HEADER = /tenant|org-?id|accountid|projectid/;
const GRAFANA_ADVICE =
  "It sent a web page of Grafana. To read through Grafana, configure NAME=grafana:URL with the address of Grafana's home page, and put a service account token in GRAFANA_TOKEN.";

export interface HttpRequest {
  /** Default GET, or POST if there is a body. */
  method?: 'GET' | 'POST' | 'DELETE';
  /** Appended to the endpoint's path. The caller encodes untrusted segments. */
  path: string;
  query?: Readonly<Record<string, string | readonly string[] | undefined>>;
  /** Text is sent as it is, `URLSearchParams` as a form, and other objects as JSON. */
  body?: string | object;
  /**
   * The request releases something on the server. It is sent with a short time limit, even if the fetch was aborted.
   */
  isCleanup?: boolean;
  /** The caller asks for less after a timeout, so the same request is not repeated. */
  mayShrink?: boolean;
  /** The status with which the server itself reports a timeout, besides a gateway's 504. */
  timeoutStatus?: number;
  /** The server has just answered, and may need minutes for this. */
  isSlow?: boolean;
}

/** A response that is not a success. */
export class HttpError extends UserError {
  readonly status: number;
  /** The start of the response. */
  readonly body: string;

  constructor(message: string, status: number, body: string) {
    super(message);
    this.status = status;
    this.body = body;
  }
}

/** A response that is larger than the client holds in memory. A smaller page may work. */
export class ResponseTooLarge extends UserError {}

/** A response that ended early. */
export class ResponseBrokeOff extends UserError {}

/** No answer came in time. `isFinal`: the server has used up its time, so nothing more should be asked. */
export class ServerSilent extends UserError {
  readonly isFinal: boolean;

  constructor(silentMs: number, isFinal: boolean) {
    super(
      `The server did not answer within ${Math.round(silentMs / 1000)} s. Check that it runs; if it is only slow, narrow the request or raise the source's option "timeout".`,
    );
    this.isFinal = isFinal;
  }
}

/** A path on the server, and the start of a request's path that it stands for. */
type ServerRoute = NonNullable<Endpoint['fallback']>;

/** Requests to one server. Every request must be safe to repeat. Throws `UserError`, or the reason of an abort. */
export class HttpClient {
  readonly #base: URL;
  readonly #headers: Record<string, string>;
  readonly #dispatcher: Dispatcher;
  readonly #proxy: ProxyServer | undefined;
  readonly #endpoint: Endpoint;
  readonly #context: SourceContext;
  readonly #secrets: readonly string[];
  /** How long the client has waited for the server since the server's last answer. */
  #silentMs = 0;
  /** The path before that of each request, once the endpoint's own or its fallback has answered. */
  #route: ServerRoute | undefined;

  constructor(endpoint: Endpoint, context: SourceContext) {
    this.#endpoint = endpoint;
    this.#context = context;
    this.#base = parseUrl(endpoint.url);
    const { authorization, secrets } = loginOf(endpoint, this.#base);
    this.#proxy = proxyFor(this.#base, context.env);
    this.#secrets = [...secrets, ...(this.#proxy?.secrets ?? [])];
    for (const secret of this.#secrets) context.addSecret(secret);
    this.#headers = { 'accept-encoding': 'gzip', 'user-agent': 'dsdebug' };
    for (const [name, value] of Object.entries({ authorization, ...endpoint.headers }))
      if (value) this.#headers[name] = value;
    this.#base.username = '';
    this.#base.password = '';
    const tenant = Object.entries(this.#headers).filter(([name]) => TENANT_HEADER.test(name));
    context.identify(`${this.#base.origin}${this.#base.pathname} ${tenant}`);
    this.#dispatcher = dispatcherFor(endpoint, this.#base, this.#proxy);
  }

  /** The parsed response. Integers above 2^53 lose precision: ask for them as strings, or use `text`. */
  async json(call: HttpRequest): Promise<unknown> {
    const text = await this.text(call);
    try {
      return JSON.parse(text);
    } catch {
      throw new UserError(
        `The server's answer is not JSON; check the URL and the kind of the source. It starts with: ${this.#excerpt(text)}`,
      );
    }
  }

  /** The whole response. */
  async text(call: HttpRequest): Promise<string> {
    const text = await readText(this.stream(call), MAX_BODY_BYTES);
    if (isGrafanaPage(text)) throw new UserError(`The server's answer holds no data. ${GRAFANA_ADVICE}`);
    return text;
  }

  /** The response as it arrives. */
  async *stream(call: HttpRequest): AsyncGenerator<Buffer> {
    const signal = call.isCleanup ? AbortSignal.timeout(CLEANUP_MS) : this.#context.signal;
    const patienceMs = (this.#endpoint.patienceMs ?? PATIENCE_MS) * (call.isSlow ? SLOW_FACTOR : 1);
    const waitMs = Math.min(
      patienceMs * (call.mayShrink ? FIRST_WAIT_SHARE : 1),
      patienceMs - this.#silentMs,
    );
    if (waitMs < 1) throw new ServerSilent(this.#silentMs, true);
    let body: Readable | undefined;
    try {
      body = await this.#onEitherRoute((route) => this.#send(call, route, signal, Math.ceil(waitMs)));
      yield* body;
      this.#silentMs = 0;
    } catch (error) {
      signal.throwIfAborted();
      if (error instanceof UserError) throw error;
      if (error instanceof errors.RequestRetryError)
        throw this.#refusal(error.statusCode, '', pauseAskedBy(error.headers['retry-after']));
      if (SILENCE.test(`${errorCode(error)}`)) {
        this.#silentMs += waitMs;
        throw new ServerSilent(this.#silentMs, this.#silentMs >= patienceMs - 1);
      }
      const reason = errorMessage(error) || errorCode(error);
      const [, tunnelStatus] = /^Proxy response \((\d{3})\)/.exec(`${reason}`) ?? [];
      if (tunnelStatus)
        throw new UserError(
          `The proxy refused to connect to the server, with HTTP ${tunnelStatus}${tunnelStatus === '407' ? '; check its USER:PASSWORD@' : ''}.${this.#proxyNote()}`,
        );
      if (body) throw new ResponseBrokeOff(`The server's answer broke off (${reason}).`);
      throw new UserError(
        `The request to the server failed (${reason}). Check that it runs, and its address and CA file; dsdebug doctor tests each source.${this.#proxyNote()}`,
      );
    }
  }

  /** Keeps to the first route that answers. If both refuse, the error is that of the endpoint's own. */
  async #onEitherRoute(send: (route: ServerRoute) => Promise<Readable>): Promise<Readable> {
    const asConfigured = { path: this.#base.pathname.replace(/\/$/, ''), implied: '' };
    let refusal: HttpError | undefined;
    for (const route of this.#route ? [this.#route] : [asConfigured, this.#endpoint.fallback ?? []].flat()) {
      try {
        const body = await send(route);
        this.#route ??= route;
        return body;
      } catch (error) {
        if (!(error instanceof HttpError && NO_ROUTE.includes(error.status))) throw error;
        refusal ??= error;
      }
    }
    throw refusal;
  }

  /** The body of a success. @throws HttpError for any other status */
  async #send(call: HttpRequest, route: ServerRoute, signal: AbortSignal, waitMs: number): Promise<Readable> {
    const url = new URL(this.#base);
    url.pathname = route.path + call.path.slice(route.implied.length);
    for (const [name, values = []] of Object.entries(call.query ?? {}))
      for (const value of [values].flat()) url.searchParams.append(name, value);
    const payload = encodeBody(call.body);
    const timeouts = call.mayShrink ? [504, call.timeoutStatus] : [];
    const retried = RETRIED.filter((status) => !timeouts.includes(status));
    const options = {
      method: call.method ?? (payload ? 'POST' : 'GET'),
      headers: { ...this.#headers, ...(payload && { 'content-type': payload.type }) },
      body: payload?.text ?? null,
      headersTimeout: waitMs,
      bodyTimeout: waitMs,
      signal,
    };
    const { onRateLimit } = this.#context;
    const { statusCode, headers, body } = await requestWithRetries(
      this.#dispatcher,
      url,
      options,
      retried,
      onRateLimit,
    );
    // The last stream of a pipeline is destroyed with any error, so its reader sees it.
    const plain = headers['content-encoding'] === 'gzip' ? pipeline(body, createGunzip(), () => {}) : body;
    if (statusCode < 300) return plain;
    const text = await readText(plain, MAX_ERROR_BYTES).catch(() => '');
    throw this.#refusal(statusCode, text, pauseAskedBy(headers['retry-after']));
  }

  /** Credentials are removed first, since a part of one would not be recognized later. */
  #excerpt(text: string): string {
    return removeSecrets(text, this.#secrets).slice(0, 500).replace(/\s+/g, ' ').trim();
  }

  #proxyNote(): string {
    if (this.#proxy === undefined) return '';
    const { origin, variable } = this.#proxy;
    return ` The request went to the proxy ${origin}, from ${variable}; to bypass it, add the server to no_proxy.`;
  }

  #refusal(status: number, body: string, retryAfterMs: number): HttpError {
    let advice = '';
    if (status === 401 || status === 403)
      advice = ` Check the credentials in ${this.#endpoint.credentialVariables}.`;
    else if (retryAfterMs > 0) advice = ` It asks to try again in ${Math.ceil(retryAfterMs / 1000)} s.`;
    else if (status === 407 && this.#proxy)
      advice = ` Check the proxy's USER:PASSWORD@ in ${this.#proxy.variable}.`;
    if (FROM_PROXY.includes(status)) advice += this.#proxyNote();
    const meaning = status === 429 ? ' (too many requests)' : '';
    const quoted = body.trim() === '' ? '.' : `: ${this.#excerpt(body)}`;
    const said = isGrafanaPage(body) ? `. ${GRAFANA_ADVICE}` : quoted;
    return new HttpError(`The server answered HTTP ${status}${meaning}${said}${advice}`, status, body);
  }
}

/**
 * Whether an error is an HTTP error whose body matches `words`. HTTP 429 never counts, since it says nothing about the
 * request.
 */
export function serverSaid(error: unknown, words: RegExp = /^/): boolean {
  return error instanceof HttpError && error.status !== 429 && words.test(error.body);
}

/** For the `catch` of a request that a server may not offer or may find too costly. */
export function ignoreRefusal(error: unknown): undefined {
  if (!serverSaid(error)) throw error;
}

function isGrafanaPage(body: string): boolean {
  return body.trimStart().startsWith('<') && body.includes('<title>Grafana</title>');
}

function parseUrl(text: string): URL {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol === 'http:' || url?.protocol === 'https:') return url;
  throw new UserError(
    `The source has ${text === '' ? 'no' : 'an invalid'} address. Configure it as NAME=KIND:URL, with a URL that starts with http:// or https://.`,
  );
}

/** The `authorization` header, and every credential that a message must not show. A login in the URL wins. */
function loginOf(endpoint: Endpoint, url: URL): { authorization: string | undefined; secrets: string[] } {
  const { token, tokenScheme = 'Bearer' } = endpoint;
  const user = percentDecode(url.username) || endpoint.user;
  const password = (url.username && percentDecode(url.password)) || endpoint.password || '';
  const basic = user && Buffer.from(`${user}:${password}`).toString('base64');
  const inQuery = [...url.searchParams].flatMap(([name, value]) => (isSecretName(name) ? value : []));
  const secrets = [token, endpoint.password, url.password, password, basic, ...inQuery];
  return {
    authorization:
      token && !url.username ? `${tokenScheme} ${token.trim()}` : basic ? `Basic ${basic}` : undefined,
    secrets: [...(endpoint.secrets ?? []), ...secrets.flatMap((secret) => secret || [])],
  };
}

function encodeBody(body: HttpRequest['body']): { type: string; text: string } | undefined {
  if (body === undefined) return undefined;
  if (typeof body === 'string') return { type: 'text/plain; charset=utf-8', text: body };
  if (body instanceof URLSearchParams) return { type: 'application/x-www-form-urlencoded', text: `${body}` };
  return { type: 'application/json', text: JSON.stringify(body) };
}

async function readText(body: AsyncIterable<Buffer>, maxBytes: number): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of body) {
    bytes += chunk.length;
    if (bytes > maxBytes)
      throw new ResponseTooLarge(
        `The server's answer is larger than ${maxBytes / 2 ** 20} MiB. Narrow "selector" or the time window.`,
      );
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}
