import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf } from '../case.ts';
import type { Dam } from './dams-of.ts';

/** Logs that were fetched at one time end within so long. */
const TOGETHER_MS = 5_000;
/** Those further on log the last message of a receiver so long before it does, at most. */
const HANDED_ON_MS = 500;
const LONG_MS = { witnessed: 15_000, alone: 30_000 };
/** A log with so many records in its last seconds would have gone on. */
const BUSY = 5;

/**
 * Whether messages are really not done where a receiver's log ends before the others. Logs are fetched one after the other, and
 * one that was fetched earlier lacks the same messages.
 */
export function howSure(
  input: Case,
  { queue, receivers, behind }: Dam,
): 'sure' | 'unsure' | 'fetched-earlier' {
  const lastMsOf = (node: Node): number => input.activity.get(node)?.lastMs ?? input.endMs;
  const endsEarly = (node: Node): boolean => lastMsOf(node) < queue.untilMs - TOGETHER_MS;
  const ended = receivers.filter(endsEarly);
  if (queue.fate !== 'growing' || ended.length === 0) return 'sure';
  if (queue.cameFurther) return 'fetched-earlier';
  const sinceMs = Math.max(...ended.map(lastMsOf));
  const isWitness = (node: Node): boolean =>
    queue.behind.includes(node.name) && !receivers.includes(node) && lastMsOf(node) >= sinceMs - HANDED_ON_MS;
  if (
    queue.endMs - sinceMs >= LONG_MS.witnessed &&
    (behind.some(isWitness) || isMissedElsewhere(input, queue))
  )
    return 'sure';
  const isCut = (node: Node): boolean =>
    endsEarly(node) &&
    (input.activity.get(node)?.count(lastMsOf(node) - TOGETHER_MS, lastMsOf(node)) ?? 0) >= BUSY;
  const areOthersCut = input.nodes.some((node) => !behind.includes(node) && isCut(node));
  return queue.endMs - sinceMs >= LONG_MS.alone && !areOthersCut ? 'unsure' : 'fetched-earlier';
}

/** Whether another service, whose log goes on, lacks messages from the same moment on: one that joins two ways. */
function isMissedElsewhere(input: Case, { paces, startMs }: Dam['queue']): boolean {
  return factsOf(input, 'missing-answer').some(
    (lacking) =>
      Math.abs(lacking.startMs - startMs) <= TOGETHER_MS &&
      !paces.some(({ stream }) => stream === lacking.node.name),
  );
}
