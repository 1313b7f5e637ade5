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

/**
 * What a log's last record before a new beginning was: everyday talk, words that it has for ends alone, or words that it
 * seldom has, in a log too short to know for what.
 */
export type PreviousEnd = 'talk' | 'farewell' | 'rare';

/** Whether it is known what they were. */
export function isKnown(before: PreviousEnd | undefined): before is 'talk' | 'farewell' {
  return before === 'talk' || before === 'farewell';
}

/** Of so many records a kind must be one for its rarity to mean anything. */
const TALKATIVE = 12;
const RECORDS_A_KIND = 6;
/** What was said so often is everyday talk. */
const EVERYDAY = 2;

/** A start that fails is over within this. */
export const LONGEST_TRY_MS = 5_000;

const MOST_LIVES = 4;
/** Work in hand is finished after the goodbye: so much, and so long. */
const FINISHING = 40;
const FINISHING_MS = 3_000;

/** One process ends and another begins with some time between. */
const GAP_MS = 300;

/**
 * What the latest records of a stream were before one that comes at `timeMs` after a gap, whatever their words. A process that is killed falls silent amid what it
 * says all day; one that is stopped mostly says something that it never says else. Undefined without a gap (what comes
 * before is of the same start), where the last record tells of trouble, or where a stream repeats itself too little.
 */
export function inferPreviousEnd(stream: StreamScan, timeMs = 0): PreviousEnd | undefined {
  const { previousPlain, previousMs = Number.POSITIVE_INFINITY, lastRare, facts, returnsOfFirst } = stream;
  const quietMs = timeMs - previousMs;
  // Threads of one process write out of order: the first record of a new one may stand after others of it.
  const isOvertaken = quietMs < 0 && lastRare !== undefined && timeMs - lastRare.timeMs >= GAP_MS;
  if (quietMs < GAP_MS && !isOvertaken) return undefined;
  if (saidGoodbye(stream, Math.min(previousMs, timeMs))) return 'farewell';
  if (isOvertaken || previousPlain === undefined) return undefined;
  const times = facts.kinds.get(previousPlain)?.count ?? 0;
  if (times > Math.max(EVERYDAY, returnsOfFirst[0] ?? 0)) return 'talk';
  return stream.firstTemplates.includes(previousPlain) ? undefined : 'rare';
}

/**
 * Whether one of its last records is of a kind that came as often as the log began anew, among talk that repeats itself.
 * Where trouble came after it, it must have come before another end as well.
 */
function saidGoodbye(stream: StreamScan, endMs: number): boolean {
  const { facts, records, returnsOfFirst, lastRare, previousLine = 0, previousPlain } = stream;
  if (lastRare === undefined || records < TALKATIVE || facts.kinds.size * RECORDS_A_KIND > records)
    return false;
  const isLast =
    Math.abs(previousLine - lastRare.line) <= FINISHING && endMs - lastRare.timeMs <= FINISHING_MS;
  // A start that fails says its rare words as often as the log begins anew, too.
  const { begunAnewMs = Number.NEGATIVE_INFINITY } = stream;
  if (previousPlain === undefined && begunAnewMs <= endMs && endMs - begunAnewMs <= LONGEST_TRY_MS)
    return false;
  const begins = returnsOfFirst[0] ?? 0;
  // A log that begins amid everyday talk does not tell how often it began anew.
  const ends = begins > MOST_LIVES ? 1 : Math.max(1, begins);
  const times = facts.kinds.get(lastRare.kind)?.count ?? 0;
  return isLast && times <= ends && (previousPlain !== undefined || (times === ends && ends > 1));
}
