import { distinct, type Hypothesis, listNames, overlap } from '../hypothesis.ts';
import { CLEARLY_MS } from './is-sure-enough.ts';

const LIKELY = 0.5;
const BORNE_OUT = 0.75;
/** A pool takes its time to fill, and its users theirs to give up. */
const FILLS_MS = { least: 1_000, most: 30_000 };

/**
 * A slow database is borne out by the pools of applications that run dry after it. A pool says so in many plain words and a
 * database in few, but a pool without connections sends it less, and does not slow it down. So it is by
 * several applications that wait at once, and do not say for what.
 */
export function withHeldPools(hypotheses: readonly Hypothesis[]): Hypothesis[] {
  return hypotheses.map((slow) => {
    const users = distinct(...hypotheses.filter((dry) => holds(slow, dry)).map(({ culprits }) => culprits));
    const held = distinct(...hypotheses.filter((all) => holdsWorkers(slow, all)).map(({ nodes }) => nodes));
    if (users.length === 0 && held.length === 0) return slow;
    const told =
      users.length > 0
        ? `The pool of ${listNames(users)} was exhausted only afterward.`
        : `From then on, ${listNames(held)} waited for a shared dependency.`;
    return {
      ...slow,
      nodes: distinct(slow.nodes, users, held),
      summary: `${slow.summary} ${told}`,
      strength: Math.max(slow.strength, BORNE_OUT),
    };
  });
}

function holds(slow: Hypothesis, dry: Hypothesis): boolean {
  const afterMs = dry.startMs - slow.startMs;
  return (
    isSlowDatabase(slow) &&
    dry.pattern === 'connection-exhaustion' &&
    dry.culprits.every(({ kind }) => kind === undefined) &&
    afterMs >= FILLS_MS.least &&
    afterMs <= FILLS_MS.most &&
    overlap(slow, dry, 0)
  );
}

function holdsWorkers(slow: Hypothesis, waiting: Hypothesis): boolean {
  const afterMs = waiting.startMs - slow.startMs;
  return (
    isSlowDatabase(slow) &&
    waiting.pattern === 'latency-spike' &&
    waiting.culprits.length === 0 &&
    waiting.nodes.every(({ kind }) => kind === undefined) &&
    afterMs >= -CLEARLY_MS &&
    afterMs <= FILLS_MS.most &&
    overlap(slow, waiting, 0)
  );
}

function isSlowDatabase({ pattern, strength, culprits }: Hypothesis): boolean {
  return (
    pattern === 'latency-spike' && strength >= LIKELY && culprits.some(({ kind }) => kind === 'database')
  );
}
