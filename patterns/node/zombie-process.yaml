id: zombie-process
title: Zombie process
status: stable
severity: critical
summary: A process or worker that was declared dead and replaced is still working, so two of them act on one task, role or partition.
sign: a worker that was replaced as dead is still working
aliases: [zombie worker, unfenced worker, faked death, ghost instance]
signals:
  - { signal: stale-leader, from: any, weight: 1 }
  - { signal: claim-lost, from: culprit, weight: 1 }
  - { signal: member-removed, from: peer, weight: 1 }
  - { signal: pause-noted, from: culprit, weight: 1 }
expects:
  - the old process logs lines after it was declared dead
  - two processes write for the same task or partition with different generations or owners
  - the old process does not log the loss of its lease, or logs it and continues
contradicts:
  - the old process logged nothing after it was declared dead
  - every later write of the old process was rejected (then fencing has worked)
causes: [message-duplication, state-divergence, lost-update, split-brain]
confusable:
  - { pattern: stale-leader, tell: 'A stale leader holds a cluster role; a zombie is any worker whose work was reassigned.' }
  - { pattern: process-pause, tell: 'The pause is why it was declared dead; this pattern is what it does after it resumes.' }
  - { pattern: task-double-claim, tell: 'If no worker was declared dead before the second claim, the claim itself allowed two owners.' }
  - { pattern: orphaned-task, tell: "An orphaned task has no worker; a zombie's task has two." }
collect:
  - time at which it was declared dead, and all its lines and writes after that
  - generation, epoch or lease id on the writes of both
  - the notifications it received (session lost, revoked) and how it reacted
mitigations:
  - make sure the old process is stopped (kill it, fence its host or its credentials) before or right after the takeover
  - compare what both wrote since the takeover
  - give each claim an increasing generation and make the resource reject older ones (fencing token)
  - make a worker that cannot renew its lease stop before the lease expires, using its own monotonic clock
  - check the generation before each irreversible side effect
verify:
  - the old process is stopped, and a write with its generation is rejected
  - conflicting work by both since the takeover; aggressive fencing that stops the current owner
provoke: |
  # A worker pauses past its session timeout, is replaced, and resumes.
  ./worker --id w-1 & W1=$!
  ./worker --id w-2 &
  sleep 10; kill -STOP $W1
  sleep 60                       # longer than the session or lease: w-2 takes over
  kill -CONT $W1; sleep 10
  psql -c "select worker_id, generation, count(*) from effects where at > now() - interval '15 seconds' group by 1, 2"
  # Expected without fencing: effects of w-1 (old generation) and of w-2 side by side. With a check such
  # as "insert ... where generation >= (select max(generation) from claims where task = ...)" only w-2's.
fault:
  inject:
    - action: pause
      what: the worker after its claim, at a message or a line of output, for longer than its lease
  scenario: run two workers and one task
  assert: only the worker that took over has its result accepted
metrics: [writes rejected for an old generation, processes alive that the registry lists as dead, time from loss of the lease to the last side effect]
alerts:
  - a write with an old generation arrives. It was rejected this time; the process that sent it is still running.
  - a host that is listed as dead sends metrics or logs. Stop it manually.
incidents:
  - { title: 'Data is duplicated because a worker under load was only believed dead', url: "https://github.com/apache/dolphinscheduler/issues/8110", system: Apache DolphinScheduler }
  - { title: 'A worker that lost its heartbeat runs on next to its replacement', url: "https://github.com/Netflix/mantis/pull/794", system: Mantis }
references:
  - { title: 'Workers that check their generation before each side effect', url: "https://github.com/coalesce-labs/catalyst/issues/1476" }
  - { title: 'How a worker can confirm that the server has not timed it out', url: "https://github.com/Netflix/conductor/issues/162" }
false_positives:
  - a process that finishes in-flight work within the grace period
  - operating system zombies (unreaped child processes), which do no work
cases:
  fires:
    - symptoms: A worker was declared dead and replaced, but it goes on working, so the task runs twice.
    - symptoms: After the takeover the old host was not stopped; the ghost instance still writes next to its replacement.
  quiet:
    - symptoms: The worker died and its task was done by another one.
    - symptoms: Requests to the database are slow.
  confusable:
    - symptoms: The deposed leader does not notice that it has lost the leadership and goes on accepting writes as leader.
      expect: stale-leader
