import type { Node } from '../../nodes/node-directory.ts';
import type { Life } from './lives.ts';

/** What comes with a start is seen with the first requests. */
export const SOON_MS = 20_000;
/** A banner is seldom the first thing that a process does. */
export const BANNER_MS = 2_000;

/** An application may take so long from its banner to its first request. */
const SLOW_START_MS = 180_000;

function servesFrom({ startMs, readyMs = startMs }: Life): number {
  return readyMs - startMs > SLOW_START_MS ? startMs : Math.max(startMs, readyMs);
}

/** Whether a life begins so shortly before a time that what begins then may have come with it. */
export function beginsJustBefore(life: Life, timeMs: number): boolean {
  return life.startMs <= timeMs + BANNER_MS && servesFrom(life) >= timeMs - SOON_MS;
}

/** Who is restarted more often does so by a timer, or for each job. */
const FEW_LIVES = 8;

type Lives = ReadonlyMap<Node, readonly Life[]>;

/** The lives that began with a planned restart just before a time. Their stops lie before it, so they are no answer to what began then. */
export function restartsBefore(lives: Lives, timeMs: number): Life[] {
  return [...lives.values()].flatMap((own) =>
    own.filter((life, i) => {
      const before = own[i - 1];
      return before?.ending === 'orderly' && before.endMs <= timeMs && beginsJustBefore(life, timeMs);
    }),
  );
}

/** Whether a start may have brought a change: it is seen, and its node has few. */
export function mayBeChange(lives: Lives, { node, startBy }: Life): boolean {
  return startBy !== undefined && (lives.get(node)?.length ?? 0) <= FEW_LIVES;
}

/**
 * The planned restart just before a time, where no other node had one then: most faults come with a change, and those who
 * complain of it are seldom the one that was changed.
 */
export function loneRestart(lives: Lives, timeMs: number): Life | undefined {
  const [first, ...others] = restartsBefore(lives, timeMs);
  return first && others.every(({ node }) => node === first.node) && mayBeChange(lives, first)
    ? first
    : undefined;
}
