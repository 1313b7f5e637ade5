id: message-duplication
title: Message duplication
status: stable
severity: medium
role: symptom
summary: A message is delivered or processed more than once.
aliases: [duplicate delivery, processed twice, redelivery, replay]
symptoms:
  - the same message is processed twice
  - duplicate payments or orders
  - messages redelivered after a consumer died
  - commit failed because the group rebalanced
  - rebalance makes another consumer process the same messages
  - same batch is fetched again
  - commit of the position is refused and work is repeated
  - consumers start again from an earlier offset
  - jobs run twice
  - same event handled by two workers
  - the same task is run by two workers at once
  - job executed several times
  - consumer gets the same message again
  - the same records are delivered again after a rebalance
  - records processed twice after a rebalance
  - commit of the position fails and the messages come again
  - one message is received by several consumers
  - duplicate rows after a retry
  - producer retry writes the message twice
  - payment charged twice
  - replayed events after reconnect
  - poll returns the same records again
  - task is picked up again after the visibility timeout
  - acknowledgement is lost and the message is sent again
  - all messages are redelivered after a restart
  - email sent twice
  - consumer starts at the beginning after the restart
  - offset resets to zero
  - job is claimed by two workers
  - two workers take the same job
  - task lease expires while it still runs and another takes it
  - scheduler fires twice
  - reminder or timer runs on two nodes
  - cron job executed on each node
  - retry creates a second order
  - same webhook is received twice
  - at-least-once delivery surprises
  - acknowledged messages come back after failover
  - messages already processed are sent again
  - unacked messages are redelivered while they are processed
  - workflow activity executed twice
  - outbox sends the event twice
  - notifications doubled after reconnect
  - customers get the same mail twice
  - order was charged two times
  - one job is carried out by two workers
  - the same task id appears several times in the worker logs
  - after a restart the consumer starts with records it had already handled
  - long tasks are handed out again while the first worker is still busy
  - every scheduled report is sent once per server
  - each event is stored twice in our table
  - the client sends again after a lost answer and the server does it a second time
  - records are repeated after a rebalance
  - job finishes on one worker and then starts over on another
  - lock on the job ran out and somebody else took it as well
  - visibility timeout is shorter than the work, so it is picked up again
  - cron runs on both machines at midnight
  - more rows in the target than in the source, all repeated
  - the producer's retry wrote the record again
  - notification shown three times on the phone
  - workers receive one message at the same time
  - acknowledgement got lost, the broker delivered once more
  - invoice exists in two copies with the same number
  - offsets are not committed, so the batch is read again after the restart
  - idempotence is off and retries create copies
  - consumer was thrown out of the group while it worked, and another repeats its records
  - both schedulers triggered the same run
  - a timer fires on every replica
  - event handler is called twice for each event
  - after the failover the last hundred messages came once more
  - worker finishes the job, loses its lock and the job starts again
  - client timed out and repeated the payment
  - each subscriber instance in the group gets every message
  - sync job imported all records a second time
  - duplicates in the sink after connector restart
  - webhook is called repeatedly although we answer 200
