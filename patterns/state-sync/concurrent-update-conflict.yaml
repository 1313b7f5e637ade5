id: concurrent-update-conflict
title: Concurrent update conflict
status: stable
severity: medium
summary: Two writers update the same item concurrently and one is rejected; frequent conflicts slow or stop the work.
sign: of two writers of one item, one is rejected
aliases: [write conflict, optimistic locking failure, serialization failure, version conflict]
signals:
  - { signal: conflict, from: any, weight: 3 }
  - { signal: retry, from: any, weight: 1 }
  - { signal: write-failed, from: any, weight: 1 }
stated:
  - signals: [conflict]
    culprit: none
    title: <node> reported conflicting updates
    min_lines: 3
expects:
  - the errors name the same key, row or object
  - the rejected writer reads again and retries
contradicts:
  - both writes were accepted
  - the rejected writer was the only writer of the key; its version was old for another reason, such as a stale cache
causes: [latency-spike, throughput-collapse, livelock, distributed-deadlock]
confusable:
  - { pattern: lost-update, tell: 'If nothing is rejected and a value disappears, the update was lost.' }
  - { pattern: distributed-deadlock, tell: 'A deadlock involves waiting.' }
  - { pattern: livelock, tell: 'If the same writers keep conflicting and none succeeds, it is a livelock.' }
  - { pattern: hot-spot, tell: 'If one key gets most of the traffic, including reads, it is a hot spot.' }
  - { pattern: stale-read, tell: 'If the write is rejected although there is no other writer, it was based on a stale read.' }
collect:
  - keys and writers that conflict
  - rate of conflicts versus writes
  - time between the read and the write of each rejected transaction
mitigations:
  - let one writer own the key, or queue the updates
  - shorten transactions and retry with backoff
  - split the hot object
  - write only the field that changed (patch, increment) instead of the whole object
advice:
  lasting: let one writer own the contended key at <node>, or queue the updates
  over:
    - find which writers conflicted on one key at <node> from <time> on, and whether the rejected updates were retried
    - let one writer own the key, or queue the updates
    - write only the field that changed (patch, increment) instead of the whole object
verify:
  - the conflict rate is back to normal with the same writers
  - 'higher write latency and lock waits from added retries and locks'
provoke: |
  # PostgreSQL: eight clients change one row under serializable isolation.
  psql -c 'CREATE TABLE counter (id int PRIMARY KEY, v int); INSERT INTO counter VALUES (1, 0)'
  echo 'UPDATE counter SET v = v + 1 WHERE id = 1;' >conflict.sql
  export PGOPTIONS='-c default_transaction_isolation=serializable'
  pgbench -n -f conflict.sql -c 8 -T 5 --failures-detailed    # most fail: serialization failures
  pgbench -n -f conflict.sql -c 1 -T 5 --failures-detailed    # one writer: none fails
  pgbench -n -f conflict.sql -c 8 -T 5 --max-tries=20 --failures-detailed
  # Expected in the server log: 'could not serialize access due to concurrent update'. With retries fewer
  # fail and each takes longer; more clients do not give more commits.
fault:
  operations: [updating an item, another update of it]
  inject:
    - action: hold
      what: one writer's conditional write or COMMIT, after its read
  scenario: start two updates of one item together
  assert: both succeed in the end, the rejected one by reading again
metrics:
  - conflicts per write and key
  - retries per transaction
  - wsrep_local_cert_failures and wsrep_local_bf_aborts (Galera)
  - writers per key
alerts:
  - more than 5 percent of writes to one key rejected for 10 minutes; retries then cost more than an owner or a queue would
  - a writer exhausts its retries; its update is not applied
incidents:
  - { title: 'Operator retries at once after a 409 conflict, which may loop while its reads are stale', url: "https://github.com/lightbend/cloudflow/issues/424", system: Cloudflow on Kubernetes }
  - { title: 'Controllers edit the same object; conflicts drop them out of the reconciliation', url: "https://github.com/elastic/cloud-on-k8s/issues/477", system: Elastic Cloud on Kubernetes }
  - { title: 'Cluster conflict due to certification failure with few writes per minute', url: "https://forums.percona.com/t/wsrep-cluster-conflict-due-to-certification-failure/8218", system: Percona XtraDB Cluster }
references:
  - { title: 'Galera, multi-master conflicts: error messages and status variables', url: "https://galeracluster.com/library/kb/multi-master-conflicts.html" }
false_positives:
  - occasional conflicts that a controller retries are normal
cases:
  fires:
    - symptoms: Two controllers update the same object and one is refused with a version conflict.
    - logs: |-
        10:00:00 ERROR Operation cannot be fulfilled on deployments.apps "web": the object has been modified; please apply your changes to the latest version and try again
        10:00:01 ERROR could not serialize access due to concurrent update
  quiet:
    - symptoms: A write was acknowledged and later gone.
    - symptoms: The server is out of disk space.
  confusable:
    - symptoms: Two transactions lock rows in different order and wait for each other until one is aborted.
      expect: distributed-deadlock
