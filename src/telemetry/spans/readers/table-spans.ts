/**
 * Converts the rows of a table of spans, such as a CSV export, to spans in OTLP, the OpenTelemetry format. Each span
 * gets its own `resource`, which names its service.
 */

import { isObject, type JsonObject, parseJson } from '#common/json';
import { counted } from '#common/plural';
import { MS_PER_UNIT } from '#common/units';
import { flattenFields } from '#formats/logs/fields/attributes';
import { findSpanHeader, type SpanColumn, type SpanHeader } from '#formats/logs/parsers/tables/span-columns';
import { epochTextToMs, epochToMs } from '#formats/logs/times/epoch';
import { TimestampParser } from '#formats/logs/times/timestamp-parser';
import { splitCells } from '#formats/tables/cells';
import { respellNumber } from '#formats/tables/numbers';
import { isEmptyRow, RowJoiner } from '#formats/tables/rows';
import { workloadOf } from '../../system/names.ts';
import { UNKNOWN_SERVICE } from '../span.ts';
import { microsToNanos } from './console-spans.ts';
import { flatSpanOf } from './flat-spans.ts';
import { parsePrinted } from './printed-objects.ts';
import { forEachAttribute } from './span-fields.ts';

const EMPTY = /^(?:null|nan|\\N|\[\]|\{\})$/i;
const NO_PARENT = /^(?:root|none|nil|-1?)$/i;
const FAILED = /^(?:(?:status_code_|statuscode\.)?error|fail(?:ed|ure)?|2(?:\.0)?)$/i;
const DURATION = /^([\d.eE+-]{1,40}) ?([nuµμm]?s)?$/;
/** Spreadsheets that have a decimal comma write `1,2005E+03`. */
const COMMA_EXPONENT = /^(\d),(\d{1,20}e[+-]?\d{1,3})$/i;
/** The Collector's table in ClickHouse, whose `Duration` is in nanoseconds. */
const CLICKHOUSE_COLUMNS = ['Timestamp', 'TraceId', 'SpanName', 'Duration'];
/** ClickHouse has a list in each of these columns, with an element for each event of the span. */
const EVENT_COLUMNS = ['Events.Name', 'Events.Timestamp', 'Events.Attributes'];

export class TableSpans {
  #rows: RowJoiner | undefined;
  readonly #onSpan: (value: JsonObject, line: number) => void;
  readonly #times: TimestampParser;
  /** The unit of durations that state none, once one was needed. */
  #guessedUnit: string | undefined;
  #untimed = 0;
  #misshapen = 0;

  constructor(onSpan: (value: JsonObject, line: number) => void, timezone: string, writtenMs: number) {
    this.#onSpan = onSpan;
    this.#times = new TimestampParser({ timezone, latestMs: writtenMs });
  }

