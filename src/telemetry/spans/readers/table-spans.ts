/** Converts the rows of a table of spans to OTLP spans that have their own `resource`. */

import { isObject, type JsonObject, parseJson } from '#common/json';
import { counted } from '#common/plural';
import { MS_PER_UNIT } from '#common/units';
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
const DURATION = /^([\d.e+-]{1,40}) ?([nuµμm]?s)?$/;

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
    return row && this.#convert(row.cells, row.header);
  }

  #start(first: string): void {
    const header = findSpanHeader(first);
    if (header === undefined) return;
    this.#rows = new RowJoiner(header.separator, (row, line, cells = splitCells(row, header.separator)) => {
      if (row === first || isEmptyRow(row)) return true;
      const texts = cells.map(({ value }) => (EMPTY.test(value) ? '' : value));
      if (texts.length < header.names.length || texts.slice(header.names.length).some(Boolean))
        this.#misshapen++;
      else this.#onSpan(this.#convert(texts, header), line);
      return true;
    });
  }

  #convert(cells: readonly string[], { at, names, others, unit, separator }: SpanHeader): JsonObject {
    const cell = (column: SpanColumn): string => cells[at[column]] ?? '';
    const time = (column: SpanColumn): string => respellNumber(cell(column), separator);
    const [attributes, resource] = [listed(cell('attributes'), 'tags'), listed(cell('resource'), 'resource')];
    for (const i of others) if (cells[i]) attributes[names[i] ?? ''] = cells[i];
    if (cell('pod')) resource['k8s.pod.name'] = cell('pod');
    resource['service.name'] =
      cell('service') ||
      resource['service.name'] ||
      workloadOf(String(resource['k8s.pod.name'] ?? UNKNOWN_SERVICE));
    // OTLP's codes end at 2, which is an error in gRPC too.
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
        : startUs + Number(amount) * microsPer(ownUnit ?? this.#guessUnit(time('start')));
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
      resource: { attributes: resource },
    };
  }

  /** NaN if the text is no time. */
  #microsOf(text: string): number {
    const ms = epochTextToMs(text) ?? epochToMs(Number(text));
    return Math.round((ms ?? (this.#times.readAt(text, 0) ? this.#times.ms : Number.NaN)) * 1000);
  }

  /** The precision of the first start time. Jaeger and Zipkin count both in microseconds, ClickHouse in nanoseconds. */
  #guessUnit(start: string): string {
    if (this.#guessedUnit !== undefined) return this.#guessedUnit;
    const digits = /:\d\d[.,](\d{1,9})/.exec(start)?.[1]?.length ?? Math.log10(Number(start)) - 9.5;
    this.#guessedUnit = digits > 6 ? 'nanoseconds' : digits > 3 ? 'microseconds' : 'milliseconds';
    return this.#guessedUnit;
  }
}

function microsPer(unit: string): number {
  return 1_000 * (MS_PER_UNIT.get(unit) ?? Number.NaN);
}

/** The attributes in a cell of JSON or a ClickHouse map. Other text is one attribute of the given name. */
function listed(text: string, name: string): JsonObject {
  if (text === '') return {};
  const list = text.startsWith("{'") ? parsePrinted(text) : parseJson(text);
  const attributes: JsonObject = {};
  forEachAttribute(isObject(list) || Array.isArray(list) ? list : { [name]: text }, (key, value) => {
    attributes[key] = value;
  });
  return attributes;
}
