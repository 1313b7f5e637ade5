id: livelock
title: Livelock
status: stable
severity: high
summary: Participants keep retrying and yielding to each other, or process the same poison message forever, and nothing completes.
aliases: [busy without progress, poison message, starvation]
symptoms:
  - busy but no progress
  - the same message is redelivered for ever
  - two workers keep yielding to each other
  - two agents hand a task to each other again and again
  - agents delegate to each other in an infinite loop
  - attempts rise and nothing completes
  - elections or reconciliations repeat without result
  - message returns to the queue each time
  - two controllers undo each other
  - job restarted for ever without finishing
  - optimistic transactions abort each other
  - malformed message makes the consumer crash and the next one gets it again
  - a message that fails is redelivered without end and blocks the queue
  - queue is stuck behind one bad message
  - two nodes keep taking over from each other
  - task is retried for ever and never succeeds
  - reconcile loop never settles
  - CPU at 100 percent and nothing is finished
  - controllers fight over the same object
  - infinite redelivery loop
  - request bounces between nodes without being served
  - transactions restart each other again and again
  - starving waiter never gets its turn
  - endless reconnect and disconnect between two nodes
  - restart of the job repeats the same failure for ever
  - snapshot or sync starts over each time before it ends
  - rebuild begins again from zero each time
  - task is rejected and requeued in a tight loop
  - two operators overwrite each other
  - retries without progress use all CPU
  - election without a winner
  - compaction never catches up
  - consumer crashes on the same message again and again
  - workflow is retried for days
  - two agents hand the task back and forth and never finish
  - endless loop of handing over
  - the same broken message is tried for ever
  - always fails at the same entry, starts again and fails there again
  - both sides correct each other without end
  - it works all the time and gets nothing done
  - an item that cannot be parsed blocks everything behind it
  - supervisor calls the same agent again with an empty message
  - two controllers keep changing the field back
  - job is put back into the queue each time and never completes
  - agents talk to each other for ever and cost a lot of tokens
  - consumer dies on one record, restarts and reads it again
  - conversation does not end, each one delegates to the other
  - each fix creates the next conflict
  - infinite loop between two services
  - the limit of turns is reached without a result
  - supervisor is stuck in an endless loop with its subagents
  - reconcile loop triggers itself
  - message that always fails is redelivered immediately
  - infinite recursion of events between two systems
  - transactions abort each other over and over
  - agents repeat the same tool call
  - rebalance never finishes because it starts again
  - sync loop between two devices
  - same step is executed for ever
