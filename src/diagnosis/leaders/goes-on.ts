import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf } from '../case.ts';
import { CLOCKS_APART_MS } from '../clocks/clocks-apart.ts';
import { type ClusterModel, distinct, type Hypothesis } from '../hypothesis.ts';
import { LINKED, UNREST } from '../signal-groups.ts';
import type { Span } from '../span.ts';

// What the members that are left tell of their majority, whatever a count of the logs says.

/** Losses that begin within so long are of one moment. */
export const TOGETHER_MS = 15_000;
const FAILOVER_MS = 5_000;

/**
 * Whether those who are left need none of the lost. Most of a kind, of which none looks for a leader: then more have a vote than
 * said so. Or just half, which choose one, or need none and have met a further one:
 * then the log of that member is missing.
 */
export function goesOn(
  { input }: ClusterModel,
  [first]: readonly Hypothesis[],
  [voter]: readonly Node[],
  gone: readonly Node[],
): boolean {
  const left = input.nodes.filter((node) => node.cluster === voter?.cluster && !gone.includes(node));
  const span = { fromMs: (first?.startMs ?? 0) - TOGETHER_MS, toMs: first?.endMs ?? input.endMs };
  const saidBy = (signals: readonly string[], when: Span): Observation[] =>
    observationsOf(input, signals, when).filter(({ observer }) => left.includes(observer));
  if (left.length !== gone.length) return left.length > gone.length && saidBy(UNREST, span).length === 0;
  const meanwhile = { fromMs: (first?.startMs ?? 0) - CLOCKS_APART_MS, toMs: span.toMs - FAILOVER_MS };
  const last = saidBy([...UNREST, 'leader-elected', 'quorum-regained'], meanwhile).at(-1);
  if (last !== undefined) return !UNREST.includes(last.signal);
  const met = saidBy(LINKED, { fromMs: input.startMs, toMs: span.toMs });
  // Clients connect too, in other words than members.
  const isOfMembers = ({ signal, templateId }: Observation): boolean =>
    signal !== 'connection-established' ||
    met.some(
      (seen) =>
        seen.templateId === templateId &&
        seen.subjects.some(({ cluster: family }) => family === voter?.cluster),
    );
  return met.some((seen) => seen.subjects.some(({ streams }) => streams.length === 0) && isOfMembers(seen));
}

/** Whether those who are left say that the quorum is lost, for longer than a failover takes: not every member need have a vote. */
export function isSaidLost(
  model: ClusterModel,
  group: readonly Hypothesis[],
  members: readonly Node[],
  gone: readonly Node[],
): boolean {
  const startMs = Math.min(...group.map((loss) => loss.startMs));
  const span = { fromMs: startMs - 1_000, toMs: startMs + TOGETHER_MS };
  const said = observationsOf(model.input, ['quorum-lost'], span).filter(
    ({ observer, timeMs }) =>
      members.includes(observer) &&
      !gone.includes(observer) &&
      observationsOf(model.input, ['quorum-regained'], {
        observer,
        fromMs: timeMs,
        toMs: timeMs + FAILOVER_MS,
      }).length === 0,
  );
  return distinct(said.map(({ observer }) => observer)).length >= Math.min(2, members.length - gone.length);
}
