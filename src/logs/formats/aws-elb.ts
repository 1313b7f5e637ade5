import { codeAt, firstQuoted, isDigit, SPACE, tokenEnd } from '../../common/chars.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';

function readElb(text: string, pos: number, context: FormatContext): ReadResult {
  const nameEnd = tokenEnd(text, pos + 1);
  if (!isDigit(codeAt(text, nameEnd + 1)) || codeAt(text, text.length - 1) === SPACE) return undefined;
  const match = /^ \d{1,3}(?:\.\d{1,3}){3}:\d+ (?:-|\d{1,3}(?:\.\d{1,3}){3}:\d+) -?[\d.]+ -?[\d.]+ /.exec(
    text.slice(nameEnd, nameEnd + 90),
  );
  if (!match) return undefined;
  return createEvent('aws-elb', firstQuoted(text), {
    timeMs: context.time.ms,
    node: text.slice(pos + 1, nameEnd),
  });
}

/** Access logs of AWS classic load balancers. */
export const awsElbFormat: LogFormat = {
  name: 'aws-elb',
  after: 'iso-time',
  lead: /^ [A-Za-z\d]/,
  parse: readElb,
  samples: [
    {
      text: '2024-01-15T10:30:45.123000Z shop 10.0.0.1:2817 10.0.1.2:80 0.001 0.002 0.001 200 200 0 29 "GET / HTTP/1.1"',
      time: '2024-01-15T10:30:45.123Z',
      node: 'shop',
      message: 'GET / HTTP/1.1',
    },
  ],
};