accounts:
  - 'It is very busy and gets nowhere: both transactions abort, try again and abort each other again.'
  - Two controllers change the same field back and forth for ever.
  - The agents hand the task to each other, again and again, and no one does it.
  - One process makes way for the other and the other does the same, and so they dance in circles at full CPU.
  - The reconciler updates the object, that triggers the reconciler, and it never ends.
  - Autoscaler adds a machine, the other component removes it, all day long.
  - The assistant calls the same tool with the same arguments in an endless loop until it runs into the step limit.
  - The pod is evicted, placed on the same host and evicted again, hundreds of times.
  - Two peers try to connect to each other at once, both drop the connection for the other's sake, and start anew.
  - A shard is moved from A to B because A is full, then from B to A because B is full.
  - The election candidates always start at the same moment, split the votes and do it all over.
  - CPU at hundred percent, lots of log lines, not a single job finished.
  - Our operator and the deployment tool fight over the number of replicas.
  - The writer and the critic keep sending the text to each other and never agree that it is done.
  - Each retry makes the compare and swap of the others fail, so under contention none ever wins.
  - Both clients detect a conflict, roll back, wait for the same time and collide again.
  - Two versions of the operator are installed and each one sets the label back to what it wants.
  - A service with requeue on error processes the same object thousands of times a second and never finishes with it.
  - The planner sends the task back to the coder because of a missing test; the coder sends it back because of a missing plan. Fifty rounds.
  - Max iterations reached. The agent did nothing but list the same directory.
  - Pods are scheduled, preempted by a pod with the same priority, scheduled again...
  - The balancer moves regions all the time, and as soon as it's done it moves them back.
  - 'The consumer group is always rebalancing: one joins, which makes another one leave and join, and nothing is consumed.'
  - Autoscaling goes up to ten and down to two every five minutes, without end.
  - The two replicas send each other the same update for ever, since each one regards it as a new change.
  - Neither candidate gets a majority because all of them start their campaign at the same time, round after round.
  - The sync client uploads, the server changes the file's date, the client downloads it and uploads again.
  - Threads spin with trylock and release, so that none of them ever gets both locks.
  - 'DHCP server and device never agree: offer, decline, offer, decline.'
  - The two replicas correct each other's change without end.
  - Each of them sees that the other one wants the lock, lets go, and both try again at the same time.
  - The controller deletes the pod that the other controller has just created, over and over.
  - The job is retried at once, fails at once, and the worker has no time for anything else.
  - 'Everyone is very polite: the agents keep asking one another who should begin.'
  - The agent edits the file, the formatter changes it back, the agent edits it again.
  - CPU is high, the log runs quickly, and the counter of finished work doesn't move.
  - Two rules move the same mail back and forth between two folders.
  - Rebalance triggers rebalance triggers rebalance.
  - After each abort the transactions start anew in the same order and collide again.
  - The reconcile loop updates the status, which is an event that starts the reconcile loop.
  - Two load balancers each send the request to the other one until the hop limit is reached.
  - The scheduler evicts A for B and then B for A.
  - The cluster is always busy with moving shards and never done with it.
  - The two bots reply to each other's comments, two hundred comments by now.
  - The tests fail, it changes the code, the same tests fail, it changes the code back.
  - A second refresh starts while the first is still running, and neither gets to save. So the same training data is fetched again and again.
  - Nobody does anything with the volumes, yet the controllers keep updating the same objects and reject each other's update, hundreds of times an hour.
  - I add up a value on both sites. Each one sends its new sum to the other, which adds it and sends it back, and the number explodes.
  - If both fighters are cowards, each steps back before the other, round after round, and the match has no end.
  - The assistant lists the integrations, gets an empty list, and lists them again. I stopped it when the bill got interesting.
  - It was supposed to write a file. Instead it had the directory shown to it eleven times, with the same output each time.
  - It says "you're right, I'll submit now", is told that there was no tool call, apologises, and says that it'll submit now.
  - Nineteen minutes and four million tokens for running the same linter over and over, though it succeeded at the first try.
  - I even told it that it's repeating the same grep. It agreed and ran the same grep.
  - The planner is nudged to go on whenever it's idle, makes the same call as before, is idle, and is nudged. The plan hasn't grown by a line.
  - The web search returns nothing useful, so the worker searches once more with the same words, and the script we wanted isn't even begun.
  - My laptop syncs, so the phone notices a change and syncs, so the laptop notices a change and syncs. No note has been touched since lunch.
  - One folder job uploads the subfolder, the other job downloads it into that same subfolder, and so I get syncme/syncme/syncme without end.
  - I copy my work calendar to the private one and the private one to work. By now each dentist appointment exists forty times, and counting.
  - 'Two Windows PCs alternate: one uploads the saved mails, the other downloads and uploads them once more, until the new day dawns.'
  - Device A tells B that there's news, B syncs and thereby changes something, which is news for A. They've been at it all night.
  - Machine B only downloads the profile, but afterwards machine A wants to sync it again, then B. Both icons keep spinning.
  - One appointment from a subscribed calendar is regarded as changed every minute and sent to my phone, whose battery is empty by noon.
  - I start a second consumer, and from then on both only leave and rejoin the group. The thousand messages stay where they are.
  - Two instances of the same program, and they redistribute the partitions between them for ever without reading anything.
  - The group is at generation 45 million. It's reorganised every eight milliseconds and nobody consumes.
  - Twenty consumers are handed exactly the partitions that they had before, object to that, and the distribution begins anew.
  - '"Consumer group is rebalancing" is all I''ve seen since this morning. Three consumers are running and ten thousand messages are waiting.'
  - Every three seconds it asks to join the group because the group is already being rearranged, and this asking rearranges the group.
  - Since the broker update each member that joins makes the other one rejoin, ten times a second, and my test never gets its message.
  - Once in a while our consumer gives up its partitions, waits for new ones, gives up again, and so on until we restart it.
  - A pod is thrown off the expensive machine so that it may go to a cheap one; there's none, so it goes back, and an hour later it's thrown off again.
  - One component says that this machine is too full and removes the pod. The other one thinks that this machine is the best place for it.
  - Twelve copies on four machines are "duplicates", so some of them are removed at each run, and are of course created again.
  - My big pod overloads whichever machine it's on, and so it's moved on every five minutes. It never gets past loading its data.
  - 'At night the load is low, but the number of pods doesn''t go down: what one tool shuts down, another one has rescheduled in the meantime.'
  - Most of our machines are in one zone. The pod is taken out of there for the sake of balance, and is put straight back there.
  - Two of three API pods were on one host. One was restarted all night long, since it always came back to the very same host.
  - My bot mentioned another bot, which answered, which mine took as a question. Several hundred posts of pure nonsense.
  - Someone typed "what?", so bot one repeated the comment, which made bot two convert the currency again, which someone found funny.
  - The history of that page has an edit every four minutes all night, each adding two characters to the same reference.
  - '"No action needed, @reviewer" – "Acknowledged, no action taken" – "No action needed, @reviewer". 39 rounds and nearly eight dollars.'
  - I asked the bot to add itself to the list, it thanked itself, and so it goes on. I had to lock the conversation.
  - One aborts the other, but before it can use that, the other has restarted and taken the key again. At some point both run out of attempts.
  - Four threads are busy at full load restarting the same insert, since the page that they wait for will never be free again.
