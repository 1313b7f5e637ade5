import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';

const GIN =
  /^\[GIN\] ([\d/]{10}) - ([\d:]{8}) \| (\d{3}) \| {1,16}(\S{2,20}) \|[^|]{1,48}\| ([A-Z]{3,7}) {1,8}"?([^"\s]{1,2000})/;

function readGin(text: string, context: FormatContext): ReadResult {
  const [header, date, clock, status, latency, method, path] = GIN.exec(text) ?? [];
  if (header === undefined || !context.time.readAt(`${date} ${clock}`, 0)) return undefined;
  const fields = { status: Number(status), latency };
  return createEvent('gin', `${method} ${path}`, { timeMs: context.time.ms, fields });
}

/** The request log of the Gin web framework. */
export const ginFormat: LogFormat = {
  name: 'gin',
  lead: /^\[G/,
  parse: readGin,
  samples: [
    {
      text: '[GIN] 2024/01/15 - 10:30:45 | 502 |    1.204ms |   10.0.0.1 | GET      "/orders"',
      time: '2024-01-15T10:30:45.000Z',
      message: 'GET /orders',
    },
  ],
};
