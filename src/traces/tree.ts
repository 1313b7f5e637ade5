import { groupIndexes } from '../common/group-indexes.ts';
import { counted, plural } from '../common/plural.ts';
import { mergePartialSpans, normalizeId, type Span } from './span.ts';

/** The spans of one trace as an index-based tree. The spans themselves are not modified. */
export interface TraceTree {
  /** Without duplicates. */
  spans: readonly Span[];
  /** The times used in calculations, with missing values filled in and negative durations set to zero. */
  startUs: Float64Array;
  endUs: Float64Array;
  /** -1 for roots. */
  parent: Int32Array;
  /** The children of span `i`, by start time, run from `childList[childFrom[i]]` up to `childFrom[i + 1]`. */
  childFrom: Int32Array;
  childList: Int32Array;
  /** Spans without a parent in the trace: real roots, then orphans, each earliest first. */
  roots: number[];
  /** Preorder, with children by start time. */
  order: Int32Array;
  depth: Int32Array;
  /** Spans whose parent is named but missing. */
  orphans: number[];
  /** How many records were copies or parts of other spans. */
  mergedRecords: number;
  /** Defects found in the trace. */
  warnings: string[];
}

/**
 * Builds the tree of a trace and tolerates bad data. A missing parent or a reference cycle creates a root. If both
 * sides of a call share an id (Zipkin), the server goes under the client. Duplicates count once. A span
 * without a timestamp starts with its parent. There is no recursion, so any depth works.
 */
export function buildTree(given: readonly Span[]): TraceTree {
  const warnings: string[] = [];
  const merged = mergePartialSpans(given);
  const { spans, byId, sharedParent } = index(merged, warnings);
  const count = spans.length;
  const mergedRecords = given.length - count;
  const parent = new Int32Array(count).fill(-1);
  const orphans: number[] = [];
  for (let i = 0; i < count; i++) {
    const span = spans[i];
    if (span === undefined) continue;
    const half = sharedParent.get(i);
    if (half !== undefined) {
      parent[i] = half;
      continue;
    }
    if (span.parentId === undefined) continue;
    const found = byId.get(normalizeId(span.parentId));
    if (found === undefined) orphans.push(i);
    else if (found !== i) parent[i] = found;
    else warnings.push(`span ${span.spanId} is its own parent; it is treated as a root`);
  }
  breakCycles(spans, parent, warnings);
  if (orphans.length > 0)
    warnings.push(
      `${counted(orphans.length, 'span has a parent that is', 'spans have parents that are')} not in the trace; ${plural(orphans.length, 'it is treated as a root', 'they are treated as roots')}`,
    );
  const times = fillTimes(spans, parent, warnings);
  const { childFrom, childList } = listChildren(parent, times.startUs);
  const missing = new Set(orphans);
  const roots: number[] = [];
  for (let i = 0; i < count; i++) if (parent[i] === -1) roots.push(i);
  roots.sort(
    (a, b) =>
      Number(missing.has(a)) - Number(missing.has(b)) || (times.startUs[a] ?? 0) - (times.startUs[b] ?? 0),
  );
  const { order, depth } = walkOrder(roots, childFrom, childList);
  return {
    spans,
    ...times,
    parent,
    childFrom,
    childList,
    roots,
    order,
    depth,
    orphans,
    mergedRecords,
    warnings,
  };
}

interface Indexed {
  spans: Span[];
  byId: Map<string, number>;
  /** Maps the server half of a shared span to its client half. */
  sharedParent: Map<number, number>;
}

/** A copy is looked for among this many different spans of one id. */
const MAX_NAMESAKES = 8;

function index(given: readonly Span[], warnings: string[]): Indexed {
  const spans: Span[] = [];
  const byId = new Map<string, number>();
  const sharedParent = new Map<number, number>();
  const sharingId = new Map<string, number[]>();
  let copies = 0;
  let clashes = 0;
  for (const span of given) {
    const id = normalizeId(span.spanId);
    const known = byId.get(id);
    const other = known === undefined ? undefined : spans[known];
    if (known === undefined || other === undefined) {
      byId.set(id, spans.push(span) - 1);
      continue;
    }
    const namesakes = sharingId.get(id) ?? [known];
    const original = namesakes.find((one) => isDuplicate(span, spans[one] ?? other));
    if (original !== undefined) {
      copies += 1;
      if (span.error && !spans[original]?.error) spans[original] = span;
      continue;
    }
    const at = spans.push(span) - 1;
    if (namesakes.length < MAX_NAMESAKES) sharingId.set(id, [...namesakes, at]);
    if (isServerHalf(span, other)) {
      // Spans that name this id as their parent belong under the server half.
      sharedParent.set(at, known);
      byId.set(id, at);
    } else if (isServerHalf(other, span)) sharedParent.set(known, at);
    else clashes += 1;
  }
  if (copies > 0) warnings.push(`${counted(copies, 'duplicate span was', 'duplicate spans were')} ignored`);
  if (clashes > 0)
    warnings.push(
      `${counted(clashes, 'span id is', 'span ids are')} used by different spans; children were attached to the first span with that id`,
    );
  return { spans, byId, sharedParent };
}

function isDuplicate(a: Span, b: Span): boolean {
  return (
    isSameTime(a.startUs, b.startUs) &&
    isSameTime(a.durationUs, b.durationUs) &&
    a.service === b.service &&
    a.operation === b.operation &&
    a.kind === b.kind
  );
}

