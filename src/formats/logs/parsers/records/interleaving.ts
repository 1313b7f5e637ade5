/**
 * Handles files in which the lines of several writers (containers or programs) are mixed, as in a Compose
 * log. A writer's last record waits while other writers' lines pass, so that a stack trace can still be
 * joined to it. The joiner (`joiner.ts`) is the code that groups lines into records.
 */

import { partitionPoint } from '#common/binary-search';
import type { LogEvent } from '../../event.ts';
import type { TraceJoiner } from '../traces/joiner.ts';
import { MAX_KEPT_LINES } from './open-record.ts';

/** A record waits for at most this many lines of other writers. */
export const MAX_WAIT_LINES = 40;
/**
 * Matches a line of a stack trace. Only such a line can be the first to continue a waiting record. The scan
 * in `telemetry/table` also searches a file's bytes with this pattern.
 */
export const TRACE_MARK = /(?:Exception|Error)(?::|\\n|$)|(?:\t|\\t| {2})at \S|Traceback \(|Caused by: /m;

/** An open record, with what the joiner knows of it. */
export interface WaitingRecord {
  event: LogEvent;
  traces: TraceJoiner;
  isBare: boolean;
  lastMs: number | undefined;
  /** The line at which another writer took over. */
  line: number;
}

export function writerOf({ node, program }: LogEvent): string {
  return `${node} ${program}`;
}

/** Whether any next line of its writer may continue a record. */
export function expectsMore({ format, raw, rest }: LogEvent): boolean {
  return rest !== undefined || format === 'crash' || TRACE_MARK.test(raw);
}

export class Interleaving {
  /** Whether envelopes have named more than one writer. */
  hasSeveralWriters = false;
  #firstWriter: string | undefined;
  /** By writer, the one that has waited longest first. */
  readonly #waiting = new Map<string, WaitingRecord>();
  /** Complete records that start after an open one, by line. */
  readonly #complete: LogEvent[] = [];

  get expectsMore(): boolean {
    return this.#waiting.values().some(({ event }) => expectsMore(event));
  }

  note(writer: string): void {
    this.#firstWriter ??= writer;
    this.hasSeveralWriters ||= writer !== this.#firstWriter;
  }

  wait(record: WaitingRecord): void {
    this.#waiting.set(writerOf(record.event), record);
  }

  /** The waiting record that a line may continue. Any other record of its writer is closed. */
  resume(next: LogEvent, raw: string, line: number): WaitingRecord | undefined {
    this.closeBefore(line - MAX_WAIT_LINES);
    const record = this.#waiting.get(writerOf(next));
    if (record === undefined) return undefined;
    this.#waiting.delete(writerOf(next));
    const { event, traces } = record;
    if (line - event.line <= MAX_KEPT_LINES && (expectsMore(event) || TRACE_MARK.test(raw))) return record;
    traces.close(event);
    return undefined;
  }

  /** Closes the records that have waited since a line, or longer. */
  closeBefore(line: number): void {
    for (const [writer, record] of this.#waiting) {
      if (record.line > line) return;
      this.#waiting.delete(writer);
      record.traces.close(record.event);
    }
  }

  hold(event: LogEvent): void {
    const all = this.#complete;
    const at = partitionPoint(all.length, (i) => (all[i]?.line ?? 0) <= event.line);
    all.splice(at, 0, event);
  }

  /** Removes the complete records that start before all waiting ones, and before a line. */
  release(line: number): LogEvent[] {
    const all = this.#complete;
    let first = line;
    for (const { event, traces } of this.#waiting.values()) first = Math.min(first, traces.firstLine(event));
    const count = partitionPoint(all.length, (i) => (all[i]?.line ?? 0) < first);
    return all.splice(0, count);
  }
}
