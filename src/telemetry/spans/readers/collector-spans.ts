/**
 * Spans as the OpenTelemetry Collector prints them with `verbosity: detailed`, in its `debug` exporter and in the
 * `logging` exporter before it. Lower verbosities print no times and no parents.
 */

import { asString, type JsonObject, membersOf, parseJson } from '#common/json';
import { isoToNanos } from './console-spans.ts';
import { splitPrefix } from './printed-objects.ts';

/** Only the `Trace ID` label of a span is padded with spaces. The labels of links and log records are not. */
const SPAN_ID_LINE = /Trace ID {1,8}: [\da-f]{32}/;

/** Whether a line holds the trace id of such a span. */
export function hasCollectorSpan(line: string): boolean {
  return SPAN_ID_LINE.test(line);
}

// These are not anchored, since a line may have any prefix.
export const HEADING =
  /(?:^|\s)(Resource[A-Z][a-z]{1,8}|(?:Scope|InstrumentationLibrary)Spans|Span(?:Event|Link)?) #\d{1,9}$/;
export const FIELD =
  /(?:^|\s)((?:Trace |Parent )?ID|Name|Kind|(?:Start|End) time|Timestamp|Status (?:code|message)) {0,13}: ?/;
const ATTRIBUTE = /(?:^|\s)-> (\S.{0,255}?): (Str(?:ing)?|Int|Double|Bool|Map|Slice|Array|Bytes|Empty)\(/i;
/** What follows the spans of a batch: the fields of its log record, or the next record. */
export const BATCH_END =
  /^\s{1,16}\{"(?:kind|resource|otelcol\.[a-z.]{1,20})": |\t(?:debug|info|warn|error)\t/i;
const GO_TIME = /^(\d{4}-\d\d-\d\d) ([\d:.]{8,18}) ([+-]\d\d)(\d\d)/;

/** The lines of a value, such as a stack trace, beyond which it is cut. */
const MAX_VALUE_LINES = 200;

/** A resource, a span, an event or a link, as it is printed. */
interface Block {
  readonly fields: Map<string, string>;
  readonly attributes: JsonObject;
}

interface OpenSpan extends Block {
  readonly line: number;
  readonly events: Block[];
  readonly links: Block[];
}

type OnSpan = (value: JsonObject, line: number) => void;

/** Converts the printed spans among the lines of a file to OTLP spans that have their own `resource`. */
export class CollectorSpans {
  readonly #batches = new Map<string, Batch>();
  readonly #onSpan: OnSpan;

  constructor(onSpan: OnSpan) {
    this.#onSpan = onSpan;
  }

  /** @param writer the container that an enclosing line names */
  push(written: string, line: number, writer = ''): void {
    if (this.#batches.size === 0 && !written.includes(' #')) return;
    const { container, text } = splitPrefix(written);
    const name = container || writer;
    const inner = text.startsWith('{"') ? messageOf(text) : undefined;
    if (inner !== undefined) {
      for (const part of inner.trimEnd().split('\n')) this.push(part, line, name);
      return;
    }
    if (HEADING.test(text)) this.#batches.getOrInsertComputed(name, () => new Batch(this.#onSpan));
    this.#batches.get(name)?.push(text, line);
  }

  end(): void {
    for (const batch of this.#batches.values()) batch.endSpan();
  }
}

/** The text in a line of Docker's log file, or of a Collector that logs JSON. */
export function messageOf(text: string): string | undefined {
  const { log, msg, message } = membersOf(parseJson(text));
  return asString(log ?? msg ?? message);
}

const createBlock = (): Block => ({ fields: new Map(), attributes: {} });

/** Reads the lines of one Collector. */
class Batch {
  readonly #onSpan: OnSpan;
  #resource: JsonObject = {};
  #span: OpenSpan | undefined;
  /** What the next lines describe. */
  #block: Block | undefined;
  /** The last attribute, whose text may go on in the next lines. */
  #value: { key: string; text: string; lines: number } | undefined;

  constructor(onSpan: OnSpan) {
    this.#onSpan = onSpan;
  }

  push(text: string, line: number): void {
    const block = this.#block;
    const attribute = block && ATTRIBUTE.exec(text);
    const field = block && !attribute && this.#value === undefined && FIELD.exec(text);
    const heading = field ? undefined : HEADING.exec(text)?.[1];
    if (attribute) {
      const [head, key = '', type = ''] = attribute;
      const value = text.slice(attribute.index + head.length);
      block.attributes[key] = typed(type, value.replace(/\)$/, ''));
      this.#value = { key, text: value, lines: 1 };
    } else if (field) block.fields.getOrInsert(field[1] ?? '', text.slice(field.index + field[0].length));
    else if (heading !== undefined) this.#begin(heading, line);
    else if (BATCH_END.test(text)) this.endSpan();
    else this.#continueValue(text);
  }

  endSpan(): void {
    if (this.#span !== undefined) this.#onSpan(toOtlp(this.#span, this.#resource), this.#span.line);
    this.#span = this.#block = this.#value = undefined;
  }

  #begin(heading: string, line: number): void {
    const block = createBlock();
    if (heading === 'SpanEvent') this.#span?.events.push(block);
    else if (heading === 'SpanLink') this.#span?.links.push(block);
    else this.endSpan();
    if (heading === 'Span') this.#span = { ...block, line, events: [], links: [] };
    if (heading === 'ResourceSpans') this.#resource = { attributes: block.attributes };
    this.#block = this.#span !== undefined || heading === 'ResourceSpans' ? block : undefined;
    this.#value = undefined;
  }

  /** Values are printed without escapes, so one ends at the last closing parenthesis before the next entry. */
  #continueValue(text: string): void {
    const value = this.#value;
    if (value === undefined || this.#block === undefined || ++value.lines > MAX_VALUE_LINES) return;
    value.text += `\n${text}`;
    if (text.endsWith(')')) this.#block.attributes[value.key] = value.text.slice(0, -1);
  }
}

function typed(type: string, text: string): unknown {
  if (/^bool$/i.test(type)) return text === 'true';
  const number = /^(?:int|double)$/i.test(type) ? Number(text) : Number.NaN;
  return Math.abs(number) <= Number.MAX_SAFE_INTEGER ? number : text;
}

function toOtlp({ fields, attributes, events, links }: OpenSpan, resource: JsonObject): JsonObject {
  return {
    traceId: fields.get('Trace ID'),
    spanId: fields.get('ID'),
    parentSpanId: fields.get('Parent ID'),
    name: fields.get('Name'),
    kind: fields.get('Kind'),
    startTimeUnixNano: nanosOf(fields.get('Start time')),
    endTimeUnixNano: nanosOf(fields.get('End time')),
    status: { code: fields.get('Status code'), message: fields.get('Status message') },
    attributes,
    events: events.map((event) => ({
      name: event.fields.get('Name'),
      timeUnixNano: nanosOf(event.fields.get('Timestamp')),
      attributes: event.attributes,
    })),
    links: links.map((link) => ({ traceId: link.fields.get('Trace ID'), spanId: link.fields.get('ID') })),
    resource,
  };
}

/** Reads a time as Go prints it: `2026-11-03 08:00:00.5 +0000 UTC`. */
function nanosOf(text = ''): string | undefined {
  const [, date, time, hours, minutes] = GO_TIME.exec(text) ?? [];
  return date === undefined ? undefined : isoToNanos(`${date}T${time}${hours}:${minutes}`);
}
