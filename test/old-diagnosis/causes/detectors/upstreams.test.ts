import { expect, it } from 'vitest';
import { requests } from '../../../../src/old-diagnosis/causes/detectors/requests.ts';
import { diagnoseLogs, type Logs } from '../../../synthetic/diagnose-logs.ts';
import { every, log4j, service } from '../../../synthetic/write-log.ts';
import { describeDetector } from './describe-detector.ts';

/** The timers, status and termination state of an HAProxy log line. */
const OUTCOME = {
  ok: '0/0/1/4/5 200 217 - - ----',
  error: '0/0/1/4/5 500 217 - - ----',
  notFound: '0/0/1/4/5 404 217 - - ----',
  slow: '0/0/1/2400/2401 200 217 - - ----',
  refused: '0/0/-1/-1/3 503 217 - - SC--',
  connectTimeout: '0/0/-1/-1/3001 503 217 - - sC--',
  responseTimeout: '0/0/1/-1/5001 504 217 - - sH--',
  queueTimeout: '0/5000/-1/-1/5001 503 217 - - sQ--',
};

const forwarded = (server: string, fromS: number, toS: number, outcome: string): string =>
  every(
    0.5,
    fromS,
    toS,
    `INFO 198.51.100.7:4711 [20/Nov/2026:10:00:00.000] www api/${server} ${outcome} 3/3/1/0/0 0/0 "GET /cart HTTP/1.1"`,
  );

/** A proxy with two servers. The requests to shop2 have an outcome from second 100 to `toS`. */
const proxy = (outcome: string, toS = 160): Logs => ({
  'www.log': log4j(
    forwarded('shop1', 0, 260, OUTCOME.ok),
    forwarded('shop2', 0, 100, OUTCOME.ok),
    forwarded('shop2', 100, toS, outcome),
    forwarded('shop2', toS, 260, OUTCOME.ok),
  ),
});
const busyShop = { 'shop2.log': log4j(every(0.5, 0, 260, 'INFO cart # shown')) };

const request = (target: string, status = 200, ms = 20): string =>
  `INFO 10.0.0.9 - - "${target} HTTP/1.1" ${status} 512 "-" "curl/8" ${(ms / 1000).toFixed(3)}`;

/** A shop where one request in fifty is for an invoice. These get `status` after `ms` from second 300 to 500. */
function invoices({ status, ms }: { status?: number; ms?: number }, ...more: string[]): Logs {
  const busy = ['GET /books/#', 'GET /books?page=#', 'POST /carts/#/items'];
  return {
    'shop.log': log4j(
      ...busy.map((target) => every(0.3, 0, 700, request(target))),
      every(5, 0, 300, request('GET /invoices/#')),
      every(5, 300, 500, request('GET /invoices/#', status, ms)),
      every(5, 500, 700, request('GET /invoices/#')),
      ...more,
    ),
  };
}

/** A server that answers with `status` from second 200 to 260, once every `stepS` instead of every second. */
function rejecting(status: number, stepS = 1): Logs {
  const line = (code: number): string =>
    `info "request completed" "method":"GET","status":${code},"duration_ms":30`;
  return {
    'shop.log': service('shop')(
      every(1, 0, 200, line(200)),
      every(stepS, 200, 260, line(status)),
      every(1, 260, 400, line(200)),
    ),
  };
}

describeDetector(requests, {
  fires: [
    {
      name: 'a server refuses connections',
      logs: proxy(OUTCOME.refused),
      pattern: 'node-crash',
      startS: 100,
    },
    {
      name: 'connections to a server time out',
      logs: proxy(OUTCOME.connectTimeout),
      pattern: 'network-partition',
      startS: 100,
    },
    {
      name: 'responses of a running server time out',
      logs: { ...proxy(OUTCOME.responseTimeout), ...busyShop },
      pattern: 'latency-spike',
      culprits: ['shop2'],
      startS: 100,
    },
    { name: 'a server responds slowly', logs: proxy(OUTCOME.slow), pattern: 'latency-spike', startS: 100 },
    {
      name: 'requests expire in the queue for a server',
      logs: proxy(OUTCOME.queueTimeout),
      pattern: 'connection-exhaustion',
      startS: 100,
    },
    {
      name: 'a server returns errors',
      logs: { ...proxy(OUTCOME.error), ...busyShop },
      pattern: 'cascading-failure',
      culprits: ['shop2'],
      startS: 100,
    },
    {
      name: 'one route among busier ones fails',
      logs: invoices({ status: 500 }),
      pattern: 'cascading-failure',
      culprits: ['shop'],
      startS: 300,
    },
    {
      name: 'one route among busier ones is slow',
      logs: invoices({ ms: 4_000 }),
      pattern: 'latency-spike',
      culprits: ['shop'],
      startS: 300,
    },
    {
      name: 'normal traffic is rejected as unauthorized',
      logs: rejecting(401),
      pattern: 'tls-auth-failure',
      culprits: ['shop'],
      startS: 200,
    },
    {
      name: 'normal traffic is rate-limited',
      logs: rejecting(429),
      pattern: 'limit-reached',
      culprits: ['shop'],
      startS: 200,
    },
  ],
  quiet: [
    { name: 'all requests succeed', logs: proxy(OUTCOME.ok) },
    { name: 'a server refuses connections for a few seconds', logs: proxy(OUTCOME.refused, 104) },
    { name: 'clients ask for pages that do not exist', logs: proxy(OUTCOME.notFound) },
    {
      name: 'a server that keeps logging has not crashed',
      logs: { ...proxy(OUTCOME.refused), ...busyShop },
      patterns: ['node-crash'],
    },
    {
      name: 'a server refuses connections during its planned restart',
      logs: {
        ...proxy(OUTCOME.refused, 115),
        'shop2.log': log4j(
          every(0.5, 0, 99, 'INFO cart # shown'),
          '99.5 INFO received SIGTERM, shutting down\n114 INFO starting server',
          every(0.5, 115, 260, 'INFO cart # shown'),
        ),
      },
    },
    {
      name: 'a route is always slow',
      logs: invoices({}, every(5, 0, 700, request('GET /reports/#', 200, 4_000))),
    },
    {
      name: 'one client repeats a request that fails',
      logs: invoices({}, every(1.5, 300, 340, request('GET /invoices/#', 500))),
    },
    { name: 'someone guesses passwords', logs: rejecting(401, 0.1) },
  ],
});

it('names a server that only the access log mentions', () => {
  expect(diagnoseLogs(proxy(OUTCOME.refused))[0]?.title).toContain('shop2');
});

it('names the route that fails', () => {
  expect(diagnoseLogs(invoices({ status: 500 }))[0]?.title).toContain('GET /invoices/*');
});
