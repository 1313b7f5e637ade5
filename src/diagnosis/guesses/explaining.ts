import { type Hypothesis, overlap } from '../hypothesis.ts';

/** The first sign of a cause may come so long after that of its effect. */
const LATE_MS = 30_000;

/** The hypotheses of at least a strength that may be the reason of a guess: of its time, and not begun long after it. */
export function explaining(known: readonly Hypothesis[], guess: Hypothesis, least: number): Hypothesis[] {
  const isOfItsTime = (other: Hypothesis): boolean =>
    overlap(other, guess, 0) && other.startMs <= guess.startMs + LATE_MS;
  // What a node with a wrong clock writes seems to be of another time.
  const hasMovedIt = ({ pattern, culprits }: Hypothesis): boolean =>
    pattern === 'clock-skew' && culprits.some((node) => guess.nodes.includes(node));
  return known.filter((other) => other.strength >= least && (isOfItsTime(other) || hasMovedIt(other)));
}
