import { describe, expect, it } from 'vitest';
import { findLayout } from '#formats/logs/requests/access-logs';
import { createRequestReader } from '#formats/logs/requests/request-reader';
import { eventsOfText } from '#formats/logs/text-events';

function requestIn(line: string) {
  const [event] = eventsOfText(line).events;
  return event && createRequestReader(event)?.(event);
}

const COMMON = '198.51.100.7 - - [20/Nov/2026:10:00:00 +0000] "GET /cart HTTP/1.1"';
const ENVOY = '[2026-11-20T10:00:00.000Z] "GET /cart HTTP/1.1"';
const HAPROXY = '198.51.100.7:4711 [20/Nov/2026:10:00:00.000] www';
const CLUSTER = 'outbound|80||cart.shop.svc.cluster.local';
const json = (members: object): string => JSON.stringify({ time: '2026-11-20T10:00:00Z', ...members });

describe('the target of a request', () => {
  it.each([
    [`${COMMON.replace('/cart', '/cart/7?token=abc')} 200 612 "-" "curl/8"`, 'GET /cart/7'],
    [`${COMMON.replace('/cart', 'http://shop.example:80/cart')} 200 612`, 'GET /cart'],
    ['2026-11-20T10:00:00Z INFO POST /orders/3 201 21 - 3.1 ms', 'POST /orders/3'],
    [json({ method: 'PUT', path: '/cart/7', status: 200 }), 'PUT /cart/7'],
    [json({ request: 'GET /cart HTTP/1.1', status: 200 }), 'GET /cart'],
    [json({ method: 'GetBalance', status: 200 }), undefined],
    [`${COMMON.replace('GET /cart', 'x16x03 junk')} 400 0 "-" "-"`, undefined],
  ])('in %s is %s', (line, target) => expect(requestIn(line)?.target).toBe(target));
});

