import { selfTimes } from './critical-path.ts';
import { Sample } from './statistics.ts';
import { durationUs, type TraceTree } from './tree.ts';

/** Bounds memory if every span has a unique name. Further operations are ignored. */
const MAX_OPERATIONS = 20_000;

/** What is usual over many traces, against which the spans of one trace are judged. */
export class Profile {
  /**
   * Self times in milliseconds by `service\noperation\ncallee`. For a call, the time that the callee's span does not
   * cover.
   */
  readonly work = new Map<string, Sample>();
  readonly services = new Set<string>();

  add(tree: TraceTree): void {
    const own = localTimes(tree);
    for (const at of tree.order) {
      const span = tree.spans[at];
      if (span === undefined) continue;
      this.services.add(span.service);
      const call = classifyCall(tree, at);
      const key = `${span.service}\n${span.operation}\n${call.callee ?? ''}`;
      if (this.work.size < MAX_OPERATIONS && !this.work.has(key)) this.work.set(key, new Sample());
      this.work.get(key)?.add(call.gapMs ?? (own[at] ?? 0) / 1000);
    }
  }
}

/** A span viewed as a call to another service. */
interface Call {
  callee: string | undefined;
  /** The time that the callee's span does not cover. */
  gapMs: number | undefined;
  /** The callee recorded no span. */
  unanswered: boolean;
}

/** A span is a call if its only child is in another service, or if it is a client or producer without children. */
export function classifyCall(tree: TraceTree, at: number): Call {
  const span = tree.spans[at];
  const from = tree.childFrom[at] ?? 0;
  const count = (tree.childFrom[at + 1] ?? 0) - from;
  const none: Call = { callee: undefined, gapMs: undefined, unanswered: false };
  if (span === undefined) return none;
  if (count === 0) {
    const calls = span.kind === 'client' || span.kind === 'producer';
    return calls ? { ...none, callee: span.peer, unanswered: true } : none;
  }
  const child = tree.childList[from] ?? 0;
  const other = tree.spans[child];
  if (count > 1 || other === undefined || other.service === span.service) return none;
  const gapUs = durationUs(tree, at) - durationUs(tree, child);
  return { callee: other.service, gapMs: Math.max(0, gapUs / 1000), unanswered: false };
}

export function hasFailedChild(tree: TraceTree, at: number): boolean {
  for (let c = tree.childFrom[at] ?? 0; c < (tree.childFrom[at + 1] ?? 0); c++)
    if (tree.spans[tree.childList[c] ?? 0]?.error === true) return true;
  return false;
}

/**
 * Self times in microseconds. Instrumentation that loses its context records a child as a sibling. So if a leaf
 * overlaps the next sibling of its service and that sibling has children, the overlap counts as the sibling's.
 */
export function localTimes(tree: TraceTree): Float64Array {
  const own = selfTimes(tree);
  const { spans, startUs, endUs, childFrom, childList, order } = tree;
  const isLeaf = (at: number): boolean => childFrom[at] === childFrom[at + 1];
  for (const parent of order) {
    const from = childFrom[parent] ?? 0;
    const to = childFrom[parent + 1] ?? 0;
    for (let c = from; c + 1 < to; c++) {
      const at = childList[c] ?? 0;
      const next = childList[c + 1] ?? 0;
      const end = endUs[at] ?? 0;
      if (!isLeaf(at) || isLeaf(next) || spans[at]?.service !== spans[next]?.service) continue;
      if ((startUs[next] ?? 0) >= end) continue;
      own[at] = Math.max(0, (own[at] ?? 0) - (Math.min(end, endUs[next] ?? 0) - (startUs[next] ?? 0)));
    }
  }
  return own;
}
