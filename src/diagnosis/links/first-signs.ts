import { stallsOf } from '../absences/stalls.ts';
import { toldMs } from '../absences/told-duration.ts';
import { factsOf, observationsOf } from '../case.ts';
import { lapsedWork } from '../exchanges/lapsed-work.ts';
import { type ClusterModel, type Hypothesis, type Proof, proofOf } from '../hypothesis.ts';
import { UNREACHABLE, WAITED_OR_UNROUTED } from '../signal-groups.ts';
import { episodesOf } from '../stated-fault.ts';

/** Something that went wrong before the members said that they had lost each other. */
export interface Sign {
  timeMs: number;
  /** What the node of its proof did then. */
  what: string;
  proof: Proof;
  /** A timer had run out by then: the cut is older still. */
  isLate: boolean;
  /** When all was last well, where that is known. */
  earliestMs?: number;
}

/** Many failure detectors wait a minute by default, and look at their timer only now and then. */
const DETECTION_MS = 75_000;
/** Less is within what nodes differ by. */
const SOONER_MS = 3_000;
const SAME_TROUBLE_MS = 15_000;
const MOMENT_MS = 1_000;

/** What may have been the beginning of a cut that is told from its `startMs` on, the earliest first. */
export function firstSigns(model: ClusterModel, cut: Hypothesis): Sign[] {
  return [timeouts, heldUpWork, stalls, stoppedWork, lapsedWork, elections, lastContacts]
    .flatMap((signs) => signs(model, cut))
    .filter(({ timeMs }) => timeMs >= cut.startMs - DETECTION_MS && timeMs <= cut.startMs - SOONER_MS)
    .filter(({ proof, timeMs }) => !model.isExcused(proof.node, timeMs))
    .sort((a, b) => a.timeMs - b.timeMs);
}

/** The first of the timeouts that lead up to it, of its culprits or of nobody in particular. */
function timeouts({ input }: ClusterModel, { startMs, culprits }: Hypothesis): Sign[] {
  const before = { fromMs: startMs - DETECTION_MS - SAME_TROUBLE_MS, toMs: startMs };
  const waits = observationsOf(input, WAITED_OR_UNROUTED, before).filter(
    ({ untimed, observer, subjects }) =>
      !untimed && (subjects.length === 0 || [observer, ...subjects].some((node) => culprits.includes(node))),
  );
  const run = episodesOf(waits, SAME_TROUBLE_MS).at(-1) ?? [];
  const [first] = run;
  if (first === undefined || startMs - (run.at(-1)?.timeMs ?? 0) > SAME_TROUBLE_MS) return [];
  const waitedMs = toldMs(first);
  const proof = proofOf(first, 4);
  const gaveUp = { timeMs: first.timeMs, what: 'first timed out', proof, isLate: true };
  return waitedMs === undefined
    ? [gaveUp]
    : [
        gaveUp,
        { timeMs: first.timeMs - waitedMs, what: 'began a wait that timed out', proof, isLate: false },
      ];
}

/** Operations that get done in the moment in which it heals, and say how long they took. */
function heldUpWork({ input }: ClusterModel, { endMs, nodes }: Hypothesis): Sign[] {
  if (endMs === undefined) return [];
  return observationsOf(input, ['slow-operation'], { fromMs: endMs - SOONER_MS, toMs: endMs + SOONER_MS })
    .filter(({ observer }) => nodes.includes(observer))
    .map((seen) => ({
      timeMs: seen.timeMs - (toldMs(seen) ?? 0),
      what: 'began an operation that blocked until recovery',
      proof: proofOf(seen, 4),
      isLate: false,
    }));
}

/** Busy nodes that fell silent, still were when it was noticed, and went on later. */
function stalls(model: ClusterModel, { startMs }: Hypothesis): Sign[] {
  return stallsOf(model)
    .filter(({ endMs, after }) => endMs >= startMs && after !== undefined)
    .map(({ dueMs, before, node }) => ({
      timeMs: dueMs,
      what: 'stopped logging',
      proof: { ...before, node, weight: 4, note: 'last line before the gap' },
      isLate: false,
    }));
}

/**
 * Steady kinds of records that stopped, though their nodes wrote on, and came back only as it healed: among the many kinds
 * of a large system some are always slack by chance.
 */
function stoppedWork({ input, isExcused }: ClusterModel, cut: Hypothesis): Sign[] {
  const toldUntilMs = cut.endMs ?? Math.max(...cut.proofs.map(({ timeMs = 0 }) => timeMs));
  return factsOf(input, 'rate-drop')
    .filter(({ endMs }) => endMs >= Math.max(cut.startMs, toldUntilMs - SAME_TROUBLE_MS))
    .filter(({ endMs }) => endMs <= (cut.endMs ?? endMs) + SAME_TROUBLE_MS)
    .filter(({ startMs }) => !input.nodes.some((any) => isExcused(any, startMs)))
    .flatMap(({ node, startMs, excerpts: [last] }) =>
      last === undefined
        ? []
        : {
            timeMs: startMs,
            what: 'fell behind on its routine work',
            proof: { ...last, node, weight: 4, note: 'routine activity before the stall' },
            isLate: false,
          },
    );
}

const ELECTED = ['leader-elected', 'role-primary'];

/**
 * An election in a cluster that had a leader, of which those who were cut off heard nothing: its timer is shorter than that
 * of a connection.
 */
function elections({ input, isForming, isExcused }: ClusterModel, { culprits, startMs }: Hypothesis): Sign[] {
  const told = observationsOf(input, [...ELECTED, 'leadership-transferred'], {
    toMs: startMs - SOONER_MS,
  }).filter(
    ({ observer, untimed }) =>
      !untimed && culprits.some(({ cluster: family }) => family === observer.cluster),
  );
  const [, ...later] = episodesOf(told, SAME_TROUBLE_MS);
  const last = later.at(-1) ?? [];
  const [first] = last;
  const isUnheard = last.every(
    ({ observer, signal }) => !culprits.includes(observer) && ELECTED.includes(signal),
  );
  if (
    !first ||
    !isUnheard ||
    input.nodes.some((any) => isForming(any, first.timeMs) || isExcused(any, first.timeMs))
  )
    return [];
  return [{ timeMs: first.timeMs, what: 'reported a new leader', proof: proofOf(first, 4), isLate: true }];
}

/** RFC 3339, with its zone. */
const TIME = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?(?:Z|[+-]\d\d:?\d\d)/g;

/** The record that tells of the loss first names an earlier time: when the other was last heard. */
function lastContacts({ input }: ClusterModel, { startMs, nodes }: Hypothesis): Sign[] {
  return observationsOf(input, UNREACHABLE, { fromMs: startMs, toMs: startMs + MOMENT_MS })
    .filter(({ observer, subjects }) => nodes.includes(observer) && subjects.length > 0)
    .slice(0, 1)
    .flatMap((seen) =>
      (seen.text.match(TIME) ?? []).map((time) => ({
        timeMs: Date.parse(time),
        what: `last heard from ${seen.subjects[0]?.name}`,
        proof: proofOf(seen, 4),
        isLate: false,
      })),
    );
}
