import { type Case, observationsAbout } from '../case.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import type { Life } from './lives.ts';

const SHORT_MS = 10_000;
/** Children that say goodbye one after the other make lives of no length. */
const LEAST_MS = 500;
const IN_A_ROW = 3;
const RESTARTED_WITHIN_MS = 60_000;
const NOTICED_BEFORE_MS = 10_000;

/**
 * The lives of a node where a row of short ones that end with a goodbye are failed starts: nobody restarts a server again and
 * again after seconds while others miss it. Many a server that cannot start takes leave in its usual words.
 */
export function withShortLives(input: Case, lives: readonly Life[]): Life[] {
  const failed = new Set<Life>();
  let row: Life[] = [];
  for (const life of [...lives, undefined]) {
    const last = row.at(-1);
    const isNext = life !== undefined && isShort(life);
    if (!isNext || (last && life.startMs - last.endMs > RESTARTED_WITHIN_MS)) {
      if (row.length >= IN_A_ROW && isMissed(input, row)) for (const each of row) failed.add(each);
      row = [];
    }
    if (isNext) row.push(life);
  }
  return lives.map((life) => (failed.has(life) ? { ...life, ending: 'failed-start' } : life));
}

function isShort({ startBy, startMs, endMs, ending }: Life): boolean {
  return (
    ending === 'orderly' && startBy !== undefined && endMs - startMs >= LEAST_MS && endMs - startMs < SHORT_MS
  );
}

function isMissed(input: Case, row: readonly Life[]): boolean {
  const [first] = row;
  if (first === undefined) return false;
  const toMs = row.at(-1)?.endMs ?? first.endMs;
  return observationsAbout(input, first.node).some(
    ({ signal, timeMs }) =>
      UNREACHABLE.includes(signal) && timeMs >= first.startMs - NOTICED_BEFORE_MS && timeMs <= toMs,
  );
}
