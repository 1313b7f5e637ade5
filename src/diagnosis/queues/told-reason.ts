import { counted } from '../../logs/plural.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, factsOf, observationsOf } from '../case.ts';
import { firstOfEach, onePerRecord } from '../complaints.ts';
import { proofsOfErrors } from '../guesses/new-errors.ts';
import { type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { countOf } from '../stated-fault.ts';
import { type Dam, isTroubled } from './dams-of.ts';

/** Fewer are everyday failures. */
const FAILED_CALLS = 20;
/** They are the reason only where there is one for so many of the messages that piled up. */
const OF_DEPTH = 0.1;
const STRENGTH = 0.75;
/** A receiver that tries again does so at least so often. */
const NEAR_MS = 5_000;
/** Who fails at each message has an error for about each. */
const OF_EACH = 0.7;

/** What the receivers at a dam say themselves of why they get little done. */
export function toldReason(input: Case, dam: Dam): Partial<Hypothesis> | undefined {
  return blockedByOne(dam) ?? calleeFails(input, dam);
}

/** Head-of-line blocking. */
function blockedByOne({ queue: { stuckAt }, receivers }: Dam): Partial<Hypothesis> | undefined {
  const node = receivers.find(({ name }) => name === stuckAt?.first.stream);
  if (stuckAt === undefined || node === undefined) return undefined;
  return {
    pattern: 'poison-message',
    title: `${node.name} fails repeatedly on one message, blocking the rest`,
    summary: `${node.name} logged ${counted(stuckAt.tries, 'error')} about the message it was processing when this began.`,
    proofs: [{ ...stuckAt.first, node, weight: 5, note: 'first attempt' }],
    strength: STRENGTH,
  };
}

/** A receiver that gets nothing done, and writes errors all that time which tell of no known trouble. */
export function failsAllAlong(input: Case, { queue, receivers }: Dam): Partial<Hypothesis> | undefined {
  const bursts = factsOf(input, 'burst').filter(
    ({ node, level, startMs, endMs }) =>
      (level === 'error' || level === 'fatal') &&
      receivers.includes(node) &&
      Math.abs(startMs - queue.startMs) <= NEAR_MS &&
      endMs >= queue.endMs - NEAR_MS,
  );
  const [first] = bursts;
  if (first === undefined || isTroubled(input, queue)) return undefined;
  const count = bursts.reduce((sum, burst) => sum + burst.count, 0);
  const who = listNames(receivers);
  const told = `Throughout, ${who} logged ${counted(count, 'error')}`;
  const proofs = proofsOfErrors(first)
    .slice(0, 1)
    .map((proof) => ({ ...proof, weight: 5, note: 'first of these errors' }));
  if (count >= queue.depth * OF_EACH) {
    const move = `read the error on ${first.node.name} at <time>, and find what changed in the messages or their handler`;
    const summary = `${told}, about one per message.`;
    return {
      title: `${who} failed on every message`,
      summary,
      proofs,
      firstMove: { lasting: move, over: move },
    };
  }
  return {
    pattern: 'poison-message',
    title: `${who} failed repeatedly while messages queued up`,
    summary: `${told}, fewer than one per message, as when the first message is retried. The errors do not identify it.`,
    proofs,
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
    title: `calls from ${who} to ${callee.name} fail, and a backlog builds up`,
    summary: `Meanwhile ${who} logged ${counted(count, 'error')} from ${callee.name}.`,
    proofs: firstOfEach(calls)
      .slice(0, 2)
      .map((seen) => proofOf(seen, 5)),
    strength: STRENGTH,
  };
}
