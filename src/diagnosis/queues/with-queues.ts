import { isRequestName } from '../../facts/field-role.ts';
import { type ClusterModel, distinct, type Hypothesis, overlap } from '../hypothesis.ts';
import { SYMPTOMS } from '../ranking/brings-about.ts';
import { type Dam, damsOf } from './dams-of.ts';
import { howSure } from './how-sure.ts';
import { tellDam } from './tell-dam.ts';
import { whyDammed } from './why-dammed.ts';

/** How late and missing messages are told where it is not known what held them up. */
const OF_MESSAGES = new Set(['message-delay', 'message-loss']);
const NEAR_MS = 5_000;
/** A fault and its queue are noticed so far apart. */
const NOTICED_MS = 30_000;
/** What a fault held back comes so soon after its end. */
const RUSH_MS = 15_000;
const LIKELY = 0.5;
const UNSURE = 0.52;
const SURE = 0.75;

/**
 * What the rules propose, with the queues that grew between services. What is late or missing at a dam and behind it is that
 * dam; where a fault is known that explains it, it is only the effect.
 */
export function withQueues(model: ClusterModel, ruled: readonly Hypothesis[]): Hypothesis[] {
  let all = [...ruled];
  for (const dam of damsOf(model.input)) {
    const sureness = howSure(model.input, dam);
    if (sureness === 'fetched-earlier') continue;
    const others = all.filter((other) => !isPartOf(dam, other));
    const told = placed(model, dam, others);
    if (told.some((one) => one.proofs.length === 0 || mayBeOfCalls(dam, one))) continue;
    all = [...others, ...(sureness === 'sure' ? told : told.map(withDoubt))];
  }
  return all;
}

function placed(model: ClusterModel, dam: Dam, others: readonly Hypothesis[]): Hypothesis[] {
  const told = tellDam(model.input, dam);
  const cause = others.find(
    (fault) => !fault.background && fault.strength >= LIKELY && explains(fault, dam, told),
  );
  if (cause) return [{ ...told, nodes: distinct(told.nodes, cause.culprits), unspecific: true }];
  return isPlanned(model, dam) ? [] : [whyDammed(model, dam, told)];
}

function withDoubt(dam: Hypothesis): Hypothesis {
  return {
    ...dam,
    summary: `${dam.summary} A log collected earlier than the others looks the same; collect it again.`,
    strength: Math.min(dam.strength, UNSURE),
    guessed: true,
  };
}

/** A request that ends early comes to no later service, and is not lost for that. */
function mayBeOfCalls({ queue }: Dam, { pattern }: Hypothesis): boolean {
  return pattern === 'message-loss' && isRequestName(queue.field);
}

/** Whether it tells by counts alone, and by no words, of messages that were held up there, or of one that lacked them. */
function isPartOf({ queue, behind }: Dam, other: Hypothesis): boolean {
  const { pattern, proofs, culprits, nodes, startMs, endMs = queue.endMs } = other;
  if (startMs < queue.startMs - NEAR_MS || proofs.some(({ words }) => words !== undefined)) return false;
  const isBehind = startMs <= queue.untilMs + NEAR_MS && nodes.some((node) => behind.includes(node));
  if (OF_MESSAGES.has(pattern)) return isBehind || startMs <= queue.startMs + NEAR_MS;
  const isFurtherOn = culprits.length > 0 && culprits.every(({ name }) => queue.behind.includes(name));
  return pattern === 'process-pause' && isFurtherOn && endMs <= queue.endMs + NEAR_MS;
}

function explains(fault: Hypothesis, { queue, receivers }: Dam, told: Hypothesis): boolean {
  const { pattern, culprits, nodes, strength, startMs, endMs = Number.POSITIVE_INFINITY } = fault;
  const cameWith = overlap(fault, told, 0) && Math.abs(startMs - queue.startMs) <= NOTICED_MS;
  if (!SYMPTOMS.has(pattern))
    return cameWith || (queue.isFlood && endMs <= queue.startMs && endMs >= queue.startMs - RUSH_MS);
  // Who does the same messages over and over comes to no others.
  if (pattern === 'message-duplication')
    return cameWith && strength >= SURE && culprits.some((node) => receivers.includes(node));
  // What is slow below the receiver holds it up.
  const isBelow =
    culprits.some(({ kind }) => kind === 'database') || receivers.some((node) => nodes.includes(node));
  return (
    cameWith && pattern === 'latency-spike' && isBelow && !culprits.some((node) => receivers.includes(node))
  );
}

/** Whether the receiver was away on purpose, and came back. */
function isPlanned({ isExcused }: ClusterModel, { queue, receivers }: Dam): boolean {
  const middleMs = (queue.startMs + queue.endMs) / 2;
  return queue.fate !== 'growing' && receivers.every((node) => isExcused(node, middleMs));
}