signals:
  - { signal: no-progress, from: any, weight: 3 }
  - { signal: redelivery, from: any, weight: 2 }
  - { signal: retry, from: any, weight: 2 }
  - { signal: conflict, from: any, weight: 1 }
  - { signal: lock-wait, from: any, weight: 1 }
expects:
  - attempts rise steadily while the count of completed work stays flat
  - the same identifier keeps recurring
contradicts:
  - the participants wait without activity
  - some of the work is completed
causes: [throughput-collapse, message-duplication, latency-spike, task-double-claim]
confusable:
  - { pattern: distributed-deadlock, tell: 'In a deadlock there is no activity.' }
  - { pattern: retry-storm, tell: 'A retry storm is about load; a livelock can involve just two participants.' }
  - { pattern: crash-loop, tell: 'If the process crashes on the message each time, it is a crash loop.' }
  - { pattern: leader-election-churn, tell: 'If elections repeat and leaders keep changing, it is election churn.' }
  - { pattern: concurrent-update-conflict, tell: 'If writers are occasionally rejected and succeed on a retry, it is only a conflict.' }
collect:
  - the identifiers that repeat, with their counts
  - attempts versus completions over time
  - the writer of each change to an object that never settles
mitigations:
  - stop one of the participants, or move the poison message aside
  - add jitter and a limit to retries, then a dead-letter queue
  - let one participant win (priorities, ordered locks)
  - write only when something changed, so that a controller's own update does not trigger it again
advice:
  lasting: stop one of the participants (<node>), or set aside the message that they keep retrying
  over:
    - find what <node> kept retrying from <time> on, and what stopped it
    - add jitter and a limit to retries, then a dead-letter queue
    - let one participant win (priorities, ordered locks)