accounts:
  - Customers were charged twice as the payment event was handled a second time.
  - After a rebalance the consumer gets the last few thousand records again.
  - The producer did not hear the confirmation, sent it once more, and now there are two.
  - Each mail goes out three times.
  - The same webhook hits us again and again although we answered with 200.
  - My job takes longer than the visibility timeout and so another worker gets it as well.
  - Every restart of the connector writes all the rows once more into the target.
  - The counter is higher than the number of clicks since some are counted several times.
  - Two identical orders were created from one click.
  - The topic holds the same record at different offsets.
  - Offsets were not committed before the crash and everything since is delivered anew.
  - The bot answers each question twice.
  - Exactly once is switched on and still there are repeated entries in the sink table.
  - The cron job fires on each of the replicas, so the report is sent three times.
  - SQS gives us the same message a second time when processing needs more than thirty seconds.
  - The producer gets a timeout, sends anew, and the record is in the log twice.
  - Emails are sent twice after each deploy, since the old worker had done the job but not confirmed it.
  - At least once means that my handler must cope with repeats. It doesn't, so the stock is reduced twice.
  - 'Kafka: commit failed because the group had rebalanced; everything in the last poll was consumed once more.'
  - The user clicked once, the gateway retried the POST and two orders exist.
  - The connector restarts from an older offset and inserts rows that are there already.
  - Each subscriber gets every event three times since the subscription was registered on every reconnect.
  - The same block of log lines was indexed two times.
  - After failover some transactions were applied again on the new master.
  - The message id is the same but the handler was called two times within a second.
  - Pub/Sub redelivers although we acked in time.
  - Invoices have gone out in duplicate.
  - The child agent reported the same finding on three occasions, and three tickets were opened.
  - It came twice.
  - The customer got the same mail three times.
  - After a restart things are done again that had been done.
  - While we roll out a new version both phones of a test user buzz two times for every transfer, then it settles again.
  - Some of the build alerts on my phone come in pairs, the same project and the same commit both times.
  - I sent my friend five dollars once and his wallet popped up "payment received" two times.
  - Right after the release we counted 59 reminder mails to 58 people; one member got hers three minutes apart.
  - I push a single mail job with a ten second delay and the recipient has two of them in the inbox.
  - Both workers on the second server pick up the same scheduled task, and the accounting run appears in the log of each.
  - With fifteen workers in production now and then an import is run by two of them at the same moment.
  - The web UI shows exactly one entry in the queue, but my worker prints "Done" two times for it.
  - Our imports take up to three hours, and often a second attempt of the same file begins while the first is still going.
  - Cron starts a fresh worker every five minutes, and each of them takes up the heavy export that the previous one is still busy with.
  - I stop the order details service, start it again, and order 17 gets validated anew although it had been finished.
  - One GET gives me 500 entries, but the first 200 of them are repeated right after in the same response.
  - The consumer had been idle over the weekend. On Monday I restarted it and it read the whole topic from the very first record.
  - After the machine rebooted nearly an hour of log data was pushed to the archive although it had already been stored there.
  - I pressed sign in two times because it was slow, and now every note exists in two copies on my other computer.
  - I wrote six comments in flight mode. When the phone was online again some of them were posted under the article two times.
  - When the connection returns, the entries I had recorded offline show up three times in my history.
  - A customer took out one subscription and we have three first invoices for it, all for the same payment id.
  - A merchant found the same basket by the same buyer on Tuesday and on Friday; both orders carry one and the same payment code.
  - The note "charge complete" stands two times on the order, and everything that hangs on its change of status runs two times as well.
  - The shopper pays once. The shop creates the order on the thank-you page and another one from the payment notification.
  - In about one of fifty sales the buyer's card statement shows the amount two times, with different charge ids for one order number.
  - Two invoices for a single purchase, so the bookkeeping says that it was overpaid and the parcel never leaves the "processing" state.
  - Since I added a second bot persona, people in the chat get each of its answers and a second later the very same text again.
  - I type one request and two assistants start on it in the same container; there are now two nearly identical commits in my branch.
  - With streaming on, my weather function is called with the same id and arguments two times and the model API rejects the repeated id.
  - Whenever a background command finishes, the last Telegram message that the bot had sent is posted again word for word.
  - Restarting the log forwarder made the volume explode; it looks as if all files had been sent from their first line.
  - I stopped the search node for a moment during the import. We sent 50000 documents and the index now has a few hundred more.
  - Pull the network cable, plug it in, and from then on my handler prints every sensor value two times.
  - 'How often I see a reading equals how often the broker has been restarted since my program began: after three restarts, four copies.'
  - We use the highest quality of service, and still reading 44 was given to the callback before and after the server restart.
  - My device logged in a second time with the same client name, and now each command for it arrives in two copies.
  - Each time I subscribe to one more topic, the last value of all topics I already had is handed to my handler once more.
  - After I restarted the stream application the last table entry was written to the output topic a second time.
  - The first card was declined, the second worked, and both orders are marked as completed though money came in only once.
  - 'The client probably hit submit two times: she paid two deposits, and the second booking has no tour in it.'
  - Every alert opens two or three identical incidents when our fetch script needs longer than five seconds.
  - My little test program polls the queue and I see one and the same text three times before it goes away.
  - At midnight the logs roll over, and then hundreds of megabytes that we already have in the index are sent again.
signals:
  - { signal: duplicate, from: any, weight: 3 }
  - { signal: redelivery, from: any, weight: 3 }
  - { signal: request-timeout, from: client, weight: 1 }
  - { signal: retry, from: client, weight: 1 }
expects:
  - the same identifier is processed twice or more
  - its acknowledgement was lost, late or rejected before the second delivery
contradicts:
  - the second delivery is recognized and skipped
  - the two messages have different identifiers and only look alike; the sender sent two
causes: [state-divergence, livelock, throughput-collapse, message-delay, message-loss]
confusable:
  - { pattern: retry-storm, tell: 'Many clients that repeat requests are a retry storm.' }
  - { pattern: livelock, tell: 'One message that is redelivered forever and never completed is a livelock.' }
  - { pattern: membership-flapping, tell: 'If each batch of duplicates follows a rebalance because a consumer keeps leaving and rejoining, that consumer is the cause.' }
  - { pattern: split-brain, tell: 'If two schedulers or leaders each assign the work, the duplicate role is the cause.' }
collect:
  - identifiers processed more than once, and by which consumers
  - acknowledgement times and timeouts
  - rebalances and consumer restarts
mitigations:
  - find why the acknowledgement did not take effect (slow handler, timeout, consumer killed, rebalance)
  - make handlers idempotent with the message identifier as key
  - set the acknowledgement timeout above the longest processing time
  - correct the duplicate side effects
