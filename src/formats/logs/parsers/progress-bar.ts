/** Finds a log record that was printed on the same line as a progress bar, such as a bar of tqdm. */

import { readTrace } from './crash.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';
import { findTimestamp } from './text/timestamps.ts';

/** `45%|`, `[====>   ]` or blocks. */
const BAR = /\d%\||\[[=#][=#>. -]{8}|[█━]{3}/;
const MAX_LABEL_CHARS = 80;
/** The rate that ends a bar of tqdm: `1.2it/s]`, `3.0s/it, loss=0.2]`. */
const RATE = /(?:\/s|s\/\w{1,12})(?:, [^\]]{1,200})?\]/;
/** A bar is as wide as a terminal. */
const MAX_BAR_CHARS = 400;

function readAfterBar(text: string, context: FormatContext): ReadResult {
  const redrawn = text.lastIndexOf('\r') + 1;
  if (context.isAfterBar === true || (redrawn === 0 && !BAR.test(text.slice(0, MAX_LABEL_CHARS))))
    return undefined;
  const bar = text.slice(redrawn, redrawn + MAX_BAR_CHARS);
  const rate = RATE.exec(bar);
  const time = findTimestamp(bar);
  // The record follows the end of the bar, has replaced the bar, or starts with its date.
  const starts = [
    rate ? rate.index + rate[0].length : undefined,
    BAR.test(bar) ? undefined : 0,
    time?.hasDate ? time.start - Number(bar[time.start - 1] === '[') : undefined,
  ];
  for (const start of starts) {
    if (start === undefined) continue;
    const line = text.slice(redrawn + start).trimStart();
    context.isAfterBar = true;
    const record = context.readLine(line, context) ?? readTrace(line);
    context.isAfterBar = false;
    if (record === undefined || Array.isArray(record)) continue;
    record.own ??= { raw: line, rest: undefined, lacksFields: false };
    return record;
  }
  return undefined;
}

/** A record on the line of a progress bar, which ends without a line feed. */
export const progressBarFormat: LogFormat = {
  name: 'progress-bar',
  parse: readAfterBar,
  samples: [
    {
      text: '\r 5%|#    | 5/100 [00:04<01:20, 1.2it/s]2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'boom',
    },
  ],
};
