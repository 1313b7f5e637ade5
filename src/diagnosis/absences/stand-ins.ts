import { familyOf } from '../../nodes/family-of.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsOf } from '../case.ts';
import type { Span } from '../span.ts';

const BEFORE_MS = 30_000;
/** What the others write more than usual is so much of what the node usually writes. */
const TAKEN_OVER = 0.3;
/** Who hands its work over says so, about when it stops. */
const HANDED_OVER = ['leader-stepped-down', 'role-replica', 'leader-elected', 'process-stopping'];
const ABOUT_MS = 3_000;

/** The other instances of a node's service. */
export function otherInstances({ nodes }: Case, node: Node): Node[] {
  return nodes.filter((other) => other !== node && familyOf(other.name) === familyOf(node.name));
}

/**
 * The other instances that did a node's work for a time: the work came, and went to them. Together they wrote a good part of
 * its records more than just before. None where it handed its work over; one that has only just started does not count.
 */
export function standIns(input: Case, node: Node, { fromMs, toMs }: Span): Node[] {
  const about = { observer: node, fromMs: fromMs - ABOUT_MS, toMs: toMs + ABOUT_MS };
  if (observationsOf(input, HANDED_OVER, about).length > 0) return [];
  const rateOf = (one: Node, sinceMs: number, untilMs: number): number => {
    const activity = input.activity.get(one);
    const startMs = Math.max(activity?.firstMs ?? untilMs, sinceMs);
    return activity && startMs < untilMs ? activity.count(startMs, untilMs) / (untilMs - startMs) : 0;
  };
  const usualOf = (one: Node): number => rateOf(one, fromMs - BEFORE_MS, fromMs);
  const moreOf = (one: Node): number => rateOf(one, fromMs, toMs) - usualOf(one);
  const others = otherInstances(input, node).filter((other) => usualOf(other) > 0);
  const more = others.reduce((sum, other) => sum + moreOf(other), 0);
  return more >= usualOf(node) * TAKEN_OVER ? others.filter((other) => moreOf(other) > 0) : [];
}
