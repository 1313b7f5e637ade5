id: message-loss
title: Message loss
status: stable
severity: high
role: symptom
summary: A message that was sent or acknowledged never arrives at its consumer.
aliases: [dropped messages, lost events, missing messages]
symptoms:
  - messages disappear
  - event dropped after several attempts
  - gaps in the sequence of messages
  - consumer did not get a message that was published
  - messages accepted and then dropped
  - consumer misses messages after a rebalance
  - offsets skipped
  - events missing after a restart
  - watch events missed
  - subscriber gets nothing for minutes and the messages are gone
  - messages are lost
  - some messages never arrive
  - consumer skips messages
  - events dropped because the buffer is full
  - acknowledged messages are gone after a crash
  - offset committed before processing, so messages are lost
  - messages missing after failover of the broker
  - queue is empty after the node was deleted
  - subscription misses updates while disconnected
  - message is acknowledged but never stored
  - events are silently dropped
  - everything in the queue is lost
  - updates sent while offline are not delivered
  - reader does not see part of the events
  - stream has missing sequence numbers
  - progress is committed for work that was never done
  - no subscriber ever sees the message
  - messages are not delivered after a reconnect
  - subscription silently stops receiving
  - consumer never gets messages that were stored
  - first messages after startup are lost
  - message is dropped when the queue is full
  - watch misses events
  - change notifications are missing
  - peer ignores everything after a lost message
  - sync message carries no changes
  - offline changes are never sent
  - events published during a failover are lost
  - consumer skips to the end
  - messages expire before they are read
  - fire and forget publish is lost
  - dead letter queue is empty and messages are gone
  - replication of events stops silently
  - watch stops after a leader change
  - watcher no longer gets events
  - watch has to be started again
  - jobs in progress are lost when a worker crashes
  - a job is never started
  - task is orphaned
  - some events never reach the other service
  - published ten, received seven
  - what was sent while the subscriber was offline is gone
  - data sent during the reconnect never arrives
  - the queue was not empty before the crash, now it is
  - order is in the shop but never got to the warehouse
  - log lines are missing in the central store
  - consumer jumps over a range of offsets
  - job was enqueued and never executed
  - the broker confirmed the message, nobody ever saw it
  - change event is not published when the broker is down at that moment
  - no error anywhere but part of the data is missing at the other end
  - messages in the persistent session vanished with the node
  - with two server instances only half of the messages get through
  - packets dropped when the buffer overflowed
  - watcher does not get told of some changes
  - updates made without connection are not sent later
  - metrics have holes since the collector restarted
  - retention deleted records before they were read
  - producer gets no error, the topic has less records than sent
  - stream lost messages after a server was replaced
  - consumer group starts at latest and skips what came meanwhile
  - acked but not there after the power failure
  - replies never reach the requester
  - subscription after reconnect misses what was published in between
  - the exchange has no binding and drops it silently
  - queue was deleted together with its node
  - changes between snapshot and stream are missing
  - events are not sent because the process died after the database commit
  - invalidations get lost and the cache keeps old entries
  - informer missed a delete event
  - telemetry gaps whenever the agent restarts
  - some of the numbered test messages are missing at the subscriber
