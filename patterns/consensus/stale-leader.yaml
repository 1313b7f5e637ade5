id: stale-leader
title: Stale leader
status: stable
severity: high
summary: A replaced leader does not know that it lost leadership and keeps serving or writing until it is fenced or notified.
aliases: [zombie leader, deposed leader, outdated primary]
symptoms:
  - deposed leader goes on answering
  - writes from the former leader are fenced
  - leader was paused and continued as if nothing had happened
  - stale epoch or term errors
  - former leader does not learn that it lost
  - resumed machine still acts as leader
  - old controller keeps writing
  - lease holder continues after its lease expired
  - node still acts as leader after its lease was lost
  - old leader wakes up and still acts as leader
  - former leader keeps writing after it was replaced
  - leader is not told that its lease ended
  - a paused worker wakes up and writes with an expired lease
  - client still talks to the old leader
  - lease renewed by one who no longer owns it
  - reads served by a deposed leader
  - demoted node is still labelled as active
  - old master accepts writes after demotion
  - fencing token rejected
  - leader does not notice that its lease expired
  - lock holder continues after the lock was given to another
  - old owner still writes to the shard
  - deposed leader answers reads
  - leader without a majority still serves
  - session expired but the node still acts as master
  - old controller still sends commands
  - zombie producer or writer
  - former leader revokes or changes things after its time
  - step-down is not finished before the next leader starts
  - the replaced primary goes on taking writes for a while
  - old leader does not notice that it was voted out
  - after the switch some clients are still served by the former master
  - the previous owner of the lock keeps writing to the file
  - a frozen leader wakes up and continues where it stopped, though another was chosen
  - lease ran out but the holder went on
  - writes go to the demoted server and are lost or break replication
  - the old coordinator still hands out assignments
  - deposed primary answers reads with data of before
  - it was fenced too late and damaged the data
  - former active scheduler still starts jobs
  - requests with an old epoch are accepted
  - old master made writable again during the handover
  - isolated leader keeps confirming requests
  - two controllers act, the older one on outdated knowledge
  - leader continues to serve reads after it has been replaced
  - fencing token is not checked and an expired client writes
  - the process that lost the lease is not told
  - step down callback is never invoked
  - a partitioned master takes writes until its timeout
  - requests from a former controller are still obeyed by the brokers
  - paused lock holder comes back and writes
  - primary that was replaced is still in the load balancer
  - leader did not step down after losing contact with the majority
  - node returns with an outdated term and is treated as leader
