import type { Signal } from '../../../catalog/patterns/names.ts';
import { type SignalMatch, START_SIGNALS } from '../../../catalog/signals/signal.ts';
import { type LogEvent, lineNumberAt } from '../../../logs/event.ts';
import { timeOfLine, unhandledErrorOffset } from '../../../logs/formats/crash.ts';
import { hasMessageOnNextLine } from '../../../logs/formats/records/open-record.ts';
import { prettyField, TRACING_PRETTY } from '../../../logs/formats/records/tracing-pretty.ts';
import { type Excerpt, excerptOf, excerptStart, quotablePart } from '../../read/excerpt.ts';
import {
  quotedLine,
  type SignalExcerpt,
  samplingStride,
  shouldSample,
  truncateLine,
} from '../stores/excerpt-log.ts';
import type { ShapeInfo } from './record-template.ts';
import { inferPreviousEnd } from './restarts.ts';
import type { StreamScan } from './stream-scan.ts';

/** Whether a signal is derived from the structure of a log instead of its text. */
export function isStructuralSignal(signal: Signal): boolean {
  return signal === 'first-lines' || signal === 'first-lines-again' || signal === 'new-process';
}

const EXIT_SIGNALS: ReadonlySet<Signal> = new Set(['process-stopping', 'panic', 'startup-failed']);

/** Whether any of a record's signals reports that its process exits. */
export function signalsExit(signals: readonly Signal[]): boolean {
  return signals.some((signal) => EXIT_SIGNALS.has(signal));
}

/** Formats whose fatal record ends the process: glog and its relatives. */
const EXITS_ON_FATAL = new Set(['klog', 'cockroach']);

/** The fatal level of logrus, zap and zerolog, which exit after it. The level `critical` implies no exit. */
const FATAL_LEVEL = /level(?:=|":")fatal/;

/** Whether a record is the last of its process: an unhandled error, or a fatal record of a logger that exits. */
export function endsProcess(event: LogEvent): boolean {
  const { format, level, rest } = event;
  if (format === 'crash' || (rest !== undefined && unhandledErrorOffset(event) !== undefined)) return true;
  return level === 'fatal' && (EXITS_ON_FATAL.has(format) || FATAL_LEVEL.test((event.own ?? event).raw));
}

/** Builds the excerpt for a structural signal or a crash report. */
export function structuralExcerpt(
  signal: Signal,
  stream: StreamScan,
  event: LogEvent,
  templateId: number,
  clockMs: number | undefined,
  previous: Excerpt | undefined,
): SignalExcerpt {
  // Quote the error of a crash report, not the location of the throw.
  const unhandled = signal === 'crash-report' ? unhandledErrorOffset(event) : undefined;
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

/** Builds the excerpt for a phrase match. `clockMs` is the latest timestamp in the log so far. */
export function matchExcerpt(
  match: SignalMatch,
  stream: StreamScan,
  event: LogEvent,
  info: ShapeInfo,
  clockMs: number | undefined,
  previous: Excerpt | undefined,
): SignalExcerpt {
  const own = event.own ?? event;
  const matchedLine = match.lineOffset === 0 ? undefined : own.rest?.[match.lineOffset - 1];
  const timeMs = timeOfLine(event, match.lineOffset);
  const line = matchedLine ?? own.raw;
  // Metadata before the message of a long JSON record is left out.
  const start = excerptStart(line, event);
  const text = start === 0 || match.start < start ? line : `{${line.slice(start)}`;
  return {
    signal: match.signal,
    stream: stream.key,
    file: stream.file,
    line: matchedLine === undefined ? event.line : lineNumberAt(event, match.lineOffset),
    timeMs,
    text: truncateLine(text),
    quoted:
      event.own || start > 0
        ? quotedLine(event, match.lineOffset, line.slice(match.start, match.end))
        : undefined,
    head:
      matchedLine === undefined || (match.lineOffset === 1 && hasMessageOnNextLine(event))
        ? undefined
        : truncateLine(own.raw),
    attrs: event.format === TRACING_PRETTY ? addFieldAttrs(match, event) : match.attrs,
    content: matchedLine === undefined ? quotablePart(event).content : undefined,
    wordsEnd: match.end - (line.length - text.length),
    level: event.level,
    templateId: info.known.template.id,
    placedMs: clockMs,
    weight: shouldSample(info.sampling) ? samplingStride(info.sampling) : 1,
    burst: info.sampling.burst,
    program: event.program,
    pid: event.pid,
    previousPid: stream.previousPid,
    previous: timeMs === event.timeMs ? previous : excerptOf(stream.file, event),
    previousEnd: START_SIGNALS.includes(match.signal) ? inferPreviousEnd(stream, event.timeMs) : undefined,
  };
}

const PEER = /^(?:peer|remote)(?:_(?:id|node|node_id|addr))?$/;
const GROUP = /^(?:partition|shard|range|tablet|group)(?:_id)?$/;

/** Adds the peer and the shard from fields on continuation lines, unless the phrase captured them. */
function addFieldAttrs({ attrs }: SignalMatch, event: LogEvent): SignalMatch['attrs'] {
  const peer = attrs.peer ?? prettyField(event, PEER);
  const word = attrs.word ?? prettyField(event, GROUP);
  return { ...attrs, ...(peer !== undefined && { peer }), ...(word !== undefined && { word }) };
}
