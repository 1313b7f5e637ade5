import { epochTextToMs } from '../times/epoch.ts';
import { isStepWordAt, MAX_PREFIX_CHARS, rejectEnvelope, unwrap } from './envelopes/unwrap.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';

/** The stream name. One letter before a slash (`I/O`, `W/Tag`) does not start one. */
const STREAM = /^ (?!.\/)([\w./@$[\]-]{2,160}) (?=[{[\dA-Z])/;

function readLogStream(text: string, end: number, context: FormatContext): ReadResult {
  const match = STREAM.exec(text.slice(end, end + MAX_PREFIX_CHARS));
  if (!match || isStepWordAt(text, end + 1)) return undefined;
  const event = unwrap(
    text.slice(end + match[0].length),
    'aws-tail',
    { node: match[1], isStream: true },
    context,
  );
  context.time.readAt(text, 0);
  return event.timeMs === undefined ? rejectEnvelope(context) : event;
}

/** The output of `aws logs tail`. It is recognized only if the wrapped text has its own timestamp. */
export const awsLogsTailFormat: LogFormat = {
  name: 'aws-tail',
  after: 'iso-time',
  lead: /^ [A-Za-z\d]/,
  parse: readLogStream,
  samples: [
    {
      text: '2024-01-15T10:30:45.200000+00:00 ecs/api/1 2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'ecs/api/1',
      message: 'boom',
    },
  ],
};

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

function readVpcFlow(text: string): ReadResult {
  if (!/^\d \d{12} eni-/.test(text.slice(0, 20))) return undefined;
  const cells = text.split(' ');
  const timeMs = epochTextToMs(cells[10] ?? '');
  return createEvent('aws-vpc-flow', text, { timeMs, component: cells[2] });
}

/** AWS VPC flow logs, version 2. The time is the start of the capture window. */
export const awsVpcFlowFormat: LogFormat = {
  name: 'aws-vpc-flow',
  lead: /^\d /,
  parse: readVpcFlow,
  samples: [
    {
      text: '2 123456789010 eni-1a 10.0.0.1 10.0.0.2 206 22 6 20 424 1705314645 1705314705 ACCEPT OK',
      time: '2024-01-15T10:30:45.000Z',
      message: '2 123456789010 eni-1a 10.0.0.1 10.0.0.2 206 22 6 20 424 1705314645 1705314705 ACCEPT OK',
    },
  ],
};
