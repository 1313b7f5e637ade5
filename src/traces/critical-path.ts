import { sumBy } from '../common/counting.ts';
import type { TraceTree } from './tree.ts';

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
  const { roots, orphans, parent } = tree;
  const clipped = clip(tree);
  const missing = new Set(orphans);
  const realRoots = roots.filter((root) => !missing.has(root));
  const sections: PathSection[] = [];
  for (const root of realRoots.length > 0 ? realRoots : roots) walk(clipped, root, sections);
  sections.sort((a, b) => a.startUs - b.startUs || a.endUs - b.endUs);
  return parent.length === 0 ? [] : sections;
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
/** Limit on the ancestors and siblings visited to compute all savings. */
const MAX_STEPS = 2_000_000;

/** The operations with the most time on the critical path, longest first. */
export function findBottlenecks(tree: TraceTree, path: readonly PathSection[]): Bottleneck[] {
  const work: { first: number; us: number; sections: PathSection[] }[] = [];
  /** Nested by service and operation, because two lookups are cheaper than building a joined key. */
  const indexes = new Map<string, Map<string, number>>();
  let total = 0;
  for (const section of path) {
    const span = tree.spans[section.span];
    if (span === undefined) continue;
    let operations = indexes.get(span.service);
    if (operations === undefined) {
      operations = new Map();
      indexes.set(span.service, operations);
    }
    const us = section.endUs - section.startUs;
    total += us;
    const known = work[operations.get(span.operation) ?? -1];
    if (known === undefined)
      operations.set(span.operation, work.push({ first: section.span, us, sections: [section] }) - 1);
    else {
      known.us += us;
      known.sections.push(section);
    }
  }
  const longest = work.sort((a, b) => b.us - a.us).slice(0, MAX_BOTTLENECKS);
  const budget = { steps: MAX_STEPS };
  return longest.map(({ first, us, sections }) => ({
    service: tree.spans[first]?.service ?? '',
    operation: tree.spans[first]?.operation ?? '',
    critical_ms: us / 1000,
    share: Math.round((us / Math.max(1, total)) * 1000) / 1000,
    saves_ms: sumBy(sections, (section) => computeDrag(tree, section, budget)) / 1000,
  }));
}

/**
 * The time saved if a section of the path took no time ("drag" in critical-path scheduling). At each level up to
 * the root, a sibling that ends within the section still delays what follows, and one that outlasts it still
 * delays the end of the parent.
 */
function computeDrag(tree: TraceTree, section: PathSection, budget: { steps: number }): number {
  const { parent, childFrom, childList, startUs, endUs } = tree;
  let gain = section.endUs - section.startUs;
  let at = section.span;
  for (let above = parent[at] ?? -1; above !== -1 && gain > 0; above = parent[at] ?? -1) {
    if (budget.steps-- <= 0) return gain;
    for (let c = childFrom[above] ?? 0; c < (childFrom[above + 1] ?? 0); c++) {
      const sibling = childList[c] ?? 0;
      if (sibling === at || (startUs[sibling] ?? 0) >= section.endUs) continue;
      if (budget.steps-- <= 0) return gain;
      const end = Math.min(endUs[sibling] ?? 0, endUs[above] ?? 0);
      if (end <= section.startUs) continue;
      gain = Math.min(gain, end < section.endUs ? section.endUs - end : (endUs[above] ?? 0) - end);
    }
    at = above;
  }
  return Math.max(0, gain);
}
