import { groupBy } from '../common/collections.ts';
import { sumBy } from '../common/counting.ts';
import { children, type TraceTree } from './tree.ts';

/** An interval of the critical path that is attributed to one span. */
export interface PathSection {
  /** Index of the span in the tree. */
  span: number;
  startUs: number;
  endUs: number;
}

/**
 * Computes the critical path, in time order: at each moment, the span that the trace was waiting for.
 *
 * The walk goes backward from the end of each root to the child that finishes last, then from that child's start
 * to the sibling that finished last before it, and so on. Time that no child covers belongs to the span itself.
 * Adjacent siblings count as sequential. Children are clipped to their parent, and asynchronous children are
 * excluded. Orphans are excluded if the trace has a real root. The sections of a root do not overlap and sum to
 * its duration.
 *
 * After the last-returning-child walk of CRISP (Zhang et al., USENIX ATC '22) and the definition in Jaeger's
 * documentation.
 */
export function criticalPath(tree: TraceTree): PathSection[] {
  const clipped = clip(tree);
  const sections: PathSection[] = [];
  for (const root of pathRoots(tree)) walk(clipped, root, sections);
  return sections.sort((a, b) => a.startUs - b.startUs || a.endUs - b.endUs);
}

function pathRoots({ roots, orphans }: TraceTree): number[] {
  return roots.length > orphans.length ? roots.slice(0, roots.length - orphans.length) : roots;
}

/** The synchronous children of each span, clipped to their parent. */
interface Clipped {
  startUs: Float64Array;
  endUs: Float64Array;
  /** Children of span `i`, latest end first. */
  childList: Int32Array;
  childFrom: Int32Array;
  /** For each span, how many of its children remain after clipping. */
  inside: Int32Array;
}

function clip(tree: TraceTree): Clipped {
  const startUs = tree.startUs.slice();
  const endUs = tree.endUs.slice();
  const childList = tree.childList.slice();
  const { childFrom, order } = tree;
  const inside = new Int32Array(order.length);
  for (const at of order) {
    const from = childFrom[at] ?? 0;
    let to = from;
    const [begin, stop] = [startUs[at] ?? 0, endUs[at] ?? 0];
    for (let c = from; c < (childFrom[at + 1] ?? 0); c++) {
      const child = childList[c] ?? 0;
      const [start, end] = [startUs[child] ?? 0, endUs[child] ?? 0];
      if (isAsyncChild(tree, child) || start >= stop || end <= begin) continue;
      startUs[child] = Math.max(start, begin);
      endUs[child] = Math.min(end, stop);
      childList[to] = child;
      to += 1;
    }
    inside[at] = to - from;
    if (to - from > 1)
      childList
        .subarray(from, to)
        .sort((a, b) => (endUs[b] ?? 0) - (endUs[a] ?? 0) || (startUs[a] ?? 0) - (startUs[b] ?? 0) || a - b);
  }
  return { startUs, endUs, childList, childFrom, inside };
}

/** Whether the parent did not wait for a span: follows-from, or a consumer under a producer or another service. */
export function isAsyncChild(tree: TraceTree, child: number): boolean {
  const span = tree.spans[child];
  const above = tree.spans[tree.parent[child] ?? -1];
  if (span === undefined || above === undefined) return false;
  if (span.follows) return true;
  return span.kind === 'consumer' && (above.kind === 'producer' || above.service !== span.service);
}

function walk(clipped: Clipped, root: number, sections: PathSection[]): void {
  const { startUs, endUs, childList, childFrom, inside } = clipped;
  const stack = [root];
  /** For each span on the stack: how far back it has been walked, and its next child. */
  const until = [endUs[root] ?? 0];
  const next = [childFrom[root] ?? 0];
  while (stack.length > 0) {
    const top = stack.length - 1;
    const at = stack[top] ?? 0;
    const cursor = until[top] ?? 0;
    const last = (childFrom[at] ?? 0) + (inside[at] ?? 0);
    let c = next[top] ?? 0;
    while (c < last && (endUs[childList[c] ?? 0] ?? 0) > cursor) c++;
    if (c < last) {
      const child = childList[c] ?? 0;
      const end = endUs[child] ?? 0;
      if (end < cursor) sections.push({ span: at, startUs: end, endUs: cursor });
      next[top] = c + 1;
      stack.push(child);
      until.push(end);
      next.push(childFrom[child] ?? 0);
      continue;
    }
    const start = startUs[at] ?? 0;
    if (start < cursor) sections.push({ span: at, startUs: start, endUs: cursor });
    stack.pop();
    until.pop();
    next.pop();
    if (top > 0) until[top - 1] = start;
  }
}

/** The time of each span that no child covers, in microseconds. */
export function selfTimes(tree: TraceTree): Float64Array {
  const { spans, startUs, endUs, childFrom, childList } = tree;
  const self = new Float64Array(spans.length);
  for (let at = 0; at < spans.length; at++) {
    const stop = endUs[at] ?? 0;
    let covered = startUs[at] ?? 0;
    let own = 0;
    for (let c = childFrom[at] ?? 0; c < (childFrom[at + 1] ?? 0); c++) {
      const child = childList[c] ?? 0;
      const start = Math.min(startUs[child] ?? 0, stop);
      if (start > covered) own += start - covered;
      covered = Math.max(covered, Math.min(endUs[child] ?? 0, stop));
    }
    self[at] = own + Math.max(0, stop - covered);
  }
  return self;
}