accounts:
  - We publish a hundred and only ninety-seven get to the other end. No error on either side.
  - The event was never seen by the subscriber, because it was reconnecting at that moment.
  - What was still in memory when the broker went down is gone.
  - The call returned without an exception but the record is nowhere in the topic.
  - The server throws away what a slow reader does not take in time.
  - We miss some log lines in the central store since the agent's buffer overflows.
  - The listener was attached a moment too late and the first signal was missed.
  - The queue was emptied by the restart, nothing had been written to disk.
  - The old messages were deleted by retention before our consumer had read them.
  - The worker takes the job off the list and dies, and the job is lost with it.
  - UDP datagrams get dropped under load and the metrics have holes.
  - The order was confirmed to the customer but never reached the warehouse.
  - A message with no matching queue is silently discarded by the exchange.
  - The child agent's report did not make it to the parent, which goes on without it.
  - Acknowledged before it was processed; then an exception, and now nobody has it.
  - Some webhooks never come.
  - We send with acks=1, the leader dies, and the last second of records is missing afterwards.
  - Redis pub/sub doesn't keep anything for clients that are away for a moment.
  - About one in a thousand requests never shows up on the other side; the producer says that all was fine.
  - The queue isn't durable, so a restart of RabbitMQ empties it.
  - Commit happened before processing. When the consumer crashed, these records were never handled.
  - Log shipper drops lines if its buffer is full.
  - The callback for the last event in the batch is never called.
  - The watch was re-established after a reconnect, and what changed in between has never been reported to us.
  - When I unsubscribe and subscribe again, some updates are missed.
  - Messages over a certain size never get there, without any error.
  - Events sent during the failover are neither in the old nor in the new broker.
  - The tasks I sent while no worker was online have been lost.
  - The subagent finished but its result never reached the main one, which says it got nothing.
  - Some events just don't arrive.
  - The broker said ok, and still nothing is in the queue.
  - The notification got lost while the receiver was restarting.
  - Of the 500 mails 12 were never sent and there's no trace of them.
  - What was in the buffer at the moment of the crash is lost.
  - The listener misses whatever is sent before it is ready.
  - The job was accepted and then vanished.
  - Some readings of the sensor are missing in the database.
  - The message was thrown away because the queue was full.
  - It was confirmed too early and therefore never tried again.
  - The update never reached the other service, which still waits for it.
  - We only get the last of several quick events, the ones before are swallowed.
  - Between two polls things happen that we never hear about.
  - Their endpoint was down for a few seconds, and our partner never learned of that one booking; nothing tried to tell him later.
  - For two of our phone numbers some incoming chats don't trigger the callback. Nothing in the logs, as if nobody had written.
  - All ten subscriptions are listed as active. In several hours of streaming not a single request has hit our URL.
  - Somebody mentioned the bot in a comment and it didn't react. All the other mentions from that morning were answered.
  - The SMS shows up in the dashboard, but our ticket system, which should be called for each one, doesn't know about it.
  - The transaction log of our integration has no entries since the fourth of the month, though the agents have changed many listings.
  - Ten quotes sent before the broker was restarted arrived. Ten sent afterwards are nowhere, and the publisher got no exception.
  - I can still publish to my queue after the namespace moved, but nothing comes out on the other side any more.
  - I stopped a subscriber while it still had forty letters in hand, and after its restart these forty were gone.
  - I wrote to a friend in airplane mode. My phone says delivered; five minutes after we were both online she still has nothing.
  - When I open the chat app again in the evening, what people wrote to me during the day isn't there.
  - Once the screen has been dark for five minutes I appear as online to everybody, yet what they write then never shows up.
  - Typed three replies in the tunnel, they were in the thread. Back on the mobile network they vanished and nobody received them.
  - My colleague sent me seventy lines overnight. In the middle of the conversation there's a hole of about ten.
  - If my wife is out of range when I write, she doesn't get it later either, even when we sit next to each other.
  - We run on cheap machines that may be taken away. The file being converted at that moment is neither in the queue nor among the failed.
  - I configured three retries. But when the worker is shut down hard, the report it was making is in no registry afterwards.
  - I had two hundred entries waiting, killed the workers, and now the list is empty and hardly anything was done.
  - monit restarts our workers when they use too much memory, and every time one video less gets encoded than was uploaded.
  - '"Worker 2 died, restarting", says the log. The thumbnail it was working on is never made and nobody reports an error.'
  - A helper dropped out while its input was being copied, and at the end one of the thousand results is missing.
  - I write one number per second into the file. In the search index 29 and 30 are absent, just where the file was renamed.
  - The forwarder was off for ten minutes. The access log of these ten minutes had been archived by then and can't be found in Kibana.
  - wc gives 320001 lines in my files and 318503 on the receiving end.
  - Entries written in the minute when the nightly cron renames the file are in yesterday's file but not on the dashboard.
  - Search was down for a while. It's back, I restarted the pipeline too, but that period is simply blank in the charts.
  - The helper computed the right number, I can see it. The coordinator which had asked for it insists that it got no answer.
  - If I go on chatting while a background task runs, the "done" note for that task never appears in Telegram.
  - When a helper hits its time limit the main assistant isn't told, and it keeps saying that the research is still in progress.
  - After delegating, the bot seems dead for good. The child had been turned down as the queue was full, but who asked never heard.
  - The reviewer is marked as completed, used 120 thousand tokens, and the session that ordered the review holds no text from it.
  - The coder opened its pull request an hour ago and sits idle, but no "finished" mail came to the orchestrator's inbox.
  - Our loader sends one line, waits for the ok, sends the next. After the broker's slow disk incident the first few lines following the restart are absent.
  - I piped files into the cluster and killed one broker meanwhile. Between five and ten percent didn't come out at the other end, exit code zero.
  - Over ten days about fifty out of a million strings are missing, and for each of them my callback had reported success.
  - The log claims that A and B were both stored at position 1. Only B can be read.
  - My opponent had moved while my browser was offline for a minute; the board never showed it until I reloaded the page.
  - I switched Wi-Fi off and on during the call. Bettina had joined in between, and I neither see nor hear her.
  - The tutor's screen was offline for a bit. New tickets that students filed then aren't in his list, though the connection is green again.
  - The app reconnects by itself, but what I was written in those two minutes appears only if I close and open it.
