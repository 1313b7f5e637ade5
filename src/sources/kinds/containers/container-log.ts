/**
 * Reads the log of a Kubernetes or Docker container within a time window, and can resume where an earlier call stopped.
 * Each line starts with a stamp, the time that the container runtime gave it. Parts of the log that cannot be read, for
 * example after a rotation, are reported as gaps.
 */

import { z } from 'zod';
import { sumBy } from '#common/counting';
import type { Missing } from '#formats/captures/entry';
import type { SourceQuery } from '../../source.ts';
import { asRefusal } from './program.ts';

const BATCH_CHARS = 2 ** 20;
export const MAX_LINE_CHARS = 4 * 2 ** 20;
/** stdout and stderr are stamped separately, so the lines of a log are slightly out of order. */
const DISORDER_MS = 5000;
/** A program that logs at all usually does so this soon after it starts. */
const FIRST_LINE_MS = 30_000;
/** A log of this size belongs to a busy program, and takes long enough to send that the transfer may break off. */
export const LARGE_LOG_CHARS = 64 * 2 ** 10;
/** The lengths of `2026-11-02T10:00:00` and `2026-11-02T10:00:00.123456789Z`. Such stamps sort as text. */
const SECOND_LENGTH = 19;
export const STAMP_LENGTH = 30;
export const UTC_STAMP = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{9}Z /;
const ANY_STAMP = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d)(?: |$)/;

/** How far a log was read. Logs have no offsets, so reading resumes at a second and skips the lines already taken. */
export const positionSchema = z.object({
  lines: z.number(),
  /** The latest stamp so far. */
  newest: z.string(),
  /** The number of lines in each recent second. Absent once the clock stepped back: reading then starts over. */
  recent: z.array(z.tuple([z.string(), z.number()])).optional(),
});
export type LogPosition = z.infer<typeof positionSchema>;

export const START: LogPosition = { lines: 0, newest: '', recent: [] };

/** A container's log, and where it goes. */
interface LogOrigin {
  /** Identifies the log in every call. */
  key: string;
  /** `log of shop/web-0 container app` */
  name: string;
  file: readonly string[];
  /** When the container may have begun to log, in order. Empty if the log is never rotated. */
  startsMs: readonly number[];
  /** A log that begins after this time is that of a later run. */
  endMs?: number;
  /** The text from an RFC 3339 time on. Without one, at least `LARGE_LOG_CHARS` from its start. */
  open(since?: string): AsyncIterable<string>;
}

/** The next lines, each with a UTC stamp, and the gaps found so far. */
export interface LineBatch {
  lines: string[];
  missing: Missing[];
  warnings: string[];
}

/** The position after some more lines. */
export function advance(from: LogPosition, lines: readonly string[]): LogPosition {
  let { newest } = from;
  let counts = from.recent && new Map(from.recent);
  let resume = resumeSecond(newest);
  for (const line of lines) {
    const stamp = line.slice(0, STAMP_LENGTH);
    const second = line.slice(0, SECOND_LENGTH);
    if (stamp > newest) {
      if (!newest.startsWith(second)) resume = resumeSecond(stamp);
      newest = stamp;
    } else if (second < resume) counts = undefined;
    counts?.set(second, (counts.get(second) ?? 0) + 1);
  }
  const recent = counts && [...counts].filter(([second]) => second >= resume);
  return { lines: from.lines + lines.length, newest, ...(recent && { recent }) };
}

/** Reads one log. A log that the server refuses is reported as missing. */
export class ContainerLog {
  /** The time of the first line that came, in the window or not. */
  firstMs: number | undefined;
  /** False for a log that an earlier call finished. */
  wasRead = false;
  readonly origin: LogOrigin;
  readonly #window: SourceQuery;
  #position = START;
  #batch: LineBatch = { lines: [], missing: [], warnings: [] };
  /** The text after the last line feed of the last request. */
  #tail = '';
  #hasGap = false;

  constructor(origin: LogOrigin, window: SourceQuery) {
    this.origin = origin;
    this.#window = window;
  }

