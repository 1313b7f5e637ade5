/**
 * Describes the network partitions that were injected into a recorded run, and who led before, during and
 * after each. A group is the replicas of one service, and a tenure is the time in which one of them led.
 */

import { distinct } from '#common/collections';
import { quoteLine } from '#common/safety/quote-line';
import { listAndCount } from '#common/shorten';
import { describePartition, type InjectedPartition, partitionsOf } from '#formats/files/injected-partitions';
import type { RecordingState } from '#formats/files/recording-manifest';
import type { Tenure } from '../facts/cluster/tenures.ts';
import type { Judged } from '../problems/judge.ts';
import { chosenRepeat, repeatsOf } from '../run/recordings.ts';
import type { Run } from '../run/run.ts';

const LEADERS_SHOWN = 4;

/** For the verdict: `An injected partition from 10:00:02 to 10:00:08 cut db1 off from db2 and db3`. */
export function describePartitions(run: Run): string[] {
  const [recording, where] = shownRecording(run);
  return (recording ? partitionsOf(recording) : []).map((partition) => {
    const { fault, startMs } = partition;
    const when = fault.ended_at ? run.clock.during(partition) : `at ${run.clock.at(startMs)}`;
    return `An injected partition ${when}${where} ${quoteLine(describePartition(fault))}`;
  });
}

/** For each partition and group: who led before it, and who took over during it and after it. */
export function describeLeadersAround({ run, cluster }: Judged): string[] {
  const [recording, where] = shownRecording(run);
  if (recording === undefined) return [];
  const groupOf = new Map(recording.services?.map(({ name, group }) => [name, group]));
  const tenures = cluster.leaderships
    .flatMap((leadership) => leadership.tenures)
    .filter(({ startMs = -Infinity }) => startMs < (recording.stopMs ?? Infinity))
    .sort((a, b) => (a.startMs ?? 0) - (b.startMs ?? 0));
  return partitionsOf(recording).flatMap((partition) =>
    distinct(partition.nodes.flatMap((name) => groupOf.get(name) ?? [])).flatMap((group) => {
      const ofGroup = tenures.filter(({ leader }) => groupOf.get(leader) === group);
      const clauses = leaderClauses(run, partition, group, ofGroup);
      return clauses.length > 0 ? quoteLine(`Leader of ${group}${where}: ${clauses.join('; ')}`) : [];
    }),
  );
}

/** None if nothing is known of the group's leaders. */
function leaderClauses(
  { clock }: Run,
  partition: InjectedPartition,
  group: string,
  tenures: readonly Tenure[],
): string[] {
  const within = (fromMs: number, toMs: number): Tenure[] =>
    tenures.filter(({ startMs = -Infinity }) => startMs >= fromMs && startMs < toMs);
  const taken = partition.fault.leaders?.find((leader) => leader.group === group);
  const last = within(-Infinity, partition.startMs).at(-1);
  if (taken === undefined && tenures.length === 0) return [];
  const isLeading = last !== undefined && (last.endMs ?? Infinity) >= partition.startMs;
  const before = taken
    ? `${taken.name} was taken to lead before the partition, ${taken.why}`
    : isLeading && `${last.leader} before the partition`;
  const listed = (when: string, later: readonly Tenure[]): string[] => {
    const names = later.map(({ leader, startMs = 0 }) => `${leader} from ${clock.exactly(startMs)}`);
    return names.length > 0 ? [`${when}, ${listAndCount(names, LEADERS_SHOWN)}`] : [];
  };
  const later = [
    ...listed('during the partition', within(partition.startMs, partition.endMs)),
    ...listed('after the partition', within(partition.endMs, Infinity)),
  ];
  return [
    ...(before ? [before] : []),
    ...(later.length > 0 ? later : ['no later leader was found in the logs']),
  ];
}

/** The recording whose nodes and leaders the page shows, and ` in run 3` if it is one of several. */
function shownRecording(run: Run): [RecordingState | undefined, string] {
  const { recordings } = run.loaded.inputs;
  if (repeatsOf(run).length < 2) return [recordings.find((one) => partitionsOf(one).length > 0), ''];
  const chosen = chosenRepeat(run);
  return [chosen, ` in run ${chosen?.commandRun?.series?.number}`];
}
