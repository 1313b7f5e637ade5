import type { LogEvent } from '../event.ts';
import { readerOfMembers } from './reader-of-members.ts';
import { layoutOf } from './request-in-text.ts';
import { type RequestReader, targetIn } from './served-request.ts';

/** A UUID or the id of a trace that is no part of a path or of a query. */
const ID = /(?<![\w/?&-])(?<![?&]\w{1,30}=)[\da-f]{8}(?:-?[\da-f]{4}){3}-?[\da-f]{12}\b/;

/** What reads records of the kind of this one, if they are of requests: by their lines, or by their members. */
export function requestReaderOf(event: LogEvent): RequestReader | undefined {
  const layout = layoutOf(lineOf(event));
  if (layout === undefined) return event.fields && readerOfMembers(event.fields);
  const hasIds = ID.test(lineOf(event));
  return (each) => {
    const line = lineOf(each);
    const request = layout(line);
    if (request === undefined) return undefined;
    request.target = targetIn(line);
    if (hasIds && request.durationMs !== undefined) request.id = ID.exec(line)?.[0];
    return request;
  };
}

/** .NET writes a message below its header, which ends with the number of the event. */
function lineOf(event: LogEvent): string {
  const { raw, rest } = event.own ?? event;
  return rest?.[0] !== undefined && raw.endsWith(']') ? raw + rest[0] : raw;
}