/** An operation on the critical path. */
export interface Bottleneck {
  service: string;
  operation: string;
  critical_ms: number;
  /** Its share of the critical path, 0..1. */
  share: number;
  /**
   * How much sooner the trace would end if it took no time. Less than `critical_ms` if other work runs in
   * parallel.
   */
  saves_ms: number;
}

const MAX_BOTTLENECKS = 10;
/** A wrapper ends within this share of the duration of the call that it waits for. */
const WRAPPER_TOLERANCE = 0.05;

/** The operations with the most time on the critical path, longest first. */
export function findBottlenecks(tree: TraceTree, path: readonly PathSection[]): Bottleneck[] {
  const length = ({ startUs, endUs }: PathSection): number => endUs - startUs;
  const total = Math.max(1, sumBy(path, length));
  const names = tree.spans.map(({ service, operation }) => `${service}\n${operation}`);
  const replay = createReplay(tree, path);
  const actualUs = replay(() => false);
  return [...groupBy(path, ({ span }) => names[span])]
    .map(([name, sections]) => ({ name, at: sections[0]?.span ?? 0, us: sumBy(sections, length) }))
    .sort((a, b) => b.us - a.us)
    .slice(0, MAX_BOTTLENECKS)
    .map(({ name, at, us }) => ({
      service: tree.spans[at]?.service ?? '',
      operation: tree.spans[at]?.operation ?? '',
      critical_ms: us / 1000,
      share: Math.round((us / total) * 1000) / 1000,
      saves_ms: (actualUs - replay((span) => names[span] === name)) / 1000,
    }));
}

/**
 * Returns a function that gives the duration of the trace if some spans took no time of their own. A span waits for
 * the siblings that ended before it started, and a parent for all its children. The gap after each wait is the
 * parent's own time.
 */
function createReplay(
  tree: TraceTree,
  path: readonly PathSection[],
): (isFree: (at: number) => boolean) => number {
  const { startUs, endUs, childList, childFrom, inside } = clip(tree);
  const onPath = new Set(path.map(({ span }) => span));
  const start = (at: number): number => startUs[at] ?? 0;
  const end = (at: number): number => endUs[at] ?? 0;
  const schedule = (spans: readonly number[]): { byStart: number[]; byEnd: number[] } => {
    const byStart = spans
      .filter((at) => end(at) > start(at))
      .sort((a, b) => start(a) - start(b) || end(a) - end(b))
      .filter((at, i, all) => onPath.has(at) || !isWrapper(tree, at, all[i + 1] ?? -1));
    return { byStart, byEnd: byStart.toSorted((a, b) => end(a) - end(b)) };
  };
  const none = schedule([]);
  const schedules = Array.from(inside, (count, at) =>
    count === 0 ? none : schedule([...childList.subarray(childFrom[at], (childFrom[at] ?? 0) + count)]),
  );
  const roots = schedule(pathRoots(tree));
  const durations = new Float64Array(inside.length);
  /** Relative to the start of the parent. */
  const newEnds = new Float64Array(inside.length);
  const run = ({ byStart, byEnd }: typeof none, fromUs: number, toUs: number, isFree: boolean): number => {
    let [next, waitedUs, lastEndUs] = [0, 0, fromUs];
    const reach = (us: number): number => {
      for (let at = byEnd[next]; at !== undefined && end(at) <= us; at = byEnd[++next]) {
        waitedUs = Math.max(waitedUs, newEnds[at] ?? 0);
        lastEndUs = end(at);
      }
      return waitedUs + (isFree ? 0 : us - lastEndUs);
    };
    for (const at of byStart) newEnds[at] = reach(start(at)) + (durations[at] ?? 0);
    return reach(toUs);
  };
  const childrenFirst = tree.order.toReversed();
  return (isFree) => {
    for (const at of childrenFirst)
      durations[at] = run(schedules[at] ?? none, start(at), end(at), isFree(at));
    return run(roots, start(roots.byStart[0] ?? 0), end(roots.byEnd.at(-1) ?? 0), false);
  };
}

/**
 * Whether a span only waits for the call that starts next to it. Reactive frameworks record a handler as a sibling of
 * the call that it makes: an internal span without children that ends with the call.
 */
function isWrapper(tree: TraceTree, at: number, next: number): boolean {
  const [span, call] = [tree.spans[at], tree.spans[next]];
  if (span?.kind !== 'internal' || call?.service !== span.service || call.operation === span.operation)
    return false;
  const isCall = call.kind === 'client' || children(tree, next).length > 0;
  const apartUs = Math.abs((tree.endUs[at] ?? 0) - (tree.endUs[next] ?? 0));
  return isCall && children(tree, at).length === 0 && apartUs <= WRAPPER_TOLERANCE * call.durationUs;
}
