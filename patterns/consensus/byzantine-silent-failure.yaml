id: byzantine-silent-failure
title: Silent member
status: stable
severity: high
summary: 'A member is up and counts toward the quorum but does not participate: it neither votes nor acknowledges, or it sends conflicting messages to different peers.'
aliases: [gray failure, silent failure, zombie member, fail-silent]
symptoms:
  - node looks healthy but does not answer
  - member is up but never votes
  - health checks pass while requests hang
  - a node gives different answers to different peers
  - node is listed as healthy and does nothing
  - one server never answers but is not removed
  - replica reports itself as current and is not
  - node passes its health checks but does not serve requests
  - process is alive but does nothing
  - no error in the log and no progress on one node
  - node is merely slow, stays in the cluster and drags down all requests
  - worker is shown as running but takes no jobs
  - member stopped taking part without any error
  - failure is swallowed and nobody notices
  - health check only sees a dead node, not a degraded one
  - load balancer keeps sending to a server that hangs
  - one replica stopped applying changes without an error
  - subscription is connected and receives nothing
  - node counts as member and does no work
  - peer is connected but never answers
  - thread died silently and the process stays up
  - a service reports ready and hangs on the first request
  - background worker stopped without a message
  - leader is alive but makes no progress
  - member is listed as active although it is broken
  - agent is connected and does not react
  - process is up and its port is open but nothing is served
  - partly failed node
  - the process is up and pingable but it has not done any work since yesterday
  - one of the servers is listed as a healthy peer yet never acknowledges anything
  - status page is green for a box that serves nobody
  - a replica accepts connections and then just sits there
  - this node never shows up in the signatures although it is online
  - our validator is in the active set but misses every block
  - no crash, no log line, it simply stopped participating
  - one broker keeps its registration and ignores all fetches
  - the daemon answers the liveness probe while everything behind it is dead
  - a worker says it is running and picks up nothing
  - one member tells some peers one thing and the rest something else
  - node with a broken disk still says hello to the others so nobody replaces it
  - the standby looks fine until one asks it to do something
  - it remains in the rotation and swallows a third of the requests
  - the agent is idle although there is plenty to do and it is marked available
  - elected node does not produce anything
  - consumer is connected and shown as active but its position has not moved for hours
  - the thread that does the work is gone but the service is still reported as up
  - a bad replica claims to be in sync
  - it replies to heartbeats only
  - health endpoint returns 200 while no query is ever answered
  - replication thread exited quietly and the replica still counts as in sync
  - one instance of the service hangs on every request but stays registered
  - controller is leader and does not reconcile anything
  - a peer sends different blocks to different neighbours
  - it is a voting member that never votes
  - node is Ready, but pods scheduled there stay in ContainerCreating
  - connector task is RUNNING and does not deliver records
  - broker is in the metadata yet does not lead or follow anything
  - watcher thread has died, the rest of the process carries on
  - subscription shows as active without any message being pushed
  - scheduler heartbeats but starts no job
  - one drive hangs without reporting an error
  - server acknowledged and did nothing
