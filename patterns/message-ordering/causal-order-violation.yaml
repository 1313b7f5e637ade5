id: causal-order-violation
title: Causal order violation
status: stable
severity: high
summary: An effect is seen before its cause, such as a reply before its request or a reference to something that does not exist yet.
sign: an effect or a reply is seen before its cause
aliases: [causality violation, happened-before violation, effect before cause]
signals:
  - { signal: causal-violation, from: any, weight: 3 }
  - { signal: message-reordered, from: any, weight: 1 }
  - { signal: clock-difference, from: any, weight: 1 }
  - { signal: stale-read, from: any, weight: 2 }
stated:
  - signals: [causal-violation]
    culprit: none
    title: <node> reported an effect before its cause
expects:
  - an observer records the dependent event and then the event it depends on
  - the two events took different paths (partitions, replicas, queues), each of which kept its own order
contradicts:
  - the order is right by sequence or vector clock and wrong only by wall clock
  - neither event could have known of the other; they are concurrent
causes: [state-divergence, lost-update]
confusable:
  - { pattern: clock-skew, tell: 'If logical order is kept and only the timestamps disagree, the clock is wrong.' }
  - { pattern: message-reordering, tell: 'Reordering concerns one sender; causality spans several.' }
  - { pattern: stale-read, tell: 'A stale read violates no ordering; here the effect is visible without its cause.' }
  - { pattern: message-loss, tell: 'If the cause never arrives, it was lost.' }
collect:
  - the chain of events with logical clocks or request identifiers
  - the replicas that served each step
  - read and write concern, or session token, of each client
mitigations:
  - compare events by logical clock, not wall clock, to confirm the violation
  - pass causal tokens (session, version vector, last seen index) along with requests
  - read from a replica that has seen the cause
  - hold an event until its dependencies arrive, and limit that wait
advice:
  lasting: compare the events of <node> by logical clock, not wall clock, to confirm the violation
  over:
    - compare the events of <node> from <time> on by logical clock, not wall clock, to confirm the violation
    - pass causal tokens (session, version vector, last seen index) along with requests
verify:
  - a checker that reads what it wrote finds no violation for an hour of usual load
  - 'higher tail latency from reads that wait for their dependencies'
provoke: |
  // causal.mjs: two partitions replicate to one replica, each in order; the posts partition is slow
  const replica = new Map();
  const replicate = (key, value, delayMs) => setTimeout(() => replica.set(key, value), delayMs);
  replicate('post:1', { text: 'hello' }, 300);
  replicate('comment:7', { on: 'post:1' }, 10);    // written after the post was acknowledged
  const reader = setInterval(() => {
    for (const [key, value] of replica) {
      if (value.on && !replica.has(value.on)) console.log(`${key} refers to ${value.on}, which is not here`);
    }
  }, 50);
  setTimeout(() => clearInterval(reader), 400);
  // Expected: a few lines, which stop once the post arrives. If 'comment:7' is shown only when
  // replica.has(value.on) is true, there are none.
fault:
  inject:
    - action: hold
      what: the message that carries the cause, if the effect travels on another connection
  scenario: make a change and one that depends on it, while a reader polls the receiver
  assert: whoever sees the effect also sees the cause
metrics:
  - reads that wait for a causal token, and for how long
  - events held back for a missing dependency, and the age of the oldest
  - violations found by a checker that writes and reads with session tokens
alerts:
  - any violation found by the checker; a system that promises causal order has none
  - an event held back for longer than the worst replication delay; its cause is then late or lost
incidents:
  - { title: 'Jepsen, MongoDB 3.6.4: causal sessions did not keep their order at the default consistency levels', url: "https://jepsen.io/blog/2018-10-23-mongodb-3.6.4", system: MongoDB }
  - { title: 'A watch cache goes back in time; a restarted kubelet may see a pod that it had seen deleted', url: "https://github.com/kubernetes/kubernetes/pull/60478", system: Kubernetes }
references:
  - { title: 'Read and write concerns that give each session guarantee', url: "https://www.docs4dev.com/docs/en/mongodb/v3.6/reference/core-causal-consistency-read-write-concerns.html" }
false_positives:
  - a display that sorts by wall clock although the data is in order
cases:
  fires:
    - symptoms: The reply appears before the message that it answers.
    - symptoms: A comment refers to a post that does not exist yet on that replica, since the change it depends on has not arrived.
  quiet:
    - symptoms: A message was delivered twice.
    - symptoms: The replica is an hour behind.
  confusable:
    - symptoms: Messages of one sender arrive in the wrong order after a retry.
      expect: message-reordering
