id: task-double-claim
title: Task claimed twice
status: stable
severity: high
summary: Two workers or agents take the same task, because reading it as free and marking it as taken are not one atomic step.
aliases: [double claim, duplicate claim, failed optimistic locking of tasks]
symptoms:
  - two agents claimed the same task
  - two workers pick the same job at the same time
  - one task is assigned to two agents
  - both workers saw the task as free and started it
  - a job is executed by two daemons because of a race
  - optimistic locking lets two claims through
  - version check is missing when a task is claimed
  - claim is read first and written later without a condition
  - several agents work on one ticket without knowing of each other
  - work is done twice because the claim is not atomic
  - two pull requests for one task by different agents
  - two workers took the same job from the table
  - both agents started on the same ticket
  - a free slot was given to two clients
  - selecting and marking the row are two steps and someone came in between
  - two machines process one item at the same time
accounts:
  - Two workers do the same job at the same time.
  - Both agents took the same ticket and wrote two solutions.
  - The job was picked up by a second runner while the first one was still at it.
  - The lock expired during the long task, so another process began with it too.
  - The cron job runs on both servers and they get in each other's way.
  - select for update was missing and so two processes got the same row.
  - Two pods process the same file from the bucket.
  - A message became visible again while it was still being worked on, and a second consumer took it.
  - The build ran twice in parallel on two machines.
  - Both instances believe that partition 4 is theirs.
  - Two subagents were given the same part of the work.
  - The booking was assigned to two drivers.
  - Each scheduler starts the workflow, so it's there twice.
  - Both schedulers picked up the same DAG run, and the task was executed by two workers in parallel.
  - The visibility timeout ran out during processing, hence a second worker started with the same job.
  - 'GET the next open job, then UPDATE it to taken: two workers can get the same one in between.'
  - The Redis lock had a TTL of 30 seconds and the job took 45.
  - Quartz fires the trigger on both nodes.
  - After the rebalance the old owner still works on the partition that has been given to the new one.
  - Two runners check out the same build.
  - Both replicas of the operator create the backup at the same time.
  - Two agents were woken by the same ticket and each opened a pull request for it.
  - The nightly import was running on two servers and the rows got mixed.
  - The worker was thought dead and its task given away, but it was only slow and completed it as well.
  - Two drivers were sent to the same customer.
  - A second instance took over the singleton while the first was still active.
  - The leader assigned one shard to two nodes.
  - Both looked for the next free job, both found number 17, and both did it.
  - There was no lock between reading the list and marking the entry.
  - Two workers grabbed the same row.
  - The ticket was free when each of the two agents looked, and so each of them took it.
  - Two cron daemons, one script, two backups at the same time.
  - Two instances of the service start up and both run the migration.
  - Two processes began with the same upload, the result is garbled.
  - The same order is picked by two people in the warehouse as the screen did not show that it was taken.
  - With more than one runner some pipelines are executed by two of them.
  - The lease was too short for the job and the next one thought that it was free.
  - Both subagents chose the same file to work on.
  - After scaling to two replicas each reminder is handled by both.
  - The flag that says "taken" is written too late.
  - We start 200 array jobs on the cluster. For some keys two of them report "reserved" and compute the same result side by side.
  - The less is left to do, the more often two of my daemons fetch the same record before either has set it to locked.
  - With two task workers on one SQLite file, the log shows the same task number beginning in both within a millisecond.
  - Some of our WordPress jobs run on two servers simultaneously though each entry has a "running" state that should prevent it.
  - I started a second delivery worker by hand to speed things up, and customers received the warning about their certificate from both.
  - Two processes report on one and the same task, each thinking that it's been given to it.
  - Group leaders get three attendance reminders in the same second, one from each web server as it turns out. Started by hand it's one.
  - On my laptop the nightly function runs once, on the hosting platform twice at the same moment. I only ever scheduled it once.
  - Since we've scaled the annotation service to four, project owners are reminded four times a day.
  - The morning briefing is written by three agents in parallel in three new sessions, exactly as many as we have copies of the app.
  - Every mail leaves our village server four times. We have four web processes, maybe that's connected.
  - With three main nodes the ten-minute workflow is executed twice each time. Restarting all of them helped.
  - There's one scheduler entry, once a minute, and the log says "starting" twice, a few milliseconds apart.
  - Someone scaled the scheduler to three for safety, and now invoices that should be created once a month exist three times.
  - Five pull requests are waiting for me and they're byte for byte the same; each agent had begun with that task for itself.
  - Within seven minutes two bots repaired the same error from the same alert, and their changes touch the same three lines.
  - Three fixing agents chose the notification bug from the list, each for two dollars, since it's listed as open until one of them is merged.
  - Issue 1942 was taken by two contributors eight minutes apart. Both got their approval before anyone noticed.
  - I spent an evening on the lock screen bug, sent my patch, and found that four others had been working on it at the same time.
  - Our triage bot notes that somebody is already on it, and then writes a solution of its own anyway.
  - With several developer agents I see more than one of them start on the same file although the work had been divided.
  - Checking the DNS of all domains takes longer than five minutes here, and then a second worker begins to check them as well.
  - A task of ours needs over an hour. After sixty minutes another process starts it from the beginning while the first is still busy.
  - Simulations run for two days; on the second day I find the same one on a second machine. With a sleep of some minutes it doesn't happen.
  - Some customers get their weekly report twice, when the archiving from cron and the one from the browser happen to overlap.
  - Both servers paused for garbage collection, and both came out of it convinced that the nightly job was theirs.
  - If the task is very quick, the second pod, whose clock is a moment later, runs it right after the first did.
  - Two teachers reserved the projector at the same second, both saw the green confirmation, and one of them stood there without it.
  - I had two clients in my waiting room for the 10 o'clock appointment, both with a confirmation mail.
  - When tickets go on sale, seat 14C is sometimes sold to two people who pay at the same time.
  - Two members arrived this morning with a valid booking for the same desk.
  - The auditorium was promised to the drama club and the robotics club for the same evening; the requests came in within a second.
  - Two customers pick the last window of the day, and the technician has to be in two gardens at 4 pm.
  - The calendar shows two confirmed calls at 15:00 with the same adviser, entered three seconds after one another.
  - At the racing simulator two visitors were given rig number 2 for the same hour, one by the chat and one at the counter.
  - My colleague and I both pressed "resume" on the failed workflow before a worker had fetched it, and it's running twice now.
  - In busy hours two visitors can both choose the 14:30 slot, as it only disappears once one of them has sent the form.
  - The issue is five days old and has four pull requests by now, each made as if there were no other.
  - The main branch breaks, and minutes later there are two fixes for it from two agents.
  - One of my daily scheduled prompts has run exactly twice on each of the last thirty days, and both runs do the whole work.
