id: message-delay
title: Message delay
status: stable
severity: medium
role: symptom
summary: Messages arrive, but much later than they were sent.
sign: messages do arrive, but long after they were sent
aliases: [delivery delay, consumer lag, backlog]
signals:
  - { signal: message-delayed, from: any, weight: 3 }
  - { signal: slow-operation, from: any, weight: 2 }
  - { signal: overload, from: any, weight: 2 }
  - { signal: request-timeout, from: client, weight: 1 }
stated:
  - signals: [message-delayed]
    culprit: none
    title: <node> reported late messages
    min_lines: 3
expects:
  - the time between send and receive of the same message grows
  - messages accumulate in one place (queue, consumer buffer, unacknowledged set)
contradicts:
  - clocks of sender and receiver differ by the same amount
  - the messages never arrive
causes: [latency-spike, message-reordering, retry-storm]
confusable:
  - { pattern: message-loss, tell: 'Lost messages never arrive.' }
  - { pattern: clock-skew, tell: 'A constant offset that is positive in one direction and negative in the other is clock skew.' }
  - { pattern: replication-lag, tell: 'If replicas are behind rather than messages, it is replication lag.' }
  - { pattern: process-pause, tell: "If a burst follows a gap in the consumer's own log, the consumer was paused." }
  - { pattern: hot-spot, tell: 'If only one partition is delayed, that partition is hot.' }
collect:
  - send and receive times of the same messages
  - queue depth and consumer rate
  - messages delivered and not yet acknowledged, per consumer, with the prefetch limit
mitigations:
  - find the hop where messages wait (broker queue, consumer, network)
  - add consumers or speed up the handler
  - lower the prefetch, so that one slow consumer does not hold messages that others could take
  - drop or expire what is too old to matter
advice:
  lasting: find the hop where messages wait on their way to <node> (broker queue, consumer, network)
  over:
    - find where messages waited from <time> on (queue depth, the handling times of <node>), and whether any arrived too late to be useful
    - add consumers or speed up the handler
    - drop or expire what is too old to matter
verify:
  - the age of the oldest message is back at its usual value and stays there at peak load
  - more downstream load from faster consumers; changes in ordering and prefetch
provoke: |
  # Redis streams: the producer is fast, the one consumer takes a message every half second.
  redis-server --port 7001 --save '' --daemonize yes; sleep 1
  r() { redis-cli -p 7001 "$@"; }
  r XGROUP CREATE jobs g 0 MKSTREAM
  for n in $(seq 50); do r XADD jobs '*' n $n; done >/dev/null
  for n in $(seq 6); do
    id=$(r XREADGROUP GROUP g slow COUNT 1 STREAMS jobs '>' | sed -n 2p)
    echo "late by $(( $(date +%s%3N) - ${id%-*} )) ms, waiting: $(r XINFO GROUPS jobs | tail -1)"
    sleep 0.5; r XACK jobs g $id >/dev/null
  done
  r SHUTDOWN NOSAVE
  # Expected: each message is later than the one before, although none is lost. With a second consumer the
  # delay grows half as fast.
fault:
  inject:
    - action: hold
      what: a message on its way to the consumer for longer than its deadline
  scenario: send several messages with their times of sending
  assert: a message that is past its deadline is not acted on as if it were current
metrics:
  - age of the oldest message, and end-to-end delay, 99th percentile
  - Kafka records-lag-max per consumer
  - rabbitmq_queue_messages_ready, rabbitmq_queue_messages_unacked per queue
  - rate of consumption versus rate of publishing
alerts:
  - the oldest message is older than the receiver can tolerate; alert on age, since the same depth is seconds for one queue and hours for another
  - the backlog grows for 15 minutes in a row; a burst drains by then, a capacity shortage does not
incidents:
  - { title: 'Messages handled two minutes late although the queue looks empty; the consumer had prefetched them', url: "https://github.com/celery/py-amqp/issues/290", system: RabbitMQ }
  - { title: 'Message consumed three days after it was published; a consumer that held it without an acknowledgement is suspected', url: "https://github.com/rabbitmq/rabbitmq-server/issues/13829", system: RabbitMQ }
  - { title: 'Delayed messages arrive an hour or a day after their time when there are many', url: "https://github.com/apache/pulsar/issues/18399", system: Pulsar }
references:
  - { title: 'RabbitMQ, Prometheus metrics', url: "https://github.com/rabbitmq/rabbitmq-server/blob/main/deps/rabbitmq_prometheus/metrics.md" }
false_positives:
  - messages with a delivery time set deliberately
  - a batch consumer that runs once an hour by design
cases:
  fires:
    - symptoms: Notifications arrive minutes late and the consumer lag keeps growing.
    - symptoms: The backlog of the queue builds up; consumers get the events only half an hour after they were sent.
  quiet:
    - symptoms: Some messages never arrive.
    - symptoms: The leader changed twice.
  confusable:
    - symptoms: Messages that were published and acknowledged never reach any consumer.
      expect: message-loss
