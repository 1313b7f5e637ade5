import { describe, expect, it } from 'vitest';
import { createRequestReader } from '#formats/logs/requests/request-reader';
import { eventsOfText } from '#formats/logs/text-events';

// The lines are written for this test, as the frameworks and libraries that are named write them.

function requestIn(text: string) {
  const [event] = eventsOfText(text).events;
  return event && createRequestReader(event)?.(event);
}

const TIME = '2026-11-20T10:00:00.000Z';
const json = (members: object): string => JSON.stringify({ time: TIME, ...members });
const dotnet = (category: string, message: string): string =>
  `2026-11-20 10:00:00.000 info: ${category}[101]\n      ${message}`;
const ASKED = { method: 'GET', url: '/a/1' };
const GRPC = { 'grpc.service': 'shop.v1.Stock', 'grpc.method': 'Get', 'grpc.time_ms': 18 };

describe("an application's record of a request that it served", () => {
  it.each([
    ['morgan', 'GET /a/1 503 12 - 18 ms'],
    ['Koa', '  --> GET /a/1 503 18ms 12b'],
    [
      'lograge',
      `${TIME} INFO method=GET path=/a/1 format=html controller=A action=show status=503 duration=18.0 db=2.0`,
    ],
    ['Gin', '[GIN] 2026/11/20 - 10:00:00 | 503 |   18ms |    10.0.0.1 | GET      "/a/1"'],
    ['Fiber', '10:00:00 | 503 |    18000µs | 10.0.0.1 | GET | /a/1 | -'],
    ['chi', '2026/11/20 10:00:00 "GET http://x:3000/a/1 HTTP/1.1" from 10.0.0.1:5000 - 503 12B in 18ms'],
    [
      'ASP.NET Core',
      dotnet(
        'Microsoft.AspNetCore.Hosting.Diagnostics',
        'Request finished HTTP/1.1 GET http://x/a/1 - 503 - application/json;+charset=utf-8 18.0ms',
      ),
    ],
    ['ASP.NET Core 6', `${TIME} [INF] Request finished HTTP/1.1 GET http://x/a/1 - - - 503 0 - 18.0ms`],
    ['Serilog', '[10:00:00 INF] HTTP GET /a/1 responded 503 in 18.0000 ms'],
    [
      'uWSGI',
      '[pid: 12|app: 0|req: 1/1] 10.0.0.1 () {34 vars in 400 bytes} [Fri Nov 20 10:00:00 2026] GET /a/1 => generated 12 bytes in 18 msecs (HTTP/1.1 503) 2 headers in 80 bytes',
    ],
    ['Tornado', '[E 261120 10:00:00 web:2271] 503 GET /a/1 (10.0.0.1) 18.00ms'],
    [
      'tower-http',
      `${TIME} DEBUG request{method=GET uri=/a/1 version=HTTP/1.1}: finished processing request latency=18 ms status=503`,
    ],
    ['Ktor', `${TIME} INFO Application - 503 Service Unavailable: GET - /a/1 in 18ms`],
    ['pino-http', json({ req: ASKED, res: { statusCode: 503 }, responseTime: 18 })],
    ['express-winston', json({ meta: { req: ASKED, res: { statusCode: 503 }, responseTime: 18 } })],
    ['slog', `time=${TIME} level=INFO msg=request method=GET path=/a/1 status=503 duration=18ms`],
    ['Echo', json({ ...ASKED, status: 503, latency: 18_000_000, latency_human: '18ms' })],
    ['Caddy', json({ request: { method: 'GET', uri: '/a/1' }, bytes_read: 0, duration: 0.018, status: 503 })],
    [
      'Cloud Logging',
      json({
        httpRequest: { requestMethod: 'GET', requestUrl: 'https://x/a/1', status: 503, latency: '0.018s' },
      }),
    ],
    [
      'ECS',
      json({
        http: { request: { method: 'GET' }, response: { status_code: 503 } },
        url: { path: '/a/1' },
        event: { duration: 18e6 },
      }),
    ],
    [
      'API Gateway',
      json({
        requestTime: '20/Nov/2026:10:00:00 +0000',
        httpMethod: 'GET',
        path: '/a/1',
        status: '503',
        responseLatency: '18',
      }),
    ],
  ])('yields status, route and duration: %s', (_, line) =>
    expect(requestIn(line)).toMatchObject({
      status: 503,
      target: 'GET /a/1',
      durationMs: expect.closeTo(18),
      service: undefined,
    }),
  );

  it.each([
    ['Fastify', json({ reqId: 'req-2r', res: { statusCode: 503 }, responseTime: 18 })],
    ['Phoenix', '10:00:00.000 request_id=F3x [info] Sent 503 in 18ms'],
    ['PHP-FPM', '10.0.0.1 -  20/Nov/2026:10:00:00 +0000 "GET /index.php" 503'],
    ['Uvicorn with a formatter of its own', `${TIME} INFO 10.0.0.1:5000 - "GET /a/1 HTTP/1.1" 503`],
    [
      'OpenTelemetry',
      json({ 'http.request.method': 'GET', 'url.path': '/a', 'http.response.status_code': 503 }),
    ],
    ['gRPC', json({ ...GRPC, 'grpc.code': 'Unavailable', 'span.kind': 'server' })],
  ])('yields the status: %s', (_, line) =>
    expect(requestIn(line)).toMatchObject({ status: 503, service: undefined }),
  );

  it.each([
    ['the record of an error', json({ req: ASKED, res: { statusCode: 500 }, err: { stack: 'Error: no' } })],
    ['a table', `${TIME} INFO | 503 |   18ms | rows | GETTING`],
    ['mails', `${TIME} [info] Sent 503 in the last hour`],
    ['the beginning of a request', `${TIME} [INF] Request starting HTTP/1.1 GET http://x/a/1 - 503 -`],
    ['a code that gRPC does not have', json({ ...GRPC, 'grpc.code': 'constructor' })],
    [
      'a client without a name',
      dotnet(
        'System.Net.Http.HttpClient.Default.ClientHandler',
        'Received HTTP response headers after 18ms - 503',
      ),
    ],
  ])('is not: %s', (_, line) => expect(requestIn(line)).toBeUndefined());

  it.each([
    ['a bare number of an unknown unit', json({ ...ASKED, status: 200, latency: 18 })],
    ['a stream', json({ ...GRPC, 'grpc.code': 'OK', msg: 'finished streaming call with code OK' })],
  ])('has no duration in %s', (_, line) =>
    expect(requestIn(line)).toMatchObject({ status: 200, durationMs: undefined }),
  );
});

