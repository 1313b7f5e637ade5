id: poison-message
title: Poison message
status: stable
severity: high
summary: One message cannot be handled by any consumer. It is redelivered after each failure, and it blocks or crashes the consumers.
aliases: [poison pill, unprocessable message, message of death]
symptoms:
  - the same message fails on every delivery
  - one message is redelivered for ever and blocks the queue
  - each consumer that takes the bad message crashes
  - a malformed message stops the consumer
  - a message that cannot be parsed is returned to the queue again and again
  - partition is stuck behind one record that cannot be deserialised
  - poison message crashes every consumer that takes it
  - poison message blocks the queue
  - poison message is redelivered for ever
  - no dead letter queue, so the bad message comes back at once
  - poison message brings down one consumer after another
  - skipping one message makes the queue move again
  - delivery count of a single message climbs
  - one broken entry at the front of the queue stops all others
  - the consumer cannot parse a message, and gets it again after each restart
  - a single bad record keeps the partition from moving
  - unreadable message is not moved to the error queue but tried again
  - every worker that takes this job dies
  - after deleting one message everything went on
  - the consumer restarts on the same message again and again
  - the queue grows behind one message that is never done
accounts:
  - There is one record that the consumer can't parse. It fails, comes back to the queue, fails again, and everything behind it waits.
  - A single broken event crashes whichever worker picks it up.
  - The same job has been tried four thousand times and always throws the same exception.
  - The consumer stops at one offset and doesn't get past it; after a restart it dies at the very same record.
  - Someone sent an empty body and since then our subscriber raises the same error over and over.
  - One picture that can't be decoded has taken down all workers one by one.
  - The deserializer throws on one entry of the topic and the whole stream application shuts down.
  - How can I skip a bad message? It gets redelivered for ever and blocks the rest.
  - After someone renamed a class the old jobs in the queue can't be loaded any more and are retried endlessly.
  - There's no dead letter queue, so what can't be handled goes round and round.
  - The log replay fails at an entry with an unknown type and the node can't continue from there.
  - An oversized document makes every indexer that touches it run out of memory, then it's given to the next.
  - The webhook handler answers 500 for one strange payload and the sender repeats this one until eternity.
  - Nothing behind that item is processed because it is malformed and the order has to be kept.
  - Kafka Streams dies with a SerializationException at offset 4711, is restarted and dies at the same offset.
  - A malformed JSON in the topic stops the connector. The status is FAILED and after restarting the task it fails again.
  - The worker segfaults on a certain image. The broker gives it to the next worker, which also segfaults.
  - It's nacked with requeue=true and so comes back in the same millisecond, and the CPU is at its limit.
  - One row violates a constraint in the target and the replication can't get over it.
  - An event of an unknown type is in the stream, and each projection that gets there throws an exception.
  - The job fails on a deleted record, is retried by Sidekiq again and again, and the queue behind it grows.
  - 'We need a maximum of attempts: a message which always fails must go somewhere else.'
  - Our subscription hangs on a single event with a null in a required field.
  - The replica stops at a statement it cannot execute, and each start of replication ends at the same statement.
  - Every agent that opens this document crashes because of its length.
  - Undeliverable mail is retried every minute for months.
  - The raft log has an entry that panics in the state machine when it's applied; all members crash on start.
  - A wrongly encoded character kills the parser, and the batch with it is read anew each time.
  - A single bad record brings the whole pipeline to a stop.
  - Whoever takes this job dies, and then the next one takes it.
  - The consumer can't get beyond one particular entry.
  - There's an event with a field that's too long for the column, and it's attempted without end.
  - The same message id shows up in the error log every five seconds, for days.
  - We deleted one message by hand from the queue and everything flowed again.
  - One customer's data makes the worker crash; the job is put back and crashes the next worker.
  - The handler throws for one payload, so the offset is never committed and it's read again and again.
  - An invalid character in one document stops the indexing of all that come after it.
  - The event refers to a user that's been deleted, and the listener fails on it for ever.
  - The replica can't apply one statement and stays there.
  - A job of a class that no longer exists is at the head of the queue.
  - The subscriber disconnects each time the broker delivers that one packet.
  - One corrupt block in the log makes each reader fail at the same place.
  - Some tasks have been tried again since last week. We now put everything that comes a second time into a separate queue.
  - An exception in the handler moves the order to the error queue, but it also stays in the normal one and is delivered to us again without end.
  - One report needs more memory than a worker has. Each worker that takes it is killed, and the report goes to the next.
  - What fails in our Redis queue is read again at once. There should be a limit after which it's put aside for a human.
  - I reject the first of two messages, get it back, reject it, and so on. How do I ever get to the second one?
  - Someone sent a line of plain text to the JSON topic. Since then the committed position of that partition has stood exactly in front of it.
  - The export to our data lake halts as soon as there's one wrong record in the topic. The console tool can skip such records.
  - Billions of events a day, and forty that can't be decoded bring every task of the export to FAILED. Restarting doesn't get us past them.
  - After the schema was changed our service logs an error for partition 2, offset 22, several thousand times a minute.
  - When there's abnormal data in the topic my job can't move on. I'd like to have the choice of leaving it out.
  - I rebuild the search index, and because of one annotated text that it can't handle no text at all can be found any more.
  - A single damaged PDF, and none of the documents uploaded after it become searchable.
  - There's a 456 MB XML file in our repository. The indexer stops there each night and the directories behind it are never indexed.
  - One of 40,000 book descriptions can't be read. Rebuilding the index breaks off there every time, doesn't tell which one it is, and the staff can't work.
  - One document is in the database but its content was never saved. The indexing dies when it comes to it, on every start.
  - The tablet comes to 75 percent and no further. Only reinstalling the app helps, as there's a faulty entry in its outbox.
  - The photo album on my phone has been "collecting changes" for weeks; restart, update and emptying the cache don't help. On the other phone it works.
  - The copy to the analytics database runs for days and then comes to a row type that it doesn't know. It starts again at just that row and stops again.
  - Both my nodes crash a second after the start while reading back their log, each time at the same place. Nothing has changed in the config.
  - The node doesn't start any more. I've deleted the folder with its message journal, and it does.
  - One damaged vote in the journal, at height 598914, and the node refuses to start however often I try. All entries before it are readable.
  - Since my laptop slept, the node panics with "should not happen" when it looks for height 5063. I have to throw away the whole data folder.
  - A user deleted his submission before the worker got to it. Now the worker dies on this job as soon as it's started, and nothing else is processed.
  - A certain job makes the process segfault. The monitor restarts it, it picks up the same job, does half of the work once more, and segfaults.
  - 'We removed an old class. The jobs for it never run out: every hour they''re fetched, can''t be loaded and are put back.'
  - The same handler fails for the same event once per second, with the identical line in the log, and the table that it should fill has been outdated since Friday.
  - A quotation mark was missing at the end of a field. Since then the broker shows a thousand deliveries a second and my handler isn't called once.
  - If the text of a message has a wrong character it fails before we even count the attempts, so it's tried until the end of time.
  - Somebody sent a log entry that had headers and no body. The log server reads this one entry over and over.
  - One broken item in the mail spool isn't confirmed, after half an hour it's put back, and it takes the next server with it.
  - The length of the customer's queue is constant, yet it causes five thousand deliveries a second. He rejects everything and gets everything back.
  - When the answer to a certain request can't be sent, the request itself is delivered once more, and so on without an end.
  - A retry whose event no longer exists comes back every thirty seconds and fails, with no limit and no place where it could be put aside.
  - Someone activated a campaign that doesn't exist. The event is taken back into the queue after each failure and will be there for ever.
  - One message can't be processed, and all the ones after it on that topic are held up behind it.
  - A repair that fails goes to the queue for failures, is sent from there to be repaired again, fails, and so it goes round.
  - One satellite picture can't be read. It's put back and tried again day and night, and we don't even see which file it is.
  - An experiment that always fails is handed from runner to runner, and none of them has time for the others' experiments.
  - 'We get the same error mail again and again: the consumer crashes on one message, starts up, takes that very message and crashes once more.'
  - One of our consumers stopped. After a restart it reads up to the same damaged record and stops there again, so we threw the whole partition away.
