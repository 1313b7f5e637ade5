id: message-reordering
title: Message reordering
status: stable
severity: medium
summary: Messages from one sender or key are processed in a different order than they were sent.
sign: one sender's messages are handled out of order
aliases: [out of order, sequence violation]
signals:
  - { signal: message-reordered, from: any, weight: 3 }
  - { signal: message-dropped, from: any, weight: 1 }
  - { signal: redelivery, from: any, weight: 1 }
  - { signal: retry, from: any, weight: 1 }
stated:
  - signals: [message-reordered]
    culprit: none
    title: <node> reported messages out of order
expects:
  - a lower sequence number follows a higher one for the same key
  - a retry, a redelivery, a rebalance or parallel handling of one key at that time
contradicts:
  - the messages belong to different keys or partitions, which are not ordered
  - the late number was handled before; it is a duplicate
causes: [causal-order-violation, state-divergence, lost-update]
confusable:
  - { pattern: message-duplication, tell: 'A repeated old number is a duplicate.' }
  - { pattern: clock-skew, tell: 'If only the timestamps are out of order and the sequence is not, it is clock skew.' }
  - { pattern: causal-order-violation, tell: 'If the messages come from different senders and depend on each other, it is a causal order violation.' }
  - { pattern: message-loss, tell: 'If the skipped number never comes, it was lost.' }
collect:
  - sequence numbers per key at sender and receiver
  - retries, parallel consumers and partition changes
mitigations:
  - process each key on one consumer at a time
  - limit requests in flight or use an idempotent producer
  - reject or buffer messages that arrive early
  - drop an update whose version is lower than the stored one
advice:
  lasting: make <node> process each key on one consumer at a time
  over:
    - 'check the state of the keys whose messages arrived out of order at <node> from <time> on: an older update may have won'
    - process each key on one consumer at a time
    - drop an update whose version is lower than the stored one
verify:
  - no older version overwrites a newer one; sequence numbers of each key only increase
  - 'a growing backlog, since one consumer or one in-flight request per key reduces throughput'
provoke: |
  // reorder.mjs: several requests in flight, and the first attempt of one of them is lost
  const arrived = [];
  async function send(seq, attempt = 1) {
    await new Promise((done) => setTimeout(done, 10));
    if (seq === 2 && attempt === 1) return send(seq, 2);    // lost once, sent again
    arrived.push(seq);
  }
  await Promise.all([1, 2, 3, 4].map((seq) => send(seq)));
  console.log('in flight together', arrived);               // [ 1, 3, 4, 2 ]
  arrived.length = 0;
  for (const seq of [1, 2, 3, 4]) await send(seq);
  console.log('one in flight', arrived);                    // [ 1, 2, 3, 4 ]
  // Expected: the retry arrives after its successors; with one request in flight it cannot. A Kafka
  // producer does the same with enable.idempotence=false, several max.in.flight.requests.per.connection
  // and retries, while its broker is restarted.
fault:
  inject:
    - action: hold
      what: the first of two messages that travel on different connections (a hold never reorders within one)
  scenario: send two updates of one key without awaiting the first
  assert: the receiver ends with the second
metrics:
  - sequence inversions per key at the receiver
  - retries of the producer, and its requests in flight per connection
  - consumers that handle one key at the same time
alerts:
  - any inversion on a topic whose handler relies on order; one is enough to store the older value
incidents:
  - { title: 'Out of order with retries is possible despite one request in flight', url: "https://github.com/confluentinc/librdkafka/issues/1092", system: librdkafka }
  - { title: 'Messages consumed out of order with key-shared subscriptions and a small receiver queue', url: "https://github.com/apache/pulsar/issues/9940", system: Pulsar }
  - { title: 'Order broken when messages of a key-shared subscription are redelivered', url: "https://github.com/apache/pulsar/pull/10762", system: Pulsar }
references:
  - { title: 'Order with requests in flight and an idempotent producer (Kafka documentation change)', url: "https://github.com/apache/kafka/pull/10690" }
false_positives:
  - log files of several threads or nodes merged by a coarse timestamp
cases:
  fires:
    - symptoms: 'Events of one key are processed out of order: the update before the create.'
    - symptoms: After a retry the second message is stored before the first, so their order is wrong.
  quiet:
    - symptoms: The same event came twice.
    - symptoms: A node left the cluster and came back.
  confusable:
    - symptoms: A message is delivered twice after the consumer lost its connection before the acknowledgement.
      expect: message-duplication
