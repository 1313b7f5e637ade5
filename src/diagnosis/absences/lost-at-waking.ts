import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { distinct } from '../hypothesis.ts';
import type { Span } from '../span.ts';

const GAVE_UP = ['connection-timeout', 'member-suspected'];
/** Clocks that tell whole seconds make two of what happens in one moment. */
const AT_ONCE_MS = 1_000;
const LEAST_SILENCE_MS = 5_000;
const PEERS = 2;

/**
 * Silences that end with a node that gives up several others for their silence, all in one moment, in which they are
 * connected to it as well: it was the one that stood still. Were it cut off, it would miss them long before they are back.
 */
export function lostAtWaking(input: Case, node: Node): Span[] {
  const spans: Span[] = [];
  const activity = input.activity.get(node);
  for (const first of observationsOf(input, GAVE_UP, { observer: node })) {
    const fromMs = activity?.silentSince(first.timeMs);
    if (fromMs === undefined || first.timeMs - fromMs < LEAST_SILENCE_MS) continue;
    const moment = { observer: node, fromMs: first.timeMs, toMs: first.timeMs + AT_ONCE_MS };
    const back = subjectsOf(observationsOf(input, ['connection-established'], moment));
    const lost = subjectsOf(observationsOf(input, GAVE_UP, moment));
    if (
      lost.filter((peer) => back.includes(peer)).length >= PEERS &&
      !isMissedOnlyLater(input, node, fromMs, first)
    )
      spans.push({ fromMs, toMs: first.timeMs });
  }
  return spans;
}

const LATER_MS = 3_000;

/** Whether the others give it up about when it does them, and not before: the timers of both ends of a link ran out. */
function isMissedOnlyLater(input: Case, node: Node, fromMs: number, { timeMs }: Observation): boolean {
  const missed = observationsOf(input, GAVE_UP, { fromMs, toMs: timeMs + LATER_MS }).find(
    ({ observer, subjects }) => observer !== node && subjects.includes(node),
  );
  return missed !== undefined && missed.timeMs >= timeMs;
}

function subjectsOf(seen: readonly Observation[]): Node[] {
  return distinct(seen.flatMap(({ subjects }) => subjects));
}
