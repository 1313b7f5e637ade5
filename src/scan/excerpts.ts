import { type Excerpt, excerptOf } from '../facts/excerpt.ts';
import { type LogEvent, lineNumberAt } from '../logs/event.ts';
import { timeOfLine, unhandledErrorOffset } from '../logs/formats/crash.ts';
import { hasMessageOnNextLine } from '../logs/formats/records/open-record.ts';
import { prettyField, TRACING_PRETTY } from '../logs/formats/records/tracing-pretty.ts';
import { POD_STATUS } from '../logs/states/pod-records.ts';
import { type SignalMatch, START_SIGNALS } from '../signals/signal.ts';
import { quotedLine, type SignalExcerpt, strideOf, truncateLine } from './excerpt-log.ts';
import type { ShapeInfo } from './record-template.ts';
import { inferPreviousEnd } from './restarts.ts';
import type { StreamScan } from './stream-scan.ts';

/** Not in the vocabulary: a log that begins anew, whatever its words. */
export const FIRST_LINES_AGAIN = 'first-lines-again';
/** Nor this: one of the lines that a log begins with. */
export const FIRST_LINES = 'first-lines';
/** Nor this: another process writes on, where one alone had written for long. */
export const NEW_PROCESS = 'new-process';
/** What a runtime prints of an error that nobody handled. */
export const CRASH_REPORT = 'crash-report';

/** A warning or an error in words that the vocabulary lacks. */
export const PROBLEM = 'problem';

/** A record in such words that tells how long a timer or a loop was held up, or waited. */
export const TIMER_DELAY = 'time-told';

/** A record in such words that a process would hardly write but at its start. */
export const START_KEYWORD = 'start-told';
/** One that it writes then, and at other times too. */
export const WEAK_START_KEYWORD = 'start-like';

/** Whether a signal is one of those that a pass makes of how a log is built, and not of its words. */
export function isStructuralSignal(signal: string): boolean {
  return [FIRST_LINES, FIRST_LINES_AGAIN, NEW_PROCESS].includes(signal);
}

const ENDS = new Set(['process-stopping', 'panic', 'startup-failed']);

/** Whether what a record states is that its process ends. */
export function signalsExit(signals: readonly string[]): boolean {
  return signals.some((signal) => ENDS.has(signal));
}

/** Formats of glog and its kin, which end the process once they have written a fatal record; Kubernetes tells an end as one. */
const FATAL_ENDS = new Set(['klog', 'cockroach', POD_STATUS]);

/** So do logrus, zap and zerolog; a level that is merely `critical` ends nothing. */
const FATAL_LEVEL = /level(?:=|":")fatal/;

/** Whether a record is the last of its process: what a runtime prints of an unhandled error, or a fatal one of such a logger. */
export function endsProcess(event: LogEvent): boolean {
  const { format, level, rest } = event;
  if (format === 'crash' || (rest !== undefined && unhandledErrorOffset(event) !== undefined)) return true;
  return level === 'fatal' && (FATAL_ENDS.has(format) || FATAL_LEVEL.test((event.own ?? event).raw));
}

/** An excerpt of what no wording says: a log that begins anew, a process that is another one. */
export function structuralExcerpt(
  signal: string,
  stream: StreamScan,
  event: LogEvent,
  templateId: number,
  clockMs: number | undefined,
  previous: Excerpt | undefined,
): SignalExcerpt {
  // Of a crash report its error is quoted, not the place of the throw.
  const unhandled = signal === CRASH_REPORT ? unhandledErrorOffset(event) : undefined;
  const timeMs = timeOfLine(event, unhandled ?? 0);
  const own = event.own ?? event;
  const message = hasMessageOnNextLine(event) ? own.rest?.[0] : undefined;
  return {
    signal,
    stream: stream.key,
    file: stream.file,
    line: message === undefined ? event.line : lineNumberAt(event, 1),
    timeMs,
    text: truncateLine(message ?? own.raw),
    quoted: unhandled || event.own ? quotedLine(event, unhandled ?? 0) : undefined,
    head: undefined,
    attrs: {},
    level: unhandled === undefined ? event.level : 'fatal',
    templateId,
    placedMs: clockMs,
    weight: 1,
    program: event.program,
    pid: event.pid,
    previousPid: stream.previousPid,
    previous: timeMs === event.timeMs ? previous : excerptOf(stream.file, event),
  };
}

/** An excerpt of what a record states. `clockMs`: the latest time that its log bore; `previous`: the record before it. */
export function matchExcerpt(
  match: SignalMatch,
  stream: StreamScan,
  event: LogEvent,
  kind: ShapeInfo,
  clockMs: number | undefined,
  previous: Excerpt | undefined,
): SignalExcerpt {
  const own = event.own ?? event;
  const inside = match.lineOffset === 0 ? undefined : own.rest?.[match.lineOffset - 1];
  const timeMs = timeOfLine(event, match.lineOffset);
  return {
    signal: match.signal,
    stream: stream.key,
    file: stream.file,
    line: inside === undefined ? event.line : lineNumberAt(event, match.lineOffset),
    timeMs,
    text: truncateLine(inside ?? own.raw),
    quoted: event.own && quotedLine(event, match.lineOffset),
    head:
      inside === undefined || (match.lineOffset === 1 && hasMessageOnNextLine(event))
        ? undefined
        : truncateLine(own.raw),
    attrs: event.format === TRACING_PRETTY ? withFields(match, event) : match.attrs,
    wordsEnd: match.end,
    level: event.level,
    templateId: kind.template.id,
    placedMs: clockMs,
    weight: strideOf(kind.tally),
    burst: kind.tally.episode,
    program: event.program,
    pid: event.pid,
    previousPid: stream.previousPid,
    previous: timeMs === event.timeMs ? previous : excerptOf(stream.file, event),
    previousEnd: START_SIGNALS.includes(match.signal) ? inferPreviousEnd(stream, event.timeMs) : undefined,
  };
}

const PEER = /^(?:peer|remote)(?:_(?:id|node|node_id|addr))?$/;
const GROUP = /^(?:partition|shard|range|tablet|group)(?:_id)?$/;

/** What the wording tells, with the peer and the shard that stand in further lines. */
function withFields({ attrs }: SignalMatch, event: LogEvent): SignalMatch['attrs'] {
  const peer = attrs.peer ?? prettyField(event, PEER);
  const word = attrs.word ?? prettyField(event, GROUP);
  return { ...attrs, ...(peer !== undefined && { peer }), ...(word !== undefined && { word }) };
}