/** Whether two exports state the same microseconds, or none. Exporters round nanoseconds in different ways. */
export function isSameTime(aUs: number, bUs: number): boolean {
  return Object.is(aUs, bUs) || Math.abs(aUs - bUs) <= 1;
}

function isServerHalf(server: Span, client: Span): boolean {
  const answers = server.kind === 'server' || server.kind === 'consumer' || server.shared;
  return answers && (client.kind === 'client' || client.kind === 'producer');
}

/** Breaks each cycle of parents at its earliest span. */
function breakCycles(spans: readonly Span[], parent: Int32Array, warnings: string[]): void {
  const UNVISITED = 0;
  const state = new Int32Array(spans.length);
  for (let i = 0; i < spans.length; i++) {
    if (state[i] !== UNVISITED) continue;
    const walk = i + 1;
    let at = i;
    while (at !== -1 && state[at] === UNVISITED) {
      state[at] = walk;
      at = parent[at] ?? -1;
    }
    if (at === -1 || state[at] !== walk) continue;
    let first = at;
    let length = 0;
    let member = at;
    do {
      if ((spans[member]?.startUs ?? 0) < (spans[first]?.startUs ?? 0)) first = member;
      member = parent[member] ?? -1;
      length += 1;
    } while (member !== at && member !== -1);
    parent[first] = -1;
    warnings.push(
      `${length} spans are each other's parents (a reference cycle through ${spans[first]?.spanId}); the earliest is treated as a root`,
    );
  }
}

function fillTimes(
  spans: readonly Span[],
  parent: Int32Array,
  warnings: string[],
): { startUs: Float64Array; endUs: Float64Array } {
  const count = spans.length;
  const startUs = new Float64Array(count);
  const endUs = new Float64Array(count);
  let earliest = Number.POSITIVE_INFINITY;
  let untimed = 0;
  let negative = 0;
  let open = 0;
  for (const span of spans) if (span.startUs < earliest) earliest = span.startUs;
  if (earliest === Number.POSITIVE_INFINITY) earliest = 0;
  const starts = inheritStarts(spans, parent, earliest);
  for (let i = 0; i < count; i++) {
    const span = spans[i];
    if (span === undefined) continue;
    const start = starts[i] ?? earliest;
    if (Number.isNaN(span.startUs)) untimed += 1;
    if (span.durationUs < 0) negative += 1;
    else if (Number.isNaN(span.durationUs) && !Number.isNaN(span.startUs)) open += 1;
    startUs[i] = start;
    endUs[i] = start + Math.max(0, Number.isNaN(span.durationUs) ? 0 : span.durationUs);
  }
  if (untimed > 0)
    warnings.push(`spans without a start time: ${untimed}; each was placed at its parent's start`);
  if (negative > 0) warnings.push(`spans that end before they start: ${negative}; treated as zero duration`);
  if (open > 0)
    warnings.push(`spans that never ended or have no duration: ${open}; treated as zero duration`);
  return { startUs, endUs };
}

/** The start of each span. One without a timestamp inherits that of its nearest ancestor. Takes linear time. */
function inheritStarts(spans: readonly Span[], parent: Int32Array, earliest: number): Float64Array {
  const starts = Float64Array.from(spans, ({ startUs }) => startUs);
  for (let i = 0; i < spans.length; i++) {
    if (!Number.isNaN(starts[i])) continue;
    let above = parent[i] ?? -1;
    while (above !== -1 && Number.isNaN(starts[above])) above = parent[above] ?? -1;
    const start = above === -1 ? earliest : (starts[above] ?? earliest);
    for (let at = i; at !== above && at !== -1; at = parent[at] ?? -1) starts[at] = start;
  }
  return starts;
}

function listChildren(
  parent: Int32Array,
  startUs: Float64Array,
): { childFrom: Int32Array; childList: Int32Array } {
  const count = parent.length;
  const { starts: childFrom, members: childList } = groupIndexes(parent, count);
  for (let i = 0; i < count; i++) {
    const from = childFrom[i] ?? 0;
    const to = childFrom[i + 1] ?? 0;
    if (to - from > 1)
      childList.subarray(from, to).sort((a, b) => (startUs[a] ?? 0) - (startUs[b] ?? 0) || a - b);
  }
  return { childFrom, childList };
}

function walkOrder(
  roots: readonly number[],
  childFrom: Int32Array,
  childList: Int32Array,
): { order: Int32Array; depth: Int32Array } {
  const count = childFrom.length - 1;
  const order = new Int32Array(count);
  const depth = new Int32Array(count);
  const stack = [...roots].reverse();
  let done = 0;
  for (let at = stack.pop(); at !== undefined; at = stack.pop()) {
    order[done] = at;
    done += 1;
    for (let c = (childFrom[at + 1] ?? 0) - 1; c >= (childFrom[at] ?? 0); c--) {
      const child = childList[c] ?? 0;
      depth[child] = (depth[at] ?? 0) + 1;
      stack.push(child);
    }
  }
  return { order, depth };
}

/** The children of a span, by start time. */
export function children(tree: TraceTree, at: number): Int32Array {
  return tree.childList.subarray(tree.childFrom[at] ?? 0, tree.childFrom[at + 1] ?? 0);
}

/** The duration of a span as calculations use it. */
export function durationUs({ startUs, endUs }: TraceTree, at: number): number {
  return (endUs[at] ?? 0) - (startUs[at] ?? 0);
}
