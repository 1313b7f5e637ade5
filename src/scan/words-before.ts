import type { StreamScan } from './stream-scan.ts';

/**
 * What a log's last record before a new beginning was: everyday talk, words that it has for ends alone, or words that it
 * seldom has, in a log too short to know for what.
 */
export type WordsBefore = 'talk' | 'farewell' | 'rare';

/** Whether it is known what they were. */
export function isKnown(before: WordsBefore | undefined): before is 'talk' | 'farewell' {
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
export function wordsBefore(stream: StreamScan, timeMs = 0): WordsBefore | undefined {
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
