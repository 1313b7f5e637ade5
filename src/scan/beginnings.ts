import type { LogEvent } from '../logs/event.ts';
import type { StreamScan } from './stream-scan.ts';

/** Kinds that a log begins with; when they come again, its process has probably started again. */
const FIRST_RECORDS = 3;
/** Who writes a single line, at its start, writes it again after so long at the least. */
const PAUSE_MS = 5_000;
const LONGEST_BANNER = 50;
const MOST_PIDS = 64;
/** A first line that comes again more often is everyday talk; the diagnosis gives up on it well before. */
const MAX_RETURNS = 64;

/** What a scan must remember of how each stream's log began. */
export class Beginnings {
  readonly #banners = new WeakMap<StreamScan, number>();
  readonly #pids = new WeakMap<StreamScan, Set<number>>();

  /**
   * Notes the kind of a record that is among the first of its log; false for others, and for the only one where it comes again after a pause. What stands before the first time
   * is not counted: when it comes again, it is a part of the record before it.
   */
  takeFirst(stream: StreamScan, { timeMs }: LogEvent, kind: number): boolean {
    const { records } = stream;
    if (records > LONGEST_BANNER + FIRST_RECORDS) return false;
    let banner = this.#banners.get(stream);
    if (banner === undefined && timeMs !== undefined) {
      banner = records - 1 <= LONGEST_BANNER ? records - 1 : 0;
      this.#banners.set(stream, banner);
      if (banner > 0) stream.firstTemplates.length = stream.returnsOfFirst.length = 0;
    }
    if (records - (banner ?? 0) > FIRST_RECORDS) return false;
    const pauseMs = (timeMs ?? 0) - (stream.previousMs ?? timeMs ?? 0);
    const [only, ...more] = stream.firstTemplates;
    if (pauseMs >= PAUSE_MS && kind === only && more.length === 0) return false;
    stream.firstTemplates.push(kind);
    stream.returnsOfFirst.push(0);
    return true;
  }

  /** Counts a kind that the log began with and that comes again; which of the first it is, undefined for others. */
  takeReturn({ firstTemplates, returnsOfFirst }: StreamScan, kind: number): number | undefined {
    const first = firstTemplates.indexOf(kind);
    if (first < 0) return undefined;
    const returns = (returnsOfFirst[first] ?? 0) + 1;
    if (returns > MAX_RETURNS) return undefined;
    returnsOfFirst[first] = returns;
    return first;
  }

  /** Whether a process has written before: parts of one server take turns. Notes the first ones of each stream. */
  hasWritten(stream: StreamScan, pid: number): boolean {
    const pids = this.#pids.get(stream) ?? new Set();
    if (pids.has(pid)) return true;
    if (pids.size < MOST_PIDS) this.#pids.set(stream, pids.add(pid));
    return false;
  }
}
