import type { SilenceFact } from '../../facts/fact.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { workedOffMuch } from '../absences/worked-off-much.ts';
import { factsOf } from '../case.ts';
import type { ClusterModel, Hypothesis } from '../hypothesis.ts';
import { proofsOfSilence } from '../plain-proofs.ts';
import { clock, duration } from '../wording.ts';

type Silence = SilenceFact & { node: Node };

const LONG_MS = 10_000;
/** Healthy nodes reach 3 together, when their clients rest, and 4 in the seconds of a restart. */
const SURPRISING = 3.4;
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

/**
 * A talkative node that alone says nothing for long and then goes on as before, though nobody complains of it: it most
 * likely stood still. A weak guess, for where nothing better is known.
 */
export function loneSilence(model: ClusterModel): Hypothesis[] {
  const silences = factsOf(model.input, 'silence');
  return silences
    .filter((one) => isStriking(model, one) && isAlone(silences, one))
    .map((one) => stoodStill(one, isAwaited(model, one) || isMadeUpFor(model, one) ? AWAITED : STRENGTH));
}

function isStriking(model: ClusterModel, silence: Silence): boolean {
  const { lives, pauses, isExcused } = model;
  const { node, startMs, endMs, gapMs, surprise, expected, after } = silence;
  if (after === undefined || gapMs < LONG_MS || surprise < SURPRISING) return false;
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

/** Whether it writes at once about as much as it would have written meanwhile. */
function isMadeUpFor({ input }: ClusterModel, silence: Silence): boolean {
  const { node, endMs, expected } = silence;
  const atOnce = input.activity.get(node)?.count(endMs - 50, endMs + AT_ONCE_MS) ?? 0;
  return atOnce >= expected / 2 && workedOffMuch(input, node, endMs, expected / silence.gapMs);
}

function isAlone(silences: readonly Silence[], { node, startMs, endMs, gapMs }: Silence): boolean {
  return !silences.some(
    (other) =>
      other.node !== node && Math.min(endMs, other.endMs) - Math.max(startMs, other.startMs) >= gapMs * ALIKE,
  );
}

function stoodStill({ node, startMs, endMs, gapMs, before, after }: Silence, strength: number): Hypothesis {
  return {
    pattern: 'process-pause',
    culprits: [node],
    nodes: [node],
    startMs,
    endMs,
    title: `${node.name} was silent for ${duration(gapMs)}`,
    summary: `${node.name} wrote nothing from ${clock(startMs)} to ${clock(endMs)} and then went on as before, while the others had no such gap. It stood still, or nothing reached it.`,
    proofs: proofsOfSilence({ before, after }, node, 4),
    support: 2,
    strength,
  };
}
