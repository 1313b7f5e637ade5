/**
 * Arranges the spans of one trace as a tree, repairs their ids and times where needed, and answers basic questions
 * about a span's place in that tree.
 */

import { counted, plural } from '#common/plural';
import { MILLISECOND_US, precisionUs, roundingOf, SECOND_US } from './precision.ts';
import { mergePartialSpans, normalizeId, type Span } from './span.ts';

/** A span in the tree of its trace. The span itself is not modified. */
export interface SpanNode {
  span: Span;
  parent: SpanNode | undefined;
  /** By start time. */
  children: SpanNode[];
  /** The sibling that starts next. */
  next: SpanNode | undefined;
  depth: number;
  /**
   * The times used in calculations, with missing values filled in and negative durations set to zero. A start that was
   * cut to a whole millisecond may be later within that millisecond.
   */
  startUs: number;
  endUs: number;
  /** Whether the span names a parent that is not in the trace. */
  isOrphan: boolean;
}

export interface TraceTree {
  /** In preorder, without duplicates. */
  nodes: SpanNode[];
  /** Spans without a parent in the trace: real roots, then orphans, each earliest first. */
  roots: SpanNode[];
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
export function buildTree(spans: readonly Span[]): TraceTree {
  const warnings: string[] = [];
  const { all, byId } = createNodes(mergePartialSpans(spans), warnings);
  for (const node of all) {
    const { spanId, parentId } = node.span;
    if (node.parent !== undefined || parentId === undefined) continue;
    const parent = byId.get(normalizeId(parentId));
    node.isOrphan = parent === undefined;
    if (parent !== node) node.parent = parent;
    else warnings.push(`span ${spanId} is its own parent; it is treated as a root`);
  }
  breakCycles(all, warnings);
  for (const node of all) node.parent?.children.push(node);
  const roots = all.filter(({ parent }) => parent === undefined);
  const earliestUs = all.reduce(
    (us, { startUs }) => (Number.isNaN(startUs) ? us : Math.min(us, startUs)),
    Infinity,
  );
  setTimes(roots, earliestUs === Infinity ? 0 : earliestUs);
  roots.sort((a, b) => Number(a.isOrphan) - Number(b.isOrphan) || a.startUs - b.startUs);
  const nodes: SpanNode[] = [];
  const stack = roots.toReversed();
  for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
    nodes.push(node);
    if (node.children.length === 0) continue;
    setTimes(node.children, node.startUs);
    node.children.sort(byStart);
    if (refineStarts(node)) node.children.sort(byStart);
    let next: SpanNode | undefined;
    for (const child of node.children.toReversed()) {
      child.depth = node.depth + 1;
      child.next = next;
      next = child;
      stack.push(child);
    }
  }
  warnings.push(...describeDefects(nodes));
  return { nodes, roots, mergedRecords: spans.length - nodes.length, warnings };
}

/** A copy is looked for among this many different spans of one id. */
const MAX_NAMESAKES = 8;

/** A node for each distinct span, and by span id the node that children with that parent id go under. */
function createNodes(
  spans: readonly Span[],
  warnings: string[],
): { all: SpanNode[]; byId: Map<string, SpanNode> } {
  const all: SpanNode[] = [];
  const byId = new Map<string, SpanNode>();
  const sharingId = new Map<string, SpanNode[]>();
  let clashes = 0;
  for (const span of spans) {
    const id = normalizeId(span.spanId);
    const known = byId.get(id);
    const namesakes = known && (sharingId.get(id) ?? [known]);
    const original = namesakes?.find((other) => isDuplicate(span, other.span));
    if (original !== undefined) {
      if (isLaterExport(span, original.span)) original.span = span;
      continue;
    }
    const node: SpanNode = {
      span,
      parent: undefined,
      children: [],
      next: undefined,
      depth: 0,
      startUs: span.startUs,
      endUs: Number.NaN,
      isOrphan: false,
    };
    all.push(node);
    if (namesakes && namesakes.length < MAX_NAMESAKES) sharingId.set(id, [...namesakes, node]);
    if (known === undefined || isServerHalf(span, known.span)) {
      // Spans that name a shared id as their parent belong under the server half.
      node.parent = known;
      byId.set(id, node);
    } else if (isServerHalf(known.span, span)) known.parent = node;
    else clashes += 1;
  }
  const copies = spans.length - all.length;
  if (copies > 0) warnings.push(`${counted(copies, 'duplicate span was', 'duplicate spans were')} ignored`);
  if (clashes > 0)
    warnings.push(
      `${counted(clashes, 'span id is', 'span ids are')} used by different spans; children were attached to the first span with that id`,
    );
  return { all, byId };
}

/** A span may be exported while it runs, and again at its end. By then it may have another name. */
function isDuplicate(a: Span, b: Span): boolean {
  const isTimed = !Number.isNaN(a.startUs);
  return (
    isSameTime(a.startUs, b.startUs) &&
    (isTimed || isSameTime(a.durationUs, b.durationUs)) &&
    a.service === b.service &&
    (a.operation === b.operation || (isTimed && hasEnded(a) !== hasEnded(b))) &&
    a.kind === b.kind
  );
}

/** An exporter writes no end, 0 or the start for a span that still runs. */
export function hasEnded({ durationUs }: Span): boolean {
  return durationUs > 0;
}