signals:
  - { signal: unreadable-data, from: any, weight: 2 }
  - { signal: too-large, from: any, weight: 2, times: 3 }
  - { signal: redelivery, from: any, weight: 2, times: 3 }
  - { signal: no-progress, from: culprit, weight: 1 }
  - { signal: process-exited, from: culprit, weight: 1, times: 3 }
expects:
  - the id, offset or key in the errors is the same each time
  - when the message is skipped or set aside the queue moves again
  - its delivery count rises while those of the others do not
contradicts:
  - different messages fail, and each succeeds on a later attempt
  - the failure names something outside of the message, such as a database that is down
causes: [crash-loop, livelock, throughput-collapse, message-duplication, message-delay, message-loss, replication-lag, leader-election-churn, membership-flapping, network-partition]
confusable:
  - { pattern: livelock, tell: 'In a livelock the participants interfere with each other and no single message is at fault; here the same id keeps failing.' }
  - { pattern: crash-loop, tell: 'If the process fails before it receives any message, the message is not the cause.' }
  - { pattern: message-duplication, tell: 'If the message is handled successfully but still redelivered, the acknowledgement is lost.' }
  - { pattern: memory-exhaustion, tell: 'If any large message kills the consumer, the limit is at fault; if only this one does, its content is.' }
collect:
  - the message itself, with headers and delivery count
  - the error of each failed delivery, with the message id or offset
  - the settings for retries, delivery limit and dead letters of the queue
