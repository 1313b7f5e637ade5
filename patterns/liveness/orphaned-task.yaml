id: orphaned-task
title: Orphaned task
status: stable
severity: high
summary: A worker or agent claims a task and disappears. The lease expires or does not exist, and no other worker takes over.
aliases: [stuck task, abandoned task, expired task lease]
symptoms:
  - dead worker still holds the task
  - jobs are stuck in processing after a worker was killed
  - an agent died and nobody took over its task
  - task lease expired and the task was never claimed again
  - orphaned tasks after a deployment
  - task is held by a worker that does not exist
  - job is in progress for days with no worker behind it
  - tasks of a dead agent are never reassigned
  - slots are taken by tasks that nobody works on
  - pending tasks wait while dead tasks hold the slots
  - tasks stay in the state running although their worker is gone
  - job is assigned to a machine that no longer exists
  - scheduler believes the task is being done, nobody does it
  - killed worker leaves its jobs behind and no one takes them
  - items are locked by a process that died
  - task is queued for ever after the restart of the scheduler
  - agent claimed the ticket and vanished
  - tasks stay assigned for ever after a restart
accounts:
  - The worker was killed in the middle of a job, and the job is marked as running ever since.
  - After the restart some tasks hang in the state in progress and nobody works on them.
  - The pod that did the build is gone but the build is still displayed as running after three days.
  - A machine died and what it was doing was never given to another one.
  - The lock of a dead worker is still in the table, so its job can't be picked up by the others.
  - Stopping the workflow did not stop the containers it had started; they go on computing for nobody.
  - Jobs that were executing when we deployed are never finished and never retried. I have to reset them by hand.
  - The subagent's session ended, its parent still waits for the result.
  - I cancelled the request but the query goes on in the database for hours.
  - The export was claimed by a process that does not exist any more.
  - The scheduler was restarted and forgot the tasks it had given out. They stay queued for good.
  - Once a runner disappears its pipeline hangs until the timeout of a day.
  - Reserved items are not given back when the reserving service crashes.
  - The agent took the ticket, ran out of credits and left it assigned to itself.
  - Spark executors keep running after the driver was killed.
  - The instance remains in the state terminating as the node that should clean it up is no longer there.
  - Airflow shows the task as running, the worker pod is long gone.
  - 'Celery with acks_late off: when the worker is killed, the task it was busy with isn''t run by anyone else.'
  - After a redeploy there are entries with status "processing" that no process is dealing with.
  - The lock row has the host name of a server we have switched off in March.
  - The parent workflow was terminated, and its children go on in the background and cost money.
  - The runner lost its connection in the middle of the pipeline. The job stays at "running" until it is cancelled by hand.
  - Hadoop job remains at 95 percent since the container with the last reducer disappeared.
  - The client disconnected but its transaction is still open on the server.
  - We drained the node, and the batch jobs on it were neither moved nor failed.
  - Volumes stay attached to a machine that doesn't exist any more, so the pod can't start on another one.
  - The heartbeat of the worker isn't checked, hence its reserved jobs are locked for ever after a crash.
  - Ray actor's owner died, and the results that others wait for will never come.
  - The conversation was closed while tools were still running; nobody collects their output.
  - The browser was closed and the upload remains half done on the server, with its temporary files.
  - On SIGTERM the worker stops at once and leaves its current job marked as active.
  - The machine that had reserved the task was shut down, and the reservation stays for good.
  - The process that was doing the import disappeared in the middle of it. The import is shown as active and no one does it.
  - The spot instance was taken away and with it the one who should have finished the render.
  - Nobody is working on it, but it can't be started again as it's supposedly in progress.
  - The lock file of a process that's gone keeps everyone else out.
  - The agent was closed with three tickets in its hands; they're still assigned to it.
  - The worker was killed by the system in the middle of its work, and there's no one who picks up the rest.
  - The run has been "running" for 19 days.
  - After the crash of the scheduler some jobs are neither waiting nor running, they're forgotten.
  - The lease has no end, so the work of a dead holder is never given to another one.
  - The upload session was begun by a server that has been replaced since then, and it never ends.
  - The migration was interrupted when its pod was deleted and the table stays locked.
  - Jobs remain in the active list for ever if the process is stopped hard.
  - The claim is never given back when the claimant vanishes.
  - A pipeline run hung, so I killed it and deleted its pod. Now the list has a killed one and another one that's been running for 16 hours with no pod at all.
  - One chunk of the data has been taken away from a pod that seemed lost, and no other pod has been started for it. The job stays at 99 percent.
  - An analysis from five weeks ago is still "running". It does nothing but hold its memory, and so no new one can be scheduled.
  - The notebook pod was evicted overnight, and in the morning all of its jobs still have the status running.
  - A worker pod was terminated in the middle of a task, and the task has been in STARTED ever since. Nobody puts it back into the queue.
  - On each deployment a few jobs are cut off. They remain in "doing", and the new workers pass them by.
  - After each crash of the GPU machine there's one more training that claims to be in progress. By now it's eight, on a machine that can do one.
  - When the cluster scales down at dawn, the images that were being processed just then are never processed at all.
  - I restarted the server during an upload of a large table. It says RUNNING, but the row count hasn't changed since.
  - The database crashed at 60 percent. I'd like to continue, and it tells me that the import is already running. It isn't.
  - I stop the server while it's fetching advisories and start it again. This source is never fetched any more, since it's supposedly busy.
  - The school's server was switched off during the download of a channel. The bar stands at a third, and one can neither go on nor cancel.
  - The app was closed while it downloaded a model. Whenever I try to download this model again I get a conflict, even weeks later.
  - My product import has stalled and there's no way to kill it. The next one is pending behind it, and reinstalling the plugin didn't help.
  - I deleted a workflow that was waiting for an event. Its run is still in the list and waits for something that can't come.
  - The runner that was executing the step was killed; the workflow above it will show running until somebody edits the database.
  - I cancelled the workflow just as its executor had been deleted. The steps keep on computing, and no one is left who'd stop them.
  - Each run that I cancel leaves its graph database running on the login node, where it waits for a run that's over.
  - 'The pipeline can''t be cancelled: the button says that there''s nothing to cancel, the page says that it''s running.'
  - Eighteen containers and nine networks of workspaces I'd cancelled were left over. I removed them by hand.
  - I cancelled the simulation, it's displayed as cancelled, and the remote machine has been computing it for two further days.
  - Stopping the nightly job in the web page marks it as cancelled, but the container that it had started goes on until someone logs in and removes it.
  - If a workflow is terminated, what becomes of the task that a worker has in its hands? Ours are simply finished for nobody.
  - The watcher was killed and its lock file is still there, so no new one can be started, and for days nobody supervised anything.
  - The lock belongs to a process that ended ten days ago. Even the command for unlocking by force refuses to release it.
  - The rebuild of the search index was killed on Sunday. Each later one waits two minutes for its lock and gives up.
  - The container was recreated in the middle of its work. For 75 minutes the new one fetched no task at all, until I deleted a lock file.
  - It crashed and now demands that I run the recovery. The recovery wants the lock that the crashed one still has.
  - The helper started a long script and went to sleep. The script was finished after 90 seconds, and no one has woken the helper since.
  - Five reviewers were at work when I typed a message. None of them has reported back, and I had to order the whole review again.
  - The helper told me the number of the build it had started. When I ask for this number now there's no such thing, though the build is running.
  - I paused the session with four helpers out and came back after five hours. Three had been dead all the time, and their branches are half done.
  - A job that I send to the background is gone as soon as the answer is complete, and it's listed as if I had stopped it myself.
  - My researcher has shown the same line "Finding Yang 2021" for two hours. One can't cancel it, and its assignment isn't given to another.
  - A twenty-minute build ended the very moment its owner ended his turn. The parent waits for the good news to this day.
  - Some of our trials have been marked as in progress since the machine that computed them was switched off, and nobody computes them now.
  - The spot instance was taken away in the middle of the batch. Its replacement found an empty queue and went home, and the job still says "running".
  - The analysis was killed for lack of memory. If I submit the same file again I'm given the old job's number, and that one never finishes.
  - Three imports finished their first step at a quarter past one in the night. Eighteen hours later they're "processing", and no next step was ever planned.
  - The image I ordered never came. The process that was drawing it had died, and only when I ordered another one did things move again.
signals:
  - { signal: task-lease-expired, from: any, weight: 3 }
  - { signal: no-progress, from: any, weight: 1 }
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
findings:
  abandoned:
    score: { base: 0.2, othersCompleted: 0.48, many: 0.15 }
    title:
      - <workers> left <tasks> unfinished
      - claimed work was left unfinished
    summary:
      - <count> of <total:count:claimed task> ended with neither a result nor a release.
      - The process that held the work exited at <exit:time>.
      - No log shows the work being resumed for <idle:duration>, while a task normally takes <usual:duration>.
    against:
      no-othersCompleted: few other tasks were completed either
  lease-expired:
    score: { base: 0.4, repeats: 0.15, sustained: 0.1, severalObservers: 0.03, errorLevel: 0.05, infoOnly: -0.15, duringMaintenance: -0.3, takenOver: -0.45 }
    title: <observers> reported tasks abandoned by their workers
    summary: <lines>.
    against:
      takenOver: other workers took over the tasks and completed them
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
