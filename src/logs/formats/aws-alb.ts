import { codeAt, firstQuoted, isDigit } from '../../common/chars.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';

function readAlb(text: string, context: FormatContext): ReadResult {
  const type = text.indexOf(' ');
  if (type < 2 || type > 6 || !isDigit(codeAt(text, type + 1))) return undefined;
  if (!/^(?:https?|h2|grpcs|wss?|tls)$/.test(text.slice(0, type)) || !context.time.readAt(text, type + 1))
    return undefined;
  const start = context.time.end + 1;
  const end = text.indexOf(' ', start);
  if (end < 0 || text.indexOf('"') < 0) return undefined;
  return createEvent('aws-alb', firstQuoted(text), { timeMs: context.time.ms, node: text.slice(start, end) });
}

/** Access logs of AWS application load balancers. */
export const awsAlbFormat: LogFormat = {
  name: 'aws-alb',
  lead: /^[ghtw]/,
  parse: readAlb,
  samples: [
    {
      text: 'https 2024-01-15T10:30:45.123000Z app/shop/50dc 10.0.0.1:2817 10.0.1.2:80 0.000 0.001 0.000 200 200 34 366 "GET / HTTP/1.1"',
      time: '2024-01-15T10:30:45.123Z',
      node: 'app/shop/50dc',
      message: 'GET / HTTP/1.1',
    },
  ],
};
