import { asNumber, asString, isObject } from '../../common/json.ts';
import { parseDurationMs } from '../../common/quantity.ts';
import { quoteLine } from '../../common/safety/quote-line.ts';
import type { Level, LogEvent, LogFile } from '../../logs/event.ts';
import { findTraceIds } from '../../logs/fields/trace-ids.ts';
import { streamName } from '../../logs/formats/envelopes/origin.ts';
import { hostInName } from '../../logs/formats/json/instance.ts';
import { eventsOfText } from '../../logs/read-events.ts';
import { TemplateMiner } from '../../logs/templates/template-miner.ts';
import { normalizeId } from '../span.ts';
import { intern } from '../span-store.ts';

/** Further records with trace ids are only counted. */
const MAX_RECORDS = 500_000;
const MAX_MESSAGE_CHARS = 120;

/** A log record that belongs to a trace. */
export interface TraceRecord {
  /** The trace id, normalized and as logged. */
  traceId: string;
  writtenId: string;
  spanId: string | undefined;
  parentId: string | undefined;
  service: string;
  host: string | undefined;
  /** Milliseconds since the Unix epoch. NaN if the record has no timestamp. */
  timeMs: number;
  /** The logged duration of the work that ended with this record. */
  durationMs: number | undefined;
  operation: string | undefined;
  error: boolean;
  message: string;
  /** The id of the message template. */
  template: number;
  file: string;
  line: number;
}

/** Collects the log records that have trace ids. */
export class LogRecords {
  readonly records: TraceRecord[] = [];
  /** Records dropped because of the limit. */
  dropped = 0;
  /** Records that have only a request or correlation id. */
  byRequest = 0;
  readonly #miner: TemplateMiner;
  readonly #names = new Map<string, string>();

  /** @param miner shared between loads that are compared, so that template ids match */
  constructor(miner = new TemplateMiner()) {
    this.#miner = miner;
  }

  /** Returns whether the record belongs to a trace. */
  add(event: LogEvent, file: LogFile): boolean {
    const ids = findTraceIds(event);
    if (ids === undefined) return false;
    if (this.records.length >= MAX_RECORDS) {
      this.dropped += 1;
      return true;
    }
    if (ids.isRequest) this.byRequest += 1;
    const { level, message } = unwrapped(event);
    const fields = event.fields ?? {};
    this.records.push({
      spanId: ids.spanId,
      parentId: ids.parentId,
      traceId: normalizeId(ids.traceId),
      writtenId: ids.traceId,
      service: this.#intern(resolveService(event, file)),
      host: hostInName(event) ?? streamName(event),
      timeMs: event.timeMs ?? Number.NaN,
      durationMs: readDuration(fields),
      operation: readOperation(fields),
      error: level === 'error' || level === 'fatal',
      message: quoteLine(message, MAX_MESSAGE_CHARS),
      template: this.#miner.add(message).id,
      file: this.#intern(file.name),
      line: event.line,
    });
    return true;
  }

  /** Resolves the template ids of the records to their final ids and texts. */
  templates(): { resolve: (template: number) => number; text: (id: number) => string } {
    const texts = new Map(this.#miner.templates().map(({ id, text }) => [id, text]));
    return { resolve: (template) => this.#miner.resolve(template), text: (id) => texts.get(id) ?? '' };
  }

  #intern(text: string): string {
    return intern(this.#names, text);
  }
}

/** Unwraps a message that is itself a JSON record, as container log shippers produce. */
function unwrapped(event: LogEvent): { level: Level | undefined; message: string } {
  const inner = event.message.startsWith('{"') ? eventsOfText(event.message).events[0] : undefined;
  if (inner === undefined || inner.message === event.message) return event;
  return { level: event.level ?? inner.level, message: inner.message };
}

/** Field names for the service, such as `service_name`, `dd.service` and `appName`. */
const SERVICE_KEY = /^[_.-]{0,2}(?:(?:service|app)(?:[_.-]?name)?|application|dd[_.-]?service)$/i;
/** Fields under which the service name may be nested. */
const NESTING_FIELDS = ['resource', 'Resource', 'attributes', 'Properties', 'dd'];

/** The service that a record names, or else its log stream, or else its file name. */
export function resolveService(event: LogEvent, file: Pick<LogFile, 'name' | 'source'>): string {
  const fields = event.fields ?? {};
  return (
    namedService(fields) ??
    namedService(event.envelope ?? {}) ??
    streamName(event) ??
    serviceFromFileName(file)
  );
}

function namedService(fields: Record<string, unknown>): string | undefined {
  const named = findServiceField(fields);
  if (named !== undefined) return named;
  for (const holder of NESTING_FIELDS) {
    const held = fields[holder];
    const inner = isObject(held)
      ? findServiceField(isObject(held.attributes) ? held.attributes : held)
      : undefined;
    if (inner !== undefined) return inner;
  }
  // Bunyan and pino call the program `name`.
  const isBunyan = 'pid' in fields && 'hostname' in fields;
  return isBunyan ? asString(fields.name) : undefined;
}

function findServiceField(fields: Record<string, unknown>): string | undefined {
  for (const key in fields) {
    if (!SERVICE_KEY.test(key)) continue;
    const value = fields[key];
    const name = isObject(value) ? asString(value.name) : asString(value);
    if (name !== undefined) return name;
  }
  return undefined;
}

function serviceFromFileName(file: Pick<LogFile, 'name' | 'source'>): string {
  const name = (file.source ?? file.name).split('/').at(-1) ?? file.name;
  return name.replace(/\.(?:log|jsonl?|txt|out|ndjson)(?:#[^#]{0,80})?$/i, '');
}

const DURATION_KEYS: readonly [string, number][] = [
  ['durationMs', 1],
  ['duration_ms', 1],
  ['elapsedMs', 1],
  ['elapsed_ms', 1],
  ['latencyMs', 1],
  ['latency_ms', 1],
  ['took_ms', 1],
  ['responseTime', 1],
  ['duration_us', 1e-3],
  ['duration_ns', 1e-6],
];

function readDuration(fields: Record<string, unknown>): number | undefined {
  for (const [key, factor] of DURATION_KEYS) {
    const value = asNumber(fields[key]);
    if (value !== undefined && value >= 0) return value * factor;
  }
  const text = fields.duration ?? fields.elapsed ?? fields.latency;
  return typeof text === 'string' ? parseDurationMs(text) : undefined;
}

function readOperation(fields: Record<string, unknown>): string | undefined {
  const path = asString(fields.path ?? fields.route ?? fields.url ?? fields.uri);
  const method = asString(fields.method);
  if (path !== undefined) return method === undefined ? path : `${method} ${path}`;
  return asString(
    fields.operation ?? fields.span_name ?? fields.spanName ?? fields['span.name'] ?? fields.rpc,
  );
}
