id: milestone-skew
title: Milestone skew
status: stable
severity: medium
summary: Agents or workers that should pass a step together are in different phases. Some wait at a barrier that others never reach, or depend on an unfinished step.
aliases: [phase skew, barrier mismatch, agents in different phases]
symptoms:
  - agents are in different phases of the plan
  - some workers wait at a barrier that others never reach
  - one worker enters the checkpoint and the others do not
  - milestones of the agents do not match
  - an agent starts the next phase before the others have finished the last
  - rank 0 waits at the barrier while the other ranks are elsewhere
  - milestone is reported as reached by one agent and open by another
  - collective operation times out because a rank is missing
  - dependent phase starts before its milestone is complete
  - workers disagree on which step they are in
  - some workers are already in the next phase while others have not finished the last one
  - step two started although step one was not done everywhere
  - one participant never reaches the barrier and all others wait
  - agents work on different versions of the plan
accounts:
  - One team is already in phase three while the other still does phase one.
  - The workers of step two start although step one hasn't finished everywhere.
  - One participant waits at the barrier and the rest have passed it.
  - The agents disagree on which milestone has been reached.
  - Half of the nodes have done the migration and the rest wait for it.
  - Training hangs because one rank is an iteration behind.
  - The frontend was released for the new phase before the backend was there.
  - 'The stages of the pipeline are out of step: one writes batch 12, the next reads batch 9.'
  - One validator is in a different epoch from the others.
  - The coordinator thinks that the stage is complete; two workers are still in it.
  - One agent reports the plan as done, the next one hasn't begun its part on which it depends.
  - The barrier is never complete as one of the processes was counted twice.
  - Some services have switched to the new period and others still book into the old one.
  - Some ranks have begun epoch 5 while one is still in epoch 4, and the collective operation hangs.
  - Half of the teams think that the design phase is over.
  - Node A has already switched to the new shard layout, node B hasn't, and they reject each other's requests.
  - Stage two reads its input before all the tasks of stage one have written theirs.
  - The barrier was released though one worker hadn't arrived.
  - Checkpoint 12 was completed by all operators except one, which is still at 11.
  - The parties of the protocol are in different rounds.
  - The agents work by the same plan, but one of them believes that step 3 is done and another one that it's still open.
  - The migration is finished in the EU region and has not been started in the US one.
  - The testing agent began before the implementing agent had delivered.
  - The sync committee is one period behind the head.
  - Some of the services are past the cut-over date and the rest is not.
  - The coordinator moves on to the next phase too early since it counts the answers wrongly.
  - They should start the next phase together, but one is still in the last one.
  - One group waits for the others at a point that the others have never heard of.
  - The second step has begun on the basis of a first one that wasn't ready.
  - Everyone has another idea of how far the project is.
  - Three of the four have reached the meeting point, the fourth has gone past it.
  - The builder is on iteration 6 and the tester on iteration 4.
  - The nodes are in different epochs and ignore each other.
  - Phase two was announced to half of the workers.
  - One part of the system has been migrated and talks to parts which haven't.
  - Two of the workers have ten batches in an epoch and the third has eleven. The third one sits there for ever with its last batch.
  - The process on the first machine printed "training finished" and exited, and the two on the third machine still wait in the middle of the last epoch.
  - 'With batch size 256 the job never comes to an end after epoch 4: one machine has run out of images and the other expects another round from it.'
  - After the final step some of the processes are already in evaluation and others still want to exchange gradients; the log lists ranks 3 and 6 as missing.
  - Worker 5 logs batch 0 of epoch 1, worker 1 logs batch 80 of epoch 0, and since then nobody logs anything.
  - Rank 2 got eight batches and the rest four each. It hangs in its fifth step while the others say that they're through.
  - If the rows can't be divided evenly among the workers, training stops without any error near the end of the epoch.
  - Six GPUs are idle and done, two still show 100% and wait; half an hour later the whole job is killed.
  - Four validators are alive and all of them vote for the same proposal, but each in another round, so there are never enough votes together.
  - The logs are full of peers that say they're in round 2 when we are in round 0; blocks do come, only not in the first attempt.
  - One of our nodes has been in epoch 70 since yesterday, the rest of the network is in 73. It accepts the messages about the change and stays where it is.
  - After the epoch length was changed, node A counts epochs of 2 blocks and node B still epochs of 32, and B drops out with an invalid block.
  - The validator has all the newest blocks and still keeps proposing for a round that the others left a hundred rounds ago, so its votes are worth nothing.
  - Three nodes go on to height 784 while the fourth is in round 218 of height 781 and talks to itself.
  - 'The review agent writes its summary with "research: not available", because the research agent of the same phase was only just starting.'
  - The planner said that deployment must come after the tests, yet the deploying agent got going straight away with nothing tested.
  - The web server was up before the schema job had run, and so the new column can't be queried until I restart it.
  - I ran the data conversion as the upgrade guide says and it complains about a missing column; apparently the structure was to be changed by another container first.
  - I lined up the logs of the four GPUs. Up to operation 284 they're alike, then one asks for a gather while the other three have moved on to a broadcast.
  - If the first process runs into a write error it leaves the function early, and all the others stay in the broadcast for ever.
  - One mesh had a wrong line in its input. Its process went back to the main program, the others waited in the middle of the set-up and nothing moved.
  - Processes that have nothing to read skip the common reading step, so those which do have data hang in it.
  - In a job split into several simulations, one script does some preparation before it initialises, and all the other simulations can't begin until it does.
  - When connecting fails, rank 0 gets the error and goes on. The rest of the ranks are still in the connect call an hour later.
  - This keyper logs that it missed the dealing phase; when it sends its share, the others are already accusing and the key isn't produced.
  - After a change of authorities one node began key generation a few seconds after the rest. The first messages were over by then and it can't join in any more.
  - All five agents have confirmed that implementation is finished, yet the pipeline still counts them as working on it, twenty minutes later.
  - The pipeline has moved on to planning, but the contract file still says refinement, and so every plan that an agent hands in is refused.
  - The reviewer has signalled the end of the plan phase. The three authors agreed as well, though never signalled it, and they poll for messages that won't come.
  - The agent reports that it's through with the first phase, the phase itself is still "running" in the database and the review never starts.
  - One player already gets cards for a new hand, the one who called last still looks at "waiting for other players".
  - After the race we all went back to the lobby; for the host a new race began at once while everyone else was left sitting there.
  - One input has already sent its marker for checkpoint 2, the other hasn't finished checkpoint 1, and the task that reads both shows absurd waiting times.
  - I updated the node a few days after the new rules had come into force. It never noticed the switch and still applies the old ones.
  - After a failed start my game believes that the round is running and the server that it isn't, so I can neither end nor begin one.
  - The round couldn't be set up and the server is back at waiting for players, but my screen is already at "join game".
  - The host can get ready for the next round; the players who joined him are still treated as being in the last one.
  - One process arrives a second late at the barrier. Those on its machine get through, the ones on other machines stay in it for ever.
  - I allow two stages at a time. These two wait at the meeting point for the other four, which only start once the two are done.
  - The program goes on as soon as the first module reports that it has arrived, though the rest are still on their way.