signals:
  - { signal: message-dropped, from: any, weight: 3 }
  - { signal: backlog-dropped, from: any, weight: 1 }
  - { signal: retries-exhausted, from: client, weight: 2 }
  - { signal: request-timeout, from: client, weight: 1 }
  - { signal: writes-discarded, from: any, weight: 1 }
expects:
  - identifiers on the sending side that never appear on the receiving side, or a gap in a sequence that is not filled later
  - a drop, an expiry, a skipped offset or a truncated log at one hop at that time
contradicts:
  - the missing messages arrive later
  - the sender got an error for them and did not resend them
causes: [state-divergence, causal-order-violation]
confusable:
  - { pattern: message-delay, tell: 'Delayed messages arrive eventually.' }
  - { pattern: lost-update, tell: 'A stored value that disappears is a lost update.' }
  - { pattern: disk-full, tell: 'A broker that cannot store messages drops them; then the disk is the cause.' }
  - { pattern: byzantine-silent-failure, tell: 'If the messages are still in the queue and its consumer is up but idle, it is a silent member.' }
collect:
  - identifiers sent, acknowledged and received
  - drops, overflows and expiries at each hop
  - acknowledgement and durability settings of publisher and broker
mitigations:
  - find the hop between where a lost message was last seen and where it is first missing
  - resend the missing messages from the source if it still has them
  - confirm only after durable storage on enough replicas, acknowledge only after processing
  - bound and monitor queues; use a dead-letter queue instead of dropping
advice:
  lasting: find the hop, at or before <node>, between where a lost message was last seen and where it is first missing
  over:
    - list the messages that are missing at <node> from <time> on, and resend them while the source still has them
    - find the hop between where a lost message was last seen and where it is first missing
    - confirm only after durable storage on enough replicas, acknowledge only after processing
findings:
  sequence-gap:
    score: { base: 0.25, many: 0.25, loggedBySender: 0.45, sharedCounter: -0.3, failedInstead: -0.3 }
    title: messages to <node> were lost
    summary:
      - <during>, its log lacks <missing> of <total:count:sequence number>.
      - The numbers are in the field "<field>".
      - <sender> logged sending the missing ones.
    against:
      failedInstead: many errors were logged at the time, so the messages may have arrived and failed
      sharedCounter: the sequence has gaps throughout the log, so other nodes may share the counter
  unhandled:
    score: { base: 0.3, many: 0.3, betweenPeers: -0.25, momentary: -0.25, requestIds: -0.2, failedInstead: -0.35, duringMaintenance: -0.35 }
    title: <receiver> left requests or messages unhandled (<missing> in total)
    summary:
      - <during>, <missing> of <total:count:ID> logged by <senders> never appeared in the lines that normally follow on <receiver>.
      - The IDs are in the field "<field>".
      - <isSenderSpecific?>Messages from another sender arrived.
    against:
      betweenPeers: sender and receiver are members of one cluster, so this is probably replication traffic
      failedInstead: many requests failed with an error at the time, so they may not have been lost silently
      duringMaintenance: a node was being started or stopped on purpose at the time
  skipped:
    score: { base: 0.5, longWait: 0.15, slowerHandler: -0.15, absorbedBurst: -0.35, logEndsEarly: -0.1, duringMaintenance: -0.4 }
    title: messages from <senders> never reached <node>
    summary:
      - <during>, <senders> sent <rate> messages/s (<usualRate> before), and <node> processed <done> in total, versus <expected> expected at its earlier rate.
      - Its log has no trace of about <depth:count:message>, though it has later ones.
  reported:
    score: { base: 0.3, repeats: 0.15, sustained: 0.1, severalObservers: 0.03, errorLevel: 0.1, infoOnly: -0.15, duringMaintenance: -0.3 }
    title: messages on <node> are dropped or unacknowledged
    summary: <lines>.
    against:
      duringMaintenance: a node was being started or stopped on purpose at the time
  truncated:
    score: { base: 0.65, repeats: 0.15, sustained: 0.1, severalObservers: 0.03, errorLevel: 0.05, infoOnly: -0.05, duringMaintenance: 0 }
    title: <node> reports that acknowledged messages are missing
    summary: <lines>.
    advice:
      lasting: 'note the offsets in the log of <node>, and find why they are gone: retention shorter than a consumer''s downtime, or an out-of-sync leader'
      over: 'note the offsets in the log of <node>, and find why they are gone: retention shorter than a consumer''s downtime, or an out-of-sync leader'
  slow-consumer:
    score: { base: 0.62, repeats: 0.08, sustained: 0.05, severalObservers: 0.03, errorLevel: 0.05, infoOnly: -0.05, duringMaintenance: -0.3 }
    title: <node> drops messages that a consumer did not read in time
    summary: <lines>.