mitigations:
  - set the message aside (dead letter queue, a file) and let the queue move on
  - set a delivery limit and a dead letter queue on every queue
  - acknowledge or reject without requeue when the message cannot be parsed; requeue only what may succeed later
  - fix the handler with the message as a test case, then replay it
advice:
  lasting: set aside the message that fails at <node> (dead letter queue, a file) so that the queue can proceed
  over:
    - 'find the message that failed at <node> from <time> on, and set it aside if it is still queued: it may also have been dropped'
    - set a delivery limit and a dead letter queue on every queue
    - fix the handler with the message as a test case, then replay it
reasons:
  - signal: program-error
    mostly: true
    title: '<title>'
    advice:
      - read the first stack trace of <node>, and find what changed at <time> in that code's input (a message, a row, a response, a flag)
      - revert that change, or fix the values; a restart does not help
      - make the code reject such values, and use the failing one as a test case
    verify:
      - the requests or jobs that threw succeed, and that exception has stopped on all instances
      - work that failed or was left incomplete; more such values that have not been read yet
findings:
  failing-task:
    score: { base: 0.15, repeats: 0.15, othersSucceed: 0.55 }
    title: workers keep failing on <tasks>
    summary:
      - <during>, <workers> failed <failures:count:time>, while <succeeded:count:other task> succeeded.
      - <othersSucceed?>The same work fails on several workers, so its content is the likely cause.
    against:
      no-othersSucceed: other tasks did not succeed either
  retried:
    score: { base: 0.55, repeats: 0.15, parseError: 0.17, duringMaintenance: -0.4, failsToStart: -0.55 }
    title:
      - <parseError?><node> keeps retrying data that it cannot parse
      - <node> keeps failing on the same input
    summary:
      - '<during>, <node> failed <times:count:time> with an identical error: <quote>.'
      - That suggests it is retrying the same input, and will keep failing until the input is removed or the code is fixed.
    against:
      failsToStart: the error occurs before the process is ready, so it is probably about its own configuration or data
  bad-input:
    score: { base: -0.15, frequent: 0.25, repeats: 0.1, sustained: 0.03, severalObservers: 0, errorLevel: 0.03, infoOnly: 0, duringMaintenance: -0.3, workedBefore: 0.36 }
    title: code on <node> throws exceptions on unexpected input
    summary:
      - <lines>.
      - <workedBefore?>The earlier part of the log has no such errors.
    against:
      no-workedBefore: such errors were logged earlier too
  head-of-line:
    score: { base: 0.62, sameMessage: 0.2 }
    title:
      - <sameMessage?><node> fails repeatedly on one message, blocking the rest
      - <node> failed repeatedly while messages queued up
    summary:
      - <node> logged <tries:count:error> about the message that it was processing at <time>.
      - '<!sameMessage?><node> processed nothing and logged fewer errors than there were messages waiting, as if retrying the first one. The errors name no message.'
      - About <depth:count:message> queued up, the oldest waiting <wait:duration> (normally <usualWait:duration>).
      - The backlog drained by <drained:time>.
  too-large:
    score: { base: 0.68, repeats: 0.15, sustained: 0.1, severalObservers: 0.03, errorLevel: 0.05, infoOnly: -0.15, duringMaintenance: -0.3 }
    title: messages of <node> exceed a size limit
    summary: <lines>.
    advice:
      lasting: compare the size in the quoted lines with the limit; shrink the messages of <node>, or raise the limit on the producer, every server and the consumers
      over: compare the size in the quoted lines with the limit; shrink the messages of <node>, or raise the limit on the producer, every server and the consumers