findings:
  wait-cycle:
    score: { base: 0.15, repeats: 0.6, singleLock: -0.75 }
    title: <node> repeatedly yield to each other
    summary:
      - <lines>.
      - Each needs a lock that another holds and retries instead of waiting, so they keep colliding.
    against:
      singleLock: all waits are for the same lock, which its holders take in turn
  stalled-counter:
    score: { base: 0.4, countsAttempts: 0.35 }
    title: <node> stayed busy without progress
    summary: <during>, "<growing>" grew by <grownBy> while "<stuck>" did not change.
    against:
      no-countsAttempts: the growing counter counts failures or queued work, which grow during any lasting fault
  handoff-loop:
    score: { base: 0.4, many: 0.25, severalItems: 0.2, retried: -0.55, duringDowntime: -0.3 }
    title: <node> pass the same work back and forth
    summary: <during>, they handled the same <ids:count:work item> in turn, <times:count:time> in total. Other items appear once.
    against:
      retried: the work failed and was retried, not handed back
      duringDowntime: a process exited at the time, which also causes work to be repeated
  processing-timeout:
    score: { base: 0.75, repeats: 0.1, sustained: 0.05, severalObservers: 0.03, errorLevel: 0.05, infoOnly: -0.05, duringMaintenance: -0.3 }
    title: messages on <node> exceed the processing timeout and are redelivered
    summary: <lines>.
    advice:
      lasting: reduce the batch size of <node> or give it more time (max.poll.interval.ms, consumer_timeout), and find why it is slow
      over: reduce the batch size of <node> or give it more time (max.poll.interval.ms, consumer_timeout), and find why it is slow
  reported:
    score: { base: 0.38, repeats: 0.2, sustained: 0.1, severalObservers: 0.03, errorLevel: 0.05, infoOnly: -0.15, duringMaintenance: -0.3 }
    title: <node> reports stalled work
    summary: <lines>.
verify:
  - completions rise with attempts; the same item is not attempted twice in a row
  - work that was set aside (dead letters, the stopped participant) and is not yet processed or reported
provoke: |
  # Redis streams: a message that no worker can handle is reclaimed repeatedly.
  redis-server --port 7001 --save '' --daemonize yes; sleep 1
  r() { redis-cli -p 7001 "$@"; }
  r XGROUP CREATE jobs g 0 MKSTREAM; r XADD jobs '*' body '{broken'
  r XREADGROUP GROUP g worker-0 STREAMS jobs '>' >/dev/null
  for n in $(seq 50); do
    r XAUTOCLAIM jobs g worker-$((n % 2)) 0 0 COUNT 1 >/dev/null    # reads, fails, no XACK
  done
  r XPENDING jobs g - + 10      # one message, delivered 51 times, still pending
  # Prevention: give up after some deliveries.
  id=$(r XPENDING jobs g - + 1 | head -1)
  r XADD dead '*' id $id; r XACK jobs g $id; r XPENDING jobs g      # nothing pending
  r SHUTDOWN NOSAVE
metrics:
  - attempts versus completions, per queue or controller
  - deliveries per message, highest value (Redis XPENDING, RabbitMQ x-delivery-count)
  - rabbitmq_global_messages_dead_lettered_delivery_limit_total
  - workqueue_retries_total and workqueue_adds_total of Kubernetes controllers
alerts:
  - one message delivered more than 10 times; a transient fault is over by then
  - attempts above 0 and completions 0 for 10 minutes; the system is busy but makes no progress
incidents:
  - { title: 'Two raft nodes caught in an election loop', url: "https://github.com/camunda/camunda/issues/11665", system: Zeebe }
  - { title: 'Failing messages are redelivered without end, since their redelivery count is not set', url: "https://github.com/apache/pulsar-client-node/issues/368", system: Pulsar }
  - { title: 'Reconcile loop runs without end, without an error and without a pause', url: "https://github.com/kubernetes-sigs/controller-runtime/issues/1613", system: Kubernetes controller-runtime }
references:
  - { title: 'Infinite redelivery loops and blocked queues', url: "https://github.com/symfony/symfony/pull/34107" }
  - { title: 'RabbitMQ, Prometheus metrics', url: "https://github.com/rabbitmq/rabbitmq-server/blob/main/deps/rabbitmq_prometheus/metrics.md" }
false_positives:
  - retries with increasing backoff against a dependency that is down
cases:
  fires:
    - symptoms: A malformed message makes the handler fail and is redelivered at once, for ever; the workers are busy and nothing is completed.
    - symptoms: 'Two controllers fight over the same object: each undoes what the other did, without end.'
    - symptoms: Two agents hand the conversation over to each other until the graph stops at its recursion limit.
  quiet:
    - symptoms: Two transactions waited for each other and one was aborted.
    - symptoms: A payment was charged twice.
  confusable:
    - symptoms: Two transactions wait for each other; the database reports a deadlock and aborts one.
      expect: distributed-deadlock