describe('a request in an access log', () => {
  it.each([
    [
      'the combined format',
      `${COMMON} 504 160 "-" "curl/8"`,
      { status: 504, upstream: undefined, failure: 'timeout' },
    ],
    [
      'ingress-nginx',
      `${COMMON} 200 612 "-" "curl/8" 83 0.012 [shop-cart-80] [] 10.0.0.5:8080 612 0.012 200 5cfc063d`,
      { service: 'shop-cart-80', upstream: '10.0.0.5:8080', durationMs: 12, failure: undefined },
    ],
    [
      'servers under IPv6 addresses',
      `${COMMON} 200 612 "-" "curl/8" 83 3.012 [shop-cart-80] [] [fd00::5]:80, [fd00::6]:80 0, 612 3.000, 0.012 504, 200 5cfc`,
      { upstream: '[fd00::5]:80', failure: 'timeout' },
    ],
    [
      'a first server that timed out before a second answered',
      `${COMMON} 200 612 "-" "curl/8" 83 3.012 [shop-cart-80] [] 10.0.0.5:80, 10.0.0.6:80 0, 612 3.000, 0.012 504, 200 5cfc`,
      { status: 200, upstream: '10.0.0.5:80', failure: 'timeout' },
    ],
    [
      'a service without endpoints',
      `${COMMON} 503 190 "-" "curl/8" 83 0.000 [shop-cart-80] [] - - - - 5cfc063d`,
      { upstream: undefined, failure: 'none-healthy' },
    ],
    [
      'Traefik',
      `${COMMON} 502 11 "-" "-" 17 "cart@file" "http://10.0.0.5:8080" 2ms`,
      { service: 'cart@file', upstream: '10.0.0.5:8080', failure: 'refused' },
    ],
    [
      'HAProxy',
      `${HAPROXY} cart/cart2 0/0/-1/-1/5002 503 217 - - sC-- 3/3/1/0/3 0/0 "GET /cart HTTP/1.1"`,
      { service: 'cart', upstream: 'cart2', failure: 'unreachable', durationMs: 5002 },
    ],
    [
      'a request that HAProxy gave to a second server, after waiting for the first',
      `${HAPROXY} cart/cart2 0/2001/1/0/2002 200 816 - - ---- 2/2/1/0/+1 0/0 "GET /cart HTTP/1.1"`,
      { status: 200, upstream: 'cart2', durationMs: undefined },
    ],
    [
      "a server's own 503 behind HAProxy",
      `${HAPROXY} cart/cart2 0/0/1/4/5 503 217 - - ---- 3/3/1/0/0 0/0 "GET /cart HTTP/1.1"`,
      { status: 503, failure: undefined },
    ],
    [
      'Envoy',
      `${ENVOY} 503 UF 0 91 2 - "-" "curl/8" "1cd54507" "cart:8080" "10.0.0.5:8080"`,
      { service: 'cart:8080', upstream: '10.0.0.5:8080', failure: 'refused' },
    ],
    [
      'Istio',
      `${ENVOY} 503 UO upstream_reset_before_response_started{overflow} - "-" 0 81 0 - "-" "curl/8" "1cd5" "cart" "-" ${CLUSTER} - 10.96.0.4:80 10.0.0.9:4711 - default`,
      { service: CLUSTER, upstream: undefined, failure: 'overflow' },
    ],
    [
      "AWS's load balancer",
      'http 2026-11-20T10:00:00.945958Z app/shop/50dc 198.51.100.7:2817 10.0.0.5:80 0.000 -1 -1 504 - 34 366 "GET http://shop.example:80/ HTTP/1.1" "curl/8" - - arn:aws:elasticloadbalancing:us-east-2:1:targetgroup/cart/73e2',
      { service: 'cart', upstream: '10.0.0.5:80', failure: 'timeout', durationMs: undefined },
    ],
    [
      'nginx in JSON',
      json({ method: 'GET', status: '200', request_time: 0.25, upstream_addr: '10.0.0.5:80' }),
      { status: 200, upstream: '10.0.0.5:80', durationMs: 250 },
    ],
    [
      'Envoy in JSON',
      json({
        method: 'GET',
        response_code: 503,
        response_flags: 'UH',
        duration: 0,
        upstream_host: null,
        upstream_cluster: CLUSTER,
      }),
      { service: CLUSTER, upstream: undefined, failure: 'none-healthy' },
    ],
  ])('is parsed from %s', (_, line, expected) => {
    expect(requestIn(line)).toMatchObject(expected);
  });

  it('takes no server from what a client wrote into its headers', () => {
    const line = `${COMMON} 502 160 "http://10.0.0.66:80/" "agent 10.0.0.66:80 ua=cart ] www be/db1 0/0/-1/-1/3 503 1 - - SC-- 1"`;
    expect(requestIn(line)).toMatchObject({ status: 502, upstream: undefined });
  });

  it.each([
    '2026-11-20T10:00:00Z INFO Initializing "Coyote HTTP/1.1" on port 502',
    json({ msg: 'job ended', status: 503 }),
    json({ msg: 'order stored', path: '/orders', status: 'paid' }),
    json({ msg: 'child ended', path: '/bin/sync', status: 0 }),
  ])('is not found in %s', (line) => {
    expect(requestIn(line)).toBeUndefined();
  });
});

describe('the short line of a web framework', () => {
  const statusIn = (line: string): number | undefined => findLayout(line)?.(line)?.status;

  it.each([
    'GET /books/7 500 33 - 2.314 ms',
    ' POST /api/orders 500 in 41ms',
    'I, [2026-11-20T10:00:00.000000 #18]  INFO -- : Completed 500 Internal Server Error in 12ms',
    '[GIN] 2026/11/20 - 10:00:00 | 500 |     1.2ms |  10.0.0.7 | GET      /books',
  ])('yields the status: %s', (line) => expect(statusIn(line)).toBe(500));
  it.each([
    'Completed 500 jobs in 12ms',
    'GET /books/7 took 500 ms',
    'GET /books 500 rows',
    'import Completed 500 of them',
  ])('is not: %s', (line) => expect(statusIn(line)).toBeUndefined());
});
