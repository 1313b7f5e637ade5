/** The facts about a cluster: what happened to its nodes, who led, and who lost whom. */

import type { Run } from '../../run/run.ts';
import type { Observations, Phase, Statement } from '../../run/statement.ts';
import { type PeerRow, peerRows, type TimelineRow, timelineRows } from './cluster-fields.ts';
import { findLinks, mapCalls } from './complaints.ts';
import { againstDownNodes, againstLostPeers } from './differences.ts';
import { findDowntimes } from './downtimes.ts';
import { describeReigns } from './leader-statements.ts';
import { describeLoss, describeSplit } from './link-statements.ts';
import { findLives } from './lives.ts';
import { findLosses } from './losses.ts';
import { describeDowntimes, describePlanned, describeStability } from './node-statements.ts';
import { PeerFinder } from './peer-finder.ts';
import { findPhases } from './phases.ts';
import { findReigns } from './reigns.ts';
import { findSplits } from './splits.ts';

export interface ClusterFacts extends Observations {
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
  const lives = await findLives(run, peers);
  const phases = findPhases(run, lives);
  const { links, isComplete } = await findLinks(run, peers);
  mapCalls(run, peers);
  const losses = findLosses(run, links, lives, phases);
  const chief = losses.slice(0, MAX_LOSSES);
  const splits = findSplits(run, chief, links);
  const downtimes = findDowntimes(run, lives, losses, phases);
  const groups = await findReigns(run, lives, downtimes, peers);

  const ofNodes = gravest(describeDowntimes(run, downtimes));
  const lossOf = new Map(chief.map((loss) => [describeLoss(run, loss, chief, splits), loss]));
  const ofLinks = gravest([...splits.flatMap((split) => describeSplit(run, split) ?? []), ...lossOf.keys()]);
  const isTroubled = [...ofNodes, ...ofLinks].some(({ failure }) => failure);
  const ofLeaders = groups
    .toSorted((a, b) => b.length - a.length)
    .slice(0, MAX_STATEMENTS)
    .flatMap((reigns, i) =>
      describeReigns(run, reigns, phases, isTroubled && i === 0).slice(0, MAX_STATEMENTS),
    );
  // The log of a pod shows only its last start, and its object counts the restarts.
  const isStable =
    isTroubled && ofNodes.length === 0 && run.isWhole && !run.table.files.some(({ log }) => log.state);
  const toldLosses = ofLinks.flatMap((statement) => {
    const loss = lossOf.get(statement);
    return loss ? { statement, loss } : [];
  });
  return {
    statements: [
      ...ofNodes,
      ...describePlanned(run, phases),
      ...(isStable ? describeStability(lives) : []),
      ...ofLinks,
      ...ofLeaders,
    ],
    differences: [
      ...againstDownNodes(run, ofNodes, downtimes),
      ...againstLostPeers(run, toldLosses, downtimes),
    ],
    warnings: isComplete ? [] : [TOO_MANY],
    phaseOf: phases.phaseOf,
    peers: peerRows(run, losses),
    timeline: timelineRows(run, lives, downtimes, groups.flat()),
  };
}

/** By harm, then by time. */
function gravest(statements: Statement[]): Statement[] {
  const harmOf = ({ failure }: Statement): number => failure?.harm ?? 0;
  const startOf = ({ period }: Statement): number => period?.startMs ?? 0;
  return statements.sort((a, b) => harmOf(b) - harmOf(a) || startOf(a) - startOf(b)).slice(0, MAX_STATEMENTS);
}