verify:
  - the queue is draining, and redeliveries fall to zero
  - 'valid messages sent to the dead letter queue along with the bad one'
provoke: |
  # RabbitMQ: a consumer that rejects with requeue what it cannot parse.
  rabbitmqadmin declare queue name=orders
  rabbitmqadmin publish routing_key=orders payload='{not json'
  # consumer:  try { JSON.parse(msg.content) ; ch.ack(msg) } catch { ch.nack(msg, false, true) }
  # Expected: thousands of deliveries a second of one message, "redelivered": true, CPU of broker and
  # consumer high, later messages slow or stuck. Then set a delivery limit, and it stops:
  rabbitmqadmin declare queue name=orders2 arguments='{"x-queue-type": "quorum", "x-delivery-limit": 5, "x-dead-letter-exchange": "", "x-dead-letter-routing-key": "dead"}'
metrics: [redeliveries per second, highest delivery count, messages in dead letter queues, age of the oldest unacknowledged message, restarts of consumers]
alerts:
  - a message is delivered more than five times. Transient failures clear sooner.
  - the dead letter queue is not empty. Each entry is a message that somebody must look at.
incidents:
  - { title: 'A task that gets its consumer killed is requeued as it was, and the crash loop never ends', url: "https://github.com/taskiq-python/taskiq-aio-pika/issues/35", system: RabbitMQ }
  - { title: 'A message on which the consumer fails critically is retried indefinitely', url: "https://github.com/rabbitmq/rabbitmq-server/issues/10300", system: RabbitMQ }
  - { title: 'Every new consumer crashes on the same unacknowledged message', url: "https://github.com/alanxz/rabbitmq-c/issues/743", system: RabbitMQ }
references:
  - { title: 'How a rejected message is replayed thousands of times a second', url: "https://github.com/amqp-node/amqplib/issues/293" }
false_positives:
  - a message that waits for something that will come (out-of-order dependency) and is retried with backoff
cases:
  fires:
    - symptoms: A poison message; the same malformed message is redelivered for ever; each consumer that takes it crashes and the queue is blocked behind it.
    - symptoms: Our consumer cannot parse one record, returns it to the queue and gets it again at once. There is no dead letter queue.
  quiet:
    - symptoms: All messages are handled once, only some minutes late.
    - symptoms: The primary and its replica hold different rows.
  confusable:
    - symptoms: Two controllers undo each other's change all the time, both are busy and nothing is finished.
      expect: livelock
