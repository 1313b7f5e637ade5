import { AWAY, type Hypothesis } from '../hypothesis.ts';
import { covers } from './is-near.ts';

/** Callers tell of a server that does not answer once their timeouts and retries are used up. */
const GIVEN_UP_MS = 15_000;
/** Just below 0.55, which strengths that are added up in binary miss by a hair. */
const LIKELY = 0.549;

/**
 * Whether an application's slowness is the wait for a node that others meanwhile find not to answer, though no line leads from
 * the one to the other. The slowness is dated from when its requests began, and so seems to be first.
 */
export function isWaitFor(fault: Hypothesis, slow: Hypothesis): boolean {
  if (!AWAY.has(fault.pattern) || slow.pattern !== 'latency-spike') return false;
  if (fault.background || fault.guessed || fault.strength < LIKELY) return false;
  return (
    slow.culprits.every((node) => node.kind === undefined && !fault.culprits.includes(node)) &&
    fault.proofs.some(({ words }) => words !== undefined) &&
    Math.abs(fault.startMs - slow.startMs) <= GIVEN_UP_MS &&
    covers(fault, slow)
  );
}