verify:
  - as many messages consumed as published over a full run, no gaps in the sequence
  - 'duplicates from resending messages that did arrive; handlers must be idempotent'
provoke: |
  # Redis publish/subscribe keeps nothing: what is published while the subscriber is disconnected is lost.
  redis-server --port 7001 --save '' --daemonize yes; sleep 1
  r() { redis-cli -p 7001 "$@"; }
  r SUBSCRIBE news >got & sleep 1
  r PUBLISH news 1                  # 1: one receiver
  r CLIENT KILL TYPE pubsub         # the connection breaks
  r PUBLISH news 2                  # 0: nobody got it, and the publisher got no error
  r SUBSCRIBE news >>got & sleep 1  # the subscriber is back
  r PUBLISH news 3; sleep 1
  grep -A2 '^message' got           # 1 and 3; a check for gaps in the numbers finds 2
  r SHUTDOWN NOSAVE
  # The same with a stream and a consumer group (XADD, XREADGROUP, XACK): nothing is missing.
metrics:
  - published versus consumed, per topic
  - rabbitmq_global_messages_unroutable_dropped_total, rabbitmq_global_messages_dead_lettered_maxlen_total
  - rabbitmq_channel_messages_unconfirmed
  - Kafka UncleanLeaderElectionsPerSec
  - gaps in the sequence numbers that the receiver sees
alerts:
  - rabbitmq_global_messages_unroutable_dropped_total rises at all; the publisher gets no error, so nothing else reports it
  - UncleanLeaderElectionsPerSec above 0; each one may truncate acknowledged records
  - a gap in a sequence that stays open for longer than the worst delay
incidents:
  - { title: 'Messages lost on streams that stalled without quorum', url: "https://github.com/nats-io/nats-server/issues/6236", system: NATS }
  - { title: 'Jepsen, NATS 2.12.1: acknowledged messages lost, since data is flushed to disk every two minutes', url: "https://jepsen.io/analyses/nats-2.12.1", system: NATS }
  - { title: 'Streams lose confirmed messages during fail-over', url: "https://github.com/rabbitmq/rabbitmq-server/issues/9457", system: RabbitMQ }
  - { title: 'Call me maybe, RabbitMQ', url: "https://aphyr.com/posts/315-call-me-maybe-rabbitmq", system: RabbitMQ }
references:
  - { title: 'RabbitMQ, Prometheus metrics', url: "https://github.com/rabbitmq/rabbitmq-server/blob/main/deps/rabbitmq_prometheus/metrics.md" }
  - { title: 'Kafka, broker and controller metrics', url: "https://docs.confluent.io/platform/current/kafka/broker-metrics.html" }
false_positives:
  - sampling, expiry or compaction that the topic is configured for
  - numbers skipped by the sender, for example by a transaction that was rolled back
cases:
  fires:
    - symptoms: 'Messages disappear: they were published, but no consumer ever received them.'
    - logs: |-
        10:00:00 WARN broker: dropped 14 messages, subscriber buffer is full
        10:00:01 ERROR bus: message lost, no queue bound
  quiet:
    - symptoms: The same message was delivered twice.
    - symptoms: Deliveries are late by some seconds.
  confusable:
    - symptoms: Messages arrive minutes late because the consumer is slow; in the end all of them are delivered.
      expect: message-delay
