id: message-reordering
title: Message reordering
status: stable
severity: medium
summary: Messages from one sender or key are processed in a different order than they were sent.
aliases: [out of order, sequence violation]
symptoms:
  - messages processed out of order
  - sequence number goes backwards
  - update applied before the create
  - events of one key arrive in the wrong order
  - older update applied after the newer one
  - order not kept after a retry
  - batches arrive out of order
  - messages arrive in the wrong order
  - a later message overtakes an earlier one
  - an earlier notification is sent after a later one
  - retries change the order of messages
  - a retried message lands after its successors
  - events handled in another order than they were made
  - parallel consumers mix up the order
  - order of events is not preserved
  - updates applied out of order
  - sequence number lower than expected
  - older event wins because it comes last
  - ordering broken after a rebalance or failover
  - changes are handled in another order than they were sent
  - responses are matched to the wrong request
  - event with an older version arrives last
  - two updates of one record swap places
  - messages of one key are processed in parallel
  - out of order delivery after reconnect
  - log entries arrive out of order
  - older snapshot overwrites newer state
  - sequence gap then late message
  - order of operations differs between nodes
  - retry lands behind newer messages
  - partial order lost when the number of partitions changes
  - the final status is overwritten by an earlier one that arrived later
  - cancelled first, created afterwards
  - steps of a build are reported in the wrong sequence
  - updates for one customer are applied in a mixed order
  - newer record is processed before the older one
  - chat lines are shuffled
  - two quick changes, the second one is delivered first
  - finished comes before started
  - with several workers the order of events is lost
  - after a retry an old event comes behind a new one
  - sequence numbers arrive as 5 7 6
  - last state shown is not the last one sent
  - webhook for the update comes before the webhook for the creation
  - the older timestamp was handled last and won
  - data from different partitions is interleaved wrongly
  - old row ignored because a later one had already come
  - messages of one sender are not in the order he sent them
  - retries put a failed record behind its successors
  - changes of a row reach the warehouse in the wrong order
  - parallel consumers process events of one order in any order
  - last event wins and the last one to arrive is not the newest
  - update for version 7 is applied after version 8
  - an old 'running' state replaces the 'done' state
  - out of order delivery after a partition count change
  - not in chronological order
  - delete and insert of one key arrive swapped
  - commands to the device are executed in the wrong sequence
  - timestamps in the topic are not ascending
