import type { LatencyShiftFact } from '../../facts/fact.ts';
import { isBareDuration, isWaitName } from '../../facts/field-role.ts';
import { plural } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, factsOf, type NodeFact, observationsOf } from '../case.ts';
import { FAILED } from '../complaints.ts';
import { type Dependencies, dependenciesOf } from '../dependencies.ts';
import { factBase } from '../fact-base.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { clock, duration } from '../wording.ts';
import { blameAwaited } from './blame-awaited.ts';
import { isLateAlone } from './is-late-alone.ts';
import { isTimeoutBelow } from './is-timeout-below.ts';
import { isOfBacklog } from './piles.ts';
import { slowTogether } from './slow-together.ts';
import { withLoad } from './with-load.ts';

/** What lasts for most of the log is how this system is, unless it was otherwise for so long before. */
const FOR_A_TIME = 0.6;
const KNOWN_CALM_MS = 20_000;
/** Every busy machine has moments so short in which answers take up to so long. */
const HICCUP = { lastsMs: 10_000, takesMs: 1_000 };
/** And so few operations that take so little longer hurt nobody, however they are spread. */
const TRIFLE = { records: 15, takesMs: 100 };

/** A duration beyond it is none of one operation. */
const LONGEST_MS = 60_000;

/** Durations that leave their usual range, laid at the node that the others wait for. */
export function slowNodes(model: ClusterModel): Hypothesis[] {
  const facts = factsOf(model.input, 'latency-shift')
    .map((fact) => inTrueUnit(model.input, fact))
    .filter(
      (fact) =>
        fact.shiftedMs > fact.usualMs * 3 &&
        fact.shiftedMs - fact.usualMs > 50 &&
        !isOneTick(fact) &&
        fact.count >= 5 &&
        !isTimeoutBelow(model.input, fact) &&
        !(isWaitName(fact.field) && (isOfBacklog(model.input, fact) || isLateAlone(model.input, fact))) &&
        (fact.startMs - model.input.startMs >= KNOWN_CALM_MS ||
          fact.endMs - fact.startMs < (model.input.endMs - model.input.startMs) * FOR_A_TIME),
    );
  const dependencies = dependenciesOf(model.input);
  const groups: (typeof facts)[] = [];
  for (const fact of [...facts].sort((a, b) => a.startMs - b.startMs)) {
    const group = groups.find((others) => others.some((other) => isOneTrouble(dependencies, other, fact)));
    if (group) group.push(fact);
    else groups.push([fact]);
  }
  return groups.flatMap((group) => {
    const first = calleeOf(dependencies, group) ?? mostBlamed(model, group);
    if (!first) return [];
    const endMs = Math.max(...group.filter(({ node }) => node === first.node).map((fact) => fact.endMs));
    const slow = distinct(group.map((fact) => fact.node));
    const nodes = distinct(slow, awayFellows(model, first));
    const others = slow.filter((node) => node !== first.node);
    const waiting = others.filter((node) => dependencies.dependsOn(node, first.node));
    return [
      {
        ...factBase(
          first,
          Math.min(0.7, 0.35 + 0.1 * Math.log2(first.shiftedMs / Math.max(1, first.usualMs))) +
            (waiting.length > 0 ? CALLERS_WAIT : 0),
        ),
        pattern: 'latency-spike',
        ...(group.every(isHiccup) && { strength: 0.4 }),
        // An operation is logged when it is done: the first slow one began before.
        startMs: first.startMs - Math.min(first.openingMs, LONGEST_MS),
        endMs,
        nodes,
        title: `${first.node.name} became slow${others.length > 0 ? `, along with ${listNames(others)}` : ''}`,
        summary: `The duration ${/[a-z]/i.test(first.field) ? `"${first.field}" ` : ''}logged by ${first.node.name} rose from a typical ${duration(first.usualMs)} to ${duration(first.shiftedMs)} between ${clock(first.startMs)} and ${clock(endMs)}${others.some(({ cluster: family }) => family !== first.node.cluster) || waiting.length > 0 ? whyFirst(waiting, first, group) : ''}.`,
        proofs: group.flatMap((fact) =>
          fact.excerpts.slice(0, fact === first ? 5 : 1).map((excerpt, i) => ({
            ...excerpt,
            node: fact.node,
            weight: fact === first ? 4 : 2,
            ...(i === 0 && { note: fact === first ? 'start of the slowdown' : 'at the same time' }),
          })),
        ),
        support: group.reduce((sum, fact) => sum + fact.count, 0),
      },
    ]
      .map((slowness) => blameAwaited(model, atDatabase(model, slowness), first.count))
      .map((slowness) => slowTogether(model.input, slowness, first, group))
      .map((slowness) =>
        withLoad(model.input, slowness, ({ templateId }) => templateId === first.templateId),
      );
  });
}

/** A duration in whole seconds is 1 whenever the second turns meanwhile. */
function isOneTick({ usualMs, shiftedMs }: LatencyShiftFact): boolean {
  return usualMs === 0 && shiftedMs === 1_000;
}

const NS_A_MS = 1e6;

/** A bare number was taken for milliseconds. Where that makes minutes usual and outlasts the logs, it is Go's, of nanoseconds. */
function inTrueUnit<F extends LatencyShiftFact>({ startMs, endMs }: Case, fact: F): F {
  const { field, usualMs, shiftedMs, openingMs } = fact;
  if (!isBareDuration(field) || usualMs < LONGEST_MS || shiftedMs <= endMs - startMs) return fact;
  return {
    ...fact,
    usualMs: usualMs / NS_A_MS,
    shiftedMs: shiftedMs / NS_A_MS,
    openingMs: openingMs / NS_A_MS,
  };
}

