/** Joins the changes that a reader would take for one. */

import { distinct, groupBy } from '../../common/collections.ts';
import { TIMEOUT_MS } from '../read/time-scales.ts';
import type { Change } from './change.ts';
import { literalWord } from './recount.ts';

/**
 * Folds changes, given in time order, that say the same at about the same time: one change on several nodes or in
 * several spellings, and the ordinary lines of a node that stop or surge together, as the steps of one operation do.
 */
export function foldChanges(changes: readonly Change[], gapMs: number): Change[] {
  const gaps = groupBy(
    changes.filter(({ event }) => event),
    ({ nodes }) => nodes[0],
  );
  const isInGap = ({ nodes, startMs = 0 }: Change): boolean =>
    gaps.get(nodes[0])?.some((gap) => Math.abs((gap.startMs ?? 0) - startMs) <= TIMEOUT_MS) ?? false;
  const folded: Change[] = [];
  const latest = new Map<string, Change>();
  for (const one of changes) {
    const { change, value, nodes, startMs, severity } = one;
    const isTraffic =
      severity === 'plain' && change !== 'value' && value !== undefined && startMs !== undefined;
    if (isTraffic && change === 'stopped' && isInGap(one)) continue;
    const [sameLine, sameNode] = [keyOf(one), `${change} ${nodes[0]}`];
    const [first, neighbor] = [latest.get(sameLine), latest.get(sameNode)];
    if (first !== undefined && continues(first, one, gapMs)) join(first, one);
    else if (!isTraffic || neighbor === undefined || startMs - (neighbor.startMs ?? 0) > gapMs) {
      const copy = { ...one };
      folded.push(copy);
      latest.set(sameLine, copy);
      if (isTraffic) latest.set(sameNode, copy);
    }
  }
  return folded;
}

function keyOf({ change, event, nodes, family, templateId, detail, value, untested }: Change): string {
  if (event) return `${event} ${nodes}`;
  const line = change === 'value' ? undefined : family;
  return `${change} ${untested === 'startup'} ${line ?? `${templateId} ${detail}`} ${value?.field}`;
}

function continues(first: Change, next: Change, gapMs: number): boolean {
  const { startMs = 0, endMs = Infinity, change } = first;
  if (next.startMs === undefined) return change === 'new' && first.startMs === undefined;
  if (change === 'new') return first.startMs !== undefined && next.startMs - endMs <= gapMs / 2;
  if (next.startMs - startMs > gapMs) return false;
  if (change !== 'stopped') return true;
  // A stop holds for each of its nodes, so they must stop in the same way.
  const areAlike = first.isOngoing === next.isOngoing && literalWord(first) === literalWord(next);
  return next.startMs < endMs && (areAlike || next.event !== undefined);
}

function join(first: Change, next: Change): void {
  first.nodes = distinct(first.nodes, next.nodes);
  if (next.event) return;
  first.count += next.count;
  first.isOngoing ||= next.isOngoing === true;
  if (next.untested === undefined) first.untested = undefined;
  const isStop = first.change === 'stopped';
  if (isStop) first.startMs = next.startMs;
  first.endMs = first.endMs && next.endMs && (isStop ? Math.min : Math.max)(first.endMs, next.endMs);
}