  push(text: string, line: number): void {
    if (this.#rows !== undefined) this.#rows.push(text, line);
    else this.#start(text);
  }

  /** Ends the table. Returns the warnings, and whether rows were lost. */
  end(): { problems: string[]; isDamaged: boolean } {
    this.#rows?.end();
    const problems = [
      this.#misshapen > 0 &&
        `${counted(this.#misshapen, 'row does', 'rows do')} not fit the header (skipped)`,
      this.#untimed > 0 &&
        `${counted(this.#untimed, 'span has', 'spans have')} no date or epoch number as a start`,
      this.#guessedUnit !== undefined &&
        `the durations have no unit and were read as ${this.#guessedUnit}, going by the start times. For another unit, name the column like duration_ms`,
    ];
    return { problems: problems.filter((problem) => problem !== false), isDamaged: this.#misshapen > 0 };
  }

  /** Converts an object whose members are named like columns. Undefined for any other. */
  convertObject(value: JsonObject): JsonObject | undefined {
    const row = flatSpanOf(value);
    return row && this.#convert(row.cells.map(withoutNull), row.header);
  }

  #start(first: string): void {
    const header = findSpanHeader(first);
    if (header === undefined) return;
    this.#rows = new RowJoiner(header.separator, (row, line, cells = splitCells(row, header.separator)) => {
      if (row === first || isEmptyRow(row)) return true;
      const texts = cells.map(({ value }) => withoutNull(value));
      if (texts.length < header.names.length || texts.slice(header.names.length).some(Boolean))
        this.#misshapen++;
      else this.#onSpan(this.#convert(texts, header), line);
      return true;
    });
  }

  #convert(cells: readonly string[], { at, names, others, unit, separator }: SpanHeader): JsonObject {
    const cell = (column: SpanColumn): string => cells[at[column]] ?? '';
    const time = (column: SpanColumn): string =>
      respellNumber(cell(column), separator).replace(COMMA_EXPONENT, '$1.$2');
    const [attributes, resource] = [listed(cell('attributes'), 'tags'), listed(cell('resource'), 'resource')];
    for (const i of others)
      if (cells[i] && !EVENT_COLUMNS.includes(names[i] ?? '')) attributes[names[i] ?? ''] = cells[i];
    if (cell('pod')) resource['k8s.pod.name'] = cell('pod');
    resource['service.name'] =
      cell('service') ||
      resource['service.name'] ||
      workloadOf(String(resource['k8s.pod.name'] ?? UNKNOWN_SERVICE));
    // OTLP's codes end at 2, which is an error in gRPC too. A higher code is gRPC's if below 100, and otherwise HTTP's.
    const code = Number(cell('status'));
    if (code > 2) attributes[code < 100 ? 'rpc.grpc.status_code' : 'http.response.status_code'] ??= code;
    const isFlag = /^(?:true|1|yes)$/i.test(cell('error'));
    const isError = !/^(?:|false|0|no|none)$/i.test(cell('error'));
    const startUs = this.#microsOf(time('start'));
    if (Number.isNaN(startUs)) this.#untimed++;
    const [, amount, ownUnit = unit] = DURATION.exec(time('duration')) ?? [];
    // An end may be rounded like the start, so a duration with a unit comes first.
    const endUs =
      amount === undefined || (ownUnit === undefined && at.end >= 0)
        ? this.#microsOf(time('end'))
        : startUs + Number(amount) * microsPer(ownUnit ?? this.#guessUnit(time('start'), names));
    return {
      traceId: cell('trace'),
      spanId: cell('span'),
      parentSpanId: NO_PARENT.test(cell('parent')) ? undefined : cell('parent'),
      name: cell('operation'),
      kind: cell('kind').replace('SpanKind.', ''),
      startTimeUnixNano: microsToNanos(startUs),
      endTimeUnixNano: microsToNanos(endUs),
      status: {
        code: isError || FAILED.test(cell('status')) ? 2 : 0,
        message: cell('message') || (isError && !isFlag ? cell('error') : undefined),
      },
      attributes,
      events: this.#eventsOf(EVENT_COLUMNS.map((name) => cells[names.indexOf(name)] ?? '')),
      resource: { attributes: resource },
    };
  }

  #eventsOf(cells: readonly string[]): JsonObject[] {
    const [names = [], times = [], attributes = []] = cells.map((cell): unknown[] => {
      const list = cell === '' ? undefined : parsePrinted(cell);
      return Array.isArray(list) ? list : [];
    });
    return names.map((name, i) => ({
      name,
      timeUnixNano: microsToNanos(this.#microsOf(String(times[i]))),
      attributes: attributes[i],
    }));
  }

  /** NaN if the text is no time. */
  #microsOf(text: string): number {
    const ms = epochTextToMs(text) ?? epochToMs(Number(text));
    return Math.round((ms ?? (this.#times.readAt(text, 0) ? this.#times.ms : Number.NaN)) * 1000);
  }

  /** Takes durations to have the precision of the first start time, since Jaeger and Zipkin count both in one unit. */
  #guessUnit(start: string, names: readonly string[]): string {
    if (this.#guessedUnit !== undefined) return this.#guessedUnit;
    // The digits after the second. Seconds since the epoch have a logarithm of about 9.2, so milliseconds give 2.7,
    // microseconds 5.7 and nanoseconds 8.7.
    const digits = /:\d\d[.,](\d{1,9})/.exec(start)?.[1]?.length ?? Math.log10(Number(start)) - 9.5;
    if (digits > 6 && CLICKHOUSE_COLUMNS.every((name) => names.includes(name))) return 'nanoseconds';
    this.#guessedUnit = digits > 6 ? 'nanoseconds' : digits > 3 ? 'microseconds' : 'milliseconds';
    return this.#guessedUnit;
  }
}

function withoutNull(cell: string): string {
  return EMPTY.test(cell) ? '' : cell;
}

function microsPer(unit: string): number {
  return 1_000 * (MS_PER_UNIT.get(unit) ?? Number.NaN);
}

/** The attributes in a cell of JSON or a ClickHouse map. Other text is one attribute of the given name. */
function listed(text: string, name: string): JsonObject {
  if (text === '') return {};
  const list = text.startsWith("{'") ? parsePrinted(text) : parseJson(text);
  // A column of ClickHouse's type JSON nests a name like `service.name`.
  if (isObject(list))
    return Object.fromEntries(flattenFields(list).map((field) => [field.name, field.value]));
  const attributes: JsonObject = {};
  forEachAttribute(Array.isArray(list) ? list : { [name]: text }, (key, value) => {
    attributes[key] = value;
  });
  return attributes;
}
