import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { describeRule, type RuleCases } from './describe-rule.ts';
import { clockSkew } from './rules/clock-skew.ts';
import { conflicts } from './rules/conflicts.ts';
import { cutOffAndEnded } from './rules/cut-off-and-ended.ts';
import { diedOfOneServer } from './rules/died-of-one-server.ts';
import { dnsFailure } from './rules/dns-failure.ts';
import { doubleClaims } from './rules/double-claims.ts';
import { failingDisk } from './rules/failing-disk.ts';
import { failingRelease } from './rules/failing-release.ts';
import { heldUp } from './rules/held-up.ts';
import { heldWorkers } from './rules/held-workers.ts';
import { hotSpot } from './rules/hot-spot.ts';
import { hungAndKilled } from './rules/hung-and-killed.ts';
import { idleWorker } from './rules/idle-worker.ts';
import { lateMessages } from './rules/late-messages.ts';
import { leaderElectionChurn } from './rules/leader-election-churn.ts';
import { leftBehind } from './rules/left-behind.ts';
import { leftEmptyLog } from './rules/left-empty-log.ts';
import { linkDown } from './rules/link-down.ts';
import { loneCaller } from './rules/lone-caller.ts';
import { loneSilence } from './rules/lone-silence.ts';
import { lostTogether } from './rules/lost-together.ts';
import { messageOrder } from './rules/message-order.ts';
import { mistakenIdentity } from './rules/mistaken-identity.ts';
import { namedFaults } from './rules/named-faults.ts';
import { networkPartition } from './rules/network-partition.ts';
import { neverCame } from './rules/never-came.ts';
import { neverJoined } from './rules/never-joined.ts';
import { neverLed } from './rules/never-led.ts';
import { nodeCrash } from './rules/node-crash.ts';
import { noneToSpare } from './rules/none-to-spare.ts';
import { offlineMember } from './rules/offline-member.ts';
import { oneLossTooMany } from './rules/one-loss-too-many.ts';
import { orphanedTasks } from './rules/orphaned-tasks.ts';
import { overload } from './rules/overload.ts';
import { poisonTask } from './rules/poison-task.ts';
import { processPause } from './rules/process-pause.ts';
import { programErrors } from './rules/program-errors.ts';
import { quorumLoss } from './rules/quorum-loss.ts';
import { recurringSilence } from './rules/recurring-silence.ts';
import { refusedLogins } from './rules/refused-logins.ts';
import { refusingNode } from './rules/refusing-node.ts';
import { resources } from './rules/resources.ts';
import { restartedPods } from './rules/restarted-pods.ts';
import { restlessGroup } from './rules/restless-group.ts';
import { resyncLoop } from './rules/resync-loop.ts';
import { sharedStandstill } from './rules/shared-standstill.ts';
import { splitBrain } from './rules/split-brain.ts';
import { staleReads } from './rules/stale-reads.ts';
import { startedTwice } from './rules/started-twice.ts';
import { statedQuorumLoss } from './rules/stated-quorum-loss.ts';
import { stillAway } from './rules/still-away.ts';
import { supervisedUnits } from './rules/supervised-units.ts';
import { throughput } from './rules/throughput.ts';
import { unansweredRequests } from './rules/unanswered-requests.ts';
import { unnamedLoss } from './rules/unnamed-loss.ts';
import { unreadableOffset } from './rules/unreadable-offset.ts';
import { unreadyMachines } from './rules/unready-machines.ts';
import { unstartedPods } from './rules/unstarted-pods.ts';
import { unsteadyMember } from './rules/unsteady-member.ts';
import { untimedDeaths } from './rules/untimed-deaths.ts';
import { wokeToBacklog } from './rules/woke-to-backlog.ts';

/** The cases of each rule; one test file runs them all, so that the catalogue is read once. */
const CASES: Record<string, RuleCases> = {
  'clock-skew': clockSkew,
  conflicts,
  'died-of-one-server': diedOfOneServer,
  'dns-failure': dnsFailure,
  'double-claims': doubleClaims,
  'failing-disk': failingDisk,
  'failing-release': failingRelease,
  'link-down': linkDown,
  'held-up': heldUp,
  'hung-and-killed': hungAndKilled,
  'never-came': neverCame,
  'never-joined': neverJoined,
  'never-led': neverLed,
  'held-workers': heldWorkers,
  'hot-spot': hotSpot,
  'late-messages': lateMessages,
  'leader-election-churn': leaderElectionChurn,
  'left-behind': leftBehind,
  'lone-caller': loneCaller,
  'lone-silence': loneSilence,
  'lost-together': lostTogether,
  'message-order': messageOrder,
  'mistaken-identity': mistakenIdentity,
  'none-to-spare': noneToSpare,
  'named-faults': namedFaults,
  'network-partition': networkPartition,
  'node-crash': nodeCrash,
  'offline-member': offlineMember,
  overload,
  'process-pause': processPause,
  'quorum-loss': quorumLoss,
  'recurring-silence': recurringSilence,
  'refused-logins': refusedLogins,
  'refusing-node': refusingNode,
  resources,
  'restarted-pods': restartedPods,
  'restless-group': restlessGroup,
  'resync-loop': resyncLoop,
  'shared-standstill': sharedStandstill,
  'split-brain': splitBrain,
  'stale-reads': staleReads,
  'started-twice': startedTwice,
  'stated-quorum-loss': statedQuorumLoss,
  'still-away': stillAway,
  'idle-worker': idleWorker,
  'one-loss-too-many': oneLossTooMany,
  'orphaned-tasks': orphanedTasks,
  'poison-task': poisonTask,
  'program-errors': programErrors,
  'unnamed-loss': unnamedLoss,
  'supervised-units': supervisedUnits,
  throughput,
  'unanswered-requests': unansweredRequests,
  'unreadable-offset': unreadableOffset,
  'unready-machines': unreadyMachines,
  'unstarted-pods': unstartedPods,
  'unsteady-member': unsteadyMember,
  'untimed-deaths': untimedDeaths,
  'left-empty-log': leftEmptyLog,
  'cut-off-and-ended': cutOffAndEnded,
  'woke-to-backlog': wokeToBacklog,
};

for (const [rule, cases] of Object.entries(CASES)) describeRule(rule, cases);

it('has cases for every rule, as many near misses as faults', () => {
  const folder = fileURLToPath(new URL('../../src/diagnosis/rules', import.meta.url));
  const rules = readdirSync(folder).map((file) => file.replace(/\.ts$/, ''));
  expect(Object.keys(CASES).sort()).toEqual(rules.filter((rule) => rule !== 'index').sort());
  for (const [rule, { fires, quiet }] of Object.entries(CASES))
    expect(quiet.length, rule).toBeGreaterThanOrEqual(fires.length);
});
