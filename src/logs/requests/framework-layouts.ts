import { millisecondsOf } from '../quantity.ts';
import { METHOD } from './method.ts';
import type { Layout } from './served-request.ts';

const STATUS = String.raw`(?<status>[1-5]\d\d)`;
/** A duration with its unit; Go writes a long one in parts (`1m2.5s`). */
const TOOK = String.raw`(?<took>(?:\d{1,3}m)?\d{1,9}(?:\.\d{1,9})? ?(?:[mnuµμ]?s|msecs))\b`;

/** How web frameworks tell of a request that they have served, with groups `status` and, where it is told, `took` or `ms`. */
const LINES = [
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
  // ASP.NET Core, and Serilog's line in its place.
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
];

/** An application's own word on a request: no server stands behind it. */
export const FRAMEWORK_LAYOUTS: readonly Layout[] = LINES.map((source) => {
  const line = new RegExp(source);
  return (text) => {
    const { status, took, ms } = line.exec(text)?.groups ?? {};
    if (status === undefined) return undefined;
    return {
      status: Number(status),
      service: undefined,
      upstream: undefined,
      failure: undefined,
      durationMs: ms === undefined ? millisecondsOf(took ?? '') : Number(ms),
      isDatedAtEnd: true,
    };
  };
});
