import { groupBy } from '../../../common/collections.ts';
import type { Period } from '../../../common/interval.ts';
import type { Node } from '../../../system/node.ts';
import type { Lifecycle } from '../../lifecycle/lifecycle.ts';
import { CLOCK_TOLERANCE_MS, LONG_TIMEOUT_MS, REACTION_MS, TIMEOUT_MS } from '../../read/time-scales.ts';
import type { Observation } from '../../records/observations/observation.ts';
import { CONNECTION_CLOSED } from '../../records/observations/signal-groups.ts';

/** A period in which a node logged nothing, planned or not. It shows which node a failure can be about. */
interface LogGap extends Period {
  readonly node: Node;
  /** `exit`: the process or its log ended. `silence`: it logged nothing for unusually long and then continued. */
  readonly kind: 'exit' | 'silence';
}

/** The gaps in the log of each node. */
export type LogGaps = ReadonlyMap<Node, readonly LogGap[]>;

/** The share of some failures that a node's gaps must contain to explain them. */
const MIN_COVERAGE = 0.8;
/** How long before the others a node must resume to be blamed. Those that waited for it log again later. */
const MIN_LEAD_MS = 250;
/** Of many failures, this many are compared with the gaps. */
const SAMPLE_SIZE = 40;

/** The time between the incarnations of each node, and its silences. */
export function logGapsOf({ incarnations, downtime, endMs: logsEndMs }: Lifecycle): LogGaps {
  const exits = [...incarnations.values()]
    .flat()
    .filter(({ ending }) => ending !== 'running')
    .map(({ node, endMs, endLine, next }): LogGap => {
      const startMs = Math.min(endMs, endLine?.timeMs ?? endMs);
      return { node, startMs, endMs: next ? (next.readyMs ?? next.startMs) : logsEndMs, kind: 'exit' };
    });
  const silences = downtime.flatMap(({ kind, node, startMs, endMs }): LogGap | [] =>
    kind === 'silence'
      ? { node, startMs, endMs: endMs ?? logsEndMs, kind: endMs === undefined ? 'exit' : kind }
      : [],
  );
  return groupBy([...exits, ...silences], ({ node }) => node);
}

/**
 * The one of some candidates whose log stopped when some failures began and resumed when they ended. Nodes also fall
 * silent because they wait for the one that failed, so an exit outranks a silence, and of several silent nodes the one
 * that clearly resumes first is taken.
 */
export function unavailableDuring(
  gaps: LogGaps,
  failures: readonly Observation[],
  isCandidate: (node: Node) => boolean,
): Node | undefined {
  const observers = new Set(failures.map(({ observer }) => observer));
  const step = Math.ceil(failures.length / SAMPLE_SIZE);
  const times = failures
    .filter((_, i) => i % step === 0 || i === failures.length - 1)
    .map(({ timeMs }) => timeMs);
  const matches: LogGap[] = [];
  gaps.forEach((own, node) => {
    const gap = observers.has(node) ? undefined : matchingGap(own, times);
    if (gap && isCandidate(node)) matches.push(gap);
  });
  const exits = matches.filter(({ kind }) => kind === 'exit');
  // A paused process leaves its sockets open.
  const isClosed =
    failures.filter(({ signal }) => CONNECTION_CLOSED.includes(signal)).length > failures.length / 2;
  const [first, second] = (exits.length > 0 || isClosed ? exits : matches).toSorted(
    (a, b) => a.endMs - b.endMs,
  );
  const isClear = first !== undefined && (second?.endMs ?? Infinity) - first.endMs >= MIN_LEAD_MS;
  return isClear ? first.node : undefined;
}

/** The gap of a node that accounts for failures at the given times: a single silence, or the last of several exits. */
function matchingGap(gaps: readonly LogGap[], times: readonly number[]): LogGap | undefined {
  let first: LogGap | undefined;
  let last: LogGap | undefined;
  let covered = times.length;
  for (const timeMs of times) {
    const gap = gaps.find(
      ({ startMs, endMs }) => timeMs >= startMs - CLOCK_TOLERANCE_MS && timeMs <= endMs + REACTION_MS,
    );
    if (gap === undefined && --covered < times.length * MIN_COVERAGE) return undefined;
    first ??= gap;
    last = gap ?? last;
  }
  if (first === undefined || last === undefined) return undefined;
  const [firstMs = 0, lastMs = 0] = [times[0], times.at(-1)];
  // A single burst can fall anywhere into a gap by chance, so it must follow the start of the gap more closely.
  const maxDelayMs = lastMs - firstMs < REACTION_MS ? TIMEOUT_MS : LONG_TIMEOUT_MS;
  if (firstMs - first.startMs > maxDelayMs) return undefined;
  return first.kind === 'exit' || (first === last && last.endMs - lastMs <= LONG_TIMEOUT_MS)
    ? last
    : undefined;
}
