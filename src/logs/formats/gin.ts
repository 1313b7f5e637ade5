import { createEvent, type FormatContext, type ReadResult } from './format.ts';

const GIN =
  /^\[GIN\] ([\d/]{10}) - ([\d:]{8}) \| (\d{3}) \| {1,16}(\S{2,20}) \|[^|]{1,48}\| ([A-Z]{3,7}) {1,8}"?([^"\s]{1,2000})/;

/** Reads the requests that Gin has served: `[GIN] 2024/01/15 - 10:30:45 | 502 |  1.2ms |  10.0.0.1 | GET  "/path"`. */
export function readGin(text: string, context: FormatContext): ReadResult {
  const [header, date, clock, status, latency, method, path] = GIN.exec(text) ?? [];
  if (header === undefined || !context.time.readAt(`${date} ${clock}`, 0)) return undefined;
  const fields = { status: Number(status), latency };
  return createEvent('gin', `${method} ${path}`, { timeMs: context.time.ms, fields });
}
