# yaml-language-server: $schema=coordination.schema.json
# The words by which records describe tasks, replicas and progress. Case, `_`, `-`, `.` and camel case do not matter.

# What a record says happened. An entry is one word or two, in the form in which it is logged.
events:
  # Taking a task in a way that excludes other workers.
  claim: [claimed, claims, acquired, acquires, leased, locked, reserved, checked out, took ownership, now owns, got lock, got lease, obtained, won, claim ok, claim succeeded, claim successful, claim accepted, claim confirmed]
  # Taking a task, usually alone.
  take: [picked, picks, picking up, pickup, took, takes, taking, taken, grabbed, grabs, dequeued, popped, pulled, assigned, assigns, assigning, dispatched, dispatching, delegated, delegating, allocated, handed, gave, given, granted, claim, claiming, acquire, lease, assign, dispatch, dequeue]
  # Beginning work that others may do as well.
  start: [start, started, starting, starts, begin, begins, began, beginning, processing, working, running, executing, performing, handling, received, accepted, got, fetched, active, in progress]
  finish: [done, finish, finished, finishes, complete, completed, completes, completion, succeeded, success, successful, successfully, processed, performed, executed, handled, resolved, acked, ack, acknowledged, closed, result]
  fail: [fail, failed, fails, failure, error, errored, exception, raised, threw, crashed, panicked, aborted, killed, died, interrupted, cancelled, canceled, terminated, gave up, giving up, dead letter, dead lettered, dlq, discarded]
  release: [release, released, releases, releasing, unlocked, unassigned, unclaimed, requeue, requeued, requeuing, requeueing, re queued, re queuing, re enqueued, reenqueued, returned, returning, put back, gave back, giving back, handed back, handed off, handed over, handing off, handing over, handoff, transferred, nack, nacked, yielded, relinquished, revoked, preempted, deferred, postponed, rescheduled, paused, suspended, parked, snoozed]
  expire: [expired, expiry, lapsed, timed out, stalled, missed heartbeat, missed heartbeats, unresponsive, dead, evicted, reaped]
  # A claim or an update that had no effect.
  reject: [rejected, rejecting, refused, denied, declined, lost, conflict, mismatch, already, skip, skipped, skipping, ignored, ignoring, dropped, dropping, discarding, stale, outdated, backing off, abandoning, withdrawn, withdrawing, busy, held by]
  # Taking over from an earlier attempt.
  retry: [retry, retrying, retried, retries, redelivered, redelivery, redelivering, reclaimed, reclaiming, re claimed, reassigned, reassigning, re assigned, took over, taking over, takes over, takeover, stole, stolen, stealing, resumed, resuming, recovered, recovering, rerun, again]
  # A deliberate return to an earlier state.
  reset: [reset, resetting, restart, restarted, restarting, rollback, rolled back, rolling back, reverted, reverting, revert, restored, restoring, rewind, rewound, rewinding, replaying, reopened, recreated, deleted, undo, from scratch, starting over, replanned, replanning, truncated]
  # Work that several workers do on purpose.
  share: [broadcast, broadcasting, fanout, fan out, fanned out, fanning out, speculative, speculatively, hedged, hedging, redundant, shadow, backup copy, all workers, all agents, shared lock, read lock]
  # Joining the writes that replicas made to one value.
  merge: [merged, merging, converged, reconciled, gossiped, crdt, lww, remote update]
  # Not yet, or not at all.
  negate: [not, no, never, cannot, unable, couldn, didn, without, trying, attempting, requesting, waiting, awaiting, will, still, renewed, renewing, extended, extending, heartbeat]
  advance: [progress, complete, completed, done, finished, processed, downloaded, downloading, download, uploaded, uploading, upload, transferred, copied, copying, synced, syncing, migrated, imported, indexed, encoded, encoding, transcoding, rendered, rendering, advanced]
  write: [saved, stored, wrote, written, write, updated, update, set, now, committed, persisted, applied, bumped, checkpoint, checkpointed, advanced, state]
  read: [read, reads, served, serving, get, fetched, loaded, received, receiving, sent, sending, request, response, cache, cached, returned]
  # Passing something on, which others see and which cannot be taken back.
  emit: [sent, sending]
  # What does harm if it is done twice for one piece of work.
  effect: [charged, billed, paid, debited, credited, refunded, shipped, delivered, consumed, fulfilled]

