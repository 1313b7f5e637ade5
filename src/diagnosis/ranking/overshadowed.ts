import { isAddress } from '../../nodes/address.ts';
import { AWAY, type Hypothesis, overlap } from '../hypothesis.ts';
import type { Ranked } from './rank.ts';

/** Both are confidences. */
const LIKELY = 0.7;
const SURER_BY = 0.25;
/** Timeouts run out, and those who waited go on, so long after a fault. */
const AFTER_MS = 10_000;
const BEFORE_MS = 5_000;
const MOMENT_MS = 1_000;
/** Cuts and pauses are what these come of. */
const OF_ABSENCES = new Set(['split-brain', 'leader-election-churn', 'quorum-loss']);

/**
 * The hypothesis of a finding, marked where it is a cut or a pause that begins amid a much surer fault of the same nodes:
 * who waits for a node writes nothing, and who cannot reach it seems cut off. It stays in the answer, as no second cause.
 */
export function overshadowed(one: Ranked, all: readonly Ranked[]): Hypothesis {
  const { hypothesis } = one;
  const confidence = isOfAMoment(hypothesis) ? 0 : one.confidence;
  if (one.causedBy || confidence >= LIKELY || !AWAY.has(hypothesis.pattern)) return hypothesis;
  const surer = all.find(
    (other) =>
      other !== one &&
      !other.causedBy &&
      other.confidence >= Math.max(LIKELY, confidence + SURER_BY) &&
      isAmid(hypothesis, other.hypothesis),
  );
  if (surer === undefined) return hypothesis;
  const doubt = `It may only be a symptom of a concurrent fault: ${surer.hypothesis.title}.`;
  return { ...hypothesis, overshadowed: true, summary: `${hypothesis.summary} ${doubt}` };
}

/** Whether one node finds several gone in a single look, and nothing tells why: that is one testimony, however many lines. */
function isOfAMoment({ undecided, proofs }: Hypothesis): boolean {
  const times = proofs.flatMap(({ timeMs }) => timeMs ?? []);
  return undecided === true && times.length > 1 && Math.max(...times) - Math.min(...times) <= MOMENT_MS;
}

/** Whether a bare address does not answer while a node is away whose address the logs do not tell. */
function mayBeItsAddress(absence: Hypothesis, fault: Hypothesis): boolean {
  return (
    AWAY.has(fault.pattern) &&
    fault.culprits.some(({ hosts }) => hosts.size === 0) &&
    absence.culprits.some(({ name, streams }) => streams.length === 0 && isAddress(name))
  );
}

function isAmid(absence: Hypothesis, fault: Hypothesis): boolean {
  const isOfIt =
    OF_ABSENCES.has(fault.pattern) && absence.startMs < (fault.endMs ?? Number.POSITIVE_INFINITY);
  // A clock that is put right leaves a gap in its log, which is dated by the wrong one.
  if (
    fault.pattern === 'clock-skew' &&
    absence.pattern === 'process-pause' &&
    overlap(absence, fault, 0) &&
    absence.culprits.every((node) => fault.culprits.includes(node))
  )
    return true;
  return (
    !fault.background &&
    !fault.isOld &&
    !isOfIt &&
    absence.startMs >= fault.startMs - BEFORE_MS &&
    absence.startMs <= (fault.endMs ?? Number.POSITIVE_INFINITY) + AFTER_MS &&
    (absence.nodes.some((node) => fault.nodes.includes(node)) ||
      mayBeItsAddress(absence, fault) ||
      isOfAMoment(absence))
  );
}
