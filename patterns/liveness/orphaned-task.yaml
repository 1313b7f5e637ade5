id: orphaned-task
title: Orphaned task
status: stable
severity: high
summary: A worker or agent claims a task and disappears. The lease expires or does not exist, and no other worker takes over.
sign: a task stays claimed by a worker that is gone
aliases: [stuck task, abandoned task, expired task lease]
signals:
  - { signal: task-lease-expired, from: any, weight: 3 }
  - { signal: no-progress, from: any, weight: 1 }
stated:
  - signals: [task-lease-expired]
    culprit: none
    title: <node> reported an expired lease on a task
expects:
  - the owner recorded on the task is not among the live workers
  - the last heartbeat or update of the task is older than its lease
  - other workers are idle or take newer tasks meanwhile
contradicts:
  - the owner is alive and reports progress on this task
  - the task was handed to another worker within the lease time
causes: [throughput-collapse, milestone-skew, message-delay]
confusable:
  - { pattern: zombie-process, tell: 'If the old worker keeps working after another took over, it is a zombie; an orphaned task has no worker.' }
  - { pattern: task-double-claim, tell: 'Two owners are a double claim; here there is none.' }
  - { pattern: distributed-deadlock, tell: 'If live workers wait for each other, each task has an owner.' }
  - { pattern: node-crash, tell: 'The crash explains why the worker is gone; this pattern is about its task not being reassigned.' }
collect:
  - tasks in progress with owner, time of claim and last heartbeat
  - the list of live workers at that time
  - log of the reaper or scheduler that should requeue such tasks
mitigations:
  - requeue tasks whose owner is dead, after checking that they are safe to run twice
  - give each claim a lease that the worker renews, and a reaper that requeues expired tasks
  - look for expired leases of all owners, not only those of the worker's own id
  - free slots of expired claims when counting capacity
  - make the work idempotent or fence the old owner before handing it over
advice:
  lasting: requeue the tasks of <node>, after checking that they are safe to run twice
  over:
    - check that the tasks which <node> held at <time> were finished, and only once
    - give each claim a lease that the worker renews, and a reaper that requeues expired tasks
verify:
  - every task in progress has a live owner; when a worker is killed in a test, its task is taken over
  - 'duplicate side effects from requeued tasks whose old owner was still alive'
provoke: |
  # A worker takes a task and is killed; its replacement comes up with another id.
  ./worker --id w-1 & W=$!
  sleep 5; psql -c "select id, state, worker_id, claimed_at from tasks where state = 'processing'"
  kill -9 $W
  ./worker --id w-2 &
  sleep 120
  psql -c "select id, worker_id, now() - claimed_at as age from tasks where state = 'processing' and worker_id = 'w-1'"
  # Expected: the row stays 'processing' for w-1 forever, w-2 takes other tasks. With a reaper (update
  # tasks set state = 'pending' where state = 'processing' and lease_until < now()) it is requeued.
fault:
  inject:
    - action: kill
      what: "the worker at the reply to its claim (reply: true)"
  scenario: submit one task, and wait for longer than its lease
  assert: the task is finished
metrics: [tasks in progress without a live owner, age of the oldest claim, expired leases per hour, tasks requeued]
alerts:
  - a task is in progress for longer than its lease plus two rounds of the reaper. By then it should have been requeued.
  - tasks in progress exceed the capacity of the live workers. The excess tasks have no owner.
incidents:
  - { title: 'Tasks of terminated pods stay in processing, one for 38 days', url: "https://github.com/vectorize-io/hindsight/pull/625", system: Hindsight }
  - { title: 'A task is processing on a worker that does not exist', url: "https://github.com/dask/distributed/issues/3256", system: Dask }
  - { title: 'A task of a terminated worker stays RUNNING because workers get random ids', url: "https://github.com/startreedata/thirdeye/pull/412", system: ThirdEye }
references:
  - { title: 'Log line for an expired run lease', url: "https://github.com/dagucloud/dagu/issues/2378" }
false_positives:
  - a long task whose worker is alive but reports progress only at the end
cases:
  fires:
    - symptoms: An agent died in the middle of its work, and its task stays in state running; nobody took it over.
    - logs: |-
        10:00:00 INFO scheduler: task 8841 claimed by w-3
        10:05:00 WARN scheduler: Lease expired for task 8841 (worker=w-3)
        10:10:00 WARN scheduler: Lease expired for task 8841 (worker=w-3)
    - symptoms: After a restart the tasks of the old process stay assigned for ever and nobody works on them.
  quiet:
    - symptoms: How can I raise the number of iterations that an agent may take?
    - symptoms: The worker was restarted and went on with its task within a second.
    - symptoms: The disk of one broker is full.
  confusable:
    - symptoms: Two agents claimed the same task at the same moment and both worked on it.
      expect: task-double-claim
