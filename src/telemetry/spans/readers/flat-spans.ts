/**
 * Recognizes JSON objects that are spans with members named like the columns of a table, such as `trace_id` and
 * `end_time`. They are read as rows by table-spans.ts.
 */

import { type JsonObject, membersOf } from '#common/json';
import { flattenFields } from '#formats/logs/fields/attributes';
import { type SpanHeader, spanHeaderOf } from '#formats/logs/parsers/tables/span-columns';
import { isJaegerSpan } from './jaeger.ts';
import { isZipkinSpan } from './zipkin.ts';

const TRACE_KEYS = ['trace_id', 'traceId', 'TraceId', 'traceID', 'TraceID'];
/** OTLP's own `endTimeUnixNano` is left to its reader. */
const END = /^(?:end|finish)(?!.{0,6}unix_?nano)/i;
/** Names that the log record of a request, which has ids and a duration too, does not use. */
const SPAN_ONLY =
  /^(?:(?:[sS]pan|[oO]peration)_?(?:[nN]ame|[kK]ind)|duration_?[nN]ano|ParentSpanId|start(?:_?[tT]ime)?)$/;
const LOG_TEXT = /^(?:message|msg|event|@m|@mt)$/i;
const ATTRIBUTES = /^(?:(?:span|resource)?_?attributes|tags)$/i;

/**
 * An object as the row of a table, if it or its `attributes` have both ids, a start and an end. A duration will do for
 * the end if a name shows that it is a span, as in ClickHouse's rows.
 */
export function flatSpanOf(value: JsonObject): { cells: string[]; header: SpanHeader } | undefined {
  const span = [value, membersOf(value.attributes)].find((each) => TRACE_KEYS.some((key) => key in each));
  if (span === undefined || isJaegerSpan(span)) return undefined;
  const keys = Object.keys(span);
  const isNamedAsSpan =
    !isZipkinSpan(span) && keys.some((key) => SPAN_ONLY.test(key)) && !keys.some((key) => LOG_TEXT.test(key));
  if (!isNamedAsSpan && !keys.some((key) => END.test(key))) return undefined;
  const fields = flattenFields(span, ({ name }) => !ATTRIBUTES.test(name));
  const header = headerOf(fields.map(({ name }) => name));
  if (header === undefined || (header.at.end < 0 && !isNamedAsSpan)) return undefined;
  const cells = fields.map(({ value: cell }) =>
    typeof cell === 'object' ? JSON.stringify(cell) : String(cell),
  );
  return { cells, header };
}

let last: { names: string; header: SpanHeader | undefined } | undefined;

/** The rows of a file mostly have the same names, which are examined only when they change. */
function headerOf(names: readonly string[]): SpanHeader | undefined {
  const joined = names.join('\n');
  if (last?.names !== joined) last = { names: joined, header: spanHeaderOf(names, '') };
  return last.header;
}