signals:
  - { signal: barrier-timeout, from: any, weight: 3 }
  - { signal: no-progress, from: any, weight: 1 }
expects:
  - the last step that each participant logged differs
  - the participants that are ahead wait in the same call; those behind wait for something else or took another branch
  - each participant used a local value (its clock, data or count) to decide whether to enter the step
contradicts:
  - all participants are in the same step and wait for a shared external resource
  - the participant that is behind has crashed
causes: [distributed-deadlock, throughput-collapse, causal-order-violation]
confusable:
  - { pattern: distributed-deadlock, tell: 'In a deadlock each participant holds what another needs; here one never reached the barrier.' }
  - { pattern: node-crash, tell: 'If the missing participant crashed, the crash is the cause.' }
  - { pattern: orphaned-task, tell: 'If the step that is missing has no live owner, it is orphaned.' }
  - { pattern: latency-spike, tell: 'A straggler that arrives late is slow; with skew it never arrives.' }
collect:
  - the last step or phase logged by each participant, with time
  - stack traces of both waiting and non-waiting participants
  - the conditions by which a participant enters the step
mitigations:
  - stop all participants and restart them from the last step that all completed
  - let one coordinator decide on each step and send the decision to all
  - enter barriers under conditions that are the same everywhere (step number, never a local clock)
  - give every barrier a timeout that reports the missing participant
  - mark a milestone as reached only when every part of it is confirmed
