id: vote-manipulation
title: Double or contradictory vote
status: experimental
severity: critical
summary: A member votes twice, or for two candidates, in one term, so that two leaders can win it.
sign: one member votes for two candidates in a term
aliases: [double vote, equivocation, vote flip, conflicting votes]
signals:
  - { signal: double-vote, from: any, weight: 3 }
  - { signal: vote-granted, from: culprit, weight: 2 }
  - { signal: leader-elected, from: any, weight: 2 }
  - { signal: stale-leader, from: any, weight: 1 }
stated:
  - signals: [double-vote]
    culprit: peer
    title: <node> voted twice in one term
expects:
  - the same member grants votes to two different candidates with the same term number
  - two leaders, or two signed blocks, carry the same term or height
contradicts:
  - the two votes were in different terms
  - the first was a pre-vote
causes: [split-brain, state-divergence]
confusable:
  - { pattern: leader-election-churn, tell: 'Votes for different candidates in successive terms are ordinary election churn.' }
  - { pattern: clock-skew, tell: 'With clock skew, two terms may appear to overlap.' }
  - { pattern: split-brain, tell: 'Two leaders in different terms do not imply a double vote; the old one did not step down.' }
collect:
  - every vote with member, candidate and term
  - whether the member's vote is written to disk before it is sent, and whether its disk was restored
  - processes that run with the member's identity or key, on all machines
mitigations:
  - remove the member from the voters and keep its data for analysis
  - compare the data of both leaders of that term
  - make sure that votes are synced to disk and that no two processes share one identity
  - after a disk is restored from a backup, give the member a new identity instead of reusing its old vote
advice:
  lasting: remove <node> from the voters and keep its data for analysis
  over:
    - compare the data of the leaders of the term in which <node> voted twice, at <time>
    - make sure that votes are synced to disk and that no two processes share one identity
verify:
  - the logs show one vote per member and term, and one leader per term
  - 'differences between members in the data committed during the affected term'
provoke: |
  // vote.mjs: a voter that crashes after responding. Substitute your own voter.
  const disk = {};                                       // what survives a restart
  const start = () => ({ ...disk });
  function requestVote(member, term, candidate, sync) {
    if (term > member.term) Object.assign(member, { term, votedFor: undefined });
    if (term < member.term || (member.votedFor ?? candidate) !== candidate) return false;
    member.votedFor = candidate;
    if (sync) Object.assign(disk, member);               // the fault: responding without this
    return true;
  }
  for (const sync of [false, true]) {
    Object.assign(disk, { term: 0, votedFor: undefined });
    const first = requestVote(start(), 5, 'a', sync);    // votes, then crashes
    const second = requestVote(start(), 5, 'b', sync);   // restarted, asked by another candidate
    console.log({ sync, first, second });
  }
  // Expected: both votes are granted without the sync, only the first with it. A real member: copy its
  // data directory, let it vote, kill -9, put the copy back, start it.
fault:
  inject:
    - action: kill
      what: "a voter at the reply in which it grants its vote (target: the voter)"
    - action: hold
      what: a second candidate's request to that voter until it has restarted
  scenario: let two candidates stand in the same term
  assert: the voter grants one vote in that term
metrics:
  - votes per term and member
  - leaders per term
  - CometBFT evidence of double signing
alerts:
  - two different leaders in one term, or two votes by one member in one term; alert on the first, since both leaders may commit
incidents:
  - { title: 'Raft elects two leaders at the same term; node 0 voted for 1 and later for 2', url: "https://github.com/camunda/camunda/issues/5356", system: Zeebe }
  - { title: 'A server sends two votes to different servers in one term', url: "https://github.com/vesoft-inc/nebula/issues/2405", system: NebulaGraph }
  - { title: 'Two leaders one after another at the same term; a restarted member is back at the older term', url: "https://github.com/etcd-io/etcd/issues/10000", system: etcd }
  - { title: 'Former candidate can vote twice in one term, found by reading the code', url: "https://github.com/microsoft/CCF/issues/5891", system: CCF }
references:
  - { title: 'Double signing and tombstones in Cosmos', url: "https://docs.cosmos.network/v0.46/modules/slashing/01_concepts.html" }
false_positives:
  - a repeated answer to the same candidate in the same term
cases:
  fires:
    - symptoms: After a restart the member had forgotten its vote and voted for a second candidate in the same term; two leaders were elected in it.
    - logs: |-
        E[2026-03-01|10:00:00.000] Found conflicting vote from ourselves. Did you unsafe_reset a validator? height=11 round=0 type=1
  quiet:
    - symptoms: An election needed three rounds because of split votes.
    - symptoms: A validator was offline and missed some blocks.
  confusable:
    - symptoms: The isolated old primary and the newly promoted one both accept writes.
      expect: split-brain
