id: crash-between-writes
title: Crash between two writes
status: stable
severity: high
summary: An operation makes two writes that are not atomic, and its process stops after the first. Nothing completes or undoes the operation, so it stays half done.
sign: after a crash, only the first of two writes exists
aliases: [dual write, partial write after a crash, non-atomic writes, half-finished operation]
expects:
  - the first write is there, and the second was never sent
  - the writer crashed or was stopped between the two, and only operations in flight at that time are affected
contradicts:
  - both writes are in one transaction or one atomic command
  - the second write was acknowledged and vanished later
causes: [state-divergence, message-loss, orphaned-task]
confusable:
  - { pattern: node-crash, tell: 'The crash is only the trigger if the process runs again and its last operation stays half done.' }
  - { pattern: lost-update, tell: 'A lost update was acknowledged; here the second write was never made.' }
  - { pattern: orphaned-task, tell: 'An orphaned task is still marked as claimed; here nothing records that work remains.' }
  - { pattern: message-loss, tell: 'If the message was sent and the consumer never got it, it was lost on the way.' }
  - { pattern: data-corruption, tell: 'A corrupt file cannot be read; here each record is valid, and its counterpart is missing.' }
collect:
  - the writes of one affected operation in each store, and the time at which its process stopped
  - the order of the writes in the code, including acknowledgments, publishes and expiries
  - what the process does at startup about unfinished operations
mitigations:
  - compare the two stores, and complete or undo the operations that are half done
  - within one store, make the writes atomic with a transaction, a script or one command (SET with NX and EX)
  - across stores, record the intent with the first write (an outbox), and repeat the second until it succeeds
  - acknowledge a message only after its effect is stored, and make that effect idempotent
verify:
  - after a kill at each write and a restart, the operation is complete or absent
  - the second write can now happen twice; operations from before the fix stay half done
provoke: |
  // crash.mjs: a consumer dies between its two steps, and its successor takes what is still queued
  for (const steps of [['acknowledge', 'store'], ['store', 'acknowledge']]) {
    const queue = ['order-7'], receipts = new Set();
    const run = { acknowledge: () => queue.shift(), store: (id) => receipts.add(id) };
    run[steps[0]](queue[0]);                                                 // then the crash
    for (const id of [...queue]) for (const step of steps) run[step](id);    // after the restart
    console.log(steps.join(', then '), { queued: queue.length, receipts: receipts.size });
  }
  // Expected: acknowledging first leaves no receipt and an empty queue. Storing first leaves one receipt.
fault:
  inject:
    - action: kill
      what: "the writer at the reply to its first write (reply: true)"
  scenario: start one operation, and wait for the restart and any recovery
  assert: both writes are there, or neither
metrics: [records without their counterpart, age of the oldest unsent outbox row, locks without an expiry]
alerts:
  - a record lacks its counterpart for longer than an operation and a restart take. By then nothing is in flight.
incidents:
  - { title: 'An exit between SETNX and EXPIRE leaves a batch locked for good', url: "https://github.com/gzigzigzeo/sidekiq-grouping/pull/23", system: sidekiq-grouping }
  - { title: 'The master lock never expires if the scheduler dies right after setting it', url: "https://github.com/actionhero/node-resque/issues/281", system: node-resque }
references:
  - { title: 'Why a job that is enqueued after the commit can be lost', url: "https://github.com/brandur/sorg/issues/239" }
false_positives:
  - a second write that an outbox or a recovery job makes a little later
cases:
  fires:
    - symptoms: The service was killed in the middle of a transfer, so one account was debited and the other never credited.
    - symptoms: After a crash the row is in the database, but its event was never published.
  quiet:
    - symptoms: The process crashes on startup again and again with the same error.
    - symptoms: Explain the difference between the two write modes in the documentation.
  confusable:
    - symptoms: Acknowledged writes are missing after the failover to the replica.
      expect: lost-update
