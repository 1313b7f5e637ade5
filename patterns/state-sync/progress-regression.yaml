id: progress-regression
title: Progress regression
status: stable
severity: medium
summary: Recorded progress decreases, a finished task shows as running again, or agents report different progress for the same work, because updates are reordered or overwrite each other.
sign: progress goes back, or a finished task runs again
aliases: [non-monotonic progress, progress disagreement, finished job set back to running]
signals:
  - { signal: message-reordered, from: any, weight: 1 }
  - { signal: stale-read, from: any, weight: 1 }
expects:
  - two writers, or reordered updates from one writer, between the higher and the lower value
  - the update with the lower value was made earlier and stored later
  - the work itself did not restart
contradicts:
  - the task was restarted deliberately from an earlier checkpoint
  - the total grew, so that the same count is a smaller share
causes: [milestone-skew, task-double-claim]
confusable:
  - { pattern: message-reordering, tell: 'Reordering is a transport fault; it moves progress backward only if the store accepts any value.' }
  - { pattern: stale-read, tell: 'If only one reader sees the lower value and the store holds the higher one, the read was stale.' }
  - { pattern: lost-update, tell: 'If the result of the work is gone too, an update was lost; here only the record of progress is wrong.' }
  - { pattern: task-double-claim, tell: 'If two owners work on one task, each reports its own progress; the double claim is the cause.' }
collect:
  - all progress updates of the task with their sender, creation time and storage time
  - the statement that stores progress (its condition)
  - what else writes state or status of the task (reaper, user interface, callbacks)
mitigations:
  - store progress only if it is higher (UPDATE ... WHERE progress < new) and state only along allowed transitions
  - give each update a sequence number within its attempt and drop older ones
  - derive totals from the finished parts instead of adding up reports
  - write state and counters in one transaction
advice:
  lasting: make <node> refuse an update that is lower than the stored value
  over:
    - correct the values that went down on <node> from <time> on
    - store an update only if it is newer, by its value or by a sequence number within its attempt
verify:
  - recorded progress only increases, and all agents report the same value
  - 'duplicate side effects from tasks that reran because their progress was reset'
provoke: |
  // Two updates of one task arrive in reverse order; the store must not accept the older one.
  const store = makeStore();
  await store.report({ task: 't1', attempt: 1, seq: 2, done: 70, state: 'running' });
  await store.report({ task: 't1', attempt: 1, seq: 3, done: 100, state: 'done' });
  await store.report({ task: 't1', attempt: 1, seq: 1, done: 61, state: 'running' });   // late
  assert.deepEqual(await store.get('t1'), { done: 100, state: 'done' });
  // To make it fail: a store with "update tasks set done = ?, state = ? where id = ?" ends at 61,
  // running.
fault:
  operations: [reporting progress, completing the task]
  inject:
    - action: hold
      what: an early progress report, if later ones use another connection
  scenario: run one task to its end, and read its state after the hold
  assert: it is still done, and its progress never fell
metrics: [progress updates rejected as stale, decreases of stored progress, tasks that left a final state, difference between agents' reports of one task]
alerts:
  - a task leaves a final state. No valid transition allows that.
  - stored progress of one attempt decreases. Within one attempt it should only increase.
incidents:
  - { title: 'A finished job is pulled back to running by a slower worker', url: "https://github.com/RolnickLab/antenna/pull/1338", system: Antenna }
  - { title: 'The percentage of a copy job goes from 70 to 69 and later to 61', url: "https://github.com/FredHutch/motuz/issues/355", system: Motuz }
  - { title: 'A job is marked completed with 0 of 0 while an interview is outstanding', url: "https://github.com/expectedparrot/edsl/issues/1317", system: EDSL }
references:
  - { title: 'A client that breaks when progress decreases', url: "https://github.com/ESA-VirES/VirES-Python-Client/issues/27" }
false_positives:
  - the percentage falls because more work was found
  - a new attempt starts at zero
cases:
  fires:
    - symptoms: The percentage of completion decreases from time to time; progress goes backwards while nothing was restarted.
    - symptoms: A finished job is set back to running because a late status update of a slower worker overwrites the newer one.
  quiet:
    - symptoms: The job failed at 60 percent because the disk was full.
    - symptoms: Two nodes both act as leader.
  confusable:
    - symptoms: Messages of one sender arrive in another order than they were sent.
      expect: message-reordering
