import { createEvent, type LogFormat, type ReadResult } from './format.ts';

function readLambda(text: string): ReadResult {
  const match =
    /^(?:START|END|REPORT|INIT_START|XRAY) (?:RequestId|TraceId|Runtime Version): ([0-9a-zA-Z:.-]+)/.exec(
      text.slice(0, 120),
    );
  if (!match) return undefined;
  return createEvent('aws-lambda', text.replaceAll('\t', ' ').trimEnd(), { fields: { requestId: match[1] } });
}

/** The lines that the AWS Lambda runtime writes around each invocation. */
export const awsLambdaFormat: LogFormat = {
  name: 'aws-lambda',
  lead: /^(?:ST|EN|RE|IN|XR)/,
  parse: readLambda,
  samples: [{ text: 'END RequestId: 8f507cfc', message: 'END RequestId: 8f507cfc' }],
};
