import { distinct, type Hypothesis, listNames, overlap } from '../hypothesis.ts';

const LIKELY = 0.5;
const BORNE_OUT = 0.75;
/** A pool takes its time to fill, and its users theirs to give up. */
const FILLS_MS = { least: 1_000, most: 30_000 };

/**
 * A slow database is borne out by the pools of applications that run dry after it. A pool says so in many plain words and a
 * database in few, but a pool without connections sends it less, and does not slow it down.
 */
export function withHeldPools(hypotheses: readonly Hypothesis[]): Hypothesis[] {
  return hypotheses.map((slow) => {
    const users = distinct(...hypotheses.filter((dry) => holds(slow, dry)).map(({ culprits }) => culprits));
    if (users.length === 0) return slow;
    return {
      ...slow,
      nodes: distinct(slow.nodes, users),
      summary: `${slow.summary} The pool of ${listNames(users)} ran dry only after that.`,
      strength: Math.max(slow.strength, BORNE_OUT),
    };
  });
}

function holds(slow: Hypothesis, dry: Hypothesis): boolean {
  const afterMs = dry.startMs - slow.startMs;
  return (
    slow.pattern === 'latency-spike' &&
    slow.strength >= LIKELY &&
    slow.culprits.some(({ kind }) => kind === 'database') &&
    dry.pattern === 'connection-exhaustion' &&
    dry.culprits.every(({ kind }) => kind === undefined) &&
    afterMs >= FILLS_MS.least &&
    afterMs <= FILLS_MS.most &&
    overlap(slow, dry, 0)
  );
}
