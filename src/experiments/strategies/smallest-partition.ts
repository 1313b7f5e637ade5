/** Makes a partition that caused a failure as small as it can be, and proves it. */

import { firstOfEach } from '#common/collections';
import type { Fault } from '../faults/actions.ts';
import type { Run, Steps } from '../run.ts';
import { LEAST_PAIRS } from '../verdicts/found.ts';
import { type Confirmation, compare } from './confirm.ts';
import { type Inquiry, shows } from './inquiry.ts';
import type { Cluster } from './points.ts';

const STEP_MS = 250;
/** The fractions of a partition's duration that are tried side by side: 4, 2 and 1 s for one of 8 s. */
const SHARES = [1 / 2, 1 / 4, 1 / 8];
/** The shortest failing duration repeats badly, so the proof uses twice that: 4 s for 2 s. */
const MARGIN = 2;
/** The proof also adds at least 1 s, for which a busy machine may stall: 500 ms becomes 1,500 ms. */
const STALL_MS = 1_000;

/**
 * @param failed a run whose first fault is the partition. A second fault, if any, holds the write at which it begins.
 */
export function* provePartition(
  inquiry: Inquiry,
  failed: Run,
  cluster: Cluster,
): Steps<Confirmation | undefined> {
  const { history, kind } = inquiry;
  const [partition, ...holds] = failed.faults;
  if (partition === undefined) return undefined;
  const lastedMs = Math.max(1, lengthOf(failed));
  /** The run's faults, with their durations multiplied by `share`. */
  const timed = (share: number, others: Fault['others'] = partition.others): Fault[] => [
    {
      ...partition,
      ms: Math.min(partition.ms ?? Infinity, rounded(share * lastedMs)),
      ...(others && { others }),
    },
    ...holds.map((hold) => ({ ...hold, ms: rounded(Math.min(1, share) * (hold.ms ?? 0)) })),
  ];
  let [shortest, others]: [number, Fault['others']] = [1, undefined];
  for (
    let untried = narrowerSides(partition, cluster), isOpen = true;
    isOpen && history.affords(SHARES.length + 2 * LEAST_PAIRS, 0);
    untried = []
  ) {
    const from = shortest;
    const shares = SHARES.map((share) => from * share).filter((share) => share * lastedMs > STEP_MS / 2);
    const runs = yield* history.together([
      ...untried.map((side) => timed(MARGIN, side)),
      ...shares.map((share) => timed(share)),
    ]);
    const shown = runs.map((run) => shows(run, kind));
    others ??= untried.find((_, i) => shown[i]);
    const count = [...shown.slice(untried.length), false].indexOf(false);
    shortest = shares[count - 1] ?? from;
    isOpen = count === SHARES.length;
  }
  const share = Math.max(MARGIN * shortest, shortest + STALL_MS / lastedMs);
  let best: Confirmation | undefined;
  for (const faults of firstOfEach([timed(share, others), timed(share), failed.faults], JSON.stringify)) {
    const confirmed = yield* compare(inquiry, faults);
    if (confirmed && confirmed.under.failed === confirmed.under.runs) return confirmed;
    best = confirmed ?? best;
    if (best && !history.affords(2 * LEAST_PAIRS, lastedMs)) break;
  }
  return best;
}

/** Moves a run to the end if its partition lasted over twice as long as the shortest that caused the wanted failure. */
export function quickestFirst(runs: readonly Run[]): Run[] {
  const shortestMs = Math.min(...runs.filter(({ failure }) => failure?.isWanted).map(lengthOf));
  const isSlow = (run: Run): number => Number(lengthOf(run) > MARGIN * shortestMs);
  return runs.toSorted((a, b) => isSlow(a) - isSlow(b));
}

/** How long the partition of a run has lasted. */
function lengthOf({ firings: [partition] }: Run): number {
  return partition ? (partition.endMs ?? partition.startMs) - partition.startMs : 0;
}

function rounded(ms: number): number {
  return STEP_MS * Math.max(1, Math.ceil(ms / STEP_MS));
}

/** What the target may be cut off from, instead of all others: one peer, or one service. The smallest comes first. */
function narrowerSides({ target, others }: Fault, { groups }: Cluster): string[] {
  if (others !== undefined || typeof target !== 'string' || [...groups.values()].flat().length < 3) return [];
  const [group = '', replicas = []] = [...groups].find(([name]) => target.startsWith(`${name}.`)) ?? [];
  const peer = `${group}.${target.endsWith('.leader') ? 'follower' : 'leader'}`;
  const wholes = [...groups].filter(
    ([name, members]) => name !== target && members.some((member) => member !== target),
  );
  const services = groups.size > 1 ? wholes.filter(([name]) => name !== group || replicas.length > 2) : [];
  return [
    ...(replicas.length > 1 ? [peer] : []),
    ...services.sort((a, b) => a[1].length - b[1].length).map(([name]) => name),
  ].slice(0, SHARES.length);
}
