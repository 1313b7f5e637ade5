/** The one HTTP client of all sources: credentials, CA files, proxies, retries, redirects and size limits. */

import { readFileSync } from 'node:fs';
import { unescape as percentDecode } from 'node:querystring';
import { pipeline, type Readable, Transform } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { createGunzip } from 'node:zlib';
import { Agent, type Dispatcher, EnvHttpProxyAgent, request } from 'undici';
import { errorCode } from '../../common/problems.ts';
import { isSecretName, removeSecrets } from '../../common/safety/mask-secrets.ts';
import { UserError } from '../../common/user-error.ts';
import type { Endpoint, SourceContext } from './source.ts';

const ATTEMPTS = 4;
const FIRST_DELAY_MS = 250;
/** A server that asks for a longer pause is not waited for. */
const MAX_DELAY_MS = 60_000;
/** How long a server may say nothing, over all attempts. The first gets most of it: an idle service must wake up. */
const PATIENCE_MS = 60_000;
const FIRST_WAIT_SHARE = 2 / 3;
/** For a query that is known to take long. */
const SLOW_FACTOR = 5;
/** The HTTP library's limit for making a connection. */
const CONNECT_MS = 10_000;
const MAX_REDIRECTS = 3;
const MAX_BODY_BYTES = 128 * 2 ** 20;
const MAX_ERROR_BYTES = 64 * 2 ** 10;
const RETRIED = new Set([429, 502, 503]);
/** How a server may answer on a route that it has closed or does not have. */
const NO_ROUTE = new Set([403, 404, 500]);
const SILENCE = /^(?:ETIMEDOUT|UND_ERR_\w+_TIMEOUT)$/;
const TENANT_HEADER = /tenant|org-?id|accountid|projectid/;
const REDIRECTS = new Set([301, 302, 303, 307, 308]);
const TRANSIENT = /^(?:ECONNRESET|ECONNREFUSED|EPIPE|EAI_AGAIN|UND_ERR_(?:SOCKET|RES_\w+))$/;
const LOOPBACK = /^(?:localhost|127(?:\.\d+){3}|\[::1\])$/;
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
  /** Releases something on the server: sent once, briefly, even if the fetch was aborted. */
  isCleanup?: boolean;
  /** The caller asks for less after a timeout, so the same request is not repeated. */
  mayShrink?: boolean;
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

/** Requests to one server. Every request must be safe to repeat. Throws `UserError`, or the reason of an abort. */
export class HttpClient {
  readonly #base: URL;
  readonly #headers: Record<string, string>;
  readonly #dispatcher: Dispatcher;
  readonly #endpoint: Endpoint;
  readonly #context: SourceContext;
  readonly #secrets: string[] = [];
  /** How long it was waited for since its last answer. */
  #silentMs = 0;
  /** Unknown until one has answered. */
  #route: 'own' | 'fallback' | undefined;