accounts:
  - The old leader does not know that it has been replaced and goes on giving orders.
  - Its lock had run out long ago while it was hanging, but it woke up and continued to write as if it still held it.
  - A scheduler that had lost the lease still finished what it was doing, at the same time as its successor.
  - The deposed master keeps answering reads for some seconds after another one was elected.
  - Clients still send their writes to the former primary, and it takes them.
  - After a long pause of the process the holder of the lock carries on, though somebody else has the lock by now.
  - The coordinator from before the failover still sends instructions with its old epoch number.
  - The lease expired and was taken by another pod, yet the first one did not step down until it was restarted.
  - 'Nothing fences the previous leader: it was cut off, came back and overwrote what the new one had done.'
  - The ex-leader still thinks it's in charge because its own clock says that the lease is valid.
  - The node is listed as leader by its own status page, but all others follow a different one since an hour.
  - A request was rejected by the storage because the writer's token was lower than the newest one.
  - The lock service gave the lock to B when A was paused. A then finished its write and destroyed what B had done.
  - A deposed raft leader answers reads from its own state without asking the others first.
  - The former master comes back from a freeze and carries on handing out work for a few more seconds.
  - There's a window in which the old primary still accepts writes although a new one has been promoted, and these writes are thrown away later.
  - The client holds on to the address of the former leader and gets not-leader errors, or worse, old answers.
  - The lease ended at 12:00:10, the controller noticed at 12:00:25, and in between both changed the same objects.
  - An isolated leader doesn't step down as it never checks whether it still reaches a majority.
  - The job coordinator was replaced but its threads were never cancelled, so it keeps on triggering runs.
  - Brokers still follow orders of the previous controller because its epoch isn't checked.
  - Renewing the lock fails silently and the holder believes that it still has it.
  - The old region server went on writing to its log after the master had given its regions to another one.
  - 'Leader election library: the callback for having lost the lead is called long after another process has got it.'
  - A long garbage collection made the leader miss its own replacement.
  - The old boss doesn't know that there's a new one.
  - It was replaced and still gives orders.
  - It goes on as the master though its term is over.
  - 'The lock alone doesn''t help: a holder that was hanging beyond the expiry comes back and overwrites what the next holder has done.'
  - If my service is halted for a while inside the locked part, it carries on afterwards as though nothing had happened. How does the storage know that it's late?
  - My client got the lock, was stuck in garbage collection, and then acted on it, although it had expired and belonged to another host.
  - I'm already inside the protected section when the lock runs out on the server. Nobody tells me, and I go on changing things.
  - The clients never noticed the switch. They're still talking to the previous master, because it's reachable again and their connections were never closed.
  - After a switch of the master my Ruby app stays connected to the old one and every write ends with READONLY until I restart it.
  - The pool hands out connections to the server that used to be the master. Each write fails since this one is a replica now.
  - Our rate limiter holds its connection to the machine that was in charge before the failover, and that one doesn't accept changes any more.
  - Some of our clients hadn't got the news and went on writing to the machine we'd just replaced. None of this data has been seen since.
  - Clients that only read stay with the former master during the switch and are shown old values for quite a while.
  - The replaced leader was never told and keeps sending its entries. The new one takes that seriously and becomes a follower, so the shard has nobody.
  - I cut the leader off from the others. It still says that it's the leader and takes commands that it can't get through.
  - Separated from the two other servers, the first one goes on behaving like the chief for as long as the cut lasts.
  - A leader without any answer from the others never gives up in our present version, and anybody who reads from it gets outdated rows.
  - The brokers chose somebody new while the old one was unreachable. It doesn't hear of that and goes on processing its stream.
  - A and B are cut off from C, D and E, which have a new chief. Clients at A are kept waiting for ever since A still regards itself as such.
  - Marathon loses its connection to ZooKeeper, and in place of giving up the lead it keeps it and tries to reconnect for minutes.
  - After its session was restored, the broker still considers itself in charge, though the entry which proves that is gone or belongs to another one.
  - Clients send their keep-alives to the former leader for up to a second, until that one gives up, and their leases run out at the new one.
  - Until it notices that the connections are cut, the lone primary goes on answering simple reads, while the others may already have another one.
  - An overlord that's been voted out hasn't realised it yet and still tells workers to start and stop tasks, in between the orders of the new one.
  - A coordinator that loses its role in the middle of a run finishes the run all the same and moves segments that are none of its business any more.
  - After the coordinator was restarted, its clients think that the old plan is newer and go on asking workers that have been moved or are dead.
  - Our app server stays attached to a coordinator that's cut off but alive. It's handed an outdated map, while everybody else follows the successor.
  - Heartbeats of a job master that was replaced still arrive at the manager, which takes them for those of the present one.
  - During an upgrade the old environment process still sends its commands to storage although the new one has started already.
  - The replica that handed over the lease still runs the clean-up and the status updates, so sessions are expired by two pods.
  - It logs "lost master", but do the loops that approve certificates end with that? It looks as though they just go on.
  - The speaker that's no longer responsible for the address still answers for it on the network; nothing seems to tell it to stop.
  - For half a minute no one takes the partition, because the orders come from a controller with an old number and the workers ignore them as outdated.
  - The old database came back after the failover and still says that it's the primary. The script believes it and points the address for writes back to it.
  - A run that had been taken over by another owner woke up late and went on saving its results under the new owner's name.
  - An executor that was frozen for a while doesn't know that its agents have been given to another one, and finishes the writes it had begun.
  - While a shard is being moved its previous owner, who had already resigned, takes it back for a moment, and documents are saved only there.
  - A controller that survived the cut still writes to the ledger in its owner's name although its replacement took over long ago.
  - P1 lost its session and came back as an ordinary member, but it still carries out an order from its time as leader, against its successor P2.
  - After its session has expired the former leader isn't told to become a follower and keeps on assigning tasks.
  - The old leader tolerates a suspended connection for some seconds longer than the server does, and in that time another one is already in office.
  - When the leadership is passed on, a server sometimes keeps the lock it should have given up, and only a restart makes it let go.
  - The log says "leader election lost", and after that line the same pod goes on patching our models as if nothing had happened.
  - I made operator 2 the holder of the lock. Operator 1 noticed it, but its main loop still works on our tenants.
  - Pod lmz was replaced by pod dcp at one minute past ten. Even so, lmz still rewrites the webhook settings that are now dcp's business.
signals:
  - { signal: stale-leader, from: any, weight: 3 }
  - { signal: higher-term-seen, from: culprit, weight: 2 }
  - { signal: read-only-rejected, from: client, weight: 1 }
  - { signal: leader-stepped-down, from: culprit, weight: 2 }
  - { signal: pause-noted, from: culprit, weight: 1 }
  - { signal: stale-read, from: client, weight: 1 }
