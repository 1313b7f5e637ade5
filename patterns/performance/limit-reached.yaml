id: limit-reached
title: Fixed limit reached
status: stable
severity: high
summary: A growing count (ids, addresses, shards, series) has reached its limit, so nothing new can be created although disk, memory and connections are fine.
sign: 'nothing new can be created: a count is at its maximum'
aliases: [transaction id wraparound, sequence exhausted, integer primary key overflow, IP exhaustion, maximum shards open]
signals:
  - { signal: limit-reached, from: culprit, weight: 3 }
stated:
  - signals: [limit-reached]
    culprit: writer
    title: <node> reached a fixed limit
  - signals: [rate-limited]
    culprit: peer
    title: <node> limited the rate of calls
    min_lines: 5
expects:
  - every attempt to create one type of object fails with the same error; existing objects keep working
  - the count is at a round number or a power of two
contradicts:
  - it clears within a minute, as a per-second rate limit does
  - a restart fixes it, as with file descriptors and connections
causes: [cascading-failure, throughput-collapse, message-loss, message-duplication, retry-storm, crash-loop]
confusable:
  - { pattern: disk-full, tell: 'On a full disk all writes fail; here a count has run out, and df shows free space.' }
  - { pattern: connection-exhaustion, tell: 'Connections are freed when their holders exit; ids, shards and series are not.' }
collect:
  - the count and its limit, from the error or the server's statistics
  - the count over the last weeks, to distinguish steady growth from a sudden leak
mitigations:
  - raise the limit, or remove what is no longer needed, to make room for now
  - find what makes the count grow, and whether anything is ever released
  - alert on the share of the limit that is used
advice:
  lasting: read the limit and the count in the quoted lines; raise it at <node> or remove what is no longer needed, since a restart frees nothing
  over:
    - check how much headroom <node> has had since <time>, and when it will run out again at this rate
    - find which requests were rejected, and whether their senders retried
reasons:
  - signal: transaction-ids-exhausted
    title: '<node> is running out of transaction ids'
    over: check how far age(datfrozenxid) at <node> has fallen, and find what blocked vacuum until <time>
    advice:
      - terminate whatever holds the oldest transaction id at <node> (pg_prepared_xacts, pg_stat_activity, pg_replication_slots)
      - VACUUM the tables with the greatest age(relfrozenxid), without FULL; a restart does not help
  - signal: sequence-exhausted
    title: 'an id sequence at <node> is exhausted'
    over: check whether the column at <node> was widened, or its sequence was only reset and will run out again
    advice:
      - widen the column and its sequence at <node> to 64 bits; that rewrites the table, so plan for its lock
      - check which other 32-bit columns are near their limit, including foreign keys to this one
  - signal: account-used-up
    title: "<node> reports that an account's credit or quota is used up"
    advice:
      - check usage and billing for the account in the errors of <node>; retrying does not help, even if the status is 429
      - 'find what used it up until <time>: a loop, a new caller, a leaked key'
  - signal: rate-limited
    title: 'calls from <node> are rejected by a rate limit'
    advice:
      - read the limit in the log of <node>, and find who shares that account and sent more calls from <time> on (a loop, a batch, retries)
      - queue calls to stay below the limit, honor Retry-After, or request a higher limit
  - signal: addresses-exhausted
    title: '<node> has no addresses left to allocate'
    over: check how many free addresses <node> has now, and whether those of departed holders are released
    advice:
      - compare the addresses that <node> has reserved with those in use, and release those of departed holders
      - if all are in use, widen the range or shorten the leases
verify:
  - a new object of that type is created without an error, and the count has months of headroom
  - rejected requests that were never retried; similar counts that are near their limits
provoke: |
  # PostgreSQL:
  psql -c "create table t (id serial); select setval('t_id_seq', 2147483647)"
  psql -c "insert into t default values"
  # Expected: "nextval: reached maximum value of sequence", while "select * from t" works.
metrics: [each count as a share of its limit, days until the limit at the current rate]
alerts:
  - a count is above half of its limit, or will reach it within a month. Widening a column or a subnet takes weeks.
incidents:
  - { title: 'The sequence of an event table reaches 2147483647, and no run can start', url: "https://github.com/dagster-io/dagster/issues/15472", system: PostgreSQL }
  - { title: 'Addresses of pods that are gone stay reserved, until no pod can be made', url: "https://github.com/k3s-io/k3s/issues/4682", system: Kubernetes }
  - { title: 'Alerts are no longer stored, at 1000 of 1000 shards', url: "https://github.com/wazuh/wazuh-dashboard-plugins/issues/1994", system: Elasticsearch }
references:
  - { title: 'PostgreSQL: routine vacuuming', url: "https://www.postgresql.org/docs/current/routine-vacuuming.html" }
false_positives:
  - a tenant that is correctly limited by its quota
cases:
  fires:
    - symptoms: Every insert fails since the sequence of the table reached its maximum value.
    - logs: |-
        10:00:00 ERROR:  nextval: reached maximum value of sequence "event_logs_id_seq" (2147483647)
        10:00:02 ERROR:  nextval: reached maximum value of sequence "event_logs_id_seq" (2147483647)
  quiet:
    - symptoms: Each order is delivered twice to the consumer.
    - logs: |-
        10:00:00 LOG:  automatic aggressive vacuum to prevent wraparound of table "shop.public.orders"
  confusable:
    - symptoms: New clients are refused with too many connections.
      expect: connection-exhaustion
