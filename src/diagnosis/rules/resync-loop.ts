import { counted } from '../../logs/plural.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Observation, observationsOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import type { Span } from '../span.ts';
import { episodesOf } from '../stated-fault.ts';
import { during } from '../wording.ts';
import { replicationLags } from './conflicts.ts';
import { networkPartition } from './network-partition.ts';
import { processPause } from './process-pause.ts';

const COPIES = 4;
/** A copy of much data takes minutes. */
const CALM_MS = 600_000;
const BROKEN = ['replication-broken', 'peer-unreachable', 'message-dropped', 'connection-reset'];

/**
 * Replicas that are copied in full again and again while they and their source run: each copy is out of date or breaks off
 * before it can follow the log (the pattern `snapshot-loop`). Where it befalls several, the fault is at their source.
 */
export function resyncLoop(model: ClusterModel): Hypothesis[] {
  const begun = observationsOf(model.input, ['copy-begun']).filter(
    ({ observer, timeMs }) => !model.isExcused(observer, timeMs) && !model.isForming(observer, timeMs),
  );
  return [...groupBy(begun, ({ templateId }) => templateId).values()]
    .flatMap((alike) => episodesOf(alike, CALM_MS))
    .flatMap((copies) => {
      const often = [...groupBy(copies, ({ observer }) => observer).values()].filter(
        (own) => own.length >= COPIES && breaksEachTime(model, own),
      );
      return loopOf(
        model,
        copies.filter((seen) => often.some((own) => own.includes(seen))),
      );
    });
}

const MOSTLY = 0.75;

/** Whether the source lost the replica between one copy and the next, or that tells of a break: some take copies as a matter of course. */
function breaksEachTime({ input }: ClusterModel, copies: readonly Observation[]): boolean {
  const broken = copies
    .slice(1)
    .filter(({ observer: replica, timeMs }, i) =>
      observationsOf(input, BROKEN, { fromMs: copies[i]?.timeMs ?? timeMs, toMs: timeMs }).some(
        ({ observer, signal, subjects }) =>
          observer === replica ? signal === 'replication-broken' : subjects.includes(replica),
      ),
    );
  return broken.length >= (copies.length - 1) * MOSTLY;
}

function loopOf(model: ClusterModel, copies: readonly Observation[]): Hypothesis[] {
  const [first, last] = [copies[0], copies.at(-1)];
  if (!first || !last) return [];
  const span = { fromMs: first.timeMs, toMs: last.timeMs };
  if (hadReason(model, first.observer, span)) return [];
  const replicas = distinct(copies.map(({ observer }) => observer));
  const breaks = observationsOf(model.input, BROKEN, span).filter(({ observer, subjects }) =>
    [observer, ...subjects].some((node) => replicas.includes(node)),
  );
  const nodes = distinct(
    replicas,
    breaks.map(({ observer }) => observer),
  );
  const [source, ...others] = nodes.slice(replicas.length);
  const lags = lagsOf(model, replicas, span);
  const who = listNames(replicas);
  const move = `compare the volume written during one full sync of ${who} with the log, backlog or buffer that the source keeps for it, and increase that (pattern snapshot-loop)`;
  return [
    {
      pattern: 'replication-lag',
      culprits: replicas.length > 1 && source && others.length === 0 ? [source] : replicas,
      nodes,
      startMs: Math.min(first.timeMs, ...lags.map(({ startMs }) => startMs)),
      endMs: endOfTrouble(model.input, copies),
      title: `${who} ${replicas.length > 1 ? 'are' : 'is'} fully resynced repeatedly`,
      summary: `${who} began ${counted(copies.length, 'full sync')} ${during(span.fromMs, span.toMs)} without a restart or a new source; replication did not last long after any of them.`,
      firstMove: { lasting: move, over: move },
      proofs: [
        ...[first, last].map((seen) => proofOf(seen, 5)),
        ...firstOfEach(breaks).map((seen) => proofOf(seen, 4)),
      ],
      absorbs: [...seemingAbsences(model, nodes, span), ...lags],
      support: copies.length + breaks.length,
      strength: Math.min(0.92, 0.64 + 0.04 * copies.length),
    },
  ];
}

const NEAR_MS = 5_000;

/** The connections that break after each copy are no cut link, and the wait for the next is no pause. */
function seemingAbsences(model: ClusterModel, nodes: readonly Node[], { fromMs, toMs }: Span): Hypothesis[] {
  return [...networkPartition(model), ...processPause(model)].filter(
    ({ pattern, culprits, startMs }) =>
      pattern !== 'membership-flapping' &&
      culprits.every((node) => nodes.includes(node)) &&
      startMs > fromMs - NEAR_MS &&
      startMs < toMs,
  );
}

/** That the replicas fell behind is how the loop begins. */
function lagsOf(model: ClusterModel, replicas: readonly Node[], { fromMs, toMs }: Span): Hypothesis[] {
  return replicationLags(model).filter(
    (lag) =>
      lag.culprits.every((node) => replicas.includes(node)) &&
      overlap(lag, { startMs: fromMs, endMs: toMs }, 0),
  );
}

/** Each start of a replica or of its source may begin with a copy, and so may each change of the source. */
function hadReason(
  { lives, leadership }: ClusterModel,
  { cluster: family }: Node,
  { fromMs, toMs }: Span,
): boolean {
  const starts = [...lives.values()].flat().filter(({ node, startBy }) => startBy && node.cluster === family);
  const reigns = leadership.reigns.filter(({ leader }) => leader.cluster === family);
  return [...starts, ...reigns].some(({ startMs }) => startMs > fromMs && startMs < toMs);
}
