import type { SilenceFact } from '../../facts/fact.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { isBetweenTicks } from '../absences/is-between-ticks.ts';
import { otherInstances, standIns } from '../absences/stand-ins.ts';
import { workedOffMuch } from '../absences/worked-off-much.ts';
import { factsOf, type Observation, observationsAbout, observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { proofsOfSilence } from '../plain-proofs.ts';
import { WAITED } from '../signal-groups.ts';
import { clock, duration } from '../wording.ts';

type Silence = SilenceFact & { node: Node };

const LONG_MS = 10_000;
/** Healthy nodes reach 3 together, when their clients rest, and 4 in the seconds of a restart. */
const SURPRISING = 3.4;
/** No rest of their clients silences one of several alike; the gaps of a slow start make less of any later one. */
const SURPRISING_BESIDE_FELLOWS = 2;
/** Fewer records than this are no talk that a silence interrupts. */
const EXPECTED = 40;
/** So few will do where they are all made up for at its end. */
const EXPECTED_LATE = 12;
/** Nodes whose silences are half as long fell silent together. */
const ALIKE = 0.5;
const RESTART_MS = 3_000;
const AT_ONCE_MS = 2_000;
const STRENGTH = 0.46;
const AWAITED = 0.56;
const HOLDS_UP = 0.68;
/** What waited for it is done so soon after it is back. */
const WORKED_OFF_MS = 15_000;

/**
 * A talkative node that alone says nothing for long and then goes on as before, though nobody names it: it most
 * likely stood still. Those who wait for it may be silent too. A weak guess, for where nothing better is known.
 */
export function loneSilence(model: ClusterModel): Hypothesis[] {
  const silences = factsOf(model.input, 'silence');
  return silences.flatMap((one) => {
    if (!isStriking(model, one)) return [];
    const waits = silentMeanwhile(silences, one).map((other) => timeoutAtEnd(model, other, one));
    if (waits.includes(undefined)) return [];
    const heldUp = heldUpBy(model, one);
    if (heldUp.length > 0) return withHeldUp(stoodStill(one, HOLDS_UP, []), heldUp);
    const isFelt =
      waits.length > 0 || isAwaited(model, one) || isMadeUpFor(model, one) || isStoodInFor(model, one);
    return stoodStill(
      one,
      isFelt ? AWAITED : STRENGTH,
      waits.flatMap((wait) => wait ?? []),
    );
  });
}

function isStriking(model: ClusterModel, silence: Silence): boolean {
  const { lives, pauses, isExcused } = model;
  const { node, startMs, endMs, gapMs, surprise, expected, after } = silence;
  if (after === undefined || gapMs < LONG_MS || isBetweenTicks(model.input, node, silence)) return false;
  if (surprise < (isStoodInFor(model, silence) ? SURPRISING_BESIDE_FELLOWS : SURPRISING)) return false;
  if (expected < (isMadeUpFor(model, silence) ? EXPECTED_LATE : EXPECTED)) return false;
  const isRestart = (lives.get(node) ?? []).some(
    ({ startBy, startMs: bornMs }) =>
      startBy !== undefined && bornMs > startMs && bornMs <= endMs + RESTART_MS,
  );
  const isKnown = pauses.some(
    ({ node: other, fromMs }) => other === node && Math.abs(fromMs - startMs) < gapMs,
  );
  return !isRestart && !isKnown && !isExcused(node, startMs + gapMs / 2);
}

/** Whether what others sent it meanwhile came there when it spoke again: it was not silent for want of work. */
function isAwaited({ input }: ClusterModel, { node, startMs, endMs }: Silence): boolean {
  return factsOf(input, 'late-transfer').some(
    (late) => late.node === node && late.startMs >= startMs && Math.abs(late.endMs - endMs) <= RESTART_MS,
  );
}

/** Whether its work went to all other instances of its service. */
function isStoodInFor({ input }: ClusterModel, { node, startMs, endMs }: Silence): boolean {
  const busier = standIns(input, node, { fromMs: startMs, toMs: endMs });
  // Who misses it writes more for that.
  const isMissed = observationsAbout(input, node).some(
    ({ tone, timeMs }) => tone === 'bad' && timeMs > startMs && timeMs < endMs,
  );
  return busier.length > 0 && !isMissed && busier.length === otherInstances(input, node).length;
}

/** Other services whose requests took long from its silence until just after it, where it then works off what has piled up. */
function heldUpBy(model: ClusterModel, silence: Silence): Node[] {
  const { node, startMs, endMs } = silence;
  const slow = factsOf(model.input, 'latency-shift').filter(
    (fact) =>
      fact.node.cluster !== node.cluster &&
      fact.shiftedMs >= LONG_MS &&
      fact.startMs - fact.openingMs >= startMs - RESTART_MS &&
      fact.endMs >= endMs &&
      fact.endMs <= endMs + WORKED_OFF_MS,
  );
  return isMadeUpFor(model, silence) ? distinct(slow.map((fact) => fact.node)) : [];
}

function withHeldUp(pause: Hypothesis, callers: readonly Node[]): Hypothesis {
  return {
    ...pause,
    nodes: distinct(pause.nodes, callers),
    summary: `${pause.summary} Requests on ${listNames(callers)} were slow until just after that.`,
  };
}

/** Whether it writes at once about as much as it would have written meanwhile. */
function isMadeUpFor({ input }: ClusterModel, silence: Silence): boolean {
  const { node, endMs, expected } = silence;
  const atOnce = input.activity.get(node)?.count(endMs - 50, endMs + AT_ONCE_MS) ?? 0;
  return atOnce >= expected / 2 && workedOffMuch(input, node, endMs, expected / silence.gapMs);
}

function silentMeanwhile(silences: readonly Silence[], { node, startMs, endMs, gapMs }: Silence): Silence[] {
  return silences.filter(
    (other) =>
      other.node !== node && Math.min(endMs, other.endMs) - Math.max(startMs, other.startMs) >= gapMs * ALIKE,
  );
}

/** The timeout with which a caller breaks its own silence while that of a server goes on: it was waiting, not at rest. */
function timeoutAtEnd({ input }: ClusterModel, caller: Silence, server: Silence): Observation | undefined {
  if (caller.node.cluster === server.node.cluster || caller.endMs > server.endMs - AT_ONCE_MS)
    return undefined;
  const then = { observer: caller.node, fromMs: caller.endMs, toMs: caller.endMs };
  return observationsOf(input, WAITED, then).find(({ subjects }) =>
    subjects.every((node) => node === server.node),
  );
}

function stoodStill(
  { node, startMs, endMs, gapMs, before, after }: Silence,
  strength: number,
  timeouts: readonly Observation[],
): Hypothesis {
  const callers = distinct(timeouts.map(({ observer }) => observer));
  const others =
    callers.length > 0 ? `calls from ${listNames(callers)} timed out` : 'the others had no such gap';
  return {
    pattern: 'process-pause',
    culprits: [node],
    nodes: [node, ...callers],
    startMs,
    endMs,
    title: `${node.name} logged nothing for ${duration(gapMs)}`,
    summary: `${node.name} logged nothing from ${clock(startMs)} to ${clock(endMs)} and then resumed, while ${others}. It was paused or received no traffic.`,
    proofs: [...proofsOfSilence({ before, after }, node, 4), ...timeouts.map((seen) => proofOf(seen, 3))],
    support: 2,
    strength,
  };
}
