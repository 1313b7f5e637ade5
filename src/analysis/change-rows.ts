import type { Change, Routine } from '../changes/change.ts';
import { type Digest, inTimeOrder } from '../changes/digest.ts';
import { formatField, isAtLeast, quoteRecord, quoteWithLogger, shorten } from '../changes/record-text.ts';
import type { ChangeRow, DigestEntry, DigestRows } from './finding.ts';
import { iso } from './iso.ts';

/** No answer, not even a report, shows more. */
const MAX_ROWS = 400;
const MAX_NODES = 3;
const MAX_BRIEF_CHARS = 150;
const MAX_DETAIL_CHARS = 160;

const NOT_NEW: Readonly<Record<Routine, string>> = {
  'start-up': 'only at the start of the log',
  throughout: 'occurs throughout the log',
  planned: 'during startup or planned maintenance',
  siblings: 'most peers log it too',
  baseline: 'also in the baseline',
  earlier: 'also before the requested time',
};

/** A digest as an answer shows it, cleaned and masked. */
export function digestRows({ changes, unchanged }: Digest): DigestRows {
  const shown = changes.slice(0, MAX_ROWS);
  const order = new Map(shown.toSorted(inTimeOrder).map((change, i) => [change, i]));
  return {
    total: changes.length,
    changes: shown.map((change) => digestEntry(change, order.get(change))),
    otherLines: unchanged?.toSorted(inTimeOrder).map(otherLine),
  };
}

/** One change with what decides whether an answer shows it. `order`: its place in time order. */
export function digestEntry(change: Change, order = 0): DigestEntry {
  const { severity, sample, routine } = change;
  return {
    row: changeRow(change),
    brief: quoteRecord(sample, MAX_BRIEF_CHARS),
    order,
    isError: isAtLeast(severity, 'exception'),
    // Where there are no levels, words are all there is to go by.
    isProblem: isAtLeast(severity, sample.level === undefined ? 'suspect' : 'warning'),
    routine,
  };
}

function changeRow(change: Change): ChangeRow {
  const { sample, startMs, endMs, nodes, value, routine } = change;
  const { trace, level, timeMs } = sample;
  const text = quoteWithLogger(sample);
  const isWrapped = trace !== undefined && !trace.exception.includes(trace.cause);
  const isTimed = timeMs !== undefined && startMs !== undefined;
  const note = change.isOutlier
    ? 'at startup, but not on its peers'
    : routine
      ? NOT_NEW[routine]
      : change.note;
  return {
    change: change.change,
    ...(isTimed && { time: iso(startMs) }),
    ...(isTimed && endMs !== undefined && endMs > startMs && { last: iso(endMs) }),
    nodes: nodes.slice(0, MAX_NODES),
    ...(nodes.length > MAX_NODES && { node_count: nodes.length }),
    count: change.count,
    ...(level !== undefined && { level }),
    file: sample.file,
    line: sample.line,
    text,
    ...(isWrapped &&
      !sample.message.includes(trace.exception) && { exception: shorten(trace.exception, MAX_DETAIL_CHARS) }),
    ...(trace?.frame !== undefined && { frame: shorten(trace.frame, MAX_DETAIL_CHARS / 2) }),
    ...(value && {
      field: shorten(value.field, MAX_DETAIL_CHARS / 2),
      before: maskedValue(value.field, value.before),
      during: maskedValue(value.field, value.during),
      ...(value.after !== undefined && { after: maskedValue(value.field, value.after) }),
    }),
    ...(note !== undefined && { note }),
  };
}

/** A value is masked with its key: by itself it would not look like a secret. */
function maskedValue(field: string, value: string): string {
  const pair = shorten(formatField(field, value));
  return pair.slice(pair.indexOf('=') + 1);
}

function otherLine({ sample, count }: Change): string {
  const time = sample.timeMs === undefined ? '' : ` ${iso(sample.timeMs).slice(11, 19)}`;
  return `${sample.file}:${sample.line}${time}${count > 1 ? ` (${count}x)` : ''} ${quoteRecord(sample, 240)}`;
}
