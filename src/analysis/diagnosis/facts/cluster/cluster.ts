/**
 * Collects the facts about a cluster from its logs: what happened to its nodes, who led, and who lost whom. A
 * lifetime is the records of one process. A downtime is an unplanned end, restart loop or silence of a node.
 * A loss is a period in which other nodes could not reach a node, and a split is a partition into sides. A
 * tenure is the time in which one node led, and a phase is a time in which errors are expected.
 */

import { distinct, maxBy } from '#common/collections';
import type { Period } from '#common/interval';
import { counted } from '#common/plural';
import type { FactBase, Observations, Phase } from '../../run/observations.ts';
import type { Run } from '../../run/run.ts';
import { separateRuns } from '../../run/separate-runs.ts';
import type { ClockOffset } from './clock-offsets.ts';
import { findClockOffsets } from './clock-offsets.ts';
import { findLinks, mapCalls } from './complaints.ts';
import type { Downtime } from './downtimes.ts';
import { findDowntimes } from './downtimes.ts';
import type { Leadership, Overlap, Vacancy } from './leadership.ts';
import { leadershipOf } from './leadership.ts';
import type { Lifetime } from './lifetimes.ts';
import { findLifetimes } from './lifetimes.ts';
import type { Loss } from './losses.ts';
import { findLosses, reportersOf } from './losses.ts';
import { PeerFinder } from './peer-finder.ts';
import type { Phases } from './phases.ts';
import { findPhases, joinPhases } from './phases.ts';
import type { Split } from './splits.ts';
import { findSplits, uninvolvedReplicas } from './splits.ts';
import { findTenures, type Tenure } from './tenures.ts';

export type ClusterFact =
  | ClockOffset
  | (FactBase & {
      readonly period: Period;
    } & (
        | { readonly type: 'downtime'; readonly downtime: Downtime }
        /** Planned restarts are listed because they explain the complaints that the answer calls harmless. */
        | { readonly type: 'planned-restarts'; readonly restarts: readonly Lifetime[] }
        /** `uninvolved` are the replicas that reported no loss, and were not lost. */
        | { readonly type: 'loss'; readonly loss: Loss; readonly uninvolved: readonly string[] }
        | { readonly type: 'split'; readonly split: Split }
        | { readonly type: 'two-leaders'; readonly overlap: Overlap }
        | { readonly type: 'no-leader'; readonly vacancy: Vacancy }
      ))
  | (FactBase & { readonly type: 'leaders'; readonly leadership: Leadership });

/** The facts are those of the whole input, whatever period was asked about. */
export interface ClusterFacts extends Observations<ClusterFact> {
  /** Node by node, in time order. */
  readonly lifetimes: readonly Lifetime[];
  /** Unplanned ends, loops of restarts and silences. */
  readonly downtimes: readonly Downtime[];
  /** Those with the most reporters come first. */
  readonly losses: readonly Loss[];
  /** Those with the most tenures come first. */
  readonly leaderships: readonly Leadership[];
  /** When the nodes that started together had settled, if the logs show such a start. */
  readonly settledMs: number | undefined;
  /** Undefined for a record at which no complaint is to be expected. */
  phaseOf(row: number): Phase | undefined;
}

/** All pairs of losses are compared, so only this many become facts. */
const MAX_LOSSES = 50;
const TOO_MANY =
  'Not all complaints about connections were read, so links may have failed more often and for longer.';

/** @throws the reason of the signal when aborted */
export async function observeCluster(run: Run): Promise<ClusterFacts> {
  const peers = new PeerFinder(run);
  const runs: { separateRun: Run; lifetimes: Lifetime[]; phases: Phases }[] = [];
  for (const separateRun of separateRuns(run)) {
    const lifetimes = await findLifetimes(separateRun, peers);
    runs.push({ separateRun, lifetimes, phases: findPhases(separateRun, lifetimes, peers) });
  }
  const lifetimes = runs.flatMap((part) => part.lifetimes);
  const phases = joinPhases(run, runs);
  const { links, isComplete } = await findLinks(run, peers);
  mapCalls(run, peers);
  const losses = findLosses(run, links, lifetimes, phases);
  const chief = losses.slice(0, MAX_LOSSES);
  const [downtimes, groups]: [Downtime[], Tenure[][]] = [[], []];
  for (const part of runs) {
    const found = findDowntimes(part.separateRun, part.lifetimes, losses, phases);
    for (const downtime of found) downtimes.push(downtime);
    groups.push(...(await findTenures(part.separateRun, part.lifetimes, found, peers)));
  }
  const leaderships = groups
    .toSorted((a, b) => b.length - a.length)
    .map((tenures) => leadershipOf(run, tenures, phases));
  const isTroubled = downtimes.length + losses.length > 0;
  const untold = `Not listed: ${counted(losses.length - chief.length, 'more lost link')}, shorter or with fewer reporters.`;
  return {
    lifetimes,
    downtimes,
    losses,
    leaderships,
    facts: [
      ...downtimeFacts(run, downtimes),
      ...findClockOffsets(run, phases),
      ...plannedFacts(run, phases),
      ...findSplits(run, chief, links, groups).flatMap((split) => splitFact(run, split)),
      ...chief.map((loss) => lossFact(run, loss, chief)),
      ...leaderships.flatMap((leadership, i) => leaderFacts(run, leadership, phases, isTroubled && i === 0)),
    ],
    warnings: [...(isComplete ? [] : [TOO_MANY]), ...(losses.length > chief.length ? [untold] : [])],
    settledMs: phases.settledMs,
    phaseOf: phases.phaseOf,
  };
}

