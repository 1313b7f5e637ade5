import type { LogEvent } from '../event.ts';
import { findLayout } from './access-logs.ts';
import { parseTarget, type RequestReader } from './served-request.ts';
import { readerOfMembers } from './structured-logs.ts';

/** A UUID or the id of a trace that is no part of a path or of a query. */
const ID = /(?<![\w/?&-])(?<![?&]\w{1,30}=)[\da-f]{8}(?:-?[\da-f]{4}){3}-?[\da-f]{12}\b/;

/** What reads records of the kind of this one, if they are of requests: by their lines, or by their members. */
export function createRequestReader(event: LogEvent): RequestReader | undefined {
  const layout = findLayout(lineOf(event));
  if (layout === undefined) return event.fields && readerOfMembers(event.fields);
  const hasIds = ID.test(lineOf(event));
  return (each) => {
    const line = lineOf(each);
    const request = layout(line);
    if (request === undefined) return undefined;
    request.target = parseTarget(line);
    if (hasIds && request.durationMs !== undefined) request.id = ID.exec(line)?.[0];
    return request;
  };
}

/** .NET writes a message below its header, which ends with the number of the event. */
function lineOf(event: LogEvent): string {
  const { raw, rest } = event.own ?? event;
  return rest?.[0] !== undefined && raw.endsWith(']') ? raw + rest[0] : raw;
}

/** Whether a line is of a request that its writer served itself: the `503` in it is no word of a server that it called. */
export function isOwnResponse(text: string): boolean {
  const request = findLayout(text)?.(text);
  return request !== undefined && (request.service ?? request.upstream ?? request.failure) === undefined;
}
