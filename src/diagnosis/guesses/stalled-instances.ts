import type { RateDropFact } from '../../facts/fact.ts';
import { isProblem } from '../../logs/is-problem.ts';
import { counted } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { otherInstances, standIns } from '../absences/stand-ins.ts';
import { byTime, type Case, factsOf, type NodeFact, type Observation, observationsBy } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { factBase } from '../fact-base.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import { shareOfUsual } from '../links/usual-rate.ts';
import { clock, duration } from '../wording.ts';

type Drop = NodeFact & RateDropFact;

const LASTING_MS = 20_000;
/** So many records of its work are not missing by chance. */
const EXPECTED = 20;
/** Shares of what each usually writes. */
const STALLED = 0.3;
const WORKS_ON = 0.9;
/** What is known of its beginning with such a strength is told in place of this. */
const KNOWN = 0.5;
const STRENGTH = 0.57;
const WITHOUT_A_WORD = 0.55;
/** A drop is dated by bins of time, and a lost connection may be noticed only when the link is back. */
const EDGE_MS = 3_000;

/**
 * One of several instances of a service runs but does next to no work for long, while the others work on. Where it alone warns
 * of a server, in whatever words and however seldom, the server is well and this instance has lost it.
 */
export function stalledInstances(model: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  const found: Hypothesis[] = [];
  for (const drop of factsOf(model.input, 'rate-drop')) {
    const fellows = otherInstances(model.input, drop.node);
    if (!stallsAlone(model, drop, fellows)) continue;
    const warnings = ownWarnings(model.input, drop, fellows);
    const isTold = [...known, ...found].some(
      (other) =>
        other.strength >= KNOWN && overlap(other, drop, 0) && other.startMs <= drop.startMs + LASTING_MS,
    );
    if (isTold) continue;
    if (warnings.length > 0) found.push(cutOff(model.input, drop, fellows, warnings));
    else if (standIns(model.input, drop.node, { fromMs: drop.startMs, toMs: drop.endMs }).length > 0)
      found.push(idle(model.input, drop, fellows));
  }
  return found;
}

function stallsAlone(model: ClusterModel, drop: Drop, fellows: readonly Node[]): boolean {
  const { node, startMs, endMs, expected } = drop;
  const shareOf = (one: Node): number => shareOfUsual(model, one, startMs, endMs) ?? Number.NaN;
  return (
    endMs - startMs >= LASTING_MS &&
    expected >= EXPECTED &&
    shareOf(node) <= STALLED &&
    fellows.length > 0 &&
    fellows.every((fellow) => shareOf(fellow) >= WORKS_ON) &&
    !model.isExcused(node, (startMs + endMs) / 2)
  );
}

/** What it says meanwhile, and not before, of servers that none of its fellows complains of. */
function ownWarnings(input: Case, { node, startMs, endMs }: Drop, fellows: readonly Node[]): Observation[] {
  const unworded = { observations: input.unworded?.() ?? [] };
  const warningsBy = (one: Node): Observation[] =>
    [...observationsBy(input, one), ...observationsBy(unworded, one)].filter(
      ({ level, untimed, subjects: [server], timeMs }) =>
        isProblem(level) && !untimed && timeMs <= endMs + EDGE_MS && server && !fellows.includes(server),
    );
  const own = warningsBy(node);
  const isMeanwhile = ({ timeMs }: Observation): boolean => timeMs >= startMs - EDGE_MS;
  const usual = new Set(own.filter((seen) => !isMeanwhile(seen)).map(({ templateId }) => templateId));
  const shared = new Set(
    fellows
      .flatMap(warningsBy)
      .filter(isMeanwhile)
      .map(({ subjects }) => subjects[0]),
  );
  return own
    .filter(({ templateId, subjects }) => !usual.has(templateId) && !shared.has(subjects[0]))
    .sort(byTime);
}

function idle(input: Case, drop: Drop, fellows: readonly Node[]): Hypothesis {
  const { node, startMs, endMs } = drop;
  const base = factBase(drop, WITHOUT_A_WORD);
  return {
    ...base,
    pattern: 'byzantine-silent-failure',
    nodes: [node, ...fellows],
    endMs: endMs < input.endMs - EDGE_MS ? endMs : undefined,
    title: `${node.name} was running but did no work for ${duration(endMs - startMs)}`,
    summary: `${tellDrop(drop)} while ${listNames(fellows)} did more. It is hung, stopped polling for work, or is assigned none.`,
    proofs: base.proofs.slice(0, 1).map((proof) => ({ ...proof, note: 'routine activity before the stall' })),
    isSeenToEnd: true,
    structural: true,
    guessed: true,
  };
}

function cutOff(
  input: Case,
  drop: Drop,
  fellows: readonly Node[],
  warnings: readonly Observation[],
): Hypothesis {
  const { node, startMs, endMs } = drop;
  const servers = distinct(warnings.flatMap(({ subjects }) => subjects.slice(0, 1)));
  const stalled = idle(input, drop, fellows);
  return {
    ...stalled,
    pattern: 'network-partition',
    nodes: distinct([node], servers),
    title: `${node.name} appears to have lost contact with ${listNames(servers)} and did no work for ${duration(endMs - startMs)}`,
    summary: `${tellDrop(drop)} and warned about ${listNames(servers)}, while ${listNames(fellows)} kept working without such warnings. Check the warnings.`,
    proofs: [...firstOfEach(warnings).map((seen) => proofOf(seen, 5)), ...stalled.proofs],
    firstMove: {
      lasting: `test the port of ${listNames(servers)} from ${node.name} and from ${listNames(fellows)}; if both connect, restart ${node.name}: its client has not reconnected`,
      over: `check the network of ${node.name} from <time> on, and confirm that the work it held was done exactly once`,
    },
    strength: STRENGTH,
  };
}

function tellDrop({ node, startMs, count, expected }: Drop): string {
  return `From ${clock(startMs)} on, ${node.name} logged its routine work ${counted(count, 'time')} instead of ${Math.round(expected)}`;
}