  /** Yields at least one batch. @throws UserError if the program fails for another reason than a refusal */
  async *read(from: LogPosition): AsyncGenerator<LineBatch> {
    this.#position = from;
    this.wasRead = true;
    try {
      let isDone = false;
      while (!isDone && !this.#hasGap) isDone = yield* this.#request();
    } catch (error) {
      this.#addGap(asRefusal(error).reason);
    }
    yield this.#takeBatch();
  }

  /**
   * Returns whether the log is known to be complete. If the kubelet fails in mid-transfer, the API server ends its
   * answer normally and kubectl succeeds, so the end of a large log is confirmed by another request.
   */
  async *#request(): AsyncGenerator<LineBatch, boolean> {
    const { sinceMs, untilMs } = this.#window;
    const [since, until, stop] = [stampOf(sinceMs), stampOf(untilMs), stampOf(untilMs + DISORDER_MS)];
    this.#position = advance(this.#position, this.#batch.lines);
    if (this.#batch.lines.length > 0) yield this.#takeBatch();
    const { lines: taken, newest, recent } = this.#position;
    const resume = recent ? resumeSecond(newest) : '';
    const from = resume > since.slice(0, SECOND_LENGTH) ? resume : since;
    let skip = recent ? sumBy(recent, ([, count]) => count) : taken;
    let [chars, batchChars, isPastWindow] = [0, 0, false];
    const add = (printed: string): void => {
      const line = withUtcStamp(printed);
      if (line === undefined) {
        // A server reports its own errors in the body of a successful answer.
        if (printed.trim() !== '') this.#addGap(`The server answered: ${printed.slice(0, 300)}`);
        return;
      }
      const stamp = line.slice(0, STAMP_LENGTH);
      this.firstMs ??= Date.parse(stamp);
      isPastWindow ||= stamp >= stop;
      if (isPastWindow || stamp < from || stamp >= until) return;
      if (skip > 0 && stamp <= newest) skip--;
      else {
        if (skip > 0) this.#addRotation(newest);
        skip = 0;
        this.#batch.lines.push(line);
        chars += line.length;
        batchChars += line.length;
      }
    };

    const lastTail = this.#tail;
    for await (const lines of this.#lines(`${from.slice(0, SECOND_LENGTH)}Z`)) {
      const isFirst = this.firstMs === undefined;
      for (const line of lines) add(line);
      if (isFirst && this.firstMs !== undefined) {
        if (this.firstMs > (this.origin.endMs ?? Infinity)) {
          this.#batch.lines = [];
          this.#addGap(RESTARTED);
          return true;
        }
        if (taken === 0) await this.#checkRotation(this.firstMs);
      }
      if (isPastWindow) break;
      if (batchChars < BATCH_CHARS) continue;
      batchChars = 0;
      this.#position = advance(this.#position, this.#batch.lines);
      yield this.#takeBatch();
    }
    if (!isPastWindow) {
      // An unfinished line that comes twice is how the log ends.
      if (chars >= LARGE_LOG_CHARS || (lastTail === '' && this.#tail !== '')) return false;
      add(this.#tail);
    }
    if (skip > 0) this.#addRotation(newest);
    return true;
  }

  /** The complete lines of each piece of output. */
  async *#lines(since: string): AsyncGenerator<string[]> {
    this.#tail = '';
    let isCut = false;
    for await (const chunk of this.origin.open(since)) {
      const lines = chunk.split('\n');
      const first = `${this.#tail}${lines[0]}`;
      lines[0] = first.length > MAX_LINE_CHARS ? first.slice(0, MAX_LINE_CHARS) : first;
      if (first.length > MAX_LINE_CHARS && !isCut) {
        isCut = true;
        this.#batch.warnings.push(`${this.origin.name}: lines were cut at ${MAX_LINE_CHARS / 2 ** 20} MiB.`);
      }
      this.#tail = lines.pop() ?? '';
      yield lines;
    }
  }

  /**
   * The server silently leaves out rotated files. A log that begins long after its container started is the sign of
   * them.
   */
  async #checkRotation(firstMs: number): Promise<void> {
    const { sinceMs } = this.#window;
    const startedMs = this.origin.startsMs.findLast((ms) => ms <= firstMs);
    if (startedMs === undefined || firstMs <= Math.max(sinceMs, startedMs + FIRST_LINE_MS)) return;
    let head = '';
    for await (const chunk of this.origin.open()) {
      head += chunk;
      if (head.length >= LARGE_LOG_CHARS) break;
    }
    const beginsMs = Date.parse(withUtcStamp(head)?.slice(0, STAMP_LENGTH) ?? '');
    if (!(beginsMs >= firstMs)) return;
    const begins = new Date(beginsMs).toISOString();
    const started = new Date(startedMs).toISOString();
    if (Buffer.byteLength(head) >= LARGE_LOG_CHARS)
      this.#batch.missing.push({
        what: `${this.origin.name} before ${begins}`,
        why: `The container has run since ${started}, so its log was probably rotated. Only a log store has the rest.`,
      });
    else
      this.#batch.warnings.push(
        `${this.origin.name} begins at ${begins}. The container has run since ${started}: it was silent, or its log was rotated.`,
      );
  }

  #addRotation(newest: string): void {
    this.#batch.missing.push({
      what: `lines of the ${this.origin.name} after ${newest}`,
      why: 'The log was rotated or replaced while it was read.',
    });
  }

  #addGap(why: string): void {
    const hasLines = this.#position.lines + this.#batch.lines.length > 0;
    if (!this.#hasGap)
      this.#batch.missing.push({ what: `${hasLines ? 'part of the ' : ''}${this.origin.name}`, why });
    this.#hasGap = true;
  }

  #takeBatch(): LineBatch {
    const batch = this.#batch;
    this.#batch = { lines: [], missing: [], warnings: [] };
    return batch;
  }
}

export const RESTARTED = 'The container restarted during the fetch. Fetch again.';

/** The kubelet stamps lines in its machine's zone, and old versions drop trailing zeros. Undefined without a stamp. */
function withUtcStamp(line: string): string | undefined {
  if (UTC_STAMP.test(line)) return line;
  const [stamp = '', second, fraction = '', zone] = ANY_STAMP.exec(line) ?? [];
  const ms = Date.parse(`${second}${zone}`);
  if (stamp === '' || Number.isNaN(ms)) return undefined;
  return `${stampOf(ms).slice(0, SECOND_LENGTH)}.${fraction.padEnd(9, '0')}Z ${line.slice(stamp.length)}`;
}

function stampOf(ms: number): string {
  return new Date(ms).toISOString().replace('Z', '000000Z');
}

/** No later line is expected before this second. */
function resumeSecond(newest: string): string {
  return newest && stampOf(Date.parse(newest) - DISORDER_MS).slice(0, SECOND_LENGTH);
}
