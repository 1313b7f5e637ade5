import type { Rule } from '../hypothesis.ts';
import { clockSkew } from './clock-skew.ts';
import { conflicts } from './conflicts.ts';
import { cutOffAndEnded } from './cut-off-and-ended.ts';
import { diedOfOneServer } from './died-of-one-server.ts';
import { dnsFailure } from './dns-failure.ts';
import { doubleClaims } from './double-claims.ts';
import { failingDisk } from './failing-disk.ts';
import { failingRelease } from './failing-release.ts';
import { heldUp } from './held-up.ts';
import { heldWorkers } from './held-workers.ts';
import { hotSpot } from './hot-spot.ts';
import { hungAndKilled } from './hung-and-killed.ts';
import { idleWorker } from './idle-worker.ts';
import { lateMessages } from './late-messages.ts';
import { leaderElectionChurn } from './leader-election-churn.ts';
import { leftBehind } from './left-behind.ts';
import { leftEmptyLog } from './left-empty-log.ts';
import { linkDown } from './link-down.ts';
import { loneCaller } from './lone-caller.ts';
import { loneSilence } from './lone-silence.ts';
import { lostTogether } from './lost-together.ts';
import { messageOrder } from './message-order.ts';
import { mistakenIdentity } from './mistaken-identity.ts';
import { namedFaults } from './named-faults.ts';
import { networkPartition } from './network-partition.ts';
import { neverCame } from './never-came.ts';
import { neverJoined } from './never-joined.ts';
import { neverLed } from './never-led.ts';
import { nodeCrash } from './node-crash.ts';
import { noneToSpare } from './none-to-spare.ts';
import { offlineMember } from './offline-member.ts';
import { oneLossTooMany } from './one-loss-too-many.ts';
import { orphanedTasks } from './orphaned-tasks.ts';
import { overload } from './overload.ts';
import { poisonTask } from './poison-task.ts';
import { processPause } from './process-pause.ts';
import { programErrors } from './program-errors.ts';
import { quorumLoss } from './quorum-loss.ts';
import { recurringSilence } from './recurring-silence.ts';
import { refusedLogins } from './refused-logins.ts';
import { refusingNode } from './refusing-node.ts';
import { resources } from './resources.ts';
import { restartedPods } from './restarted-pods.ts';
import { restlessGroup } from './restless-group.ts';
import { resyncLoop } from './resync-loop.ts';
import { sharedStandstill } from './shared-standstill.ts';
import { splitBrain } from './split-brain.ts';
import { staleReads } from './stale-reads.ts';
import { startedTwice } from './started-twice.ts';
import { statedQuorumLoss } from './stated-quorum-loss.ts';
import { stillAway } from './still-away.ts';
import { supervisedUnits } from './supervised-units.ts';
import { throughput } from './throughput.ts';
import { unansweredRequests } from './unanswered-requests.ts';
import { unnamedLoss } from './unnamed-loss.ts';
import { unreadableOffset } from './unreadable-offset.ts';
import { unreadyMachines } from './unready-machines.ts';
import { unstartedPods } from './unstarted-pods.ts';
import { unsteadyMember } from './unsteady-member.ts';
import { untimedDeaths } from './untimed-deaths.ts';
import { wokeToBacklog } from './woke-to-backlog.ts';

/** All rules; their order does not matter. */
export const RULES: readonly Rule[] = [
  clockSkew,
  conflicts,
  cutOffAndEnded,
  diedOfOneServer,
  dnsFailure,
  doubleClaims,
  failingDisk,
  failingRelease,
  heldUp,
  heldWorkers,
  hotSpot,
  hungAndKilled,
  idleWorker,
  lateMessages,
  leaderElectionChurn,
  leftBehind,
  linkDown,
  startedTwice,
  loneCaller,
  loneSilence,
  lostTogether,
  messageOrder,
  mistakenIdentity,
  namedFaults,
  networkPartition,
  neverCame,
  neverJoined,
  neverLed,
  leftEmptyLog,
  nodeCrash,
  noneToSpare,
  offlineMember,
  oneLossTooMany,
  orphanedTasks,
  overload,
  poisonTask,
  processPause,
  programErrors,
  quorumLoss,
  recurringSilence,
  refusedLogins,
  refusingNode,
  resources,
  restartedPods,
  restlessGroup,
  resyncLoop,
  sharedStandstill,
  splitBrain,
  staleReads,
  statedQuorumLoss,
  stillAway,
  supervisedUnits,
  throughput,
  unansweredRequests,
  unnamedLoss,
  unreadableOffset,
  unreadyMachines,
  unstartedPods,
  unsteadyMember,
  untimedDeaths,
  wokeToBacklog,
];
