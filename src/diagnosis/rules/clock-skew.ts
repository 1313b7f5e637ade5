import { counted, plural } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { toldMs } from '../absences/told-duration.ts';
import { factsOf, type NodeFact, type Observation, observationsOf, type WrongClock } from '../case.ts';
import { toldSteps } from '../clocks/told-steps.ts';
import { describeLines } from '../describe-lines.ts';
import { type ClusterModel, distinct, type Hypothesis, overlap, type Proof, proofOf } from '../hypothesis.ts';
import { notedContrasts } from '../noted-contrasts.ts';
import { duration } from '../wording.ts';

const AT_LEAST_MS = 1_000;

/** A clock that is off: times that run backwards or leap, effects before causes, or the software says so. */
export function clockSkew(model: ClusterModel): Hypothesis[] {
  const byNode = new Map<Node, { facts: NodeFact[]; worstMs: number }>();
  const disordered = disorderedNodes(model);
  for (const fact of [
    ...factsOf(model.input, 'time-backwards'),
    ...toldSteps(model.input),
    ...factsOf(model.input, 'time-forwards'),
    ...factsOf(model.input, 'clock-offset'),
  ]) {
    const sizeMs = fact.kind === 'clock-offset' ? fact.offsetMs : fact.jumpMs;
    if (Math.abs(sizeMs) < AT_LEAST_MS || disordered.has(fact.node)) continue;
    if (fact.kind === 'clock-offset' && (isWaiting(model, fact) || isOneTick(fact))) continue;
    const known = byNode.get(fact.node) ?? { facts: [], worstMs: 0 };
    known.facts.push(fact);
    if (Math.abs(sizeMs) > Math.abs(known.worstMs)) known.worstMs = sizeMs;
    byNode.set(fact.node, known);
  }
  const found = [...byNode].map(([node, { facts, worstMs }]) => fromFacts(node, facts, worstMs));
  const stated = [...found, ...fromWords(model, found)];
  const constant = (model.input.wrongClocks ?? []).filter(
    ({ node }) => !stated.some(({ culprits }) => culprits.includes(node)),
  );
  return [...stated, ...constant.map((wrong) => allTheTime(model.input.startMs, wrong))];
}

/** A clock that was always wrong is not what changed in the logs. */
function allTheTime(startMs: number, { node, aheadMs, moments }: WrongClock): Hypothesis {
  const proofs = moments.slice(0, 3).flatMap(({ one, other }) => [proofOf(other, 5), proofOf(one, 4)]);
  const by = `${duration(Math.abs(aheadMs))} ${aheadMs > 0 ? 'ahead of' : 'behind'}`;
  return {
    pattern: 'clock-skew',
    culprits: [node],
    nodes: distinct(
      [node],
      moments.map(({ one }) => one.observer),
    ),
    startMs,
    endMs: undefined,
    title: `chronic: the clock on ${node.name} is ${by} the others`,
    summary: `${counted(moments.length, 'event')} logged by both it and another node ${plural(moments.length, 'differs', 'differ')} by that offset. The logs do not show which clock is correct.`,
    proofs,
    support: 2 * moments.length,
    strength: 0.8,
    background: true,
    isOld: true,
  };
}

/** Times to the second differ by one whenever it turns between two records. */
function isOneTick({ offsetMs, excerpts }: NodeFact & { kind: 'clock-offset' }): boolean {
  return Math.abs(offsetMs) <= 1_000 && excerpts.every(({ timeMs = 0 }) => timeMs % 1_000 === 0);
}

const WAITS = [
  'request-timeout',
  'connection-timeout',
  'pool-exhausted',
  'lock-wait',
  'retries-exhausted',
  'retry',
];
const MANY_WAITS = 5;
const ABOUT = 0.25;

/** Whether those who seem to have another clock wait up to a limit, or take so much longer: that is as constant as a clock. */
function isWaiting(model: ClusterModel, fact: NodeFact & { kind: 'clock-offset' }): boolean {
  const span = { fromMs: fact.startMs - 2_000, toMs: fact.endMs + 2_000 };
  const isOfPair = (node: Node): boolean => node === fact.node || node.name === fact.other;
  const waits = observationsOf(model.input, WAITS, span).filter(({ observer }) => isOfPair(observer));
  const takesSoLong = factsOf(model.input, 'latency-shift').some(
    (slow) =>
      isOfPair(slow.node) &&
      overlap(slow, fact, 0) &&
      Math.abs((slow.shiftedMs - slow.usualMs) / Math.abs(fact.offsetMs) - 1) <= ABOUT,
  );
  return waits.length >= MANY_WAITS || takesSoLong;
}

