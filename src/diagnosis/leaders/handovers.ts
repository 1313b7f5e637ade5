import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { CLOCKS_APART_MS } from '../clocks/clocks-apart.ts';
import { BACK, UNREACHABLE } from '../signal-groups.ts';
import type { Leadership, Reign } from './leadership.ts';
import { lostFellows } from './lost-fellows.ts';

/** A change of leader that nobody's loss came before: planned, or asked for. */
export interface Handover {
  nodes: readonly Node[];
  fromMs: number;
  toMs: number;
}

const MISSED_BEFORE_MS = 30_000;
const SETTLED_AFTER_MS = 15_000;

/** Handovers among the changes of leader: the old leader was not missed in the half minute before. */
export function handoversOf(input: Pick<Case, 'observations'>, leadership: Leadership): Handover[] {
  const handovers: Handover[] = [];
  leadership.reigns.forEach((reign, i) => {
    const earlier = leadership.reigns
      .slice(0, i)
      .findLast(({ leader }) => leader.cluster === reign.leader.cluster);
    const before = earlier?.leader ?? whoGaveWay(input, reign);
    if (!before || before === reign.leader) return;
    const missed = observationsOf(input, UNREACHABLE, {
      fromMs: reign.startMs - MISSED_BEFORE_MS,
      toMs: reign.startMs - 50,
    });
    if (missed.some((seen) => seen.subjects.includes(before) && !isPartOf(handovers, seen))) return;
    if (waitedInVain(input, reign) || isPartedSince(input, before, reign)) return;
    if (lostFellows(input, reign).length > 0) return;
    handovers.push({
      nodes: [before, reign.leader],
      fromMs: reign.startMs - CLOCKS_APART_MS,
      toMs: reign.startMs + SETTLED_AFTER_MS,
    });
  });
  return handovers;
}

/** Whether the new leader ran into a timeout just before, of whom it does not say: nobody handed it the lead. */
function waitedInVain(input: Pick<Case, 'observations'>, { leader, startMs }: Reign): boolean {
  const before = { observer: leader, fromMs: startMs - SETTLED_AFTER_MS, toMs: startMs };
  return observationsOf(input, ['connection-timeout'], before).some(({ subjects }) => subjects.length === 0);
}

/** What a handover closes, it closes within so long. */
const AT_ONCE_MS = 1_000;

/**
 * Whether the old leader and a fellow give each other up some time after the change, and stay apart: the timer of an election
 * runs out sooner than that of the failure detector.
 */
function isPartedSince(input: Pick<Case, 'observations'>, before: Node, { startMs }: Reign): boolean {
  const after = { fromMs: startMs + AT_ONCE_MS, toMs: startMs + SETTLED_AFTER_MS };
  const says = (signals: readonly string[], observer: Node, subject: Node): boolean =>
    observationsOf(input, signals, { ...after, observer }).some(({ subjects }) => subjects.includes(subject));
  return observationsOf(input, ['peer-unreachable'], { ...after, observer: before })
    .flatMap(({ subjects }) => subjects)
    .some(
      (fellow) =>
        fellow.cluster === before.cluster &&
        says(['peer-unreachable'], fellow, before) &&
        !says(BACK, fellow, before) &&
        !says(BACK, before, fellow),
    );
}

/** Who led before the first change that the logs tell of: a node that says soon after it that it follows now. */
function whoGaveWay(input: Pick<Case, 'observations'>, { leader, startMs }: Reign): Node | undefined {
  const after = { fromMs: startMs - 500, toMs: startMs + SETTLED_AFTER_MS };
  return observationsOf(input, ['role-replica', 'leader-stepped-down'], after).find(
    (seen) => seen.observer !== leader && seen.observer.cluster === leader.cluster,
  )?.observer;
}

/** Whether a testimony belongs to a handover that was found before. */
function isPartOf(handovers: readonly Handover[], seen: Observation): boolean {
  return handovers.some(
    (change) =>
      seen.timeMs >= change.fromMs &&
      seen.timeMs <= change.toMs &&
      [seen.observer, ...seen.subjects].some((node) => change.nodes.includes(node)),
  );
}
