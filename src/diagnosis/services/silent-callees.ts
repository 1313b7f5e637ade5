import { factsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames } from '../hypothesis.ts';
import { proofsOfSilence } from '../plain-proofs.ts';
import { tellApartMove } from '../tell-apart-move.ts';
import { during } from '../wording.ts';

/** The first caller gives up so soon after its callee's last record, and the last one after its next. */
const PATIENCE_MS = 30_000;
/** Fewer records than this are no talk that a silence interrupts. */
const EXPECTED = 20;
const STRENGTH = 0.68;

/**
 * Timeouts that name nobody, laid at the instances of a service that their node is known to call, and that finished no request
 * just then. Of several such services it is the one that is called first: the others get no calls any more. Undefined where none was silent.
 */
export function silentCallees({ input }: ClusterModel, timeouts: Hypothesis): Hypothesis | undefined {
  const { startMs, endMs = input.endMs, culprits } = timeouts;
  const silences = factsOf(input, 'silence').filter(
    (silence) =>
      silence.expected >= EXPECTED &&
      silence.startMs <= startMs + PATIENCE_MS / 10 &&
      silence.startMs >= startMs - PATIENCE_MS &&
      Math.abs(silence.endMs - endMs) <= PATIENCE_MS,
  );
  const first = culprits
    .flatMap((caller) => input.calls?.get(caller) ?? [])
    .find((callee) => silences.some(({ node }) => node === callee));
  const own = silences.filter(({ node }) => node.family === first?.family);
  if (own.length === 0) return undefined;
  const silent = distinct(own.map(({ node }) => node));
  const [who, caller] = [listNames(silent), listNames(culprits)];
  const fromMs = Math.max(...own.map((silence) => silence.startMs));
  const toMs = Math.min(...own.map((silence) => silence.endMs));
  return {
    ...timeouts,
    pattern: 'process-pause',
    culprits: silent,
    nodes: distinct(silent, timeouts.nodes),
    startMs: fromMs,
    title: `${who} finished no request, and calls of ${caller} timed out`,
    summary: `${who} wrote nothing ${during(fromMs, toMs)}, and the logs of requests show that ${caller} calls ${silent.length > 1 ? 'them' : 'it'}. A process that stands still, one that waits without end for another, and a cut link look alike here.`,
    proofs: [...own.flatMap((silence) => proofsOfSilence(silence, silence.node, 4.5)), ...timeouts.proofs],
    undecided: true,
    firstMove: tellApartMove(who),
    strength: Math.max(timeouts.strength, STRENGTH),
  };
}