const MANY_JUMPS = 3;
/** No clock is put back so often: the file was sorted wrongly, or newest first. */
const SHUFFLED = 6;
const SHORT_JUMP_MS = 3_000;
const LONGEST_REQUEST_MS = 30_000;

/**
 * Nodes whose records stand out of order: software that writes a record when a request ends and dates it when it
 * began. Their times jump back often, or forward again at once.
 */
function disorderedNodes(model: ClusterModel): Set<Node> {
  const backwards = factsOf(model.input, 'time-backwards').filter(
    (back) => -back.jumpMs < LONGEST_REQUEST_MS,
  );
  const forwards = factsOf(model.input, 'time-forwards');
  const shuffled = model.input.nodes.filter(
    (node) => factsOf(model.input, 'time-backwards').filter((back) => back.node === node).length >= SHUFFLED,
  );
  return new Set(
    backwards
      .filter(
        (back) =>
          back.node.datesByRequest === true ||
          backwards.filter((other) => other.node === back.node).length >= MANY_JUMPS ||
          forwards.some(
            (on) =>
              on.node === back.node && on.startMs >= back.endMs && on.startMs - back.endMs < SHORT_JUMP_MS,
          ),
      )
      .map((back) => back.node)
      .concat(shuffled),
  );
}

function fromFacts(node: Node, facts: readonly NodeFact[], worstMs: number): Hypothesis {
  const starts = facts.map((fact) => fact.startMs);
  const proofs: Proof[] = facts.flatMap((fact) =>
    fact.excerpts.slice(0, 4).map((excerpt) => ({ ...excerpt, node, weight: 5 })),
  );
  const kinds = new Set(facts.map((fact) => fact.kind));
  const forwards = facts.find((fact) => fact.kind === 'time-forwards');
  const backwards = firstStepBack(facts);
  const ahead = facts.find((fact) => fact.kind === 'clock-offset' && fact.offsetMs > 0);
  const began = ahead && backwards && ahead.startMs < backwards.startMs ? ahead.startMs : undefined;
  // A clock that leapt ahead was right up to the leap, and is again after the step back.
  const leapt = forwards && backwards && forwards.endMs <= backwards.startMs;
  // A process that is restarted at both steps shortens one of them by as much as it lengthens the other.
  const offMs = forwards && backwards ? (sizeOf(forwards) + sizeOf(backwards)) / 2 : Math.abs(worstMs);
  const startMs = leapt ? forwards.startMs : (began ?? backwards?.startMs ?? Math.min(...starts));
  // Processes that share a log may each be put right in their turn.
  const lastStep = backwards && facts.findLast((fact) => fact.kind === 'time-forwards');
  const endMs = leapt
    ? backwards.endMs
    : began !== undefined && backwards
      ? backwards.startMs
      : (lastStep?.endMs ?? Math.max(...facts.map((fact) => fact.endMs)));
  return {
    pattern: 'clock-skew',
    culprits: [node],
    nodes: [node],
    startMs,
    // A clock that stepped back and was not put right shows no end.
    endMs: endMs < startMs ? undefined : endMs,
    title: `the clock on ${node.name} was off by about ${duration(offMs)}`,
    summary: `${kinds.has('time-backwards') ? `Its timestamps jump ${leapt ? 'forward' : 'back'} by ${duration(offMs)}` : `Its timestamps differ from those of other nodes by ${duration(offMs)}`}${forwards && backwards ? ` and ${leapt ? 'back' : 'forward'} again later` : ''}.`,
    // What others wrote of the same ids says nothing without its counterpart.
    proofs: backwards ? proofs.filter(({ file }) => file === backwards.excerpts[0]?.file) : proofs,
    contrasts: distinct([backwards ?? [], forwards ?? []].flat(), facts).flatMap(notedContrasts),
    support: proofs.length,
    strength: Math.min(0.96, 0.75 + 0.08 * kinds.size + (Math.abs(worstMs) > 10_000 ? 0.08 : 0)),
  };
}

const SAME_STEP_MS = 30_000;

