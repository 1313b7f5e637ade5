id: crdt-merge-conflict
title: CRDT replicas disagree
status: stable
severity: high
summary: Replicas of a conflict-free replicated data type have seen the same changes and still differ, deleted items come back, or tombstones grow without bound.
sign: replicas saw the same changes and still differ
aliases: [CRDT divergence, tombstone growth, CRDT conflict]
signals:
  - { signal: replication-diverged, from: any, weight: 1 }
  - { signal: conflict, from: any, weight: 1 }
expects:
  - both replicas hold the same set of operations (equal state vectors or version vectors) and different values
  - replaying the same operations in another order gives another value
  - for growth, the number of deleted items far exceeds that of live ones
contradicts:
  - one replica lacks operations that the other has (then it is behind and has not diverged)
  - the values agree after one more exchange
causes: [state-divergence, lost-update, memory-leak, disk-full]
confusable:
  - { pattern: state-divergence, tell: 'Log-based replicas diverge through a replication fault; CRDT replicas diverge with all operations applied, through a merge bug.' }
  - { pattern: causal-order-violation, tell: 'If an operation was applied before the one it builds on, delivery is at fault and not the merge.' }
  - { pattern: split-brain-recovery, tell: 'If the two sides refuse to merge at all, no merge rule was applied.' }
  - { pattern: replication-lag, tell: 'A replica that is only behind agrees once it has caught up.' }
collect:
  - state vectors and values of both replicas
  - all operations since the last common state, in the order in which each replica applied them
  - counts of live and deleted items, and when they started growing
mitigations:
  - keep a copy of every replica before anything is repaired
  - treat one replica as authoritative, rebuild the others from it, and manually merge data that only they had
  - report or fix the merge rule with the shortest sequence that reproduces the bug
  - collect tombstones only up to what every replica has acknowledged, and drop replicas that never come back
  - start a new document from the current value when the history has become too large
advice:
  lasting: save the state of <node> and their peers and compare the copies, because further merges will not reconcile them
  over:
    - compare the state of <node> with their peers for the objects that differed from <time> on
    - test that the merge gives the same result in any order and when repeated, starting with concurrent updates of one key
verify:
  - replicas that have seen the same changes are equal, by checksum
  - deleted items that reappear, and tombstones collected too early
provoke: |
  // Convergence as a property: any order of the same operations gives the same value.
  const ops = makeConcurrentOps({ replicas: 3, inserts: 20, deletes: 10, seed });
  const valueOf = (order) => { const doc = newDoc(); for (const op of order) doc.apply(op); return JSON.stringify(doc.value()); };
  const expected = valueOf(causalOrders(ops)[0]);
  for (const order of causalOrders(ops).slice(0, 500)) assert.equal(valueOf(order), expected);
  // Tombstones: the stored size must not grow without bound with the number of edits.
  for (let i = 0; i < 10_000; i++) { text.insert(0, 'x'); text.delete(0, 1); }
  console.log(encode(doc).length, 'bytes for an empty text');
  // Expected: a last-writer-wins rule without a tie-break for equal timestamps fails the first loop; a
  // store that keeps every tombstone prints a size that grows with the number of rounds.
fault:
  inject:
    - action: hold
      what: one replica's update on its way to another, so that the replicas apply the updates in different orders
  scenario: edit the same item on two replicas together, and let them sync
  assert: all replicas have the same value
metrics: [digest of the value per replica and state vector, operations not yet acknowledged by the slowest replica, deleted versus live items, stored bytes per live byte]
alerts:
  - two replicas with equal state vectors have different digests. The definition of the type forbids it.
  - stored bytes are more than ten times the live content and rising. Tombstones are not being collected.
incidents:
  - { title: 'Three clients exchange all updates and end with different texts', url: "https://github.com/y-crdt/y-octo/pull/53", system: y-octo }
  - { title: 'Merging two documents loses keys in some runs', url: "https://github.com/y-crdt/y-crdt/issues/289", system: Yrs }
  - { title: 'Document object grows with deleted items while editing', url: "https://github.com/yjs/yjs/issues/493", system: Yjs }
  - { title: 'The database becomes larger and larger because deleting only adds', url: "https://github.com/ipfs/go-ds-crdt/issues/228", system: go-ds-crdt }
references:
  - { title: 'Why tombstones are kept and when they can be collected', url: "https://github.com/yorkie-team/yorkie/issues/3" }
  - { title: 'Collecting tombstones after a fixed time is not correct', url: "https://github.com/yjs/yjs/issues/428" }
false_positives:
  - two replicas that have not exchanged their last updates yet
  - a surprising last-writer-wins result that all replicas agree on
cases:
  fires:
    - symptoms: The CRDT replicas do not converge although they have exchanged all updates, and deleted items of the CRDT come back.
    - symptoms: Tombstones grow without bound, and the shared document is large although nearly all of its content is deleted.
  quiet:
    - symptoms: A replica was two seconds behind and caught up.
    - symptoms: The API server restarts every minute.
  confusable:
    - symptoms: Primary and standby hold different rows although replication reports no error.
      expect: state-divergence
