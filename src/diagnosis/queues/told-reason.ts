import { groupBy } from '../../statistics/group-by.ts';
import { type Case, observationsOf } from '../case.ts';
import { firstOfEach, onePerRecord } from '../complaints.ts';
import { type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { countOf } from '../stated-fault.ts';
import type { Dam } from './dams-of.ts';

/** Fewer are everyday failures. */
const FAILED_CALLS = 20;
/** They are the reason only where there is one for so many of the messages that piled up. */
const OF_DEPTH = 0.1;
const STRENGTH = 0.75;

/** What the receivers at a dam say themselves of why they get little done. */
export function toldReason(input: Case, dam: Dam): Partial<Hypothesis> | undefined {
  return blockedByOne(dam) ?? calleeFails(input, dam);
}

/** Head-of-line blocking. */
function blockedByOne({ queue: { stuckAt }, receivers }: Dam): Partial<Hypothesis> | undefined {
  const node = receivers.find(({ name }) => name === stuckAt?.first.speaker);
  if (stuckAt === undefined || node === undefined) return undefined;
  return {
    pattern: 'poison-message',
    title: `${node.name} fails at one message again and again, and the others wait`,
    summary: `${node.name} complained ${stuckAt.tries} times of the message that it had when this began.`,
    proofs: [{ ...stuckAt.first, node, weight: 5, note: 'first of its tries' }],
    strength: STRENGTH,
  };
}

function calleeFails(input: Case, { queue, receivers }: Dam): Partial<Hypothesis> | undefined {
  const failed = observationsOf(input, ['upstream-failed'], {
    fromMs: queue.startMs,
    toMs: queue.endMs,
  }).filter(({ observer }) => receivers.includes(observer));
  const [callee, calls = []] =
    [...groupBy(onePerRecord(failed), ({ subjects }) => subjects[0])].sort(
      (a, b) => b[1].length - a[1].length,
    )[0] ?? [];
  const count = countOf(calls);
  if (callee === undefined || count < Math.max(FAILED_CALLS, queue.depth * OF_DEPTH)) return undefined;
  const who = listNames(receivers);
  return {
    pattern: 'cascading-failure',
    culprits: [callee],
    title: `calls of ${who} to ${callee.name} fail, and messages pile up`,
    summary: `Meanwhile ${count} records of ${who} tell of errors from ${callee.name}.`,
    proofs: firstOfEach(calls)
      .slice(0, 2)
      .map((seen) => proofOf(seen, 5)),
    strength: STRENGTH,
  };
}
