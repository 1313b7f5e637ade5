id: vote-manipulation
title: Double or contradictory vote
status: experimental
severity: critical
summary: A member votes twice, or for two candidates, in one term, so that two leaders can win it.
aliases: [double vote, equivocation, vote flip, conflicting votes]
symptoms:
  - member voted for two candidates in the same term
  - two leaders in one term
  - conflicting votes from one validator
  - vote lost after a restart
  - validator signs two blocks at one height
  - node votes again after a restart because it forgot its vote
  - evidence of double signing
  - same node votes twice in one term
  - vote is not persisted before the answer
  - two leaders elected in the same term
  - node counts its own vote twice
  - candidate grants votes to two candidates
  - vote forgotten after a crash
  - double sign at one height
  - validator slashed
  - vote from a removed member is counted
  - learner or non-voter is counted as a voter
  - vote is cleared when the term does not change
  - two leaders for the same term
  - a second signed block at the same height
  - validator runs twice with the same key
  - two instances sign with one key
  - conflicting vote
  - voted for is reset on restart
  - validator is jailed for signing twice
  - equivocation evidence
  - votes of the same member are counted more than once
  - vote granted to a candidate with an older log
  - restart lets a node vote again in the term
  - our stake was slashed because the same key signed on two servers
  - one node voted for two different candidates in one round
  - evidence of two signatures for one height
  - validator punished for contradictory votes
  - the backup signer was started while the main one still ran, and we were slashed
  - attester slashing although I thought only one client was active
  - it voted again after a restart because it had forgotten its first vote
  - keys were imported into two clients and now I am banned
  - a vote is counted twice
  - jailed for equivocation
  - same member appears twice among the votes of an election
  - lost the slashing protection database and signed again
  - a surrounding vote was submitted
  - duplicate vote evidence was committed
  - votes are not persisted, so a restarted server can vote again in the term
  - a removed member still votes
  - slashing event for double proposal
  - priv validator state file was deleted and the node signed the height again
  - two instances with the same node id take part in the vote
  - vote for a candidate whose log is behind
  - quorum reached with votes of the same server
