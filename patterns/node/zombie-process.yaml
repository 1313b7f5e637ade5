id: zombie-process
title: Zombie process
status: stable
severity: critical
summary: A process or worker that was declared dead and replaced is still working, so two of them act on one task, role or partition.
aliases: [zombie worker, unfenced worker, faked death, ghost instance]
symptoms:
  - worker was declared dead but goes on working
  - a task runs twice because the old worker was not dead
  - replaced zombie worker still writes
  - ghost instance holds its task after it was reassigned
  - replaced worker did not stop
  - old host keeps posting after the takeover
  - zombie worker
  - partitioned worker goes on with a task that another has taken over
  - evicted process was never stopped
  - a worker that was replaced is still running and writes as well
  - the old instance was not stopped and goes on next to the new one
  - host was declared dead, but its jobs ran on
  - job was given to another worker while the first one still worked on it
  - returned machine continues its old tasks
accounts:
  - The worker was given up as dead and its job started elsewhere, but it was merely slow and finished the job too.
  - The machine lost its connection for five minutes, was replaced, and went on writing results after it had been written off.
  - An executor that the master believes to be lost still uploads its output, over that of its successor.
  - We moved the service to a new host. The old one was never switched off and still sends invoices.
  - The consumer was removed from the group, doesn't know it, and keeps committing what it has processed.
  - The frozen container woke up an hour after its replacement had begun, and both worked on the same files.
  - Kubernetes started a new pod because the node was unreachable, while the old pod was still running there and writing to the same volume.
  - The session of the old process had expired, yet nothing stopped it from writing.
  - 'After the takeover there were two of them: the one that had been declared failed and the one that was started for it.'
  - The evicted region server had not noticed anything and accepted writes for regions that belonged to another by now.
  - A process from before the failover came back to life and repeated its last action.
  - We thought that the batch had died, started it again, and then both copies booked the same payments.
  - The agent was marked as timed out and its ticket was handed on. An hour later it pushed its own solution.
  - Killing the parent didn't end the children; they go on with work that has long been given to others.
  - There should have been a fencing token, as a client that had lost its lock wrote to the storage all the same.
  - After being restarted we had a second daemon, since the first one had ignored the signal.
  - The task was reassigned when the heartbeat was missed. Its first owner is still at it.
  - The old node was taken off the list but never told to stop, and it still answers some of the customers.
  - Every now and then the restart leaves us with two game bots, and each result is then posted and counted by both.
  - I changed what the bot answers and started it again. Now it gives two replies, one with the former text and one with the new.
  - After sending the restart command I get two answers to each message. Doesn't it end itself first?
  - Since the deployment two copies of the bot are undoing each other's actions in our channel.
  - My laptop slept, the connection was set up anew after waking, and since then everything is said twice in the chat.
  - Every order in my shop gives two notifications since I typed /restart.
  - The process manager lists one tip bot, yet every tip is confirmed four times. It had crashed and been relaunched a few times in a row.
  - According to the cluster everything was removed from the sick machine. When I logged in there, our billing container was still busily at work, next to its replacement.
  - The broker's log says that the group has one member only. Our other nine instances had been expelled and happily went on handling orders for hours.
  - I restarted the third consumer; it took over all the partitions while the first two never let go of theirs.
  - My consumer was thrown out without being told so. The only sign was that saving its position failed with "unknown member" while it worked on.
  - The storage was gone for five minutes. When it returned, two copies of the same mail server were up, on different hosts, and the root disk was ruined.
  - I restarted the scheduler in the middle of a nightly job. It began attempt two at once, while attempt one was still working in its old process.
  - After a reboot of the agent machine its former name node stays for fifteen minutes, unknown to the framework, and the newly launched one fails beside it.
  - The resource manager lists the machine as lost and has allotted the training anew, but on that machine the old trainer is still computing.
  - The driver had got a third executor in place of the one it couldn't reach. A few seconds later the first showed up again and wanted its work.
  - 'While my coding agent was reading the changes they vanished: another one, from a loop that I thought had ended long ago, had just committed and merged them.'
  - I refused the change and left the session. The file was rewritten all the same, again and again over days, by something I had no window for.
  - The commit seemed to time out, so it was tried again, five times. All five were still at it afterwards, competing for the same build.
  - Files in my repository change and commits appear that my session didn't make. It was Tuesday's session, which is no longer in the list.
  - I had paused everything, and half an hour later somebody force-pushed an outdated state over our reviewed branch. It was a helper that we believed was gone.
  - Every second page of the site is last month's. After the release two web servers are up and the elder one wasn't ended.
  - Some background workers survive each release and go on taking mails from the queue next to the fresh ones; we clean them up by hand.
  - The process manager crashed and came back, not knowing about the programs it had started before. Now each queue is read by the former and by the new set.
  - I cancelled the build, but a few of its jobs stayed alive and went on publishing while I had already started the next one.
  - Cancelling the former pipeline isn't enough. Parts of it continue beside the new one unless I press cancel three times.
  - Starting our chat bot again doesn't end the former one. The log has each message four times, once for each start since this morning.
  - Asking the bot for help gives three identical posts. I suspect earlier ones are still alive on the cloud machine after I had closed my terminal.
  - The management says that the guest is stopped after the failed move. I can still log in to it on its former host.
  - I suspended one of two servers and the other took over the hourly message run. After I let the first continue, the run takes place twice each hour.
  - Alerts have been evaluated twice since machine 2 took over the scheduling; machine 1 was relieved of it and still hands out work.
  - The worker lost its registry for a minute and its workflows were given to others. It got the connection back and simply continued with them.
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
