/** Spans whose members are named like the columns of a table of spans. */

import { type JsonObject, membersOf } from '#common/json';
import { flattenFields } from '#formats/logs/fields/attributes';
import { type SpanHeader, spanHeaderOf } from '#formats/logs/parsers/tables/span-columns';

/**
 * An object as the row of a table, if it or its `attributes` have both ids, a start and an end. A duration is not enough,
 * since the log records of requests have one too.
 */
export function flatSpanOf(value: JsonObject): { cells: string[]; header: SpanHeader } | undefined {
  const span = [value, membersOf(value.attributes)].find((each) => 'trace_id' in each || 'traceId' in each);
  // OTLP's own `endTimeUnixNano` is left to its reader.
  if (span === undefined || !Object.keys(span).some((key) => END.test(key))) return undefined;
  const fields = flattenFields(span);
  const header = spanHeaderOf(
    fields.map(({ name }) => name),
    '',
  );
  if (header === undefined || header.at.end < 0) return undefined;
  const cells = fields.map(({ value: cell }) =>
    typeof cell === 'object' ? (cell ? JSON.stringify(cell) : '') : String(cell),
  );
  return { cells, header };
}

const END = /^(?:end|finish)(?!.{0,6}unix_?nano)/i;
