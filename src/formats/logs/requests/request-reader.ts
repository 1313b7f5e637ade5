/**
 * Chooses how to extract the request that a log record describes. The choice is made once for all records of
 * a template, which are those with the same fixed words.
 */
import type { LogEvent } from '../event.ts';
import { isWire } from '../parsers/wire.ts';
import { findLayout } from './access-logs.ts';
import { parseTarget, type RequestReader } from './served-request.ts';
import { createFieldReader } from './structured-logs.ts';
import { readWireReply } from './wire-replies.ts';

/** Creates a reader for records with the same template as this one; undefined if it does not log a request. */
export function createRequestReader(event: LogEvent): RequestReader | undefined {
  if (isWire(event)) return readWireReply;
  const layout = findLayout(requestText(event));
  if (layout === undefined) return event.fields && createFieldReader(event.fields);
  return (each) => {
    const line = requestText(each);
    const request = layout(line);
    if (request === undefined) return undefined;
    request.target = parseTarget(line);
    return request;
  };
}

/** .NET writes the message on the line below its header, which ends with the event id. */
function requestText(event: LogEvent): string {
  const { raw, rest } = event.own ?? event;
  return rest?.[0] !== undefined && raw.endsWith(']') ? raw + rest[0] : raw;
}
