/**
 * Computes the *critical path* of a trace, the chain of spans that determined its duration, and the bottlenecks on that
 * path. A *replay* recomputes the duration as if one operation took no time, to estimate what optimizing it would save.
 * An *orphan* is a span whose parent is missing.
 */

import { increment, sumBy } from '#common/counting';
import { durationUs, isAsyncChild, type SpanNode, type TraceTree } from '#telemetry/spans/tree';
import type { Bottleneck } from './answer-schema.ts';

/** An interval of the critical path that is attributed to one span. */
export interface PathSection {
  node: SpanNode;
  startUs: number;
  endUs: number;
}

/** A span that its parent waited for, clipped to that parent. */
interface AwaitedSpan extends PathSection {
  /** By start time. */
  children: AwaitedSpan[];
}

/**
 * Computes the critical path, in time order: at each moment, the span that the trace was waiting for.
 *
 * The walk goes backward from the end of each root to the child that finishes last, then from that child's start
 * to the sibling that finished last before it, and so on. Time that no child covers belongs to the span itself.
 * Adjacent siblings count as sequential. Children are clipped to their parent, and asynchronous children are
 * excluded. Orphans are excluded if the trace has a real root. A further root counts only from the end of those
 * that started before it. So no sections overlap, and together they never outlast the trace.
 *
 * After the last-returning-child walk of CRISP (Zhang et al., USENIX ATC '22) and the definition in Jaeger's
 * documentation.
 */
export function criticalPath(tree: TraceTree): PathSection[] {
  const sections: PathSection[] = [];
  const onPath = clip(tree).roots;
  for (const { node, startUs, endUs, children } of onPath) {
    let untilUs = endUs;
    for (const child of children.sort((a, b) => b.endUs - a.endUs)) {
      if (child.endUs > untilUs) continue;
      if (child.endUs < untilUs) sections.push({ node, startUs: child.endUs, endUs: untilUs });
      onPath.push(child);
      untilUs = child.startUs;
    }
    if (startUs < untilUs) sections.push({ node, startUs, endUs: untilUs });
  }
  return sections.sort((a, b) => a.startUs - b.startUs || a.endUs - b.endUs);
}

/** The spans that the trace waited for. In `all`, parents come before their children. */
function clip(tree: TraceTree): { roots: AwaitedSpan[]; all: AwaitedSpan[] } {
  const hasRealRoot = tree.roots[0]?.isOrphan === false;
  const candidates = tree.roots.filter(({ isOrphan }) => !(isOrphan && hasRealRoot));
  const roots: AwaitedSpan[] = [];
  for (const node of candidates.sort((a, b) => a.startUs - b.startUs || b.endUs - a.endUs)) {
    const startUs = Math.max(node.startUs, roots.at(-1)?.endUs ?? -Infinity);
    if (startUs < node.endUs) roots.push({ node, startUs, endUs: node.endUs, children: [] });
  }
  const all = [...roots];
  for (const parent of all) {
    for (const node of parent.node.children) {
      if (isAsyncChild(node) || node.startUs >= parent.endUs || node.endUs <= parent.startUs) continue;
      const startUs = Math.max(node.startUs, parent.startUs);
      const child = { node, startUs, endUs: Math.min(node.endUs, parent.endUs), children: [] };
      parent.children.push(child);
      all.push(child);
    }
  }
  return { roots, all };
}

/** The microseconds that each span has on the critical path. */
export function criticalTimes(path: readonly PathSection[]): Map<SpanNode, number> {
  const times = new Map<SpanNode, number>();
  for (const section of path) increment(times, section.node, durationUs(section));
  return times;
}

const MAX_BOTTLENECKS = 10;
/** A wrapper ends within this share of the duration of the call that it waits for. */
const WRAPPER_TOLERANCE = 0.05;