accounts:
  - The events come in a different sequence from the one in which they were sent.
  - First the cancellation, then the order. Our handler can't cope with that.
  - With a single consumer all is well; with four in parallel the steps overtake each other.
  - The later price arrives before the earlier one, so the old price stays.
  - Retries put the failed batch behind the next one, and so the sequence is wrong.
  - Status shipped is received before status packed.
  - Log records from the stream have jumbled timestamps, newer before older.
  - Sentences in the chat appear in the wrong sequence for some people.
  - Record number 7 comes after number 9.
  - We get updated, then created, for the same customer.
  - The replies of the parallel requests are matched to the wrong question since they come back mixed up.
  - Chunks of the answer are put together in the wrong order.
  - Adding partitions to the topic broke the sequence per key.
  - The first command is executed last.
  - With max in flight greater than one and retries on, batches can be swapped.
  - The consumer uses a thread pool, so a later update of the same user may be applied earlier.
  - UDP packets arrive jumbled and the video has artefacts.
  - The changes of a row are delivered as 3, 1, 2.
  - Redis stream entries come in the right sequence but our async handlers finish in another one.
  - Standard queues don't keep the order; we had to move to FIFO ones.
  - After a retry, message A is behind B and C although it was sent first.
  - 'Chat: the second sentence is displayed above the first.'
  - Acknowledging out of sequence makes the client skip some.
  - Our device receives "off" and then "on", I pressed on first and off last.
  - The sequence numbers in the log go 101, 103, 102.
  - The write-behind cache flushes the newer value first and the older value second.
  - Events from the same aggregate reach the read model in the wrong sequence, so it raises "unexpected version".
  - Responses on the shared connection are mixed up.
  - The edits of the file were applied in a different order from that in which the agent had made them.
  - The second one comes before the first.
  - They arrive in a muddle.
  - The close event is there and then the open event.
  - The steps of one order are handled in the wrong sequence.
  - The newer value is overwritten since the older one came later.
  - With several workers the sequence isn't kept.
  - While I chat with the driver, his second to last answer jumps up between texts from an hour ago. After a page reload all is in place.
  - I ask "how are you" and his "fine" is placed above my question.
  - On the phone the talk reads correctly; on the desktop my reply stands before the sentence it replies to, as that one got there ten seconds later.
  - I log in, find what he wrote while I was away, answer, and my answer is put above his texts.
  - Every now and then two lines in a thread have swapped places on the mobile app.
  - The overview shows "hehe" as the latest line of the chat, but "thanks" was written an hour later and had come in a second earlier.
  - 'We counted aloud in the channel: it shows 1, 2, 5, 3, 4 for both of us.'
  - Thirty videos for four machines, and they render the ones I added last while those from the morning still wait.
  - Tasks from six o'clock are still waiting at noon, although the ones submitted a minute ago are done already.
  - I put in 500 numbered jobs and they are worked off as 479, 48, 480, 481, ..., 49, 490.
  - Since we slow the worker down with the limiter, entries 2 and 3 get their turn before entry 1.
  - We do a change, revert it, then do it differently. The revert ran last, so the customer ended up with nothing.
  - I queued the servers to decommission as a, d, z, b; the runner takes a and b and leaves d for later.
  - With constant traffic some older commands are passed again and again by ones that came in much later.
  - At peak time the projection tries to change an account that it doesn't have; its opening is handled a few milliseconds after.
  - The mail says "Deployment finished", and the line under it is "Deployment started".
  - A customer was removed and then signed up again under the same id. In our database he doesn't exist now.
  - The payment handler fails since the order it should mark as paid isn't there. A moment later the order is inserted.
  - 'The answer of the model makes no sense while it is being typed: the ends of sentences are printed before their beginnings.'
  - Text from the coding assistant looks scrambled in the browser, words of one sentence stand inside the next; the stored transcript reads fine.
  - During the stream the text is totally jumbled, but what I get in the completion callback is correct.
  - Most of the generated replies have bits of markdown in wrong places, the closing asterisks come before the bold words.
  - A JSON file sent to a participant couldn't be parsed. Its size was right, but two pieces in the middle were swapped.
  - Since the rewrite of the processor the live view glues the pieces of the reply together wrongly, though the model sent them properly.
  - 'Bigger downloads are sometimes corrupt: the second part of the file is in front of the first one.'
  - The address was changed four times. The copy in the cache holds the third one and stays so.
  - The flag was switched off and on again in the source table. In the graph it's off, as the "on" had been consumed before.
  - I insert ten rows with one statement, and my callback gets them from the tenth to the first.
  - 'Two edits of an invoice within the same millisecond: sometimes the warehouse table keeps the first of them.'
  - Only one request may be under way at a time and still, whenever a send fails at first, it lands in the partition after the ones I sent later.
  - Unplug the network while numbered readings are being sent, plug it in again, and the log has 40, 43, 41, 42.
  - My counter reads cleanly until one of the two brokers is stopped; then number 87 stands in front of 80.
  - Our numbered entries were always ascending in the partition. Since the sender had to repeat a few of them they aren't.
  - A row was set to 1 and then to 2 in MySQL. The service that reads the feed believes it's 1.
  - 'The evening scene works one time and fails the next: the lamp is told its colour while it''s still off, and refuses.'
  - I set the lamp to thirty percent. The remote sends the brightness, then "on", and it shines at full power.
  - My kid swings the door back and forth, and afterwards the app claims that it's open though it's shut.
  - 'Dimming the sofa lamp to 15 is a lottery: at times it''s dim, at times fully bright, depending on which of the two commands comes last.'
  - If a batch is refused and tried anew, the ones after it have been written by then, and we need them strictly one after the other.
signals:
  - { signal: message-reordered, from: any, weight: 3 }
  - { signal: message-dropped, from: any, weight: 1 }
  - { signal: redelivery, from: any, weight: 1 }
  - { signal: retry, from: any, weight: 1 }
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
findings:
  out-of-order:
    score: { base: 0.15, sentInOrder: 0.52, reported: 0.15, lateShare: 0.15, duringMaintenance: -0.25 }
    title: messages reach <node> out of order
    summary:
      - <during>, <late> of <among:count:message> arrived after one with a higher number, typically by <places:count:position>.
      - The numbers are in the field "<field>".
      - <sender> had logged them in order.
    against:
      no-sentInOrder: no sender logged them in order, so concurrent processing may explain it
  reported:
    score: { base: 0.48, repeats: 0.2, sustained: 0.1, severalObservers: 0.03, errorLevel: 0.05, infoOnly: -0.15, duringMaintenance: -0.3 }
    title: messages reach <node> out of order
    summary: <lines>.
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
