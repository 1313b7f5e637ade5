/**
 * Finds the lines in which the OpenTelemetry Collector printed spans and metrics, so that they are not analyzed as log
 * records. A batch is the lines that the Collector prints for one export.
 */

import { findTimestamp } from '#formats/logs/parsers/text/timestamps';
import { BATCH_END, FIELD, HEADING, messageOf } from '../../spans/readers/collector-spans.ts';
import { unwrap } from './dump-splitter.ts';

/** A batch was cut off if this many lines in a row show nothing of it. A stack trace in a value has fewer. */
const MAX_UNSURE_LINES = 1_000;

export class CollectorBatches {
  readonly lines = new Set<number>();
  /** Whether some of the lines are metrics, which nothing reads in this form. */
  hasMetrics = false;
  /** By writer, the latest lines of its open batch, which belong to it only if the batch goes on below them. */
  readonly #unsure = new Map<string | undefined, number[]>();

  push(written: string, line: number): void {
    if (this.#unsure.size === 0 && !written.includes(' #')) return;
    const { text: padded, label } = unwrap(written);
    const text = padded.trim();
    // A Collector that logs JSON has a whole batch in one line.
    const isJson = text.startsWith('{"');
    const heading = HEADING.exec(isJson ? (messageOf(text)?.split('\n', 1)[0] ?? '') : text)?.[1];
    const unsure = this.#unsure.get(label);
    if (heading === 'ResourceSpans' || heading === 'ResourceMetrics') {
      this.hasMetrics ||= heading === 'ResourceMetrics';
      // Only the first resource of a batch has the number 0.
      if (!text.endsWith(' #0')) this.#accept(unsure);
      this.lines.add(line);
      if (!isJson) this.#unsure.set(label, []);
    } else if (unsure === undefined) return;
    else if (BATCH_END.test(padded) || heading?.startsWith('Resource') || unsure.length > MAX_UNSURE_LINES) {
      if (isJson) this.#accept([...unsure, line]);
      this.#unsure.delete(label);
    } else if (!isJson && !startsWithTime(text)) {
      unsure.push(line);
      if (heading !== undefined || text.startsWith('-> ') || FIELD.exec(text)?.index === 0)
        this.#accept(unsure.splice(0));
    }
  }

  #accept(lines: readonly number[] = []): void {
    for (const line of lines) this.lines.add(line);
  }
}

/** Such a line is a record of another program, with or without a bracket before its time. */
function startsWithTime(text: string): boolean {
  return (findTimestamp(text)?.start ?? Infinity) <= 1;
}