signals:
  - { signal: duplicate, from: any, weight: 1 }
  - { signal: conflict, from: any, weight: 1 }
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
findings:
  overlapping-claims:
    score: { base: 0.25, many: 0.18, exclusive: 0.47, bothFinished: 0.1, single: -0.1 }
    title: <count:count:task> had two workers at once
    summary:
      - A second worker claimed <count> of <total:count:task> while the first still held it, typically <after:duration> after the first claim.
      - 'Tasks: <tasks>.'
      - 'Workers: <workers>.'
      - Both workers completed <twice> of them.
      - A task normally takes <usual:duration>, so these may have outlasted their lease.
    against:
      no-exclusive: nothing shows that a task should have only one worker, so the system may run them twice on purpose
    includes: [message-duplication]
  shared-ids:
    score: { base: 0.58, many: 0.17, replicas: -0.6, memberJoining: -0.6 }
    title: <node> processed the same tasks
    summary:
      - <during>, both logged the same <ids:count:ID>, typically <apart:duration> apart. Previously each appeared on only one of them.
      - The IDs are in the field "<field>".
    against:
      replicas: the nodes are replicas, which are meant to apply the same work
      memberJoining: a member was joining at the time and had to catch up
  claim-lost:
    score: { base: 0.38, repeats: 0.15, sustained: 0.1, severalObservers: 0.03, errorLevel: 0.05, infoOnly: -0.15, duringMaintenance: -0.3, takenOver: -0.45 }
    title: tasks are taken from <node> before they finish
    summary: <lines>.
    against:
      takenOver: the leases expired, and other workers then completed the tasks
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