/** Whether one export of a span knows more than another. */
export function isLaterExport(a: Span, b: Span): boolean {
  if (a.error !== b.error) return a.error;
  return Number.isNaN(b.durationUs) ? !Number.isNaN(a.durationUs) : a.durationUs > b.durationUs + 1;
}

/** Whether two exports state the same microseconds, or none. Exporters round nanoseconds in different ways. */
function isSameTime(aUs: number, bUs: number): boolean {
  return Object.is(aUs, bUs) || Math.abs(aUs - bUs) <= 1;
}

function isServerHalf(server: Span, client: Span): boolean {
  const answers = server.kind === 'server' || server.kind === 'consumer' || server.shared;
  return answers && (client.kind === 'client' || client.kind === 'producer');
}

/** Breaks each cycle of parents at its earliest span. */
function breakCycles(nodes: readonly SpanNode[], warnings: string[]): void {
  /** For each node, the node at which the walk that first reached it began. */
  const reachedFrom = new Map<SpanNode, SpanNode>();
  for (const start of nodes) {
    let node: SpanNode | undefined = start;
    for (; node !== undefined && !reachedFrom.has(node); node = node.parent) reachedFrom.set(node, start);
    if (node === undefined || reachedFrom.get(node) !== start) continue;
    const cycle = [node];
    for (let member = node.parent; member && member !== node; member = member.parent) cycle.push(member);
    const earliest = cycle.reduce((a, b) => (b.startUs < a.startUs ? b : a));
    earliest.parent = undefined;
    warnings.push(
      `${cycle.length} spans are each other's parents (a reference cycle through ${earliest.span.spanId}); the earliest is treated as a root`,
    );
  }
}

/** @param defaultUs the start of the spans that have none */
function setTimes(nodes: readonly SpanNode[], defaultUs: number): void {
  for (const node of nodes) {
    if (Number.isNaN(node.startUs)) node.startUs = defaultUs;
    node.endUs = node.startUs + Math.max(0, node.span.durationUs || 0);
  }
}

const byStart = (a: SpanNode, b: SpanNode): number => a.startUs - b.startUs;

/**
 * OpenTelemetry's SDK for Node.js cuts starts to whole milliseconds, so calls of 0.4 ms in a row seem to overlap, and
 * their parent seems to be busy between them. This moves such a child, within its millisecond and its parent, to the
 * end of the one before. Returns whether any moved.
 */
function refineStarts(parent: SpanNode): boolean {
  let [freeUs, hasMoved] = [parent.startUs, false];
  for (const child of parent.children) {
    const shiftUs = freeUs - child.startUs;
    const fits = shiftUs > 0 && shiftUs < MILLISECOND_US - 1 && child.endUs + shiftUs <= parent.endUs;
    if (fits && roundingOf(child.span.startUs) > 0) {
      child.startUs += shiftUs;
      child.endUs += shiftUs;
      hasMoved = true;
    }
    freeUs = child.endUs;
  }
  return hasMoved;
}

/** Whether the starts of a trace are whole seconds, and so hide the order of some siblings. */
function isTooCoarse(nodes: readonly SpanNode[]): boolean {
  return precisionUs(nodes) === SECOND_US && nodes.some(({ startUs, next }) => next?.startUs === startUs);
}

function describeDefects(nodes: readonly SpanNode[]): string[] {
  let [orphans, untimed, negative, open] = [0, 0, 0, 0];
  for (const { span, isOrphan } of nodes) {
    if (isOrphan) orphans += 1;
    if (span.durationUs < 0) negative += 1;
    if (Number.isNaN(span.startUs)) untimed += 1;
    else if (Number.isNaN(span.durationUs)) open += 1;
  }
  return [
    orphans > 0 &&
      `${counted(orphans, 'span has a parent that is', 'spans have parents that are')} not in the trace; ${plural(orphans, 'it is treated as a root', 'they are treated as roots')}`,
    untimed > 0 && `spans without a start time: ${untimed}; each was placed at its parent's start`,
    negative > 0 && `spans that end before they start: ${negative}; treated as zero duration`,
    open > 0 && `spans that never ended or have no duration: ${open}; treated as zero duration`,
    isTooCoarse(nodes) &&
      'all starts are whole seconds, so the order of spans, their self times and the critical path are uncertain',
  ].filter((warning) => warning !== false);
}

/** The length of an interval, such as a span as calculations use it. */
export function durationUs({ startUs, endUs }: { startUs: number; endUs: number }): number {
  return endUs - startUs;
}

/** The time of a span that no child covers. */
export function selfUs({ startUs, endUs, children }: SpanNode): number {
  let [ownUs, coveredUntil] = [0, startUs];
  for (const child of children) {
    ownUs += Math.max(0, Math.min(child.startUs, endUs) - coveredUntil);
    coveredUntil = Math.max(coveredUntil, Math.min(child.endUs, endUs));
  }
  return ownUs + (endUs - coveredUntil);
}

/** Whether the parent did not wait for a span: follows-from, or a consumer under a producer or another service. */
export function isAsyncChild({ span, parent }: SpanNode): boolean {
  if (parent === undefined) return false;
  const { kind, service } = parent.span;
  return span.follows || (span.kind === 'consumer' && (kind === 'producer' || service !== span.service));
}

export function hasFailedChild({ children }: SpanNode): boolean {
  return children.some(({ span }) => span.error);
}

/** The span of another service under which a span lies directly, if there is one. */
export function callerOf({ span, parent }: SpanNode): SpanNode | undefined {
  return parent?.span.service === span.service ? undefined : parent;
}
