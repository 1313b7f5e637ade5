id: milestone-skew
title: Milestone skew
status: stable
severity: medium
summary: Agents or workers that should pass a step together are in different phases. Some wait at a barrier that others never reach, or depend on an unfinished step.
sign: some workers wait at a step that others never reach
aliases: [phase skew, barrier mismatch, agents in different phases]
signals:
  - { signal: barrier-timeout, from: any, weight: 3 }
  - { signal: no-progress, from: any, weight: 1 }
stated:
  - signals: [barrier-timeout]
    culprit: peer
    title: <node> did not arrive at a common step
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
