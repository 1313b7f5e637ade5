/** The facts about a cluster: what happened to its nodes, who led, and who lost whom. */

import { lengthOf } from '../../../common/interval.ts';
import { counted } from '../../../common/plural.ts';
import type { Run } from '../../run/run.ts';
import type { Observations, Phase, Statement } from '../../run/statement.ts';
import { describeClockOffsets } from './clock-offsets.ts';
import { type PeerRow, peerRows, type TimelineRow, timelineRows } from './cluster-fields.ts';
import { findLinks, mapCalls } from './complaints.ts';
import { againstDownNodes, againstLostPeers } from './differences.ts';
import { type Downtime, findDowntimes } from './downtimes.ts';
import { describeOverlap, describeSuccession, describeVacancy } from './leader-statements.ts';
import { type Leadership, leadershipOf, type Overlap, type Vacancy } from './leadership.ts';
import { findLifetimes, type Lifetime } from './lifetimes.ts';
import { describeLoss, describeSplit, withQuote } from './link-statements.ts';
import { findLosses, type Loss } from './losses.ts';
import { describeDowntimes, describePlanned, describeStability } from './node-statements.ts';
import { PeerFinder } from './peer-finder.ts';
import { findPhases, type Phases } from './phases.ts';
import { findSplits, type Split } from './splits.ts';
import { findTenures } from './tenures.ts';

/** What can have a row on the page. */
type Fact = Downtime | Loss | Split | Leadership | Overlap | Vacancy;

/** The facts are those of the whole input, whatever period was asked about. */
export interface ClusterFacts extends Observations {
  /** Node by node, in time order. */
  readonly lifetimes: readonly Lifetime[];
  /** Unplanned ends, loops of restarts and silences. */
  readonly downtimes: readonly Downtime[];
  /** Those with the most reporters come first. */
  readonly losses: readonly Loss[];
  readonly splits: readonly Split[];
  /** Those with the most tenures come first. */
  readonly leaderships: readonly Leadership[];
  /** `statements` has only the gravest of these. Undefined for a slight fact. Nodes that fall silent together share one. */
  statementOf(fact: Fact): Statement | undefined;
  /** Undefined for a record at which no complaint is to be expected. */
  phaseOf(row: number): Phase | undefined;
  readonly peers: readonly PeerRow[];
  readonly timeline: readonly TimelineRow[];
}

/** No page has room for more rows of one topic. */
const MAX_STATEMENTS = 8;
const MAX_LOSSES = 50;
const TOO_MANY =
  'Not all complaints about connections were read, so links may have failed more often and for longer.';

/** @throws the reason of the signal when aborted */
export async function observeCluster(run: Run): Promise<ClusterFacts> {
  const peers = new PeerFinder(run);
  const lifetimes = await findLifetimes(run, peers);
  const phases = findPhases(run, lifetimes);
  const { links, isComplete } = await findLinks(run, peers);
  mapCalls(run, peers);
  const losses = findLosses(run, links, lifetimes, phases);
  const chief = losses.slice(0, MAX_LOSSES);
  const downtimes = findDowntimes(run, lifetimes, losses, phases);
  const groups = await findTenures(run, lifetimes, downtimes, peers);
  const leaderships = groups
    .toSorted((a, b) => b.length - a.length)
    .map((tenures) => leadershipOf(run, tenures, phases));
  const splits = findSplits(run, chief, links, groups);

  const allOfNodes = describeDowntimes(run, downtimes);
  const ofNodes = gravest(allOfNodes);
  const ofSplits = splits.flatMap((split): [Split, Statement][] => {
    const statement = describeSplit(run, split);
    return statement ? [[split, statement]] : [];
  });
  const allOfLosses = chief.map((loss): [Loss, Statement] => [loss, describeLoss(run, loss, chief, splits)]);
  const ofLosses = gravest(allOfLosses);
  const told = new Map<Fact, Statement>([...ofNodes, ...gravest(ofSplits), ...ofLosses]);
  const [first] = ofLosses;
  if (first) told.set(first[0], withQuote(run, ...first));
  const isTroubled = [...told.values()].some(({ failure }) => failure);
  for (const [i, leadership] of leaderships.slice(0, MAX_STATEMENTS).entries())
    for (const [fact, statement] of describeLeaders(run, leadership, phases, isTroubled && i === 0))
      told.set(fact, statement);
  // The log of a pod shows only its last start, and its object counts the restarts.
  const isStable =
    isTroubled && ofNodes.size === 0 && run.isWhole && !run.table.files.some(({ log }) => log.state);
  const described = new Map<Fact, Statement>([...told, ...allOfNodes, ...ofSplits, ...allOfLosses]);
  return {
    lifetimes,
    downtimes,
    losses,
    splits,
    leaderships,
    statementOf: (fact) => described.get(fact),
    statements: [
      ...new Set(told.values()),
      ...describeClockOffsets(run, phases),
      ...describePlanned(run, phases),
      ...(isStable ? describeStability(lifetimes) : []),
    ],
    differences: [...againstDownNodes(run, ofNodes), ...againstLostPeers(run, ofLosses, downtimes)],
    warnings: [
      ...(isComplete ? [] : [TOO_MANY]),
      ...noteUntold(allOfNodes.length - ofNodes.size, 'outage'),
      ...noteUntold(losses.length - ofLosses.size, 'lost link'),
    ],
    phaseOf: phases.phaseOf,
    peers: peerRows(run, losses),
    timeline: timelineRows(run, lifetimes, downtimes, groups.flat()),
  };
}

function noteUntold(count: number, noun: string): string[] {
  return count > 0 ? [`Not listed: ${counted(count, `more ${noun}`)}, later or less grave.`] : [];
}

/** @param isTroubled whether something failed, so that it is worth saying that a leader stayed */
function describeLeaders(
  run: Run,
  leadership: Leadership,
  { phaseOf }: Phases,
  isTroubled: boolean,
): [Fact, Statement][] {
  const { tenures, overlaps, vacancies } = leadership;
  const odd = [...overlaps, ...vacancies].sort((a, b) => lengthOf(b.period) - lengthOf(a.period));
  const hasChanged = tenures.slice(1).some(({ row }) => phaseOf(row) !== 'start-up');
  if (!hasChanged && odd.length === 0 && !isTroubled) return [];
  const described = odd.map((fact): [Fact, Statement] => [
    fact,
    'shownBy' in fact ? describeOverlap(run, fact) : describeVacancy(run, fact),
  ]);
  described.sort(([, a], [, b]) => harmOf(b) - harmOf(a));
  return [[leadership, describeSuccession(run, leadership)], ...described.slice(0, MAX_STATEMENTS - 1)];
}

/** The facts with the first few statements by harm, then by time. */
function gravest<Told extends Fact>(described: [Told, Statement][]): Map<Told, Statement> {
  const startOf = ({ period }: Statement): number => period?.startMs ?? 0;
  described.sort(([, a], [, b]) => harmOf(b) - harmOf(a) || startOf(a) - startOf(b));
  const kept = new Set([...new Set(described.map(([, statement]) => statement))].slice(0, MAX_STATEMENTS));
  return new Map(described.filter(([, statement]) => kept.has(statement)));
}

function harmOf({ failure }: Statement): number {
  return failure?.harm ?? 0;
}