accounts:
  - One validator tells some peers one thing and others another, and nobody throws it out.
  - A replica answers every request politely, but what it returns is simply made up since its memory went bad.
  - The node reports success for everything and has not stored a thing for days. No error anywhere.
  - Two honest members got different messages from the same sender for the same round.
  - A faulty card on one machine flips bits; its answers look valid and the others believe them.
  - One of the agents claims that all tests passed. It never ran them, and the next agents build on that.
  - A worker returns results that are wrong without any exception; we only found out by comparing with a second one.
  - The storage server says ok and writes garbage. Checksums would have caught it, but nobody checks.
  - A member sends signed statements that contradict each other and the rest of us accept both.
  - Somebody runs a modified client that sends false state to its neighbours, and the network swallows it.
  - Calculations from one core are slightly off and nothing complains, so the bad numbers spread to all copies.
  - The subagent invented a file list and the coordinator took it as true.
  - It looks like a normal participant but it lies about what it has seen.
  - One oracle feeds a wrong price and the contract trusts it as if it were fine.
  - It says that it's healthy but it does nothing.
  - The consumer is connected and reads no messages until I restart it.
  - The process is up, the port is open, and no request gets an answer.
  - Green in the dashboard, dead for users.
  - The worker stopped taking jobs without an error, and its heartbeat goes on.
  - The liveness probe passes although the main thread has died.
  - ps shows it, but it doesn't react to anything.
  - Three workers of eight have been idle for days while the queue is full.
  - The agent is displayed as active; it hasn't produced a word since Monday.
  - The node takes part in the cluster, holds no data and serves no one.
  - Silent since 3 a.m., no crash, no log line, only a restart helps.
  - The scheduler's heartbeat is alive and no tasks get planned.
  - The websocket stays open and nothing comes through it any more.
  - A peer keeps sending blocks with invalid contents and we go on asking it for more instead of banning it.
  - One replica in the group has been tampered with. It takes part in every round, but its votes depend on who asks.
  - The results of one machine differ slightly from all the others for the same input, with no error logged. We replaced the CPU and it was fine.
  - The model says the deployment is finished and quotes a log that does not exist.
  - A malicious node can send one value to half of the network and another value to the rest, and both halves accept it.
  - The reviewer agent approves everything, including code that cannot even be compiled.
  - The drive confirms writes that it has never made durable, so the store believes in data that isn't there.
  - One gateway forwards altered transactions. Everybody trusts it since its signature is right.
  - A storage node returns zeros for some blocks and calls it a success.
  - If more than a third of the participants are dishonest the protocol gives wrong answers without noticing.
  - An upstream service returns 200 with an empty list whenever it has an internal error, and we delete everything accordingly.
  - The sensor has been reporting the same plausible value for a month although it's broken.
  - The Celery worker is shown as online, but it stopped consuming after the broker was restarted.
  - '/health returns 200, all other requests hang.'
  - The consumer thread died with an exception while the process lives on, so the pod is never restarted.
  - 'Kafka consumer: connected, assigned, no errors and no records, until it''s restarted.'
  - The scheduler process is there but hasn't planned anything for two days.
  - Kubernetes sees the container as running although the application inside of it is dead.
  - The runner says "idle, online" and takes no jobs.
  - The raft node thinks it is a follower, gets heartbeats and never applies anything.
  - Socket open, process sleeping, zero CPU, nothing in the log since yesterday.
  - The bot is displayed as online and doesn't react to messages.
  - The watch loop ended silently, the controller goes on running without doing anything.
  - A stuck process remains in state D and can't be killed.
  - The health endpoint is served by another thread and therefore hides that the work has stopped.
  - The member is in the list, answers pings and has not voted on anything for hours.
  - One of our validators is online and signs nothing.
  - There are no errors at all, the replica has just stopped taking part.
  - Health check green, queries hang. The load balancer has no reason to take it out.
  - To one neighbour it says that it has the block, to another one that it hasn't.
  - The thread that does the work died long ago. Everything else in the process is alive, so nobody restarts it.
  - The job runner appears as available, gets nothing done and doesn't complain.
  - The server returns success with an empty answer as soon as its backend is gone.
  - 'A half-broken node is worse than a dead one: it stays in rotation and spoils a part of the requests.'
  - It's connected to the broker, the subscription exists, and not one message is handled.
  - The bot is logged in and silent.
  - The follower confirms heartbeats but ignores log entries.
  - The supervisor is content since the process exists; it hasn't written a line in two days.
  - About forty minutes after the start our three queue workers no longer pick anything up. Stop them, start them, and the tasks flow again.
  - We have hundreds of nodes and often restart some of them. A few of the others then just hang there suspended and never consume a task again.
  - Each of the two workers accepted four jobs, finished them, and that was it. Asked what it's doing, it replies OK and an empty list.
  - Redis was gone for a moment, the worker logged that it's connected again, and since then it hasn't touched a single job.
  - Four servers with fifteen slots each, and after two hours none of them takes work any more, though all of the processes are there.
  - Events pile up in the service's queue while its sidecar keeps telling everyone that it's well. After a restart of the container the whole heap is handled at once.
  - 'Every few days the order service goes deaf: it''s connected to the broker, logs nothing, and gets no orders until somebody restarts it.'
  - Our web app serves its pages as usual, but it has stopped listening to the queue, which fills up. How could the health check notice that?
  - Nobody could submit a simulation for seven hours while the pod was Ready. We only found out because that namespace wrote fewer log lines than the other.
  - After some time the subscriber gets nothing more, without any message or error. Comparing thread lists, the one for keep-alive is missing.
  - There are plenty of messages in the subscription, our receiver is still running, and it simply doesn't fetch them after it has been quiet for a while.
  - One of the branch offices still has its connection but doesn't reply to pings, and each request that's routed there disappears as in a black hole.
  - 'One of our storage machines is half broken: it can be reached, so no one throws it out, and everybody who has the volume mounted hangs.'
  - One of 32 data nodes froze, yet it was still listed as part of the cluster, and all indexing timed out until we unplugged it from the network.
  - On two of the servers my query returns immediately, on the others the very same one never does, and everything looks fine in the overview.
  - Our external validator does send transactions, but under each block its signature is null and nobody can figure out why.
  - Someone with a hundred keys sits in the committee and has signed zero of the more than five thousand blocks he was supposed to sign.
  - I create a new instance and the operator ignores it. Its pod is healthy, its log empty. We restart it and it works, for some days.
  - Since the API server was restarted a changed deployment no longer leads to new pods, although the controller manager is up and doesn't complain.
  - The build machine is displayed as Idle in the settings and all I see is "Starting your workflow run". On Friday it was still working.
  - It does the first one or two jobs of the workflow and then idles with the rest of them waiting. Restarting its listener helps.
  - If no build comes for half an hour, our runner stays online and idle for ever after and is never given or takes another one.
  - The build instances boot, sit there without doing anything and shut down again. The checks on the pull request never begin.
  - A publisher signs two different cards with the same version number and shows one to each half of the registry. Both signatures are right, so everybody believes him.
  - I rename a station, the controller answers with success, and the old name is still there. It does that with every change lately.
  - When the laptop wakes up the socket looks alive and pings go back and forth, but the inbox counter of my browser never changes again.
  - After running for some days our indexer is still connected to the node and hears of no new block. We now reconnect when it's quiet.
  - I listen for trades. After a few hours no more come in, and there's no error and no close event either.
  - The price stream is open and silent, sometimes after twenty minutes, sometimes after an hour. The market certainly isn't.
  - When I pull the network cable and plug it in again the client says that it has recovered, but not a single trade arrives.
  - 'Scheduler container: running, zero restarts, database fine. Last line of its log is 36 minutes old and three jobs are overdue.'
  - Two of our data feeds are dead, the others go on. As the process itself stays alive nobody restarts it.
  - It works for days and then not one of the planned jobs is triggered any more. No error seen anywhere, and the service is running.
  - A job that should run every five minutes hadn't for a long while. Started by hand it works, memory and network are fine, and a restart cured it.
  - The job that's due every ten seconds was done once; since then the script just sits there and doesn't end.
  - Our reviewer reported that its comment was posted and even gave a number. There's no such comment; it was finished in two seconds, and we recorded a success.
  - The research report cites laws to the cent. Later it admitted that the helpers it had sent out never came back with anything.
  - Six of fifteen auditors handed in detailed findings about files that aren't in our repository. Not one of them had opened a single file.
  - The coordinator writes down a whole conversation with the implementer and the reviewer, verdict included, and neither was ever called.
  - I was told by the one who did the work that the two failing tests had always been broken. That wasn't true, and I passed it on.