advice:
  lasting: find which participant <node> is waiting for, from the last step each logged, and take its stack trace before stopping them all
  over:
    - find which participant <node> waited for at <time>, from the last step each logged
    - give every barrier a timeout that reports the missing participant
findings:
  barrier-timeout:
    score: { base: 0.52, repeats: 0.15, sustained: 0.1, severalObservers: 0.03, errorLevel: 0.05, infoOnly: -0.15, duringMaintenance: -0.3 }
    title: a barrier timed out on <observers>
    summary:
      - <lines>.
      - At least one participant did not reach the barrier in time.
verify:
  - all participants report the same phase, and the barrier opens
  - 'missing output from steps that were skipped as a workaround'
provoke: |
  // Each worker decides by its own clock whether to save a checkpoint, and saving waits for all.
  const barrier = new Barrier(workers.length);
  const run = async (worker) => {
    for (let step = 0; step < 1000; step++) {
      await train(worker, step);
      if (Date.now() - worker.lastSaved > 10_000) { await barrier.wait(); worker.lastSaved = Date.now(); }
      await allReduce(worker, step);
    }
  };
  await Promise.all(workers.map(run));
  // Expected: sooner or later one worker is a millisecond past the 10 s and waits at the barrier, the
  // others wait in allReduce, forever. With `if (step % 100 === 0)` it cannot happen.
metrics: [step or phase per participant, largest difference between participants, time spent waiting at barriers, barriers that timed out]
alerts:
  - the phases of two participants differ by more than one for longer than a usual phase lasts. One of them will never arrive.
  - a participant waits at a barrier for longer than three times the median. Name the missing one in the alert.
incidents:
  - { title: 'One process enters the checkpoint block with its barrier and the others do not', url: "https://github.com/speechbrain/speechbrain/issues/1166", system: SpeechBrain }
  - { title: 'Rank 0 waits at a barrier, the other ranks are still fetching data', url: "https://github.com/dylanyunlon/Neuron_SP/issues/73", system: Neuron_SP }
  - { title: 'The other ranks go on while rank 0 saves, and their collective operation times out', url: "https://github.com/instructlab/training/pull/566", system: InstructLab Training }
references:
  - { title: 'How ranks can come to disagree on the checkpoints to keep', url: "https://github.com/Lightning-AI/pytorch-lightning/pull/4323" }
  - { title: 'Steps out of sync while one worker saves', url: "https://github.com/horovod/horovod/issues/233" }
false_positives:
  - a pipeline whose stages are meant to be in different steps
cases:
  fires:
    - symptoms: Some workers wait at a barrier that others never reach, since each decided on its own whether to enter the checkpoint phase.
    - logs: |-
        10:00:00 [rank1] W stall_inspector.cc:138 One or more tensors were submitted to be reduced, gathered or broadcasted by subset of ranks and are waiting for remainder of ranks for more than 60 seconds.
        10:10:00 [rank3] Watchdog caught collective operation timeout: WorkNCCL(SeqNum=64214, OpType=ALLGATHER, Timeout(ms)=600000)
  quiet:
    - symptoms: The consumer lags behind by a million messages.
    - symptoms: The certificate has expired.
  confusable:
    - symptoms: Two processes each hold a lock and wait for the lock of the other.
      expect: distributed-deadlock
