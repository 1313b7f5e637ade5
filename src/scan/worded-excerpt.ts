import { type Excerpt, excerptOf } from '../facts/excerpt.ts';
import { type LogEvent, lineIn } from '../logs/event.ts';
import { timeOfLine } from '../logs/formats/crash.ts';
import { hasMessageOnNextLine } from '../logs/formats/records/open-record.ts';
import { prettyField, TRACING_PRETTY } from '../logs/formats/records/tracing-pretty.ts';
import type { SignalMatch } from '../signals/signal.ts';
import { STARTS } from '../signals/starts.ts';
import { cut, type SignalExcerpt } from './excerpt-log.ts';
import type { LineKind } from './line-kind.ts';
import { quotedOf } from './quoted-of.ts';
import type { StreamScan } from './stream-scan.ts';
import { strideOf } from './tally.ts';
import { wordsBefore } from './words-before.ts';

/** An excerpt of what a record states. `clockMs`: the latest time that its log bore; `previous`: the record before it. */
export function wordedExcerpt(
  match: SignalMatch,
  stream: StreamScan,
  event: LogEvent,
  kind: LineKind,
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
    line: inside === undefined ? event.line : lineIn(event, match.lineOffset),
    timeMs,
    text: cut(inside ?? own.raw),
    quoted: event.own && quotedOf(event, match.lineOffset),
    head:
      inside === undefined || (match.lineOffset === 1 && hasMessageOnNextLine(event))
        ? undefined
        : cut(own.raw),
    attrs: event.format === TRACING_PRETTY ? withFields(match, event) : match.attrs,
    wordsEnd: match.end,
    level: event.level,
    templateId: kind.template.id,
    placedMs: clockMs,
    weight: strideOf(kind.tally),
    episode: kind.tally.episode,
    program: event.program,
    pid: event.pid,
    previousPid: stream.previousPid,
    previous: timeMs === event.timeMs ? previous : excerptOf(stream.file, event),
    before: STARTS.includes(match.signal) ? wordsBefore(stream, event.timeMs) : undefined,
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
