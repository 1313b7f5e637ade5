id: publish-before-commit
title: Publish before commit
status: stable
severity: high
summary: A job or event is sent from inside a transaction. Its consumer runs before the commit, and finds no record or the old one, or acts on a change that is then rolled back.
sign: a new job cannot find its record, but a retry can
aliases: [enqueue before commit, enqueue inside a transaction, job runs before commit]
expects:
  - the consumer's read lies between the publish and the producer's commit
  - the record exists afterwards, and the same job succeeds when it is run again
  - it happens more often with idle consumers and long transactions
contradicts:
  - the commit was acknowledged before the message was sent
  - the queue is a table that is written in the same transaction
causes: [causal-order-violation, stale-read, message-loss]
confusable:
  - { pattern: stale-read, tell: 'If the commit came first and the consumer reads from a replica, the replica was behind.' }
  - { pattern: causal-order-violation, tell: 'There two messages arrive in the wrong order; here one message overtakes the commit of its own data.' }
  - { pattern: crash-between-writes, tell: 'If the record was committed and no message was ever sent, the producer stopped between the two.' }
collect:
  - the times of the publish, the consumer's read and the commit for one id
  - where the code publishes, and whether a caller or the framework has a transaction open there
  - what the consumer does when it finds no record
mitigations:
  - run the failed or discarded jobs again
  - publish from a hook that runs after the commit
  - if no message may be lost, write it to an outbox table in the same transaction, and relay it from there
  - let the consumer retry a missing record a few times instead of discarding the job
verify:
  - the consumer finds the record when the commit is delayed, and gets no message after a rollback
  - a crash between the commit and the publish now loses the message, unless there is an outbox
provoke: |
  // publish.mjs: the consumer is faster than the commit
  import { setTimeout as sleep } from 'node:timers/promises';
  for (const afterCommit of [false, true]) {
    const committed = new Set();
    const publish = (id) => sleep(5).then(() => console.log({ afterCommit, found: committed.has(id) }));
    const commit = (id) => sleep(20).then(() => committed.add(id));
    if (afterCommit) await commit(7).then(() => publish(7));
    else await Promise.all([publish(7), commit(7)]);
  }
  // Expected: the consumer finds the record only if it is published after the commit.
fault:
  operations: [creating the record, one poll of its consumer]
  inject:
    - action: hold
      what: the producer's COMMIT
  scenario: create one record while a consumer is running and idle
  assert: the job has its effect at the first attempt
metrics: [jobs that find no record, jobs that succeed only on a retry, time from publish to commit]
alerts:
  - a job finds no record for an id that exists a moment later. A deleted record would stay missing.
incidents:
  - { title: 'Workers that are enqueued in after_create sometimes cannot find the record', url: "https://github.com/sidekiq/sidekiq/issues/322", system: Sidekiq }
  - { title: 'Jobs enqueued inside a transaction can run before their data is there', url: "https://github.com/discourse/discourse/pull/11293", system: Discourse }
  - { title: 'Notification jobs are processed before the event behind them is committed', url: "https://github.com/griffithlab/civic-server/pull/661", system: CIViC }
references:
  - { title: 'Active Job delays enqueuing until after the commit', url: "https://github.com/rails/rails/pull/51426" }
false_positives:
  - a job for a record that was deleted while the job waited
cases:
  fires:
    - symptoms: The background job sometimes cannot find the record that was just created, and works when it is retried.
    - symptoms: We publish the event inside the transaction, and the consumer reads the row before it is committed.
  quiet:
    - symptoms: Document how to publish the package after a commit.
    - symptoms: The certificate of the broker has expired.
    - symptoms: The favicon is not found.
  confusable:
    - symptoms: Right after a write to the primary, a read from the lagging replica returns the old value.
      expect: stale-read