function downtimeFacts(run: Run, downtimes: readonly Downtime[]): ClusterFact[] {
  // Nodes that fall silent in the same seconds share one fact, since they probably wait for the same thing.
  const groups = Map.groupBy(
    downtimes.toSorted((a, b) => a.period.startMs - b.period.startMs),
    (downtime) =>
      downtime.type === 'silence' && !downtime.loss ? run.clock.span(downtime.period) : downtime,
  );
  return [...groups.values()].flatMap((same) => {
    const downtime = maxBy(same, (candidate) =>
      candidate.type === 'silence' ? candidate.silence.usualMs : 0,
    );
    if (downtime === undefined) return [];
    const nodes = same.flatMap(({ node }) => node.name ?? []);
    return { type: 'downtime', downtime, place: run.placeOf(downtime.row), period: downtime.period, nodes };
  });
}

function plannedFacts(run: Run, phases: Phases): ClusterFact[] {
  const restarts = phases.restarts.toSorted(
    (a, b) => (a.next?.period.startMs ?? 0) - (b.next?.period.startMs ?? 0),
  );
  const [first, last] = [restarts[0], restarts.at(-1)];
  if (first?.next === undefined || last?.next === undefined) return [];
  return [
    {
      type: 'planned-restarts',
      restarts,
      place: run.placeOf(first.end?.row ?? first.next.start?.row ?? 0),
      period: { startMs: first.end?.timeMs ?? first.next.period.startMs, endMs: last.next.period.startMs },
      nodes: restarts.flatMap(({ node }) => node.name ?? []),
    },
  ];
}

/** There is no fact if only one node was cut off, since the fact about its loss says the same. */
function splitFact(run: Run, split: Split): ClusterFact | [] {
  const { sides, losses, period } = split;
  const place = run.placeOf(losses[0]?.rows[0] ?? 0);
  return losses.length > 1 ? { type: 'split', split, place, period, nodes: sides.toReversed().flat() } : [];
}

function lossFact(run: Run, loss: Loss, losses: readonly Loss[]): ClusterFact {
  const { peer, period, rows } = loss;
  const [place, nodes] = [run.placeOf(rows[0] ?? 0), [peer, ...reportersOf(loss)]];
  return { type: 'loss', loss, uninvolved: uninvolvedReplicas(run, loss, losses), place, period, nodes };
}

/** @param isTroubled whether something failed, so that it is worth saying that a leader stayed */
function leaderFacts(
  run: Run,
  leadership: Leadership,
  { phaseOf }: Phases,
  isTroubled: boolean,
): ClusterFact[] {
  const { tenures, electionsMs, overlaps, vacancies } = leadership;
  const hasChanged = tenures.slice(1).some(({ row }) => phaseOf(row) !== 'start-up');
  if (!hasChanged && overlaps.length + vacancies.length === 0 && !isTroubled) return [];
  const [startMs, endMs = 0] = [electionsMs[0], electionsMs.at(-1)];
  return [
    {
      type: 'leaders',
      leadership,
      place: run.placeOf((tenures[1] ?? tenures[0])?.row ?? 0),
      period: startMs === undefined ? undefined : { startMs, endMs },
      nodes: distinct(tenures.map(({ leader }) => leader)),
    },
    ...overlaps.map((overlap): ClusterFact => {
      const { tenure, next, period } = overlap;
      return {
        type: 'two-leaders',
        overlap,
        place: run.placeOf(next.row),
        period,
        nodes: [tenure.leader, next.leader],
      };
    }),
    ...vacancies.map((vacancy): ClusterFact => {
      const { tenure, row, period } = vacancy;
      return { type: 'no-leader', vacancy, place: run.placeOf(row), period, nodes: [tenure.leader] };
    }),
  ];
}
