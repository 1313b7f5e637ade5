import { groupBy } from '../../statistics/group-by.ts';
import { observationsAbout, observationsBy, placeOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, isOver, proofOf } from '../hypothesis.ts';
import { sayingOf } from '../join-paced.ts';
import { clock } from '../wording.ts';
import { mendingOf } from './mending-of.ts';

/** Faults whose end is an event that their rule has seen: a start, a waking, a leader that yields. */
const SEEN_TO_END = new Set(['node-crash', 'crash-loop', 'process-pause', 'split-brain']);
const EXHAUSTED = new Set([
  'connection-exhaustion',
  'disk-failure',
  'disk-full',
  'limit-reached',
  'memory-exhaustion',
]);
/** Faults that stay until somebody mends them, however seldom they are told. */
const STATES = new Set([
  ...EXHAUSTED,
  'asymmetric-partition',
  'cluster-id-mismatch',
  'data-corruption',
  'dns-failure',
  'duplicate-node-id',
  'network-partition',
  'quorum-loss',
  'state-divergence',
  'tls-auth-failure',
]);
/** A server that has run out of something still takes connections and wins elections. */
const RELIEFS = new Set(['memory-relieved', 'overload-relieved', 'process-ready']);
/** Less calm before the logs end does not show that trouble is over. */
const CALM_MS = 10_000;
/** A process that a fault ends is gone so soon after its last word of it. */
const DIES_WITHIN_MS = 10_000;
/** Good news that comes later does not say when it was over. */
const MENDED_WITHIN_MS = 60_000;
/** What waited for a fault to end is done so soon after it. */
const EBBS_MS = 3_000;
/** The line that ends a fault is quoted after those that show it. */
export const OF_MENDING = 2.9;
const MOMENT_MS = 1_000;
/** Trouble that was told so often and so long would have been told on. */
const STEADY = { records: 5, lastsMs: 10_000 };

/**
 * A fault with the end that the logs bear out. That it is told no more is not that it is over: its node may have died of
 * it, the logs may end too soon to tell, or it is of the kind that is said once. It is over where a line says so, which is
 * quoted; and a symptom is that ceased with its `cause`.
 */
export function untilMended(model: ClusterModel, fault: Hypothesis, cause?: Hypothesis): Hypothesis {
  if (SEEN_TO_END.has(fault.pattern) || fault.isSeenToEnd) return fault;
  const calmed = untilCalm(model, fault);
  // An alarm is raised once and cleared once: only the second tells how long it stood.
  if (isOver(calmed) && !EXHAUSTED.has(fault.pattern)) return calmed;
  const mending = mendingOf(model, fault);
  if (mending === undefined || mending.timeMs < fault.startMs)
    return (cause && withItsCause(calmed, fault, cause)) ?? calmed;
  const proof = { ...proofOf(mending, OF_MENDING), note: 'recovery' };
  return {
    ...fault,
    endMs: mending.timeMs,
    endUnconfirmed: false,
    summary: `${fault.summary} Recovered by ${clock(mending.timeMs)} (${placeOf(proof)}).`,
    proofs: [...fault.proofs, proof],
  };
}

function withItsCause(calmed: Hypothesis, told: Hypothesis, cause: Hypothesis): Hypothesis | undefined {
  const lastMs = told.endMs ?? told.lastToldMs;
  if (calmed.endMs !== undefined || STATES.has(told.pattern) || lastMs === undefined || !isOver(cause))
    return undefined;
  return lastMs <= (cause.endMs ?? 0) + EBBS_MS ? { ...calmed, endMs: lastMs } : undefined;
}

/** The end as far as the calm after the last complaint shows it. */
function untilCalm(model: ClusterModel, fault: Hypothesis): Hypothesis {
  const { pattern, endMs } = fault;
  if (endMs === undefined) return fault;
  const backMs = EXHAUSTED.has(pattern) ? backFromDeathMs(model, fault, endMs) : undefined;
  if (backMs !== undefined)
    return { ...fault, endMs: Number.isFinite(backMs) ? Math.max(endMs, backMs) : undefined };
  if (STATES.has(pattern) && isMended(model, fault, endMs)) return fault;
  if (model.input.endMs - endMs < CALM_MS) return { ...fault, endMs: undefined };
  return STATES.has(pattern) && !wasSteady(model, fault, endMs) ? { ...fault, endUnconfirmed: true } : fault;
}

/** Whether one node made one complaint again and again up to the end: many that each say it once would not say it again. */
function wasSteady({ input }: ClusterModel, { nodes, startMs }: Hypothesis, endMs: number): boolean {
  const complaints = nodes
    .flatMap((node) => observationsBy(input, node))
    .filter(({ tone, timeMs }) => tone === 'bad' && timeMs >= startMs && timeMs <= endMs);
  const alike = groupBy(complaints, sayingOf);
  return [...alike.values()].some((same) => {
    const times = distinct(same.map(({ timeMs }) => Math.floor(timeMs / MOMENT_MS)));
    const [firstMs = 0, lastMs = 0] = [same[0]?.timeMs, same.at(-1)?.timeMs];
    return times.length >= STEADY.records && lastMs - firstMs >= STEADY.lastsMs && endMs - lastMs <= CALM_MS;
  });
}

/** When the last culprit whose process ended amid the fault ran again: never, it may be. Undefined where none ended. */
function backFromDeathMs(
  { lives }: ClusterModel,
  { culprits, startMs }: Hypothesis,
  endMs: number,
): number | undefined {
  const returns = culprits.flatMap((node) => {
    const own = lives.get(node) ?? [];
    const last = own.findLastIndex(
      (life) =>
        life.ending !== 'running' &&
        life.endMs >= startMs - MOMENT_MS &&
        life.endMs <= endMs + DIES_WITHIN_MS,
    );
    return last < 0 ? [] : (own[last + 1]?.startMs ?? Number.POSITIVE_INFINITY);
  });
  return returns.length > 0 ? Math.max(...returns) : undefined;
}

/** Whether a culprit says, or it is said of it, that it is well again. */
function isMended(
  { input }: ClusterModel,
  { pattern, culprits, startMs }: Hypothesis,
  endMs: number,
): boolean {
  const sinceMs = Math.max(endMs - MOMENT_MS, startMs + MOMENT_MS);
  return culprits
    .flatMap((node) => [...observationsBy(input, node), ...observationsAbout(input, node)])
    .some(
      ({ tone, signal, timeMs }) =>
        timeMs >= sinceMs &&
        timeMs <= endMs + MENDED_WITHIN_MS &&
        (EXHAUSTED.has(pattern) ? RELIEFS.has(signal) : tone === 'good'),
    );
}
