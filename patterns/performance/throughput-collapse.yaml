id: throughput-collapse
title: Throughput collapse
status: stable
severity: high
role: symptom
typical_effect: true
summary: The rate of completed work falls to a fraction of normal although requests keep arriving.
sign: requests keep arriving, but few complete
aliases: [throughput drop, stalled processing, goodput collapse]
signals:
  - { signal: overload, from: any, weight: 2 }
  - { signal: request-timeout, from: client, weight: 2 }
  - { signal: lock-wait, from: any, weight: 2 }
  - { signal: no-progress, from: any, weight: 2 }
  - { signal: slow-operation, from: any, weight: 1 }
  - { signal: upstream-failed, from: client, weight: 1 }
stated:
  - signals: [overload]
    culprit: writer
    title: <node> was overloaded
    min_lines: 5
expects:
  - the rate of successes is far below its earlier level while requests still come in
  - adding load lowers the rate of completed work instead of raising it
contradicts:
  - fewer requests were offered (clients stopped)
  - the rate follows the offered load all the time
causes: [connection-exhaustion, cascading-failure, retry-storm, message-delay]
confusable:
  - { pattern: livelock, tell: 'In a livelock the workers are busy and complete nothing.' }
  - { pattern: retry-storm, tell: 'If the attempts rise while successes fall, retries make it worse.' }
  - { pattern: latency-spike, tell: 'If all requests are completed, only later, it is latency.' }
  - { pattern: hot-spot, tell: 'If only one shard or row is slow, it is a hot spot.' }
  - { pattern: metastable-failure, tell: 'If the rate stays low after the load went back to normal, the failure is metastable.' }
collect:
  - offered and completed work per second by component
  - locks, pools, queues and CPU of the component with the lowest rate
mitigations:
  - find the bottleneck (lock, pool, disk, one partition) and relieve it
  - reduce the offered load until the backlog shrinks
  - add capacity only where the bottleneck is
advice:
  lasting: find the bottleneck at <node> (lock, pool, disk, one partition) and relieve it
  over:
    - find what <node> waited for from <time> on (lock, pool, disk, one partition), and check that the backlog has drained
    - add capacity only where the bottleneck was
verify:
  - completed work is back at its usual rate under the same offered load
  - 'higher latency from the remaining backlog; drain it in steps'
provoke: |
  # All clients update one row: the lock is the bottleneck, and more clients make it worse.
  psql -c 'create table counter (id int primary key, n int); insert into counter values (1, 0)'
  echo 'update counter set n = n + 1 where id = 1;' > one-row.sql
  pgbench -n -f one-row.sql -c 1  -T 20 | grep tps
  pgbench -n -f one-row.sql -c 8  -T 20 | grep tps
  pgbench -n -f one-row.sql -c 90 -T 20 | grep tps
  # Expected: the rate stops growing after a few clients and then falls, while waiters on the row lock
  # (pg_stat_activity, wait_event_type = 'Lock') grow with the number of clients.
metrics: [completed per second, offered per second, queue depth, lock waits, utilization, requests rejected]
alerts:
  - completed work is below half of what is offered for five minutes. The rest is queueing or failing.
  - the completed rate falls while the offered rate rises. From that point each retry makes it worse.
incidents:
  - { title: 'Roblox return to service', url: "https://blog.roblox.com/2022/01/roblox-return-to-service-10-28-10-31-2021", system: Consul }
  - { title: 'Throughput drops to a fraction when load passes the sustainable limit', url: "https://github.com/cockroachdb/cockroach/issues/89142", system: CockroachDB }
  - { title: 'Throughput falls off a cliff under heavy load instead of degrading', url: "https://github.com/cockroachdb/cockroach/issues/30489", system: CockroachDB }
references:
  - { title: 'Roblox and HashiCorp on contention in Consul and BoltDB', url: "https://blog.roblox.com/2022/01/roblox-return-to-service-10-28-10-31-2021" }
false_positives:
  - a pause in the load generator or upstream
cases:
  fires:
    - symptoms: Throughput fell to nearly zero under load although the workers are busy; the queue only grows.
    - symptoms: The rate of finished jobs fell to a tenth of what it was, and the queue grows although all workers are busy.
  quiet:
    - symptoms: One request was slow.
    - symptoms: One of three nodes is down and the others serve.
  confusable:
    - symptoms: Requests took seconds in place of milliseconds for a short while.
      expect: latency-spike