# What a value is, by the last word of its field's name or by the word before it. `id`, `name` and `number` are skipped.
names:
  # Fields whose value says what happened.
  event: [event, evt, ev, action, act, op, operation, type, kind, status, state, outcome, transition, verb, what, msg, message, reason]
  task: [task, job, jid, subtask, item, workitem, work, unit, ticket, issue, order, assignment, activity, todo, chunk, batch, build, message, msg]
  # What a task produces. Its id is followed like that of a task.
  deliverable: [payment, invoice, shipment, booking, upload]
  # What each claim has of its own, whatever the task.
  lease: [lease, claim, token, receipt, handle, fence, ttl]
  worker: [worker, wid, agent, subagent, consumer, executor, runner, owner, holder, assignee, claimant, claimer, actor, bot, processor, replica, node, host, hostname, pod, instance, server, member, site, by, who]
  # The other end of an exchange, and other values that identify neither the writer nor the object.
  unrelated: [from, peer, sender, source, src, origin, remote, leader, with, trace, span, correlation, request, req, connection, conn, socket, session, fd, level, lvl, severity, time, timestamp, ts, date, logger, caller, line, ms, duration, elapsed, latency, took, eta, speed, rate]
  # Two claims that differ in one of these are for different work.
  part: [queue, topic, shard, partition, part, piece, slice, segment, range, chunk, split, step, stage, phase, role, subtask, index, copy, workflow, run, dag, pipeline, tenant, namespace, project, class]
  attempt: [attempt, attempts, try, tries, retry, retries, delivery, deliveries, made]
  object: [doc, document, key, object, obj, entity, record, row, plan, file, path, url, table, collection, bucket, shard, partition, range, group, keyspace, volume, cart, counter, register, set, list, board, room, account, download, upload, transfer, goal, workflow, run, stage, phase, milestone, term, epoch]
  # Objects that a plain number may identify.
  record: [account, doc, document, entity, cart, sku, product]
  # Ids of whom or what a record is written for, which many pieces of work share.
  context: [pid, process, thread, tid, user, customer, tenant, client, cluster, service, container, app, project]
  # In order of preference.
  version: [version, ver, revision, rev, v]
  position: [applied, height, index, idx, lsn, zxid, txid, seq, seqno, sequence, offset, generation, gen, clock, lamport, commit, slot, block]
  hash: [hash, digest, checksum, fingerprint, crc, crc32, md5, sha, sha1, sha256, root, etag, sum]
  progress: [progress, completion, complete, completed, done, processed, downloaded, uploaded, transferred, copied, checkpoint]
  percent: [percent, percentage, pct, perc]
  # Parts of a task that follow one another, as in `step 3/10`.
  step: [step, steps, stage, phase, milestone, iteration]

# Words anywhere in a name, or in a record with a percentage, that change what it means.
qualifiers:
  # A hash of all replicated data.
  state: [state, merkle, root, app, store, content, data, doc, document, tree, plan]
  # A hash or version that replicas need not share, or that is not the current one.
  other: [config, configuration, binary, build, image, git, wal, segment, sst, file, disk, password, cert, token, session, request, message, msg, payload, delta, software, api, client, protocol, schema, expected, old, prev, previous, before, parent, base, remote, peer, their, incoming, min, max, target]
  # The value before an update.
  former: [old, prev, previous, before]
  # The value after it.
  latter: [new, after]
  # An amount that rises and falls.
  gauge: [cpu, memory, mem, heap, disk, usage, used, free, load, utilization, utilisation, battery, hit, miss, rate, ratio, loss, error, errors, confidence, score, accuracy, coverage, remaining, left, full, capacity, discount, humidity, budget, context]