describe('a request with only a duration', () => {
  it.each([`${TIME} INFO GET /a/1 took 18ms`, json({ ...ASKED, duration_ms: 18 })])('is read: %s', (line) =>
    expect(requestIn(line)).toMatchObject({ status: undefined, target: 'GET /a/1', durationMs: 18 }),
  );
  it.each([
    `${TIME} INFO retrying GET /a/1 in 18ms after an error`,
    `${TIME} WARN will retry GET /a/1 in 18ms`,
    json({ method: 'compact', path: '/var/lib/db', duration_ms: 18 }),
    json({ path: '/a/1', duration_ms: 18 }),
    json(ASKED),
  ])('is not: %s', (line) => expect(requestIn(line)).toBeUndefined());
});

describe('a 502', () => {
  it('is an error of an application', () =>
    expect(
      requestIn(json({ req: ASKED, res: { statusCode: 502 }, responseTime: 18 }))?.failure,
    ).toBeUndefined());
  it('is a missing response at a proxy', () =>
    expect(requestIn(json({ ...ASKED, status: 502, request_time: 0.018 }))?.failure).toBe('refused'));
});

describe("an application's record of a call", () => {
  const CALLS = [
    [
      'HTTPX',
      `${TIME} INFO HTTP Request: GET http://stock:8080/a/1 "HTTP/1.1 503 Service Unavailable"`,
      'stock:8080',
    ],
    ['urllib3', `${TIME} DEBUG http://stock:8080 "GET /a/1 HTTP/1.1" 503 12`, 'stock:8080'],
    ['OkHttp', `${TIME} INFO <-- 503 Service Unavailable http://stock/a/1 (18ms)`, 'stock'],
    ['Feign', `${TIME} DEBUG [StockServiceClient#level] <--- HTTP/1.1 503 (18ms)`, 'Stock'],
    [
      '.NET',
      dotnet(
        'System.Net.Http.HttpClient.IStockClient.ClientHandler',
        'Received HTTP response headers after 18.1ms - 503',
      ),
      'Stock',
    ],
    ['gRPC', json({ ...GRPC, 'grpc.code': 'UNAVAILABLE', 'grpc.component': 'client' }), 'Stock'],
  ];

  it.each(CALLS)('yields the called service: %s', (_, line, service) =>
    expect(requestIn(line)).toMatchObject({ status: 503, service }),
  );
  it('cannot be imitated by client text in an access log', () => {
    const line =
      '198.51.100.7 - - [20/Nov/2026:10:00:00 +0000] "GET / HTTP/1.1" 503 1 "-" "<-- 503 http://db/ (1ms)"';
    expect(requestIn(line)?.service).toBeUndefined();
  });
});