/** The operations with the most time on the critical path, longest first. */
export function findBottlenecks(tree: TraceTree, path: readonly PathSection[]): Bottleneck[] {
  const totalUs = Math.max(1, sumBy(path, durationUs));
  const replay = createReplay(tree, path);
  const actualUs = replay(() => false);
  return [...Map.groupBy(path, ({ node }) => `${node.span.service}\n${node.span.operation}`).values()]
    .flatMap((sections) =>
      sections[0] ? { span: sections[0].node.span, us: sumBy(sections, durationUs) } : [],
    )
    .sort((a, b) => b.us - a.us)
    .slice(0, MAX_BOTTLENECKS)
    .map(({ span: { service, operation }, us }) => ({
      service,
      operation,
      critical_ms: us / 1000,
      share: Math.round((us / totalUs) * 1000) / 1000,
      saves_ms:
        (actualUs - replay(({ span }) => span.service === service && span.operation === operation)) / 1000,
    }));
}

/** A span in a replay, with the children that take time. */
interface ReplayedSpan extends PathSection {
  byStart: ReplayedSpan[];
  byEnd: ReplayedSpan[];
  newDurationUs: number;
  /** Relative to the start of the parent. */
  newEndUs: number;
}

/**
 * Returns a function that gives the duration of the trace if some spans took no time of their own. A span waits for
 * the siblings that ended before it started, and a parent for all its children. The gap after each wait is the
 * parent's own time.
 */
function createReplay(
  tree: TraceTree,
  path: readonly PathSection[],
): (isFree: (node: SpanNode) => boolean) => number {
  const { roots, all } = clip(tree);
  const onPath = criticalTimes(path);
  /** Children before their parents. */
  const replayed = new Map<AwaitedSpan, ReplayedSpan>();
  const schedule = (spans: readonly AwaitedSpan[]): Pick<ReplayedSpan, 'byStart' | 'byEnd'> => {
    const byStart = spans
      .flatMap((span) => (durationUs(span) > 0 && replayed.get(span)) || [])
      .sort((a, b) => a.startUs - b.startUs || a.endUs - b.endUs)
      .filter(({ node }, i, sorted) => onPath.has(node) || !isWrapper(node, sorted[i + 1]?.node));
    return { byStart, byEnd: byStart.toSorted((a, b) => a.endUs - b.endUs) };
  };
  for (const span of all.reverse()) {
    const { node, startUs, endUs } = span;
    const { byStart, byEnd } = schedule(span.children);
    replayed.set(span, { node, startUs, endUs, byStart, byEnd, newDurationUs: 0, newEndUs: 0 });
  }
  const top = schedule(roots);
  const trace = { ...top, startUs: top.byStart[0]?.startUs ?? 0, endUs: top.byEnd.at(-1)?.endUs ?? 0 };
  const run = ({ byStart, byEnd, startUs, endUs }: typeof trace, isFree: boolean): number => {
    let [next, waitedUs, lastEndUs] = [0, 0, startUs];
    const reach = (us: number): number => {
      for (let child = byEnd[next]; child !== undefined && child.endUs <= us; child = byEnd[++next]) {
        waitedUs = Math.max(waitedUs, child.newEndUs);
        lastEndUs = child.endUs;
      }
      return waitedUs + (isFree ? 0 : us - lastEndUs);
    };
    for (const child of byStart) child.newEndUs = reach(child.startUs) + child.newDurationUs;
    return reach(endUs);
  };
  return (isFree) => {
    for (const span of replayed.values()) span.newDurationUs = run(span, isFree(span.node));
    return run(trace, false);
  };
}

/**
 * Whether a span only waits for the call that starts next to it. Reactive frameworks record a handler as a sibling of
 * the call that it makes: an internal span without children that ends with the call.
 */
function isWrapper({ span, children, endUs }: SpanNode, call: SpanNode | undefined): boolean {
  if (call === undefined || span.kind !== 'internal' || children.length > 0) return false;
  if (call.span.service !== span.service || call.span.operation === span.operation) return false;
  const isCall = call.span.kind === 'client' || call.children.length > 0;
  return isCall && Math.abs(endUs - call.endUs) <= WRAPPER_TOLERANCE * call.span.durationUs;
}
