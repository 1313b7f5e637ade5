/**
 * Streams a JSON file to the reader of a known metrics format (otlp.ts or prometheus-json.ts), and warns of broken
 * parts. read-metrics.ts chooses the format. JSON of no known format goes to shapes/documents.ts instead.
 */

import { counted } from '#common/plural';
import { JsonReader } from '#formats/json/reader';
import type { JsonDefect, JsonVisitor } from '#formats/json/visitor';
import { SIGNAL_OF_LIST } from '#formats/otlp/schema';
import type { MetricsFile } from './metrics-file.ts';
import { plainNumber } from './numbers.ts';

/** A line that starts a document. Reading resumes at such a line if the previous document broke off. */
const DOCUMENT_START = /^\{ ?"(?:resourceMetrics|resource_metrics|status)"/;
export const MAX_VALUE_MB = 64;
/** The defects that lose data. */
export const LOSSES: readonly JsonDefect[] = ['scalar', 'container', 'cut', 'truncated'];

/**
 * Reads one JSON format of metrics. A place is the name that `enter` gives to an object or array, such as
 * `resource`. Top-level documents are in the place ''.
 */
export interface JsonFormat extends Pick<JsonVisitor<string>, 'enter' | 'value' | 'leave'> {
  end(): void;
}

/** Streams one JSON document, or one per line, to the reader of its format. */
export async function readJson(input: MetricsFile, format: JsonFormat): Promise<void> {
  let broken = 0;
  const reader = new JsonReader<string>(
    {
      root: '',
      enter: format.enter.bind(format),
      skips: (_, key) => (SIGNAL_OF_LIST.get(key) ?? 'metrics') !== 'metrics',
      value: format.value.bind(format),
      leave: format.leave.bind(format),
      defect: (_, defect) => {
        if (LOSSES.includes(defect)) broken++;
      },
    },
    { maxValueBytes: MAX_VALUE_MB * 2 ** 20, documentStart: DOCUMENT_START },
  );
  const isComplete = await input.readChunks((chunk) => reader.push(chunk));
  reader.end();
  if (broken > 0 && isComplete)
    input.lack(
      `skipped ${counted(broken, 'part')} of the JSON: cut off, malformed or over ${MAX_VALUE_MB} MB`,
    );
  format.end();
}

/** A JSON number, or a number in a string; else NaN. */
export function numberOf(value: unknown): number {
  return typeof value === 'number' ? value : typeof value === 'string' ? plainNumber(value) : Number.NaN;
}
