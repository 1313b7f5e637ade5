id: livelock
title: Livelock
status: stable
severity: high
summary: Participants keep retrying and yielding to each other, or process the same poison message forever, and nothing completes.
sign: all are busy with retries, and nothing completes
aliases: [busy without progress, poison message, starvation]
signals:
  - { signal: no-progress, from: any, weight: 3 }
  - { signal: redelivery, from: any, weight: 2 }
  - { signal: retry, from: any, weight: 2 }
  - { signal: conflict, from: any, weight: 1 }
  - { signal: lock-wait, from: any, weight: 1 }
stated:
  - signals: [no-progress, handled-too-slowly]
    culprit: writer
    title: <node> reported work that does not advance
    min_lines: 3
expects:
  - attempts rise steadily while the count of completed work stays flat
  - the same identifier keeps recurring
contradicts:
  - the participants wait without activity
  - some of the work is completed
causes: [throughput-collapse, message-duplication, latency-spike, task-double-claim]
confusable:
  - { pattern: distributed-deadlock, tell: 'In a deadlock there is no activity.' }
  - { pattern: retry-storm, tell: 'A retry storm is about load; a livelock can involve just two participants.' }
  - { pattern: crash-loop, tell: 'If the process crashes on the message each time, it is a crash loop.' }
  - { pattern: leader-election-churn, tell: 'If elections repeat and leaders keep changing, it is election churn.' }
  - { pattern: concurrent-update-conflict, tell: 'If writers are occasionally rejected and succeed on a retry, it is only a conflict.' }
collect:
  - the identifiers that repeat, with their counts
  - attempts versus completions over time
  - the writer of each change to an object that never settles
mitigations:
  - stop one of the participants, or move the poison message aside
  - add jitter and a limit to retries, then a dead-letter queue
  - let one participant win (priorities, ordered locks)
  - write only when something changed, so that a controller's own update does not trigger it again
advice:
  lasting: stop one of the participants (<node>), or set aside the message that they keep retrying
  over:
    - find what <node> kept retrying from <time> on, and what stopped it
    - add jitter and a limit to retries, then a dead-letter queue
    - let one participant win (priorities, ordered locks)
verify:
  - completions rise with attempts; the same item is not attempted twice in a row
  - work that was set aside (dead letters, the stopped participant) and is not yet processed or reported
provoke: |
  # Redis streams: a message that no worker can handle is reclaimed repeatedly.
  redis-server --port 7001 --save '' --daemonize yes; sleep 1
  r() { redis-cli -p 7001 "$@"; }
  r XGROUP CREATE jobs g 0 MKSTREAM; r XADD jobs '*' body '{broken'
  r XREADGROUP GROUP g worker-0 STREAMS jobs '>' >/dev/null
  for n in $(seq 50); do
    r XAUTOCLAIM jobs g worker-$((n % 2)) 0 0 COUNT 1 >/dev/null    # reads, fails, no XACK
  done
  r XPENDING jobs g - + 10      # one message, delivered 51 times, still pending
  # Prevention: give up after some deliveries.
  id=$(r XPENDING jobs g - + 1 | head -1)
  r XADD dead '*' id $id; r XACK jobs g $id; r XPENDING jobs g      # nothing pending
  r SHUTDOWN NOSAVE
metrics:
  - attempts versus completions, per queue or controller
  - deliveries per message, highest value (Redis XPENDING, RabbitMQ x-delivery-count)
  - rabbitmq_global_messages_dead_lettered_delivery_limit_total
  - workqueue_retries_total and workqueue_adds_total of Kubernetes controllers
alerts:
  - one message delivered more than 10 times; a transient fault is over by then
  - attempts above 0 and completions 0 for 10 minutes; the system is busy but makes no progress
incidents:
  - { title: 'Two raft nodes caught in an election loop', url: "https://github.com/camunda/camunda/issues/11665", system: Zeebe }
  - { title: 'Failing messages are redelivered without end, since their redelivery count is not set', url: "https://github.com/apache/pulsar-client-node/issues/368", system: Pulsar }
  - { title: 'Reconcile loop runs without end, without an error and without a pause', url: "https://github.com/kubernetes-sigs/controller-runtime/issues/1613", system: Kubernetes controller-runtime }
references:
  - { title: 'Infinite redelivery loops and blocked queues', url: "https://github.com/symfony/symfony/pull/34107" }
  - { title: 'RabbitMQ, Prometheus metrics', url: "https://github.com/rabbitmq/rabbitmq-server/blob/main/deps/rabbitmq_prometheus/metrics.md" }
false_positives:
  - retries with increasing backoff against a dependency that is down
cases:
  fires:
    - symptoms: A malformed message makes the handler fail and is redelivered at once, for ever; the workers are busy and nothing is completed.
    - symptoms: 'Two controllers fight over the same object: each undoes what the other did, without end.'
    - symptoms: Two agents hand the conversation over to each other until the graph stops at its recursion limit.
  quiet:
    - symptoms: Two transactions waited for each other and one was aborted.
    - symptoms: A payment was charged twice.
  confusable:
    - symptoms: Two transactions wait for each other; the database reports a deadlock and aborts one.
      expect: distributed-deadlock
