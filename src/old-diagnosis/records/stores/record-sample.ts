import type { LogEvent } from '../../../logs/event.ts';
import { errorTexts } from '../../../logs/fields/attributes.ts';
import { LazyEvent, parseAt, type RecordSource } from '../../../logs/lazy-event.ts';
import { parseStackTrace, type StackTrace } from '../../../logs/stack-trace.ts';
import { isPlausibleTime } from '../../../logs/times/calendar.ts';
import { type Excerpt, makeExcerpt } from '../../read/excerpt.ts';
import { continuationLines } from '../../read/stack-traces.ts';
import { type StoredRecord, UNTIMED } from '../../summary/summary.ts';
import { quotedLine } from './excerpt-log.ts';

/** A record, reduced to what answers show. */
export interface RecordSample
  extends Pick<LogEvent, 'line' | 'timeMs' | 'level' | 'node' | 'resource' | 'component' | 'fields'> {
  file: string;
  message: string;
  trace: StackTrace | undefined;
  /** Its continuation lines, unless they are a stack trace. */
  continuation: readonly string[];
  /** The physical line that names its error, or else its first line. Findings quote it verbatim. */
  quote: Excerpt;
}

const MAX_MESSAGE_CHARS = 2_000;

/** Turns records into plain data and back. Few are ever quoted, so an indexed one is parsed only on demand. */
export class RecordStore {
  readonly #sources = new Map<string, RecordSource>();
  #source: RecordSource | undefined;
  readonly #samples = new Map<LogEvent | string, RecordSample>();
  readonly #record: StoredRecord = {
    file: '',
    line: 0,
    ordinal: 0,
    atMs: UNTIMED,
    hasTime: false,
    event: undefined,
    start: 0,
    end: 0,
  };

  /** Describes a record in a reused object, valid until the next call. `clockMs` is the log's latest timestamp. */
  store(file: string, event: LogEvent, ordinal: number, clockMs: number | undefined): StoredRecord {
    const record = this.#record;
    const isIndexed = event instanceof LazyEvent;
    if (isIndexed && event.source !== this.#source) {
      this.#source = event.source;
      this.#sources.set(file, event.source);
    }
    record.file = file;
    record.line = event.line;
    record.ordinal = ordinal;
    record.atMs = clockMs !== undefined && isPlausibleTime(clockMs) ? clockMs : UNTIMED;
    record.hasTime = event.timeMs === record.atMs;
    record.event = isIndexed ? undefined : event;
    record.start = isIndexed ? event.start : 0;
    record.end = isIndexed ? event.end : 0;
    return record;
  }

  parse({ file, line, atMs, hasTime, event, start, end }: StoredRecord): LogEvent {
    if (event !== undefined) return event;
    const source = this.#sources.get(file);
    if (source === undefined) throw new Error(`${file}:${line} is a record of another scan`);
    return parseAt({ source, start, end, line, timeMs: hasTime ? atMs : undefined });
  }

  /** The sample of a stored record. It is cached, so the same record gives the same object. */
  sample(record: StoredRecord): RecordSample {
    const key = record.event ?? `${record.start} ${record.file}`;
    const sample = this.#samples.get(key) ?? sampleOf(record.file, this.parse(record));
    this.#samples.set(key, sample);
    return sample;
  }
}

export function sampleOf(file: string, event: LogEvent): RecordSample {
  const { line, timeMs, level, node, resource, component } = event;
  const trace = parseStackTrace(event);
  const quoted = quotedLine(
    event,
    trace?.causeOffset ?? 0,
    trace?.cause ?? errorTexts(event).findLast((text) => text.includes(' ')),
  );
  return {
    file,
    line,
    timeMs,
    level,
    node,
    resource,
    component,
    message: event.message.slice(0, MAX_MESSAGE_CHARS),
    fields: event.fields,
    trace,
    continuation: trace === undefined ? continuationLines(event) : [],
    quote: makeExcerpt(file, quoted.line, timeMs, quoted.text),
  };
}
