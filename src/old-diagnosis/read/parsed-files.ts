import { setImmediate as nextTurn } from 'node:timers/promises';
import { sumBy } from '../../common/counting.ts';
import type { FileReport, LogEvent, LogFile } from '../../logs/event.ts';
import { type ReadRecordsOptions, readRecords } from '../../logs/indexing/read-records.ts';
import { withCorrections } from '../../logs/read-events.ts';

/** The memory limit for all held files. A record counts as the length of its text plus `RECORD_BYTES`. The table holds the same objects. */
const MAX_BYTES = 128 * 2 ** 20;
const RECORD_BYTES = 200;
/** Records usually take at most this multiple of the size of their file. */
const GROWTH = 4;
/** Other logs get a turn after this many records. */
const TURN_RECORDS = 2_048;

/** Holds the records of files without an index while there is room, so that an analysis parses each only once. */
export class ParsedFiles {
  readonly #held = new Map<string, { events: LogEvent[]; report: FileReport }>();
  #room = MAX_BYTES;

  has(file: LogFile): boolean {
    return this.#held.has(keyOf(file));
  }

  /** Whether some files are held, or probably will be once they are read. */
  fits(files: readonly LogFile[]): boolean {
    return sumBy(files, (file) => (this.has(file) ? 0 : file.bytes)) * GROWTH <= Math.max(0, this.#room);
  }

  /** Like `readRecords`. Records are held as written, so each reading may apply other corrections. */
  readonly read: typeof readRecords = async (file, index, onEvent, options = {}) => {
    if (index !== undefined || !this.fits([file])) return readRecords(file, index, onEvent, options);
    const {
      clockAheadMs,
      isDoubled: _doubled,
      repeatedLines: _repeated,
      exported: _exported,
      ...asWritten
    } = file;
    const correct = withCorrections(file, onEvent);
    const deliver = (event: LogEvent): boolean => correct(clockAheadMs ? { ...event } : event) !== false;
    const held = this.#held.get(keyOf(file));
    if (held === undefined) return this.#parse(asWritten, deliver, options);
    for (let at = 0; at < held.events.length; at += TURN_RECORDS) {
      const part = held.events.slice(at, at + TURN_RECORDS);
      if (!part.every(deliver)) break;
      options.onShare?.(part.length / held.events.length);
      await options.pace?.();
      await nextTurn();
      options.signal?.throwIfAborted();
    }
    return held.report;
  };

  async #parse(
    file: LogFile,
    deliver: (event: LogEvent) => boolean,
    options: ReadRecordsOptions,
  ): Promise<FileReport> {
    let events: LogEvent[] | undefined = [];
    const take = (event: LogEvent): undefined | false => {
      // The records of a batch share their line.
      const text = event.line === events?.at(-1)?.line ? event.message : event.raw;
      this.#room -= RECORD_BYTES + text.length + sumBy(event.rest ?? [], ({ length }) => length);
      const wantsMore = deliver(event);
      if (!wantsMore || this.#room < 0) events = undefined;
      events?.push(event);
      return wantsMore ? undefined : false;
    };
    const report = await readRecords(file, undefined, take, options);
    if (events && !report.isIncomplete) this.#held.set(keyOf(file), { events, report });
    return report;
  }
}

/** The cache key of a file: its name and the option that changes which records it yields. */
function keyOf({ name, newestFirst }: LogFile): string {
  return `${newestFirst}  ${name}`;
}