expects:
  - the old leader acts after the time of the new leader's election
  - it steps down as soon as it sees the higher term
  - its requests carry an older term, epoch or token than the newest one seen
contradicts:
  - the old leader had stepped down before the new election
  - its lease was still valid according to the grantor's clock
causes: [stale-read, lost-update, dirty-read]
confusable:
  - { pattern: split-brain, tell: "If the old leader's writes were accepted and later discarded, it is split brain." }
  - { pattern: process-pause, tell: 'A pause is the most common reason for a stale leader; then the pause is the cause.' }
  - { pattern: clock-skew, tell: 'If the lease had expired by one clock but not by the other, the clocks are skewed.' }
  - { pattern: stale-read, tell: 'If a replica served the old value, no leader was stale.' }
collect:
  - term or epoch of each leader and when each acted
  - gaps in the old leader's log
  - whether reads go through a lease or a quorum
  - rejected requests with their old and new epoch
mitigations:
  - fence or restart the old leader
  - check what it served or wrote after the new election
  - use fencing tokens or epochs on every write to shared storage
  - serve reads through a quorum or a lease shorter than the election timeout
advice:
  lasting: find which node is the leader now, and fence or restart the previous one; start with <node>
  over:
    - check what the previous leader served or wrote after <time>; start with <node>
    - use fencing tokens or epochs on every write to shared storage
findings:
  still-acting:
    score: { base: 0.35, repeats: 0.15, sustained: 0.15, severalObservers: 0.05, errorLevel: 0.05, infoOnly: -0.2, duringMaintenance: -0.3 }
    title: a replaced leader was still active (<node>)
    summary: <lines>.
  writes-rejected:
    score: { base: 0.25, repeats: 0.1, sustained: 0.1, severalObservers: 0, errorLevel: 0.05, infoOnly: -0.15, duringMaintenance: -0.3 }
    title: writes were sent to a read-only server (<node>)
    summary: <lines>.
    advice:
      lasting: check whether clients still use the previous leader after a failover (open connections, cached DNS), and reconnect them
verify:
  - a request with an old term or token is rejected; only one node acts as leader
  - 'rejected writes after a failover, if aggressive fencing stops the current leader'
provoke: |
  # A lock holder that is paused past its lease. One etcd on 127.0.0.1:2379 is enough.
  export ETCDCTL_API=3
  cat >worker.sh <<'END'
  for n in $(seq 14); do echo "$(date +%T) $1 writes with token $ETCD_LOCK_REV" >>out; sleep 1; done
  END
  etcdctl lock --ttl=3 job sh worker.sh A & a=$!
  sleep 2; pkill -STOP -P $a; kill -STOP $a        # A is paused together with its lease keeper
  etcdctl lock --ttl=3 job sh worker.sh B &        # B gets the lock once the lease has expired
  sleep 10; pkill -CONT -P $a; kill -CONT $a       # A resumes and keeps writing
  sleep 4; cat out
  # Expected: A writes with its old, lower token after B's first line. A store that keeps the highest
  # token seen and rejects lower ones is safe; assert that yours does.
metrics:
  - leader epoch or term per node
  - requests rejected for an old epoch or token
  - reads and writes served by a node that is not the current leader
alerts:
  - any request served by a node whose term is below the highest term seen; the safe number is zero
  - a pause or sync on the leader that is longer than its lease; after that it must not assume it is the leader
incidents:
  - { title: 'Leader stuck in a disk sync revokes all leases although a new leader was elected', url: "https://github.com/etcd-io/etcd/issues/15247", system: etcd }
  - { title: 'Old leader still revokes leases after it stepped down when CPU is high', url: "https://github.com/etcd-io/etcd/issues/12528", system: etcd }
  - { title: 'Jepsen, MongoDB stale reads: an isolated old primary answers reads', url: "https://aphyr.com/posts/322-call-me-maybe-mongodb-stale-reads", system: MongoDB }
references:
  - { title: 'Log messages of a fenced producer', url: "https://github.com/confluentinc/librdkafka/issues/3928" }
false_positives:
  - a leader that finishes accepted requests during a planned handover
cases:
  fires:
    - symptoms: The old leader was paused for a minute; it woke up and kept writing with its expired lease after another was elected.
    - logs: |-
        2026-03-01T10:00:00Z WARN producer fenced: there is a newer producer with the same transactionalId
        2026-03-01T10:00:01Z WARN rejected request with stale epoch 11, current epoch is 12
  quiet:
    - symptoms: A new leader was elected after the old one crashed.
    - symptoms: Reads from a replica are some seconds old.
  confusable:
    - symptoms: Two masters at the same time, each with its own clients, and both take writes.
      expect: split-brain