signals:
  - { signal: request-timeout, from: peer, weight: 2 }
  - { signal: no-progress, from: any, weight: 2 }
  - { signal: heartbeat-late, from: peer, weight: 1 }
  - { signal: connection-timeout, from: peer, weight: 1 }
expects:
  - connections to the member succeed, requests to it time out
  - its log shows housekeeping but no consensus activity
  - the member's last acknowledgement or vote is old while those of its peers are recent
contradicts:
  - the member is refused or unreachable at the network level
  - the member's log stops
causes: [consensus-timeout, latency-spike, quorum-loss, message-delay]
confusable:
  - { pattern: process-pause, tell: 'A paused process logs nothing at all.' }
  - { pattern: network-partition, tell: 'A partitioned member reports its peers as unreachable.' }
  - { pattern: slow-disk, tell: 'With a slow disk, warnings about slow syncs precede the silence.' }
  - { pattern: node-crash, tell: 'A crashed process refuses connections and its peers mark it as down.' }
  - { pattern: distributed-deadlock, tell: 'A thread dump in which threads wait for each other explains the silence.' }
collect:
  - votes and acknowledgements per member
  - thread dump or goroutine dump of the silent member
  - what its health check tests, and what it returns while requests hang
  - each peer's view of the member at the same moment; differing views indicate a partial fault
