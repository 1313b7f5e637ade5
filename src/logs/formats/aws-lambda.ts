import { createEvent, type ReadResult } from './format.ts';

/** Reads AWS Lambda's own lines: `REPORT RequestId: ...`, `START`, `END`. */
export function readLambda(text: string): ReadResult {
  const match =
    /^(?:START|END|REPORT|INIT_START|XRAY) (?:RequestId|TraceId|Runtime Version): ([0-9a-zA-Z:.-]+)/.exec(
      text.slice(0, 120),
    );
  if (!match) return undefined;
  return createEvent('aws-lambda', text.replaceAll('\t', ' ').trimEnd(), { fields: { requestId: match[1] } });
}