  constructor(endpoint: Endpoint, context: SourceContext) {
    this.#endpoint = endpoint;
    this.#context = context;
    this.#base = parseUrl(endpoint.url);
    const addSecret = (secret: string): void => {
      this.#secrets.push(secret);
      context.addSecret(secret);
    };
    endpoint.secrets?.forEach(addSecret);
    const login = authorization(endpoint, this.#base, addSecret);
    const loginHeader = (endpoint.token && !this.#base.username && endpoint.tokenHeader) || 'authorization';
    const headers = { [loginHeader.toLowerCase()]: login, ...endpoint.headers };
    this.#headers = { 'accept-encoding': 'gzip', 'user-agent': 'dsdebug' };
    for (const [name, value] of Object.entries(headers)) if (value) this.#headers[name] = value;
    this.#base.username = '';
    this.#base.password = '';
    const tenant = Object.entries(this.#headers).filter(([name]) => TENANT_HEADER.test(name));
    context.identify(`${this.#base.origin}${this.#base.pathname} ${tenant}`);
    this.#dispatcher = createDispatcher(endpoint, this.#base, context);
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

  /** The whole response. A response that breaks off is requested again. */
  async text(call: HttpRequest): Promise<string> {
    const text = await this.#onEitherRoute(call, (body) => readText(body, MAX_BODY_BYTES));
    if (isGrafanaPage(text)) throw new UserError(`The server's answer holds no data. ${GRAFANA_ADVICE}`);
    return text;
  }

  /** The response as it arrives. Throws if it breaks off. */
  async *stream(call: HttpRequest): AsyncGenerator<Buffer> {
    const body = await this.#onEitherRoute(call, async (opened) => opened);
    try {
      yield* body;
    } catch (error) {
      this.#context.signal.throwIfAborted();
      throw new UserError(`The server's answer broke off (${describe(error)}).`);
    }
  }

  /** Keeps to the first route that answers. If both refuse, the error is that of the endpoint's own. */
  async #onEitherRoute<Result>(
    call: HttpRequest,
    read: (body: Readable) => Promise<Result>,
  ): Promise<Result> {
    const { fallback } = this.#endpoint;
    const ask = async (route: 'own' | 'fallback'): Promise<Result> => {
      const path =
        fallback && route === 'fallback'
          ? fallback.path + call.path.slice(fallback.implied.length)
          : this.#base.pathname.replace(/\/$/, '') + call.path;
      const result = await this.#retry({ ...call, path }, read);
      this.#route ??= route;
      return result;
    };
    if (fallback === undefined || this.#route !== undefined) return ask(this.#route ?? 'own');
    const isRefusal = (error: unknown): boolean => error instanceof HttpError && NO_ROUTE.has(error.status);
    return ask('own').catch((first: unknown) => {
      if (!isRefusal(first)) throw first;
      return ask('fallback').catch((second: unknown) => {
        throw isRefusal(second) ? first : second;
      });
    });
  }

  /** @param call with the whole path */
  async #retry<Result>(call: HttpRequest, read: (body: Readable) => Promise<Result>): Promise<Result> {
    const signal = call.isCleanup ? AbortSignal.timeout(2000) : this.#context.signal;
    for (let attempt = 1; ; attempt++) {
      const isFinal = attempt === ATTEMPTS || call.isCleanup === true;
      let delayMs = FIRST_DELAY_MS * 2 ** (attempt - 1) * (1 + Math.random() / 2);
      const patienceMs = (this.#endpoint.patienceMs ?? PATIENCE_MS) * (call.isSlow ? SLOW_FACTOR : 1);
      const waitMs = Math.min(patienceMs * FIRST_WAIT_SHARE, patienceMs - this.#silentMs);
      if (waitMs < 1) throw new ServerSilent(this.#silentMs, true);
      try {
        const { status, body, retryAfterMs } = await this.#send(call, signal, Math.ceil(waitMs));
        if (status < 300) {
          const result = await read(body);
          this.#silentMs = 0;
          return result;
        }
        const text = await readText(body, MAX_ERROR_BYTES).catch(() => '');
        if (status === 429) this.#context.onRateLimit?.(retryAfterMs);
        const isRetried = isTimeout(status, text) ? !call.mayShrink : RETRIED.has(status);
        if (isFinal || !isRetried || retryAfterMs > MAX_DELAY_MS)
          throw this.#refusal(status, text, retryAfterMs);
        delayMs = Math.max(delayMs, retryAfterMs);
      } catch (error) {
        signal.throwIfAborted();
        if (error instanceof UserError) throw error;
        const code = errorCode(error) ?? '';
        if (SILENCE.test(code)) {
          this.#silentMs += code.includes('CONNECT') ? Math.min(waitMs, CONNECT_MS) : waitMs;
          const isOver = isFinal || this.#silentMs >= patienceMs - 1;
          if (isOver || call.mayShrink) throw new ServerSilent(this.#silentMs, isOver);
        } else if (isFinal || !TRANSIENT.test(code))
          throw new UserError(
            `The request to the server failed (${describe(error)}). Check that it runs, and its address and CA file; dsdebug doctor tests each source.`,
          );
      }
      await sleep(delayMs, undefined, { signal });
    }
  }

  async #send(
    call: HttpRequest,
    signal: AbortSignal,
    waitMs: number,
  ): Promise<{ status: number; body: Readable; retryAfterMs: number }> {
    const payload = encodeBody(call.body);
    let url = this.#urlOf(call);
    for (let redirects = 0; ; redirects++) {
      const { statusCode, headers, body } = await request(url, {
        method: call.method ?? (payload ? 'POST' : 'GET'),
        headers: { ...this.#headers, ...(payload && { 'content-type': payload.type }) },
        body: payload?.text ?? null,
        dispatcher: this.#dispatcher,
        headersTimeout: waitMs,
        bodyTimeout: waitMs,
        signal,
      });
      if (!REDIRECTS.has(statusCode)) {
        const retryAfterMs = parseRetryAfter(String(headers['retry-after'] ?? ''), Date.now());
        return { status: statusCode, body: this.#decode(body, headers['content-encoding']), retryAfterMs };
      }
      await body.dump();
      url = redirectTarget(url, String(headers.location ?? ''), redirects);
    }
  }

  #urlOf({ path, query = {} }: HttpRequest): URL {
    const url = new URL(this.#base);
    url.pathname = path;
    for (const [name, values = []] of Object.entries(query))
      for (const value of [values].flat()) url.searchParams.append(name, value);
    return url;
  }

  #decode(body: Readable, encoding: unknown): Readable {
    const { onBytes } = this.#context;
    const counter = new Transform({
      transform(chunk: Buffer, _encoding, done): void {
        onBytes(chunk.length);
        done(null, chunk);
      },
    });
    // The last stream is destroyed with any error, so its reader sees it.
    const ignore = (): void => {};
    return encoding === 'gzip'
      ? pipeline(body, counter, createGunzip(), ignore)
      : pipeline(body, counter, ignore);
  }

  /** Credentials are removed first, since a part of one would not be recognized later. */
  #excerpt(text: string): string {
    return removeSecrets(text, this.#secrets).slice(0, 500).replace(/\s+/g, ' ').trim();
  }

  #refusal(status: number, body: string, retryAfterMs: number): HttpError {
    let advice = '';
    if (status === 401 || status === 403)
      advice = ` Check the credentials in ${this.#endpoint.credentialVariables}.`;
    else if (retryAfterMs > 0) advice = ` It asks to try again in ${Math.ceil(retryAfterMs / 1000)} s.`;
    const meaning = status === 429 ? ' (too many requests)' : '';
    const quoted = body.trim() === '' ? '.' : `: ${this.#excerpt(body)}`;
    const said = isGrafanaPage(body) ? `. ${GRAFANA_ADVICE}` : quoted;
    return new HttpError(`The server answered HTTP ${status}${meaning}${said}${advice}`, status, body);
  }
}

/** Whether a response says that the server gave up on a slow request. */
export function isTimeout(status: number, body: string): boolean {
  return status === 408 || status === 504 || (status === 503 && /timed out|timeout/i.test(body));
}

function isGrafanaPage(body: string): boolean {
  return body.trimStart().startsWith('<') && body.includes('<title>Grafana</title>');
}

/** The pause that a `Retry-After` header asks for, given as seconds or as a date. 0 if it is neither. */
export function parseRetryAfter(header: string, nowMs: number): number {
  const delayMs = /^\d+$/.test(header) ? Number(header) * 1000 : Date.parse(header) - nowMs;
  return Math.max(0, delayMs || 0);
}

function parseUrl(text: string): URL {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol === 'http:' || url?.protocol === 'https:') return url;
  throw new UserError(
    `The source has ${text === '' ? 'no' : 'an invalid'} address. Configure it as NAME=KIND:URL, with a URL that starts with http:// or https://.`,
  );
}

function authorization(
  endpoint: Endpoint,
  url: URL,
  addSecret: SourceContext['addSecret'],
): string | undefined {
  for (const [name, value] of url.searchParams) if (isSecretName(name)) addSecret(value);
  const hasLogin = url.username !== '';
  for (const secret of [endpoint.token, endpoint.password, url.password]) if (secret) addSecret(secret);
  if (endpoint.token && !hasLogin) return `${endpoint.tokenScheme ?? 'Bearer'} ${endpoint.token.trim()}`;
  const user = hasLogin ? percentDecode(url.username) : endpoint.user;
  const password = (hasLogin && percentDecode(url.password)) || endpoint.password || '';
  if (!user) return undefined;
  const encoded = Buffer.from(`${user}:${password}`).toString('base64');
  addSecret(password);
  addSecret(encoded);
  return `Basic ${encoded}`;
}

/** Honors `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY`, except for this machine's own addresses. */
function createDispatcher(endpoint: Endpoint, url: URL, { env }: SourceContext): Dispatcher {
  const tls = {
    ...(endpoint.caFile && { ca: readPem(endpoint.caFile) }),
    ...(endpoint.certFile && { cert: readPem(endpoint.certFile) }),
    ...(endpoint.keyFile && { key: readPem(endpoint.keyFile) }),
  };
  if (LOOPBACK.test(url.hostname)) return new Agent({ connect: tls });
  return new EnvHttpProxyAgent({
    connect: tls,
    requestTls: tls,
    httpProxy: env.http_proxy ?? env.HTTP_PROXY ?? '',
    httpsProxy: env.https_proxy ?? env.HTTPS_PROXY ?? '',
    noProxy: env.no_proxy ?? env.NO_PROXY ?? '',
  });
}

function readPem(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    throw new UserError(`The certificate or key file ${path} cannot be read (${errorCode(error)}).`);
  }
}

/** Credentials go with a redirected request, so it must stay on the same scheme, host and port. */
function redirectTarget(from: URL, location: string, redirects: number): URL {
  const to = URL.canParse(location, from.href) ? new URL(location, from) : undefined;
  if (to?.origin !== from.origin)
    throw new UserError(
      `The server redirects to ${to?.origin ?? 'an invalid address'}, which is refused. If that is the right address, configure it as the source's URL; if it is a login page, configure credentials.`,
    );
  if (redirects >= MAX_REDIRECTS)
    throw new UserError(`The server redirects more than ${MAX_REDIRECTS} times. Check the source's URL.`);
  return to;
}

function encodeBody(body: HttpRequest['body']): { type: string; text: string } | undefined {
  if (body === undefined) return undefined;
  if (typeof body === 'string') return { type: 'text/plain; charset=utf-8', text: body };
  if (body instanceof URLSearchParams) return { type: 'application/x-www-form-urlencoded', text: `${body}` };
  return { type: 'application/json', text: JSON.stringify(body) };
}

async function readText(body: Readable, maxBytes: number): Promise<string> {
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

function describe(error: unknown): string {
  return (error instanceof Error && error.message) || errorCode(error) || 'unknown error';
}
