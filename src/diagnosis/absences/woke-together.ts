import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, factsOf, type Observation, observationsOf } from '../case.ts';
import { WAITED } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { episodesOf } from '../stated-fault.ts';
import type { Absence } from './absences.ts';
import { PAUSE_WORDS } from './long-silences.ts';

const LEAST_MS = 8_000;
/** Processes that are woken as one write within so long of each other. */
const SAME_INSTANT_MS = 500;
/** What a timer that has run out makes a process say. */
const OVERDUE = ['connection-timeout', ...PAUSE_WORDS];
/** The same of the timers of an election. */
const LEADERLESS = ['election-started', 'leader-lost', 'leader-stepped-down'];

/**
 * Pauses, beside those that are known, of processes that stood still together (a hypervisor that stalls): they write
 * nothing for long, and their timers run out in one instant. Had one been running, it would have missed the others long before.
 */
export function wokeTogether(input: Case, known: readonly Absence[]): Absence[] {
  const found: Absence[] = [];
  const isNew = ({ node, fromMs, toMs = fromMs }: Absence): boolean =>
    ![...known, ...found].some(
      (one) => one.node === node && one.fromMs < toMs && (one.toMs ?? toMs) > fromMs,
    );
  const families = [...groupBy(input.nodes, ({ cluster: family }) => family).values()];
  for (const pause of [
    ...known.flatMap((one) => withOneThatTells(input, one)),
    ...families.flatMap((members) => ofWholeCluster(input, members)),
  ])
    if (isNew(pause)) found.push(pause);
  return found;
}

/** Of those whose timers run out just when one wakes that says it stood still. */
function withOneThatTells(input: Case, { fromMs, toMs = fromMs, waking }: Absence): Absence[] {
  if (toMs - fromMs < LEAST_MS || !waking.some(({ signal }) => PAUSE_WORDS.includes(signal))) return [];
  return input.nodes
    .map((node) => pauseOf(input, node, { fromMs, toMs }, OVERDUE))
    .filter(({ node, waking }) => waking.length > 0 && isSilent(input, node, { fromMs, toMs }));
}

/** Of all members of a cluster, where none tells so: callers waited for them, with a complaint or without. */
function ofWholeCluster(input: Case, members: readonly Node[]): Absence[] {
  if (members.length < 3) return [];
  const signals = [...OVERDUE, ...LEADERLESS];
  const overdue = observationsOf(input, signals).filter(({ observer }) => members.includes(observer));
  return episodesOf(overdue, LEAST_MS).flatMap(([first]) => {
    if (first === undefined) return [];
    const toMs = first.timeMs;
    const lastOf = (node: Node): number =>
      input.activity.get(node)?.lastBefore(toMs - SAME_INSTANT_MS) ?? toMs;
    const span = { fromMs: Math.max(...members.map(lastOf)), toMs };
    if (toMs - span.fromMs < LEAST_MS || !members.every((node) => wakes(input, node, toMs))) return [];
    const pauses = members.map((node) => pauseOf(input, node, span, signals));
    const isTold = pauses.filter(({ waking }) => waking.length > 0).length > 1;
    return isTold && (heldUpOthers(input, pauses) || wereWaitedFor(input, members, span)) ? pauses : [];
  });
}

function pauseOf(input: Case, node: Node, { fromMs, toMs }: Span, signals: readonly string[]): Absence {
  const instant = { observer: node, fromMs: toMs - SAME_INSTANT_MS, toMs: toMs + SAME_INSTANT_MS };
  const silence = factsOf(input, 'silence').find(
    (fact) => fact.node === node && Math.abs(fact.endMs - toMs) <= SAME_INSTANT_MS,
  );
  const waking = observationsOf(input, signals, instant);
  return { node, kind: 'pause', fromMs, toMs, life: undefined, silence, waking };
}

function isSilent({ activity }: Case, node: Node, { fromMs, toMs }: Span): boolean {
  return activity.get(node)?.count(fromMs + SAME_INSTANT_MS, toMs - SAME_INSTANT_MS) === 0;
}

/** Whether a node writes in an instant, and neither of its start nor of its stop. */
function wakes(input: Case, node: Node, atMs: number): boolean {
  const instant = { observer: node, fromMs: atMs - SAME_INSTANT_MS, toMs: atMs + SAME_INSTANT_MS };
  return (
    (input.activity.get(node)?.count(instant.fromMs, instant.toMs) ?? 0) > 0 &&
    observationsOf(input, ['process-started', 'process-stopping'], { ...instant, toMs: atMs + LEAST_MS })
      .length === 0
  );
}

const GOES_ON_MS = 2_000;

/** Whether the silence is unusual for each member, and for some other node too, which goes on when they do. */
function heldUpOthers(input: Case, pauses: readonly Absence[]): boolean {
  return (
    pauses.every(({ silence }) => silence !== undefined) &&
    factsOf(input, 'silence').some(({ node, endMs, gapMs }) =>
      pauses.every(
        (one) =>
          one.node.cluster !== node.cluster &&
          gapMs >= LEAST_MS &&
          Math.abs(endMs - (one.toMs ?? 0)) <= GOES_ON_MS,
      ),
    )
  );
}

/** Whether others ran into timeouts at several members well before these said anything: a cut is felt at both ends alike. */
function wereWaitedFor(input: Case, members: readonly Node[], { fromMs, toMs }: Span): boolean {
  const waits = observationsOf(input, WAITED, { fromMs, toMs: toMs - LEAST_MS });
  const isAt = (node: Node) => (seen: Observation) => seen.subjects.includes(node);
  return members.filter((node) => waits.some(isAt(node))).length > 1;
}
