import type { SilenceFact } from '../../facts/fact.ts';
import { mayBeCalled } from '../../nodes/client-libraries.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { lostMessages } from '../absences/silent-nodes.ts';
import { type Case, factsOf, type Observation, observationsOf } from '../case.ts';
import { isKnownNotToCall } from '../dependencies.ts';
import { WAITED } from '../signal-groups.ts';
import { isNamedBeside } from './is-named-beside.ts';
import { takenToMean } from './taken-to-mean.ts';

const SURE = 3;
/** One lull in its past makes a silence less surprising, however much it leaves unwritten. */
const MANY_RECORDS = 40;
const LEAST_MS = 5_000;
/** A caller waits before it gives up, and may give up just after the other is back. */
const WAITED_MS = 1_000;
const AFTER_MS = 1_000;
/** Few callers wait longer. */
const PATIENCE_MS = 30_000;
const TIMES = 3;
const CALLERS = 2;
/** So many timeouts of one caller, all within one silence, are no chance either. */
const MANY_TIMES = 8;
/** Beside those of the silence, such a share is of everyday timeouts. */
const STRAY = 0.1;
/** Who is called by one that wakes may log before it; not by so much. */
const FOLLOWS_MS = 500;

type Silence = SilenceFact & { node: Node };

/**
 * Timeouts of which the record does not say whom it waited for: the one node that was silent against its habit just then,
 * where callers time out in that time alone, and nobody else is silent through all of it. That what was sent to a node
 * never came there stands for a second caller, and tells it from others that are silent because it is.
 */
export function nameSilentCallee(input: Case): Case {
  const unnamed = observationsOf(input, WAITED).filter(
    (seen) => seen.subjects.length === 0 && !isNamedBeside(input, seen),
  );
  if (unnamed.length < TIMES) return input;
  const silences = factsOf(input, 'silence').filter(({ gapMs }) => gapMs >= LEAST_MS);
  const callees = new Map<Observation, Node>();
  for (const silence of silences.filter(isStriking)) {
    const during = unnamed.filter((seen) => isDuring(silence, seen));
    if (!isWaitedFor(input, silence, during)) continue;
    const callers = new Set(during.map(({ observer }) => observer));
    const strays = unnamed.filter((seen) => callers.has(seen.observer) && !isDuring(silence, seen));
    const isOnly = strays.length <= during.length * STRAY && !strays.some((seen) => isNear(silence, seen));
    const rivals = silences.filter(
      (other) =>
        other.node !== silence.node &&
        isAsLong(other, during) &&
        mayBeCalled(other.node, during) &&
        !follows(other, silence),
    );
    if (isOnly && !rivals.some((other) => !isLost(input, silence) || isLost(input, other)))
      for (const seen of during) callees.set(seen, silence.node);
  }
  if (callees.size === 0) return input;
  return { ...input, observations: input.observations.map((seen) => takenToMean(seen, callees.get(seen))) };
}

/** A server may owe the records that it is expected to write to its start; an application writes as it is called. */
function isStriking({ node, surprise, expected }: Silence): boolean {
  return surprise >= (node.kind === undefined && expected >= MANY_RECORDS ? SURE / 2 : SURE);
}

/** Whether the timeouts in a silence are too many for chance, and of those who may call its node. */
function isWaitedFor(input: Case, silence: Silence, during: readonly Observation[]): boolean {
  const { node, after } = silence;
  const callers = [...new Set(during.map(({ observer }) => observer))];
  if (during.length < TIMES || callers.includes(node) || !mayBeCalled(node, during)) return false;
  if (callers.every((caller) => isClientOf(node, caller) || isKnownNotToCall(input, caller, node)))
    return false;
  if (after === undefined && !isMissedAtOnce(input, silence, during)) return false;
  return (
    callers.length >= CALLERS ||
    during.length >= MANY_TIMES ||
    isLost(input, silence) ||
    isAllItSays(input, silence, during)
  );
}

/** Whether a caller writes nothing but timeouts in a silence, and other things before it and after it. */
function isAllItSays(
  { activity }: Case,
  { startMs, endMs }: Silence,
  during: readonly Observation[],
): boolean {
  const own = during[0] && activity.get(during[0].observer);
  return (
    own !== undefined &&
    own.firstMs < startMs &&
    own.lastMs > endMs + AFTER_MS &&
    own.count(startMs + WAITED_MS, endMs - AFTER_MS) <= during.length
  );
}

/**
 * A log may end because it was fetched first, or because its node waits as the callers do. Not so where the timeouts of another
 * service begin just then, and a fellow's log goes on.
 */
function isMissedAtOnce(
  { nodes, activity }: Case,
  { node, startMs }: Silence,
  during: readonly Observation[],
): boolean {
  const [firstMs, lastMs] = [during[0]?.timeMs ?? startMs, during.at(-1)?.timeMs ?? startMs];
  return (
    firstMs - startMs <= PATIENCE_MS &&
    during.every(({ observer }) => observer.cluster !== node.cluster) &&
    nodes.some((other) => other.cluster === node.cluster && activity.get(other)?.count(firstMs, lastMs))
  );
}

/** A database does not wait for an application: that is silent because it waits itself. */
function isClientOf(node: Node, { kind, cluster: family }: Node): boolean {
  return kind === 'database' && node.kind === undefined && node.cluster !== family;
}

/** Whether what was sent to a node in its silence never came there. */
function isLost(input: Case, { node, startMs, endMs }: Silence): boolean {
  return lostMessages(input, node, { fromMs: startMs, toMs: endMs });
}

function isDuring({ startMs, endMs }: Silence, { timeMs }: Observation): boolean {
  return timeMs >= startMs + WAITED_MS && timeMs <= endMs + AFTER_MS;
}

/** Calls that time out just before a silence, or go on doing so after it, wait for another. */
function isNear({ startMs, endMs }: Silence, { timeMs }: Observation): boolean {
  return timeMs >= startMs - PATIENCE_MS && timeMs <= endMs + PATIENCE_MS;
}

/** Whether a silence lacks its first record after another began, and ends well after that: its node lacked the work that hung on the other. */
function follows(later: Silence, first: Silence): boolean {
  return (
    later.startMs + later.typicalGapMs > first.startMs &&
    first.after !== undefined &&
    later.endMs >= first.endMs + FOLLOWS_MS
  );
}

/** Whether another is silent from before the first to the last of some timeouts. */
function isAsLong(other: Silence, during: readonly Observation[]): boolean {
  return during.every((seen) => isDuring(other, seen));
}
