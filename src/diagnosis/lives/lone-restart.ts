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
export const FEW_LIVES = 8;

/**
 * The life that began with a planned restart just before a time, where no other node had one then: most faults come with a
 * change, and those who complain of it are seldom the one that was changed. Its stop lies before that time, so it is no answer
 * to what began then.
 */
export function loneRestart(lives: ReadonlyMap<Node, readonly Life[]>, timeMs: number): Life | undefined {
  const restarts = [...lives.values()].flatMap((own) =>
    own.filter((life, i) => {
      const before = own[i - 1];
      return before?.ending === 'orderly' && before.endMs <= timeMs && beginsJustBefore(life, timeMs);
    }),
  );
  const [first] = restarts;
  if (first?.startBy === undefined || restarts.some(({ node }) => node !== first.node)) return undefined;
  return (lives.get(first.node)?.length ?? 0) <= FEW_LIVES ? first : undefined;
}