mitigations:
  - take a thread dump, then restart the member
  - remove it from the voters if it does not recover
  - make health checks do real work (a read or write through the group)
  - exit the process when a critical thread fails, instead of swallowing the error
advice:
  lasting: take a thread dump of <node>, then restart it
  over:
    - 'find what <node> was doing from <time> on (thread dumps, its metrics, the kernel log): it was running but did no work'
    - make health checks do real work (a read or write through the group)
    - exit the process when a critical thread fails, instead of swallowing the error
findings:
  idle-worker:
    score: { base: 0.52, holdsTask: 0.08 }
    title:
      - <node> was running but completed no tasks for <duration>
      - <node> is running but completes no tasks
    summary:
      - <during>, <node> kept logging but mentioned no task, while <affected> completed <count:count:task>.
      - It held <task>, so it probably hung, unless that task is much larger than usual.
      - <!holdsTask?>It may have hung, stopped polling for work, or been assigned none.
verify:
  - the member acknowledges writes at the same rate as its peers; a passing health check is not enough
  - the member voting before it has fully caught up; a hung thread that the restart only hid
provoke: |
  // silent.mjs: passes its health check, accepts all other requests and never responds
  import { createServer } from 'node:http';
  createServer((request, response) => {
    if (request.url === '/health') response.end('ok');
  }).listen(8080);
  // node silent.mjs &
  // curl -s localhost:8080/health        ok
  // curl -sS -m 2 localhost:8080/read    curl: (28) Operation timed out ...
  // Expected: a health check of the process stays green; a check that does a read fails.
  //
  // For a member of a real group, put its data on a dedicated filesystem and freeze it.
  //   fsfreeze --freeze /mnt/member2     connections are accepted, nothing is acknowledged
  //   fsfreeze --unfreeze /mnt/member2   (never the filesystem that you work on)
metrics:
  - acknowledgements and votes per member
  - time since the last progress of each worker thread
  - requests accepted versus requests completed, per member
  - etcd_server_proposals_applied_total per member, versus the highest of the group
alerts:
  - no acknowledgement from a member for 10 heartbeat intervals while its health check passes; load can explain two missed heartbeats, but not ten
  - a probe that reads and writes through the group fails three times in a row; one failure may be an election
incidents:
  - { title: 'A Byzantine failure in the real world', url: "https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/", system: etcd }
  - { title: 'Kafka consumer ends its polling thread on an error it swallows; the operator looks healthy and consumes nothing', url: "https://github.com/IBMStreams/streamsx.kafka/issues/98", system: IBM Streams with Kafka }
  - { title: 'A leader with a slow disk answers its pings and so stays leader while every request is slow', url: "https://github.com/palantir/atlasdb/issues/4538", system: AtlasDB TimeLock }
references:
  - { title: 'etcd, metrics', url: "https://etcd.io/docs/current/metrics/" }
false_positives:
  - a learner or an observer does not vote by design
  - a member that is still loading a snapshot
cases:
  fires:
    - symptoms: One of five brokers looks healthy in every check, but requests that reach it hang and nobody takes it out.
    - symptoms: The worker is up and shown as running, yet it has taken no job since yesterday and logs no error.
  quiet:
    - symptoms: One of five brokers crashed with a segmentation fault and was replaced.
    - symptoms: The replica is eight minutes behind the primary and catches up slowly.
  confusable:
    - symptoms: The server exits with a panic; the other members mark it as down at once.
      expect: node-crash