/** Several logs of a node show one step; the one that was written last before it dates it best. */
function firstStepBack(facts: readonly NodeFact[]): NodeFact | undefined {
  const steps = facts.filter(({ kind }) => kind === 'time-backwards');
  const [first] = steps;
  return steps
    .filter((step) => step === first || step.excerpts[0]?.file !== first?.excerpts[0]?.file)
    .filter(({ endMs }) => Math.abs(endMs - (first?.endMs ?? 0)) <= SAME_STEP_MS)
    .sort((a, b) => b.startMs - a.startMs)[0];
}

/** How far a clock stepped, ms. */
function sizeOf(fact: NodeFact): number {
  return 'jumpMs' in fact ? Math.abs(fact.jumpMs) : 0;
}

const MET_AGAIN_MS = 10_000;

/** Whether the two had lost each other, or one stood still, when a message was sent: it waited, and no clock is wrong. */
function waited({ outages, pauses }: ClusterModel, seen: Observation): boolean {
  const ends = [seen.observer, ...seen.subjects.slice(0, 1)];
  const sentMs = seen.timeMs - (toldMs(seen) ?? 0) - MET_AGAIN_MS;
  const isThen = (fromMs: number, toMs: number): boolean => fromMs <= seen.timeMs && toMs >= sentMs;
  return (
    pauses.some(({ node, fromMs, toMs }) => ends.includes(node) && isThen(fromMs, toMs ?? fromMs)) ||
    outages.some(({ edges }) => {
      const lost = edges.filter((edge) => ends.includes(edge.observer) && ends.includes(edge.subject));
      return isThen(lost[0]?.timeMs ?? Number.POSITIVE_INFINITY, lost.at(-1)?.timeMs ?? 0);
    })
  );
}

const TOGETHER_MS = 5_000;

/** Where each of several finds the clocks of all others wrong at one moment, what they sent each other was held up: no clock is. */
function withoutLateMessages(words: readonly Observation[]): readonly Observation[] {
  return words.filter((seen) => {
    const near = words.filter((other) => Math.abs(other.timeMs - seen.timeMs) <= TOGETHER_MS);
    const accused = new Map<Node, Set<Node>>();
    for (const { observer, subjects } of near)
      accused.set(observer, new Set([...(accused.get(observer) ?? []), ...subjects]));
    const all = [...accused.keys()];
    return (
      all.length < 3 ||
      !all.every((one) => all.every((other) => one === other || accused.get(one)?.has(other)))
    );
  });
}

const SAME_MATTER_MS = 60_000;

/** The node that a record names; else the one alone that its stream names in such words about then; else the stream. */
function whoseClock({ observer, subjects, timeMs }: Observation, words: readonly Observation[]): Node {
  const near = words.filter(
    (other) => other.observer === observer && Math.abs(other.timeMs - timeMs) <= SAME_MATTER_MS,
  );
  const [named = observer, ...others] = distinct(near.flatMap((other) => other.subjects.slice(0, 1)));
  return subjects[0] ?? (others.length === 0 ? named : observer);
}

function fromWords(model: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  const words = withoutLateMessages(observationsOf(model.input, ['clock-difference']));
  const byNode = groupBy(words, (seen) => whoseClock(seen, words));
  return [...byNode].flatMap(([node, list]) => {
    const first = list[0];
    const last = list.at(-1);
    if (!first || !last || known.some((other) => other.culprits[0] === node)) return [];
    // To one whose own clock is wrong, all others seem to be.
    const isOfWrongClock = ({ observer }: Observation): boolean =>
      known.some(({ culprits }) => culprits.includes(observer));
    if (list.every((seen) => waited(model, seen) || isOfWrongClock(seen))) return [];
    return [
      {
        pattern: 'clock-skew',
        culprits: [node],
        nodes: [node, first.observer],
        startMs: first.timeMs,
        endMs: last.timeMs,
        title: `the clock on ${node.name} differs from the others`,
        summary: `${describeLines(list, list.length)}.`,
        proofs: list.slice(0, 6).map((seen) => proofOf(seen, 4)),
        support: list.length,
        strength: isOfOneDatum(list) ? ONE_DATUM : Math.min(0.9, 0.6 + 0.05 * list.length),
      },
    ];
  });
}

const ONE_DATUM = 0.45;

/** A single record that says neither whose clock nor by how much may be of a date that a user has typed. */
function isOfOneDatum([seen, ...more]: readonly Observation[]): boolean {
  return seen !== undefined && more.length === 0 && seen.subjects.length === 0 && toldMs(seen) === undefined;
}
