import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf, observationsAbout, observationsOf } from '../case.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { toldMs } from './told-duration.ts';

/** Signals of a process that noticed lost time. */
export const PAUSE_WORDS = ['pause-noted', 'gc-pause', 'heartbeat-late', 'time-jump', 'stale-leader'];
/** Signals of those who miss a node. */
export const MISSING: ReadonlySet<string> = new Set([...UNREACHABLE, 'leader-lost']);
export const LEAST_PAUSE_MS = 1_000;
const LEAST_UNSAID_PAUSE_MS = 3_000;

/** Silences that are surprising for this stream. */
export function silentSpans(input: Case, node: Node): Span[] {
  return factsOf(input, 'silence')
    .filter((fact) => fact.node === node && fact.after !== undefined && fact.gapMs >= LEAST_PAUSE_MS)
    .map((fact) => ({ fromMs: fact.startMs, toMs: fact.endMs }));
}

/** Silences around the time when others began to miss the node. */
export function missedSpans(input: Case, node: Node): Span[] {
  const activity = input.activity.get(node);
  if (!activity) return [];
  const spans: Span[] = [];
  for (const seen of observationsAbout(input, node)) {
    if (seen.observer === node || !MISSING.has(seen.signal)) continue;
    const last = spans.at(-1);
    if (last && seen.timeMs <= last.toMs) continue;
    const fromMs = activity.silentSince(seen.timeMs);
    const toMs = activity.firstAfter(seen.timeMs);
    if (toMs !== undefined && toMs - fromMs >= LEAST_UNSAID_PAUSE_MS) spans.push({ fromMs, toMs });
  }
  return spans;
}

/** Others of its threads may write in the last moment before the words. */
const WORDED_MS = 1_000;

/**
 * Silences that end in words about lost time. One that wrote meanwhile lost something else (the answers of a server), unless
 * it is a machine of several programs that others missed: one of these stood still.
 */
export function wordedSpans(input: Case, node: Node): Span[] {
  const spans: Span[] = [];
  const activity = input.activity.get(node);
  for (const seen of observationsOf(input, PAUSE_WORDS, { observer: node })) {
    const lost = toldMs(seen) ?? seen.timeMs - (seen.previous?.timeMs ?? seen.timeMs);
    const span = { fromMs: seen.timeMs - lost, toMs: seen.timeMs };
    const wrote = activity?.count(span.fromMs + WORDED_MS, span.toMs - WORDED_MS) ?? 0;
    if (lost < LEAST_PAUSE_MS) continue;
    const isOneOfSeveral =
      seen.signal === 'pause-noted' &&
      node.streams.length > 1 &&
      observationsOf(input, UNREACHABLE, span).some(({ subjects }) => subjects.includes(node));
    if (lost <= 2 * WORDED_MS || wrote === 0 || isOneOfSeveral) spans.push(span);
  }
  return spans;
}