const STATEMENTS = 8;
const SAME_TIME_MS = 10_000;

/** A slowness laid at the database that begins to tell of slow statements just then; it times no others. */
function atDatabase({ input }: ClusterModel, slow: Hypothesis): Hypothesis {
  const around = { fromMs: slow.startMs - 3 * SAME_TIME_MS, toMs: slow.endMs ?? input.endMs };
  const told = observationsOf(input, ['slow-operation'], around).filter(
    ({ observer }) => observer.kind === 'database',
  );
  const [first] = told;
  if (!first || told.length < STATEMENTS || Math.abs(first.timeMs - slow.startMs) > SAME_TIME_MS) return slow;
  const { observer } = first;
  if (slow.culprits.includes(observer) || told.some((seen) => seen.observer !== observer)) return slow;
  return {
    ...slow,
    startMs: Math.min(slow.startMs, first.timeMs),
    culprits: [observer],
    nodes: distinct([observer], slow.nodes),
    title: `${observer.name} became slow, along with ${listNames(slow.nodes)}`,
    summary: `${observer.name} logged slow statements from ${clock(first.timeMs)} on. ${slow.summary}`,
    proofs: [...told.slice(0, 3).map((seen) => proofOf(seen, 5)), ...slow.proofs],
    structural: true,
  };
}

function isHiccup({ startMs, endMs, shiftedMs, count }: LatencyShiftFact): boolean {
  if (count < TRIFLE.records && shiftedMs < TRIFLE.takesMs) return true;
  return endMs - startMs < HICCUP.lastsMs && shiftedMs < HICCUP.takesMs;
}

const AWAY_MS = 15_000;

/** Nodes that were away shortly before or meanwhile, where the slow records name fellows of theirs, who had to do their part. */
function awayFellows(
  { input, crashes, pauses }: ClusterModel,
  { node, excerpts, startMs, endMs }: NodeFact,
): Node[] {
  const named = distinct(excerpts.flatMap(({ text }) => input.directory.mentionedIn(text, node)));
  return [...crashes, ...pauses]
    .filter(
      (away) =>
        away.node !== node &&
        away.fromMs >= startMs - AWAY_MS &&
        away.fromMs <= endMs &&
        named.some(({ cluster: family }) => family === away.node.cluster),
    )
    .map((away) => away.node);
}

interface Slowed {
  node: Node;
  startMs: number;
  endMs: number;
}

/** Whether what slowed down first has to do with what did later: soon after it, or, where one calls the other, meanwhile. */
function isOneTrouble({ dependsOn }: Dependencies, first: Slowed, later: Slowed): boolean {
  if (later.startMs < (first.startMs + first.endMs) / 2) return true;
  const linked =
    first.node === later.node || dependsOn(first.node, later.node) || dependsOn(later.node, first.node);
  return linked && later.startMs <= first.endMs + LINKED_MS;
}

/** A caller that gives up logs no slow requests while its callee works on. */
const LINKED_MS = 10_000;

/** Of those that slowed down, the one that others among them wait for and that waits for none of them. */
function calleeOf<F extends Slowed & LatencyShiftFact>(
  { dependsOn }: Dependencies,
  group: readonly F[],
): F | undefined {
  const callee = group.find(
    ({ node }) =>
      group.some((other) => dependsOn(other.node, node)) &&
      !group.some((other) => other.node !== node && dependsOn(node, other.node)),
  );
  if (callee === undefined) return undefined;
  // Only complaints tell who calls whom: it may wait for one of which it has never complained.
  const others = group.filter(
    ({ node }) => node.cluster !== callee.node.cluster && !dependsOn(node, callee.node),
  );
  return innermost(callee, others);
}

/** Callers that grow slow with their callee bear it out. */
const CALLERS_WAIT = 0.1;

function whyFirst(waiting: readonly Node[], first: Slowed, group: readonly Slowed[]): string {
  if (waiting.length > 0) return `; ${listNames(waiting)} ${plural(waiting.length, 'waits', 'wait')} for it`;
  return group.every(({ startMs }) => startMs >= first.startMs) ? '; it slowed down first' : '';
}

/** Of facts about callers and callees, the one of the node that the others wait for; else the innermost. */
function mostBlamed<F extends NodeFact & LatencyShiftFact>(
  model: ClusterModel,
  group: readonly F[],
): F | undefined {
  const [first] = group;
  if (first === undefined) return undefined;
  const nodes = distinct(group.map(({ node }) => node));
  const span = { fromMs: first.startMs - 1_000, toMs: Math.max(...group.map(({ endMs }) => endMs)) + 5_000 };
  const blames = observationsOf(model.input, FAILED, span).filter(({ observer }) => nodes.includes(observer));
  const blame = ({ node }: F): number =>
    blames.filter(({ observer, subjects }) => observer !== node && subjects.includes(node)).length -
    blames.filter(
      ({ observer, subjects }) => observer === node && subjects.some((each) => nodes.includes(each)),
    ).length;
  return group.reduce((most, fact) => (blame(fact) > blame(most) ? fact : most), innermost(first, group));
}

const ALIKE = 0.7;

/** A caller's time holds that of its callee: of those that lost about as much as the first, the one that is usually fastest. */
function innermost<F extends LatencyShiftFact>(first: F, group: readonly F[]): F {
  const riseOf = ({ shiftedMs, usualMs }: F): number => shiftedMs - usualMs;
  return group
    .filter((fact) => riseOf(fact) >= riseOf(first) * ALIKE && fact.startMs - first.startMs <= SAME_TIME_MS)
    .reduce((inner, fact) => (fact.usualMs < inner.usualMs ? fact : inner), first);
}
