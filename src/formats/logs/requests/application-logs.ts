/**
 * Extracts HTTP requests from the lines that web frameworks and HTTP clients log. A layout is a function that
 * parses the lines of one format.
 */
import { parseDurationMs } from '#common/quantity';
import { METHOD, type RequestLayout } from './served-request.ts';

const STATUS = String.raw`(?<status>[1-5]\d\d)`;
/** A duration with its unit; Go writes a long one in parts (`1m2.5s`). */
const TOOK = String.raw`(?<took>(?:\d{1,3}m)?\d{1,9}(?:\.\d{1,9})? ?(?:[mnu\u00b5\u03bc]?s|msecs))\b`;

/** Served requests as web frameworks log them. Groups: `status`, a duration (`took` or `ms`), or both. */
const FRAMEWORK_LINES = [
  // morgan's `tiny` and `short`; its `dev`, Koa, Hono, Next.js; the same without a duration.
  String.raw`(?:^| )${METHOD} /\S{0,500} (?:HTTP/1\.[01] )?${STATUS} (?:[\d-]{1,12} - |in )?${TOOK}`,
  String.raw`(?:^| )${METHOD} /\S{0,500} ${STATUS} (?=[\d|-])`,
  // Rails, and lograge.
  `(?:^| )Completed ${STATUS} [A-Z][A-Za-z ]{1,30} in ${TOOK}`,
  String.raw`\baction=\w{1,60} status=${STATUS}(?: (?:error='[^']{0,400}'|allocations=\d{1,12})){0,2} duration=(?<ms>[\d.]{1,12})`,
  // Gin and Fiber.
  String.raw`\| ${STATUS} \| {1,16}${TOOK} \|[^|]{1,48}\| ${METHOD} `,
  // chi.
  String.raw` HTTP/\d\.\d" from \S{1,60} - ${STATUS} \d{1,12}B in ${TOOK}`,
  // ASP.NET Core, and Serilog's replacement of its line.
  String.raw`\bRequest finished HTTP/\d(?:\.\d)? ${METHOD} \S{1,2000}(?: \S{1,100} \S{1,12})? - ${STATUS} \S{1,12} (?:\S{1,100} ){1,2}${TOOK}`,
  String.raw`\bHTTP "?${METHOD}"? \S{1,500} responded ${STATUS} in ${TOOK}`,
  // Phoenix.
  String.raw`\] (?:Sent|Chunked) ${STATUS} in ${TOOK}`,
  // uWSGI, Tornado, and PHP-FPM's access log.
  String.raw` => generated \d{1,12} bytes in ${TOOK} (?:via \S{1,20} )?\(HTTP/\d\.\d ${STATUS}\)`,
  String.raw`(?:^|[ :])${STATUS} ${METHOD} /\S{0,500} \([\da-f:.]{3,45}\) ${TOOK}`,
  String.raw` [+-]\d{4} "${METHOD} /[^\s"]{0,500}" ${STATUS}$`,
  // tower-http and Ktor.
  String.raw`\bfinished processing request latency=${TOOK} status=${STATUS}`,
  String.raw`(?:^| )${STATUS} [A-Z][A-Za-z ]{1,30}: ${METHOD} - /\S{0,500}(?: in ${TOOK})?`,
  // A request line followed by pairs.
  String.raw`(?:^| )${METHOD} /\S{0,500} status=${STATUS} (?:duration|elapsed|latency|took)(?:_ms=(?<ms>[\d.]{1,12})|=${TOOK})`,
  // A request line with only its duration.
  String.raw`(?:^| )${METHOD} /\S{0,500} (?:took|(?:completed|finished|handled|served) in) ${TOOK}$`,
];

/** Requests that an application served itself, without an upstream server. */
export const FRAMEWORK_LAYOUTS: readonly RequestLayout[] = FRAMEWORK_LINES.map((source) => {
  const line = new RegExp(source);
  return (text) => {
    const { status, took, ms } = line.exec(text)?.groups ?? {};
    if (status === undefined && took === undefined) return undefined;
    return {
      status: status === undefined ? undefined : Number(status),
      service: undefined,
      upstream: undefined,
      failure: undefined,
      durationMs: ms === undefined ? parseDurationMs(took ?? '') : Number(ms),
    };
  };
});

const HOST = String.raw`https?://(?<host>[\w.-]{1,253}(?::\d{1,5})?)`;
const MS = String.raw`(?<ms>\d{1,9}(?:\.\d{1,9})?)ms`;

/** Responses as HTTP clients log them. Groups: `status`, `host` or the client's `name`, and optionally `ms`. */
const CLIENT_LINES = [
  // HTTPX and urllib3.
  String.raw`\bHTTP Request: [A-Z]{3,7} ${HOST}\S{0,2000} "HTTP/\d(?:\.\d)? ${STATUS}`,
  String.raw`${HOST} "[A-Z]{3,7} /\S{0,2000} HTTP/\d\.\d" ${STATUS} `,
  // OkHttp and Feign.
  String.raw`<-- ${STATUS} [A-Za-z ]{0,32}${HOST}\S{0,2000} \(${MS}`,
  String.raw`\[(?<name>\w{1,80})#\w{1,80}\] <--- HTTP/\d(?:\.\d)? ${STATUS} [A-Za-z ]{0,32}\(${MS}\)`,
  // .NET's HttpClientFactory. The unnamed default client may call any service.
  String.raw`\bHttpClient\.(?!Default\.)(?<name>[\w-]{1,80})\.ClientHandler\b.{1,20}Received HTTP response (?:headers )?after ${MS} - ${STATUS}`,
];

/** The service that a client is named after: `Stock` of `IStockApiClient`. */
function serviceFromClientName(name: string): string {
  return name.replace(/^I(?=[A-Z][a-z])|(?<=.)(?:Service|Feign|Http|Api){0,3}(?:Client|Api)$/g, '');
}

/** Outgoing calls of an application, which is treated like a proxy in front of the service that it calls. */
export const CLIENT_LAYOUTS: readonly RequestLayout[] = CLIENT_LINES.map((source) => {
  const line = new RegExp(source);
  return (text) => {
    const { status, host, name = '', ms } = line.exec(text)?.groups ?? {};
    if (status === undefined) return undefined;
    return {
      status: Number(status),
      service: host ?? serviceFromClientName(name),
      upstream: host,
      failure: undefined,
      durationMs: ms === undefined ? undefined : Number(ms),
    };
  };
});
