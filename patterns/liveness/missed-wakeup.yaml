id: missed-wakeup
title: Missed wake-up
status: stable
severity: high
summary: A process waits for a notification that was sent before it began to listen. The work is done or ready, and the waiter sleeps until a timeout or the next notification.
sign: the work is ready, but its waiter sleeps until a timeout
aliases: [lost wakeup, missed wakeup, lost wake-up, missed signal, subscribe race]
expects:
  - the notification was sent after the waiter's last look at the state, and before its subscription took effect
  - the awaited state is already there while the waiter is idle
  - fast work fails more often than slow work
contradicts:
  - the awaited work has not finished, or no notification was sent
  - the subscription was confirmed before the notification was sent
causes: [message-delay, latency-spike]
confusable:
  - { pattern: message-loss, tell: 'If the receiver was already subscribed, or was reconnecting, the message was lost on the way.' }
  - { pattern: distributed-deadlock, tell: 'In a deadlock the other side waits too; here it has finished.' }
  - { pattern: orphaned-task, tell: 'An orphaned task was never finished; here only the news of it is missing.' }
collect:
  - the times of the check, the confirmed subscription and the notification
  - the state of the awaited work while the waiter hangs
  - how many receivers the notification had (the reply to PUBLISH in Redis)
mitigations:
  - wake the waiters by repeating the notification
  - subscribe first, await the confirmation, then check the state, and only then wait
  - check the state again after every reconnect and at an interval
  - use a channel that keeps events, such as a stream read from a known position
verify:
  - the waiter returns when its subscription is delayed until the work has finished
  - completion handled twice, by the check and by the notification; listeners that are never removed
provoke: |
  // wakeup.mjs: the job ends between the waiter's check and its subscription
  import { EventEmitter, once } from 'node:events';
  import { setTimeout as sleep } from 'node:timers/promises';
  for (const checksAgain of [false, true]) {
    const job = new EventEmitter();
    sleep(5).then(() => { job.isDone = true; job.emit('done'); });
    const wait = async () => {
      if (job.isDone) return;
      await sleep(20);                           // the subscription is on its way
      const done = once(job, 'done');
      if (!checksAgain || !job.isDone) await done;
    };
    console.log({ checksAgain }, await Promise.race([wait().then(() => 'woke'), sleep(200, 'hangs')]));
  }
  // Expected: the waiter hangs, unless it checks again after subscribing.
fault:
  operations: [beginning to wait, sending the signal]
  inject:
    - action: hold
      what: the waiter's SUBSCRIBE, LISTEN or watch request, for longer than the work takes
  scenario: start the waiter together with short work that notifies it
  assert: the waiter returns within a deadline that is longer than the hold
metrics: [waits that time out although the work is done, notifications without a receiver, time from completion to wake-up]
alerts:
  - a wait times out on work that finished before the deadline. The work was not slow, so its notification was missed.
incidents:
  - { title: 'Waiting for a job times out if it completes before the listeners are registered', url: "https://github.com/taskforcesh/bullmq/pull/383", system: BullMQ }
  - { title: 'finished() never resolves for a job that completed and was removed before the subscription', url: "https://github.com/OptimalBits/bull/issues/1906", system: Bull }
  - { title: 'The complete handler is sometimes not called for a job that is shown as complete', url: "https://github.com/Automattic/kue/issues/154", system: Kue }
false_positives:
  - a long poll that times out because nothing happened
cases:
  fires:
    - symptoms: The client waits for an event that was already sent.
    - symptoms: Very fast jobs are completed, but the caller that waits for the result hangs until its timeout.
  quiet:
    - symptoms: How do I subscribe to the events of a queue?
    - symptoms: The node ran out of memory and was killed.
  confusable:
    - symptoms: Two transactions each hold a lock and wait for each other forever.
      expect: distributed-deadlock
