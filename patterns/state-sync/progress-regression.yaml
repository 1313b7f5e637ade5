id: progress-regression
title: Progress regression
status: stable
severity: medium
summary: Recorded progress decreases, a finished task shows as running again, or agents report different progress for the same work, because updates are reordered or overwrite each other.
aliases: [non-monotonic progress, progress disagreement, finished job set back to running]
symptoms:
  - progress goes backwards
  - percentage of completion decreases
  - a finished job is set back
  - agents disagree on the progress of a task
  - task was completed and later shows as in progress
  - late status update overwrites a newer one
  - status says completed while the counters say zero
  - progress counter jumps back after a worker reports late
  - a slower worker pulls the job state back
  - completed steps are shown as open again
  - the progress bar goes back from 80 to 60 percent
  - a finished step is marked open again
  - two sources report different progress for one job
  - the checkpoint was older than the work that had been done
accounts:
  - After each restart it begins at the beginning although most of it was done.
  - The progress bar was at 80 and now says 30.
  - A finished task is open again.
  - The sync goes back a thousand blocks whenever I restart the node.
  - The job resumes from a checkpoint of last week.
  - The status changed from done to running because of a late message.
  - The agent forgot what it had completed and starts the list anew.
  - The offset jumped back and we process last month's data again.
  - The number of migrated rows went down over night.
  - The upload starts from zero after every interruption.
  - The build was marked green and then pending.
  - What was ticked off yesterday is unticked today.
  - The reader's bookmark was reset to the oldest position.
  - The workflow repeats steps it has been through.
  - The committed offset is lower than it was yesterday.
  - The block height displayed goes down after every restart.
  - The download is at 90%, then at 20%, then at 50%.
  - The index was almost rebuilt, then the job was restarted and it's at zero again.
  - The state went from COMPLETED to RUNNING.
  - An old status message came late and the order is "in preparation" again though it was delivered.
  - The crawler forgets where it was and visits all the pages again.
  - The migration tool starts with the first file every time.
  - The saved cursor was lost, and so the feed is replayed from the start.
  - The training resumed from step 1000 although it had reached 8000.
  - Workflow replays from the first activity after the worker has been replaced.
  - The resume token isn't stored, everything is copied anew.
  - It was at block 900000 yesterday and says 870000 today.
  - The batch had done 8000 of 10000 rows, and after the restart it counts from 3000 again.
  - Yesterday's finished steps are listed as to be done.
  - A late report of a slow worker sets the job from done back to half done.
  - The restart takes the position from an old save, so the last hours of work are repeated.
  - The status jumps from delivered to on its way.
  - The percentage gets smaller while it's working.
  - Two trackers count the same migration; one says 60, the other says 40, and the page alternates.
  - The install wizard begins from step one whenever the service is restarted.
  - The reindexing has been near its end for the third time and starts over each time.
  - Our position in the stream is not remembered, hence after every deploy we read it all from the start.
  - The agent's to-do list was overwritten by an older copy, so what was ticked is open again.
  - The build goes back from "published" to "testing".
  - The last checkpoint was ignored and the one before that was used.
  - The sync counter falls by some thousands at every reconnect.
  - During installation the bar is at 75% with the services starting, then a line about some download appears and it's back at 50%.
  - Whenever a consumer joins the group, partition 29 jumps back by several thousand messages that had long been committed.
  - Our worker lost a partition, another one carried on with it, and when the first got it back it went on from where it had been itself.
  - Each time we scale the service up, it starts again at a position of several days ago even though we commit after every single message.
  - After a deploy messages 4 to 6 are handled, then it rewinds and does 4 to 6 again.
  - A second reader was started a few seconds after the first, and with that the first began to read the whole history of the topic.
  - The image job says finished, a slow worker delivers its last batch, and the job is listed as in progress again.
  - Very short jobs end up as RUNNING for ever; in the log the completion was recorded a moment before.
  - The node was following the chain nicely. I restarted it and it went on from seven thousand slots in the past.
  - The wallet's local node had all the headers and half of the blocks; after one of its many restarts it began at header 0 again.
  - 'Stopping and starting costs us about 100000 blocks every time: it imports blocks that the log of yesterday already lists.'
  - The relay wasn't reachable for a few hours, and after that our indexer, which had been at block eight million, was back at the first one.
  - I lost the terminal session while it was syncing, started it again, and it shows 0 in place of where it had been.
  - I trained three epochs, later two more, and on the third run it picks up the weights of the first day.
  - My voice model is at epoch 140 of 200, but pressing "continue training" always takes it back to epoch 30.
  - With "last" as the weights it doesn't take the file saved an hour ago but one from last week that has a higher number in its name.
  - A customer has had her T-shirt since Monday, and today her order page says that it's been shipped.
  - A recipient had complained about our newsletter, then a straggling notice arrived and the mail is now simply listed as delivered.
  - I tick off a task on my phone, then the tablet syncs, and the task is to be done again on both of them.
  - Whatever I mark as done in my notes is unmarked by the next synchronisation with Reminders.
  - After the app was updated, everything the crew had finished last month stood in the "to do" column once more.
  - I've completed "call the plumber" three times by now; a few minutes later it's always open again.
  - I only opened the novel on my old tablet, without turning a page, and my phone jumped back two chapters.
  - On my e-reader I was at 93% of the book. I looked at the first page on the phone for a moment, and now both say 0%.
  - If I look up a word in the dictionary and return, the book is where I opened it this morning and not where I've been reading.
  - I had watched half of the film, opened it by mistake and closed it at once, and now it starts from zero.
  - After the screen has been locked for a while the episode goes on from ten minutes before the place where I'd paused.
  - After the update each restart of the log shipper sends yesterday's rotated file again, although it had been sent completely.
  - If a log has been quiet for a day and then gets one new line, the whole file is shipped from its first line.
  - 'The SQL Server input has no memory: each time the pipeline comes up it goes through the entire table again.'
  - We paused the big import at 80% and resumed it. After a second interruption it said 0 for files that had been loaded days ago, and loads them again.
  - Two terabytes to load, the importer was restarted half-way, and it's reading the first file again.
  - Our restore of the dump was cut off after nine hours. With the resume option it still begins with tables that are full already.
  - The picture was uploaded, I'm sure, but after the program was killed it counts as "still to be finalised" each time.
  - All five commits of the ticket are there, but its phase was set to failed and another agent was sent to implement everything from the start.
  - The agent had delivered code, tests and report, and its own list still shows three of the five steps as pending.
  - Since the update every chore that I tick comes back after the next sync, and so does each date that I've moved.
  - I finish reading, look at the book in the browser for a second, and on my phone I'm at the beginning of the chapter again.
  - I read a hundred pages on the Kindle, and on the phone the book opens at its first page each time.
  - After a restart the logs of the last days are all shipped once more, although it says that it has loaded its list of positions.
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
findings:
  went-down:
    score: { base: 0.62, many: 0.25, isProgress: 0.1, unkeyed: -0.15 }
    title: <what> went backward on <node>
    summary:
      - The value went down <count:count:time> with no reset or retry logged, first from <before> to <after>. It rose in <rises:count:other update>.
      - 'Objects: <objects>.'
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
