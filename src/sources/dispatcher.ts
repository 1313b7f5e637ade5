/** How requests reach a server: TLS files, proxies, redirects and retries. */

import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  Agent,
  buildConnector,
  type Dispatcher,
  errors,
  interceptors,
  Pool,
  ProxyAgent,
  request,
  Socks5ProxyAgent,
} from 'undici';
import { errorCode } from '#common/errors';
import { UserError } from '#common/user-error';
import type { ProxyServer } from './proxy.ts';
import type { Endpoint } from './source.ts';

const MAX_REDIRECTS = 3;
const MAX_RETRIES = 3;
const FIRST_PAUSE_MS = 250;
/** A server that asks for a longer pause is not waited for. */
const MAX_PAUSE_MS = 60_000;
const TRANSIENT = /^(?:ECONNRESET|ECONNREFUSED|EPIPE|EAI_AGAIN|UND_ERR_SOCKET)$/;

type Tls = Partial<Record<'ca' | 'cert' | 'key', Buffer>>;

export function dispatcherFor(endpoint: Endpoint, url: URL, proxy: ProxyServer | undefined): Dispatcher {
  const tls = {
    ...(endpoint.caFile && { ca: readPem(endpoint.caFile) }),
    ...(endpoint.certFile && { cert: readPem(endpoint.certFile) }),
    ...(endpoint.keyFile && { key: readPem(endpoint.keyFile) }),
  };
  const agent = proxy ? agentThrough(proxy, url, tls) : new Agent({ connect: tls });
  return agent.compose(stayOn(url.origin), interceptors.redirect({ maxRedirections: MAX_REDIRECTS }));
}

/** Only an `https://` server gets a tunnel, since many proxies allow CONNECT to port 443 alone. */
function agentThrough({ origin, login }: ProxyServer, server: URL, requestTls: Tls): Dispatcher {
  if (origin.startsWith('socks5:')) {
    const options = { requestTls, ...login };
    return new Socks5ProxyAgent(origin, options);
  }
  const headers = login ? { 'proxy-authorization': `Basic ${login.basic}` } : {};
  if (server.protocol === 'http:')
    return proxyPool(origin, requestTls).compose(forwardTo(origin, server, headers));
  return new ProxyAgent({ uri: origin, requestTls, headers, clientFactory: () => proxyPool(origin, {}) });
}

/**
 * Connections to a proxy, whose certificate is checked against its own name or address. undici would use the `host`
 * header, or for a tunnel send an address as the TLS server name, which Node refuses.
 */
function proxyPool(origin: string, tls: Tls): Pool {
  const connect = buildConnector(tls);
  return new Pool(origin, { connect: (options, done) => connect({ ...options, servername: '' }, done) });
}

/** Sends each request to a proxy, with the server's whole URL. undici's `proxyTunnel` does so only without TLS. */
function forwardTo(proxy: string, server: URL, login: object): Dispatcher.DispatcherComposeInterceptor {
  return (dispatch) => (options, handler) => {
    const given = options.headers;
    // After a redirect, names and values alternate in one list.
    const givenHeaders = Array.isArray(given)
      ? Object.fromEntries(given.flatMap((name, i) => (i % 2 === 0 ? [[name, given[i + 1]]] : [])))
      : given;
    const forwarded = {
      ...options,
      origin: proxy,
      path: server.origin + options.path,
      headers: { host: server.host, ...givenHeaders, ...login },
    };
    return dispatch(forwarded, handler);
  };
}

/**
 * Refuses a request to another scheme, host or port. On such a redirect undici would drop `authorization`, but send
 * the body and the other headers, which may hold credentials too.
 */
function stayOn(origin: string): Dispatcher.DispatcherComposeInterceptor {
  return (dispatch) => (options, handler) => {
    if (options.origin === origin) return dispatch(options, handler);
    throw new UserError(
      `The server redirects to ${options.origin}, which is refused. If that is the right address, configure it as the source's URL; if it is a login page, configure credentials.`,
    );
  };
}

type RequestOptions = Omit<Dispatcher.RequestOptions, 'origin' | 'path'> & { signal: AbortSignal };

/**
 * Sends a request, and repeats it after a lost connection or one of `statuses`. The pause is chosen here, because
 * undici's own cannot be aborted and cuts a long `Retry-After` short.
 * @throws RequestRetryError if the server asks for a longer pause than is waited
 */
export async function requestWithRetries(
  dispatcher: Dispatcher,
  url: URL,
  options: RequestOptions,
  statuses: readonly number[],
  onRateLimit?: (pauseMs: number) => void,
): Promise<Dispatcher.ResponseData> {
  const statusCodes = [...statuses];
  let isAnswered = false;
  const retry = interceptors.retry({
    statusCodes,
    retry(error, { state: { counter } }, proceed): void {
      const refusal = error instanceof errors.RequestRetryError ? error : undefined;
      const askedMs = pauseAskedBy(refusal?.headers['retry-after']);
      if (refusal?.statusCode === 429) onRateLimit?.(askedMs);
      // undici discards the body of a response with a retried status. The last attempt retries no status, so that its
      // body can say what is wrong.
      if (counter === MAX_RETRIES) statusCodes.length = 0;
      const pauseMs = Math.max(askedMs, FIRST_PAUSE_MS * 2 ** (counter - 1));
      const isTransient = refusal !== undefined || TRANSIENT.test(`${errorCode(error)}`);
      if (!isTransient || counter > MAX_RETRIES || pauseMs > MAX_PAUSE_MS) proceed(error);
      // After a part of an answer undici would ask for the remaining bytes, which a query does not reproduce.
      else
        sleep(pauseMs, null, { signal: options.signal }).then(
          () => proceed(isAnswered ? error : null),
          proceed,
        );
    },
  });
  const response = await request(url, { ...options, dispatcher: dispatcher.compose(retry) });
  isAnswered = true;
  return response;
}

/** The milliseconds that a `Retry-After` header asks for, given as seconds or as a date. 0 if it is neither. */
export function pauseAskedBy(header: unknown, nowMs: number = Date.now()): number {
  const pauseMs = /^\d+$/.test(`${header}`) ? Number(header) * 1000 : Date.parse(`${header}`) - nowMs;
  return Math.max(0, pauseMs || 0);
}

function readPem(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    throw new UserError(`The certificate or key file ${path} cannot be read (${errorCode(error)}).`);
  }
}
