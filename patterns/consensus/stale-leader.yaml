id: stale-leader
title: Stale leader
status: stable
severity: high
summary: A replaced leader does not know that it lost leadership and keeps serving or writing until it is fenced or notified.
sign: a replaced leader goes on serving under its old term
aliases: [zombie leader, deposed leader, outdated primary]
signals:
  - { signal: stale-leader, from: any, weight: 3 }
  - { signal: higher-term-seen, from: culprit, weight: 2 }
  - { signal: read-only-rejected, from: client, weight: 1 }
  - { signal: leader-stepped-down, from: culprit, weight: 2 }
  - { signal: pause-noted, from: culprit, weight: 1 }
  - { signal: stale-read, from: client, weight: 1 }
stated:
  - signals: [stale-leader]
    culprit: none
    title: <node> reported a deposed leader that still acts
    min_lines: 3
  - signals: [read-only-rejected]
    culprit: none
    title: <node> reported writes to a node that does not lead
    min_lines: 10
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
fault:
  inject:
    - action: pause
      what: the leader between its check of the lease and its write, at a message or a line of output, for longer than the lease
  scenario: start two contenders together, each with work that needs the lease
  assert: no write of the old leader is accepted after one of the new leader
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
