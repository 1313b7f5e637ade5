/**
 * Parses the output of Loki's `logcli`: a timestamp, the labels of the stream in braces, and the program's
 * own line.
 */

import { unwrap } from './envelopes/unwrap.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';
import { partsOfEnvelope } from './json/record.ts';
import { logfmtFields } from './text/pairs.ts';

/** The labels that all streams share are left out, so there may be none. */
const LABELS_START = /^ \{(?:\w{1,80}="|\}(?: |$))/;
/** The resolution of the timestamps. */
const SECOND_MS = 1_000;

function readLogcli(text: string, pos: number, context: FormatContext): ReadResult {
  if (!LABELS_START.test(text.slice(pos))) return undefined;
  const close = text[pos + 2] === '}' ? pos + 2 : text.indexOf('"}', pos) + 1;
  if (close === 0) return undefined;
  const timeMs = context.time.ms;
  let start = close + 1;
  while (text[start] === ' ') start++;
  // Labels are padded to the longest. Only the line before shows where that ends and an indentation begins.
  const last = context.lastLabels;
  if (last && Math.abs(timeMs - last.timeMs) <= SECOND_MS && text.startsWith(last.padded, pos))
    start = pos + last.padded.length;
  if (start < text.length) context.lastLabels = { padded: text.slice(pos, start), timeMs };
  const labels = partsOfEnvelope(logfmtFields(text.slice(0, close), pos + 2) ?? {}, context);
  return unwrap(text.slice(start), 'logcli', { ...labels, timeMs }, context);
}

/** The output of Loki's `logcli`. */
export const logcliFormat: LogFormat = {
  name: 'logcli',
  after: 'time',
  parse: readLogcli,
  samples: [
    {
      text: '2024-01-15T10:30:45Z {app="api", pod="api-0"} listening',
      time: '2024-01-15T10:30:45.000Z',
      node: 'api-0',
      message: 'listening',
    },
  ],
};
