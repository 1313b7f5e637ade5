id: task-double-claim
title: Task claimed twice
status: stable
severity: high
summary: Two workers or agents take the same task, because reading it as free and marking it as taken are not one atomic step.
sign: two workers both find a task free and take it
aliases: [double claim, duplicate claim, failed optimistic locking of tasks]
signals:
  - { signal: duplicate, from: any, weight: 1 }
  - { signal: conflict, from: any, weight: 1 }
stated:
  - signals: [claim-lost]
    culprit: none
    title: <node> lost a task to another worker
expects:
  - two claims of one task within the time between reading and writing it
  - the second write replaced the first owner without an error
  - it happens more often the more workers there are and the shorter the tasks
contradicts:
  - the second claim came after the lease of the first had expired
  - the second claim was rejected
causes: [message-duplication, lost-update, concurrent-update-conflict, livelock]
confusable:
  - { pattern: message-duplication, tell: 'If the queue delivered the task twice, each worker claimed its own delivery; here one record was claimed by two.' }
  - { pattern: concurrent-update-conflict, tell: 'A conflict that is rejected and retried means locking works; here both claims succeeded.' }
  - { pattern: zombie-process, tell: 'If the first owner had been declared dead before, the second claim was valid and the first should have been fenced.' }
  - { pattern: split-brain, tell: 'Two schedulers that both act as leader assign every task twice, not just an occasional one.' }
collect:
  - all claims of the task with time, owner and version as each worker read and wrote it
  - the statement that claims a task (its condition and isolation level)
  - how many rows each claim changed
mitigations:
  - stop one of the two owners and find out what both have written
  - claim in one atomic step (UPDATE ... WHERE state = 'free' and one changed row, SELECT ... FOR UPDATE SKIP LOCKED, compare-and-swap on a version)
  - treat a claim that changed no row as lost and take another task
  - put a unique constraint on the running claim of a task
  - make the effect of a task idempotent with the task id as key
advice:
  lasting: stop one of the owners (<node>) and find out what both have written
  over:
    - find what was written twice for the tasks that had two owners from <time> on (<node>)
    - claim in one atomic step (UPDATE ... WHERE state = 'free' and one changed row, SELECT ... FOR UPDATE SKIP LOCKED, compare-and-swap on a version)
    - put a unique constraint on the running claim of a task
verify:
  - each task has one owner under the concurrency that caused the double claim
  - side effects of the second run of each task; claims that wait for a lock
provoke: |
  // Two workers, one free task, a claim in two steps.
  const claim = async (worker) => {
    const task = await db.get("select * from tasks where state = 'free' order by id limit 1");
    await sleep(10);                                                       // any work in between
    if (task) await db.run("update tasks set state = 'taken', owner = ? where id = ?", worker, task.id);
    return task?.id;
  };
  const [a, b] = await Promise.all([claim('a'), claim('b')]);
  assert.notEqual(a, b);     // fails: both got the same id
  // With "update ... where id = ? and state = 'free'" and a check of the changed rows the assertion
  // passes.
fault:
  operations: [one worker claiming a free task, another claiming it]
  inject:
    - action: hold
      what: the write that marks the task as taken
  scenario: start two workers together with one free task
  assert: exactly one of them does it
metrics: [claims per task, claims that changed no row, tasks completed by two workers, side effects rejected by an idempotency key]
alerts:
  - a task has two different owners without an expired lease between them. That is never valid.
  - side effects rejected as duplicates increase with the number of workers. The claim is not atomic.
incidents:
  - { title: 'Two workers with different process ids lock and execute the same job', url: "https://github.com/collectiveidea/delayed_job/issues/534", system: delayed_job }
  - { title: 'When running many simultaneous workers, a job can be run twice', url: "https://github.com/seatgeek/djjob/issues/2", system: DJJob }
  - { title: 'A job is executed by two daemons in spite of a locking strategy', url: "https://github.com/akeneo/pim-community-dev/pull/7998", system: Akeneo PIM }
references:
  - { title: 'Atomic claims with SKIP LOCKED', url: "https://github.com/nextcloud/server/pull/61053" }
false_positives:
  - two sequential attempts at one task after a failure
cases:
  fires:
    - symptoms: Two agents claimed the same task within a few milliseconds and both did the work; the optimistic locking let both claims through.
    - symptoms: Two workers pick the same job at the same time, because each read it as free before the other had marked it as taken.
  quiet:
    - symptoms: A task is stuck because its worker was killed.
    - symptoms: Reads from the replica are some seconds behind.
  confusable:
    - symptoms: The acknowledgement was lost and the broker delivered the message again, so the order was processed a second time.
      expect: message-duplication
