id: message-loss
title: Message loss
status: stable
severity: high
role: symptom
summary: A message that was sent or acknowledged never arrives at its consumer.
sign: a sent or acknowledged message never arrives
aliases: [dropped messages, lost events, missing messages]
signals:
  - { signal: message-dropped, from: any, weight: 3 }
  - { signal: backlog-dropped, from: any, weight: 1 }
  - { signal: retries-exhausted, from: client, weight: 2 }
  - { signal: request-timeout, from: client, weight: 1 }
  - { signal: writes-discarded, from: any, weight: 1 }
stated:
  - signals: [message-dropped, backlog-dropped, messages-gone]
    culprit: none
    title: <node> reported lost messages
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
fault:
  inject:
    - action: cut
      what: a message on its way to the broker, or from there to the subscriber
  scenario: send numbered messages before, during and after the reconnect
  assert: every message that its sender counts as sent arrives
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
