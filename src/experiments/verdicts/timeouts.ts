/** Tells from a failure's message whether it is a time-out, and reads the limit: 2,000 ms in "timed out after 2s". */

import type { Failure } from '../run.ts';

const TIMEOUT = [
  /\btimed[ -]out\b|\bE(?:SOCKET)?TIMEDOUT\b|\bdeadline[ _]exceeded\b/i,
  /\bexceeded (?:the |a )?time-?out\b|\btime-?out (?:of \d|after \d|exceeded|expired|reached|while|waiting|\(?>\d)/i,
  // An exception's class counts only at the start of a clause, since an assertion may name the class that it expected.
  /(?:^|[:|] )(?:\w{1,40}\.){0,6}\w{0,40}Time[oO]ut(?:Error|Exception|Expired)?(?::| \[| \||$)/,
  /(?:^|: )time-?out[.!]?$|\baborted due to timeout\b/i,
];
const DURATION = String.raw`(\d{1,9}(?:\.\d{1,9})?) ?(ms|milliseconds?|s|secs?|seconds?|min|minutes?)\b`;
const WITHIN = new RegExp(String.raw`\bwithin ${DURATION}`, 'i');
const LIMIT = new RegExp(String.raw`(?:\b(?:after|in|of|out|timeout)[:=]? ?\(?|>)${DURATION}`, 'i');
const ANY_DURATION = new RegExp(String.raw`(?<![\w.])${DURATION}`, 'i');
const MAX_CHARS = 1_000;

/** @param message without the title of the test, and without source code */
export function timeoutIn(message: string): Pick<Failure, 'isTimeout' | 'limitMs'> {
  const text = message.slice(0, MAX_CHARS);
  const isWorded = TIMEOUT.some((words) => words.test(text));
  const [, count, unit] =
    WITHIN.exec(text) ?? (isWorded ? (LIMIT.exec(text) ?? ANY_DURATION.exec(text)) : null) ?? [];
  if (count === undefined || unit === undefined) return { isTimeout: isWorded };
  const unitMs = /^(?:ms|milli)/i.test(unit) ? 1 : /^min/i.test(unit) ? 60_000 : 1_000;
  return { isTimeout: true, limitMs: Math.round(Number(count) * unitMs) };
}
