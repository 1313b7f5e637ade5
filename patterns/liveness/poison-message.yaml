id: poison-message
title: Poison message
status: stable
severity: high
summary: One message cannot be handled by any consumer. It is redelivered after each failure, and it blocks or crashes the consumers.
sign: the same message fails every consumer, again and again
aliases: [poison pill, unprocessable message, message of death]
signals:
  - { signal: unreadable-data, from: any, weight: 2 }
  - { signal: too-large, from: any, weight: 2, times: 3 }
  - { signal: redelivery, from: any, weight: 2, times: 3 }
  - { signal: no-progress, from: culprit, weight: 1 }
  - { signal: process-exited, from: culprit, weight: 1, times: 3 }
stated:
  - signals: [too-large]
    culprit: none
    title: <node> reported a message that is too large
    min_lines: 3
expects:
  - the id, offset or key in the errors is the same each time
  - when the message is skipped or set aside the queue moves again
  - its delivery count rises while those of the others do not
contradicts:
  - different messages fail, and each succeeds on a later attempt
  - the failure names something outside of the message, such as a database that is down
causes: [crash-loop, node-crash, orphaned-task, livelock, throughput-collapse, message-duplication, message-delay, message-loss, replication-lag, leader-election-churn, membership-flapping, network-partition]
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