accounts:
  - One node voted for two candidates in the same term after it had been restarted.
  - The validator signed two different blocks at one height and was punished for it.
  - We ran the same validator key on a backup machine and got slashed.
  - After its disk was wiped the server forgot whom it had voted for and gave its voice a second time.
  - Someone registers hundreds of fake members to win every ballot.
  - A member with an empty data directory voted again in an election that was already decided.
  - Votes are counted for a server that is not part of the cluster any more.
  - The same peer is counted twice as it appears under two names, so a minority wins the election.
  - Both the old and the new host signed with our key during the migration, and our stake is frozen.
  - A replayed message makes the vote count go up without anybody having voted.
  - One agent answers under three identities and so outvotes the others.
  - The vote was not written to disk before it was sent. After a crash it voted for someone else.
  - 'Evidence of equivocation against our node was committed: two signatures, one round.'
  - After restoring a member from an old backup it forgot its vote and voted a second time in the same term.
  - The votedFor field isn't persisted before the reply is sent, so a restart allows a second vote.
  - Double sign detected, the validator was jailed and lost five percent of the stake.
  - Two instances with the same private key were online during the failover and signed at the same height.
  - A removed member can still take part in elections and gives somebody a majority who should not have one.
  - Anyone can set up a thousand nodes for free and with them control what the network decides.
  - Pre-vote answers of an earlier term are counted in the present one.
  - Identities are not checked, so one client submitted the ballot of its neighbour as well.
  - We started a replacement with the same id while the old one was still running; both voted.
  - The signing state file was deleted by the reset command and then the node signed an old height again.
  - A learner that should have no voice is counted when the majority is computed.
  - Conflicting attestations from one key, the slasher reported us.
  - 'Somebody signed two blocks at one height, and nothing happens to him: his stake is untouched, and with a new key he''s back among the validators.'
  - Our operator signed twice by accident. Is that the end of the validator for good, or can we come back under a new key?
  - I've moved to a new server. If the old machine comes up by accident both sign with the same key, and five percent of the stake is gone.
  - After I'd moved without the folder with the records of past signatures, the client would have signed a second attestation for the same epoch.
  - For high availability we'd like to run two machines with the same key. What happens when both propose a different block?
  - Many operators keep a hot backup with the same keys. The same keys signed two different blocks, and the test network fell apart into two valid halves.
  - Beginners run their keys on two machines so as to be safe against power cuts, and are thrown out for contradicting themselves. Nobody warns them.
  - The same few validators were punished in block 90045, one of them more than once. They seem to have signed twice at one height.
  - N2 gives its voice to N1, is restarted and then gives it to N3 in the same term. So both could be elected.
  - After I interrupt and restore the connections two brokers are leader in term 2 and both send entries until the test is killed.
  - A candidate that gives in no longer knows that it had supported itself, so another one gets its support in the same round, and there are two winners.
  - A delayed second election in the same term goes through although one of the three has already said yes to somebody else.
  - The member's note about whom it elected is empty again after a heartbeat came in. If it restarts now, it could support another one for the same term.
  - A asks for support and gets it from B and C, but doesn't write down its own. Then it also supports E, and E has three of five, too.
  - Block has 11 votes cast, but only 1 voter. Someone who isn't on the list at all has taken part.
  - One can write a block that lists made-up nodes as its voters, have these approve it, and the rest of us take it as valid.
  - In our poll the second vote for the same thing costs more. So people just open many accounts with a single cheap vote each.
  - Anybody can start lots of nodes without any stake and pass on only the messages that suit him.
  - One person can switch his VPN and vote for the same option endlessly, so the result of our readme poll is worth nothing.
  - I copied the request that's sent when I take part in the poll and ran it ten times. The poll now says ten participants, all of them me.
  - With two windows open I was able to hand in my ballot twice, and both count. As it's a secret ballot nobody can sort that out.
  - People with a phone go offline and online again, get a new address and vote once more. One candidate leads with absurd numbers.
  - In our team's poll I can click on Yes twice and it counts as two people in favour.
  - In the release build a single participant can put his signature into the certificate again and again until it looks like a two-thirds majority.
  - The approval of the one who proposes is counted once as part of the proposal and once by itself, so he needs one supporter fewer.
  - The next leader accepts a further vote from someone who has already voted, and the new signature, which is rubbish, replaces the good one.
  - Someone picked up our own vote from the wire and sent it back to us; it went into the total a second time and the certificate is invalid.
  - One participant sent a second, different signature for the same block. It overwrote the first one, and nobody could verify the sum afterwards.
  - The result that's passed around counts a signature once for each time that it arrives, so three of us can look like seven.
  - A partner had wiped the state of his node. It then proposed other blocks for rounds in which it had already proposed some.
  - When a confirmation is sent again the power of its signer is added once more, so the sum may rise above a hundred percent.
  - If too few of us have answered in a round, my node sends a second, different answer for the very same round.
  - My clock had run a day ahead and I then changed to another client. It doesn't know what I've already attested to and would say something else for the same epochs.
  - What I attest to is checked against a list to which nothing is ever added, so nothing keeps my node from sending two contradicting statements.
  - After a quick restart within the same slot my node doesn't remember that it has already voted and does so again.
  - We'd have to restore the signer's database from last night, but then it has no idea of what it has signed since. How does one do that safely?
  - The set of validators changed between two counts. The approval of one who had already left still helped to reach the required number.
  - The certificate has enough signatures on it, but when I recover the addresses some of them are the same signer again.
  - Our light client accepts a header if I paste one validator's vote into the commit often enough.
  - Our poll allows one vote for each internet address. A visitor changed his address with a VPN a few times and the favourite changed with it.
signals:
  - { signal: double-vote, from: any, weight: 3 }
  - { signal: vote-granted, from: culprit, weight: 2 }
  - { signal: leader-elected, from: any, weight: 2 }
  - { signal: stale-leader, from: any, weight: 1 }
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
findings:
  double-vote:
    score: { base: 0.7, repeats: 0.1, sustained: 0.05, severalObservers: 0.05, errorLevel: 0.05, infoOnly: -0.1, duringMaintenance: 0 }
    title: <node> voted twice in one term
    summary: <lines>.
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