advice:
  lasting: find why acknowledgements from <node> do not take effect (slow handler, timeout, consumer killed, rebalance)
  over:
    - correct the duplicate side effects of messages that <node> handled from <time> on
    - find why the acknowledgement did not take effect (slow handler, timeout, consumer killed, rebalance)
    - make handlers idempotent with the message identifier as key
reasons:
  - signal: key-taken
    mostly: true
    title: '<node> reports rows rejected for duplicate keys'
    advice:
      - 'read the keys in the errors of <node>: if they are sequential ids generated by the database, the sequence is behind the table (after an import, a restore or a failover); set it above the highest id'
      - if they are business keys (an order, an event), the work is sent twice and the constraint is working; find what resends it from <time> on
    verify:
      - new rows are accepted, with no duplicate key errors under the same load
      - rejected work that was never resent; the sequences of other tables from the same import
findings:
  repeated-ids:
    score: { base: 0.25, many: 0.3, namedAsId: 0.12, redelivered: 0.25, retriedRequests: -0.35, duringMaintenance: -0.25 }
    title: <node> processed the same messages more than once
    summary:
      - <during>, it logged the same step more than once for <ids:count:ID> (<extra:count:duplicate> in total). Normally each ID appears once.
      - The IDs are in the field "<field>".
    against:
      retriedRequests: the repeated IDs appear to belong to requests that their callers retried
      duringMaintenance: a node was being started or stopped on purpose at the time
  reported:
    score: { base: 0.38, repeats: 0.15, sustained: 0.1, severalObservers: 0.03, errorLevel: 0.05, infoOnly: -0.05, duringMaintenance: -0.3 }
    title: messages reach <node> more than once
    summary: <lines>.
    against:
      duringMaintenance: a node was being started or stopped on purpose at the time
verify:
  - each message id is processed once under the load that caused the duplicates
  - uncorrected effects of the duplicates (charges, emails, counters); slower redelivery if acknowledgement timeouts were raised
provoke: |
  # Redis streams: A does the work and crashes before it acknowledges; B takes the message over.
  redis-server --port 7001 --save '' --daemonize yes; sleep 1
  r() { redis-cli -p 7001 "$@"; }
  r XGROUP CREATE orders g 0 MKSTREAM; r XADD orders '*' order 1
  r XREADGROUP GROUP g A STREAMS orders '>'          # A charges the card; no XACK follows
  sleep 1
  r XAUTOCLAIM orders g B 500 0                      # idle for over 500 ms: B charges it again
  r XPENDING orders g - + 10                         # owner B, delivered 2 times
  # Prevention: the first worker to set the key does the work, and the other skips it.
  r SET done:order:1 A NX EX 86400                   # OK
  r SET done:order:1 B NX EX 86400                   # (nil)
  r SHUTDOWN NOSAVE
metrics:
  - rabbitmq_global_messages_redelivered_total versus rabbitmq_global_messages_delivered_total
  - duplicates that the idempotency check stopped, per minute
  - processing time, 99th percentile, versus the acknowledgement or visibility timeout
  - rebalances per hour and consumer group
alerts:
  - 99th percentile of processing time above half of the acknowledgement timeout; past it every slow message is processed twice
  - redelivered above 1 percent of delivered for 10 minutes; a restart causes a short spike, a bad timeout a lasting one
incidents:
  - { title: 'Delayed tasks run once per worker, since the broker delivers them again after the visibility timeout', url: "https://github.com/celery/celery/issues/3270", system: Celery with Redis }
  - { title: 'Job whose start time lies beyond the visibility timeout is run twice', url: "https://github.com/celery/kombu/issues/337", system: Kombu with Redis }
  - { title: 'Messages duplicated while the group rebalances after a recovery', url: "https://github.com/spring-projects/spring-kafka/issues/2266", system: Kafka }
references:
  - { title: 'Log messages of commits rejected after a rebalance', url: "https://github.com/Azure/azure-event-hubs-for-kafka/issues/65" }
  - { title: 'RabbitMQ, Prometheus metrics', url: "https://github.com/rabbitmq/rabbitmq-server/blob/main/deps/rabbitmq_prometheus/metrics.md" }
false_positives:
  - a log line written by several layers for one delivery
  - a broadcast in which each subscriber gets a copy deliberately
cases:
  fires:
    - symptoms: 'The same order was processed twice: two workers received the same job.'
    - logs: |-
        10:00:00 WARN worker-2: message redelivered, delivery count 2
        10:00:01 ERROR billing: duplicate key value violates unique constraint "payment_id"
  quiet:
    - symptoms: Messages of one key arrive in the wrong order.
    - symptoms: A subscriber got nothing for an hour.
  confusable:
    - symptoms: Some events are dropped and never delivered to the subscriber.
      expect: message-loss
