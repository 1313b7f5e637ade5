/** Groups changes by the traces that they share. Failures that share none are separate, even if simultaneous. */

import { connectedComponents, maxBy } from '../../common/collections.ts';
import { contains, type Interval, overlap } from '../../common/interval.ts';
import { type Change, isComplaint, isErrorBurst } from '../changes/change.ts';
import type { ChangeList } from '../changes/find-changes.ts';

/** The share of a change's traces that must be among a fault's to link them. Unrelated ones share a few by chance. */
const MIN_SHARED = 0.5;

/**
 * The faults of requests, each with the changes that belong to it.
 * @param signs the changes that can be part of an episode
 */
export function groupByTraces(signs: readonly Change[], { gapMs, tracesOf }: ChangeList): Change[][] {
  const faults = signs.filter(({ requests, untested }) => requests && untested === undefined);
  const links = faults.flatMap((a, i) =>
    faults.slice(0, i).flatMap((b) => (areLinked(a, b) ? [[a, b]] : [])),
  );
  const groups = connectedComponents(faults, links).map((changes) => ({
    changes,
    traces: new Set(changes.flatMap(({ requests }) => [...(requests?.traces ?? [])])),
    origins: new Set(changes.flatMap(originsOf)),
    callers: new Set(changes.flatMap(({ requests }) => requests?.callers ?? [])),
    period: {
      startMs: Math.min(...changes.map(({ startMs = 0 }) => startMs)),
      endMs: Math.max(...changes.map(({ endMs = 0 }) => endMs)),
    },
  }));
  for (const change of groups.length > 0 ? signs : []) {
    const { startMs, service = '', untested } = change;
    if (faults.includes(change) || startMs === undefined || untested === 'startup') continue;
    const near = groups.filter(({ period }) => overlap(period, periodOf(change), gapMs));
    const ids = near.length > 0 ? tracesOf(change) : [];
    const apartMs = ({ period }: (typeof groups)[number]): number => Math.abs(period.startMs - startMs);
    const fitting = near.filter((group) => {
      const operation = change.requests?.operations[0];
      if (group.changes.some(({ requests }) => operation && requests?.operations[0] === operation))
        return contains(group.period, startMs, gapMs);
      if (ids.length > 0 && group.traces.size > 0) return sharedShare(ids, group.traces) >= MIN_SHARED;
      // Without trace ids, only the service and the time can tell.
      if (!contains(group.period, startMs, gapMs) || untested === 'stray') return false;
      const isAtOnset = apartMs(group) <= gapMs;
      if (change.traffic)
        return isAtOnset && change.nodes.some((node) => group.origins.has(node) || group.callers.has(node));
      if (group.origins.has(service))
        return isAtOnset || change.event !== undefined || (isComplaint(change) && !untested);
      return isAtOnset && group.callers.has(service) && isErrorBurst(change);
    });
    maxBy(
      fitting,
      (group) => Number(group.origins.has(service)) - apartMs(group) / (1 + apartMs(group)),
    )?.changes.push(change);
  }
  return groups.map(({ changes }) => changes);
}

/** The service in which a fault arose, and the one that it called. */
export function originsOf({ service, requests }: Change): string[] {
  return [service ?? [], requests?.callee ?? []].flat();
}

function periodOf({ startMs = 0, endMs }: Change): Interval {
  return { startMs, endMs };
}

function sharedShare(ids: Iterable<string>, traces: ReadonlySet<string>): number {
  const all = [...ids];
  return all.filter((id) => traces.has(id)).length / Math.max(1, all.length);
}

/** Whether two faults are in the same traces, are about the same callee or host, or are one operation's slowness and errors. */
function areLinked(a: Change, b: Change): boolean {
  const [ours, theirs] = [a.requests, b.requests];
  if (!ours || !theirs || !overlap(periodOf(a), periodOf(b))) return false;
  const [fewer, more] = ours.traces.size < theirs.traces.size ? [ours, theirs] : [theirs, ours];
  // A fault in most traces of an entry point shares them with any other, which it explains only if it is there first.
  const [rare, common] = fewer === ours ? [a, b] : [b, a];
  const isInside = sharedShare(fewer.traces, more.traces) >= MIN_SHARED;
  if (
    isInside &&
    (rare.service === common.service ||
      fewer.callers.includes(common.service ?? '') ||
      more.callers.includes(rare.service ?? ''))
  )
    return true;
  const isOfOnePlace = originsOf(a).includes(theirs.callee ?? '') || originsOf(b).includes(ours.callee ?? '');
  const isOfOneHost = ours.host !== undefined && ours.host === theirs.host;
  if ((isOfOnePlace || isOfOneHost) && ours.problem === theirs.problem) return true;
  return ours.problem !== theirs.problem && ours.operations[0] === theirs.operations[0];
}
