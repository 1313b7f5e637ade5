# yaml-language-server: $schema=words.schema.json
# The words people use to describe failures, grouped by meaning. Words are compared by stem, so `write` also matches `writes`
# and `writing`; list irregular forms and synonyms here. A word may have several meanings. `not reach` is a
# negated word: "cannot reach", "is not reached", "never reaches".
negators: [no, not, never, without, cannot, nobody, none, neither, nor, nothing, unable, fail to, fails to, failed to, failing to, no longer, instead of, rather than, refuse to, refuses to, hardly, nowhere, no one]
fillers: [ten, fifteen, twenty, thirty, sixty, hundred, thousand, first, next, time, times, minute, minutes, hour, hours, day, days, three, four, five, six, through, everything, yet, back, problem, whole, part, bit, well, soon, right, set, however, though, small, large, big, between, against, among, around, within, a, an, the, and, or, of, to, in, on, at, by, for, with, from, into, is, are, was, were, be, been, being, am, it, its, this, that, these, those, there, here, as, than, then, so, such, we, you, he, she, they, them, their, his, her, our, your, my, i, me, us, who, whom, which, what, how, where, why, has, have, had, do, does, did, done, will, would, can, could, may, might, shall, should, must, just, very, quite, also, too, even, only, some, any, every, all, each, other, another, more, most, much, many, few, several, still, about, over, under, up, down, out, off, if, but, because, although, though, while, when, whenever, after, before, during, until, since, via, per, get, gets, got, getting, go, goes, going, went, come, comes, came, coming, take, takes, took, taken, taking, make, makes, made, making, one, thing, things, way, like, same, new, now, case, example, e, g, own, let, say, says, said, use, uses, used, using, be, s, t]
# Words that begin a feature request. Words that are also nouns (`update`, `change`, `log`) count only with the following word.
requests: [which, would, i d, it d, how long, how many, how does, how is, how are, does it, do clients, do messages, are messages, can two, can i, can we, can you, can the, can someone, could you, could someone, would you, should i, should we, are there, do i, do we, which of, when should, where do, where can, how would, what does, what are, i would, i propose, i suggest, i wonder, i miss, we would, just wondering, idea, translation of, an option, an official, a filter, support, being able, add, adds, adding, allow, allows, make, define, improve, implement, introduce, expose, provide, extend, refactor, rename, clarify, evaluate, describe, explain, mention, document, support for, support the, update the, update docs, update documentation, update readme, change the, change default, log the, log an, log all, log actual, reduce the, reduce log, reduce common, quiet default, silence the, use a, use the, let users, let us, feature request, feature, proposal, enhancement, it would, would it, could we, can we, consider adding, please add, please provide, please support, please make, please let, please document, is there, is it, how do, how to, how can, what happens, what would, does the, do you, do not, ensure, ensures, investigate how, link to, show the, print the, bump, upgrade to, provide a, feat, docs, doc, chore, improvement, rfc, this adds, this allows, this makes, this pr, this change, this commit, this patch, as operator, updates the]
# What follows these words is guessed or excluded, and so is no evidence: "maybe the disk", "we ruled out DNS".
guesses:
  - '{maybe|perhaps|probably|possibly|presumably|likely|supposedly}'
  - '{i|we} {suspect|suspected|think|thought|guess|assume|assumed|believe|suppose|bet|wonder|fear|doubt|blame|blamed}'
  - '{colleague|colleagues|team|ops|support|vendor} {suspect|suspects|think|thinks|blame|blames}'
  - "{i|we} {do not|don't} {think|believe}"
  - '{my|our|first|best|current|working} {guess|theory|suspicion|hunch|hypothesis|bet}'
  - '{could|might|can} {it|this|that} be'
  - '{is this|is it} {a|an|the|caused|due|related}'
  - '{looks|smells|sounds|feels|seems} like {a|an}'
  - '{not sure|unsure|wondering} {if|whether}'
  - '{i|we|have|already} {ruled out|excluded}'
  - "{it is|it's|this is} not {a|an|the}"
  - "{it|this} isn't {a|an|the}"
  - '{not|never} {caused by|due to|related to}'
  - '{nothing to do with|unrelated to|no sign of|no signs of|no evidence of}'
# A clause with these words is no evidence as a whole: "the network is fine", "DNS might be involved".
dismissals:
  - '{is|are|was|were|looks|look|seems|seem|works|work} {fine|ok|okay|normal|correct}'
  - '{ruled out|checks out|check out fine}'
  - "{not|isn't|aren't|wasn't} {the|our} {problem|cause|issue|reason|culprit}"
  - "{not|isn't|aren't|wasn't} {full|exhausted|expired|overloaded|saturated}"
  - '{network|disk|disks|dns|hardware} {is|are|looks|look} {healthy|stable|good}'
  - '{firewall|firewalls|selinux|apparmor} {is|are|was|were} {off|disabled|open|stopped|turned off}'
  - '{memory|heap|cpu|load} {is|was|stays|looks} {flat|stable|steady}'
  - '{is|was} {my|our} {first|initial|original} {guess|theory|suspicion|hypothesis}'
  - '{is|was} a red herring'
  - '{plenty of|enough free|lots of free}'
  - '{might be|may be the|could be the|could be a|may be a|is suspected to|is my guess|is our guess}'
# Concepts that identify a failure on their own; a single word from any other concept is weak evidence.
telling: [split-brain, deadlock, livelock, poison, stampede, metastable, undead, mixed-versions, crash-loop, oom, disk-full, herd, double-sign, duplicate, reorder, partitioned, flap, leak, two-clusters, no-quorum, zombie, cascade, hot, backoff, expired-cert, causal, byzantine, log-level, request-for, user-interface, documentation, question, build]
# How a log line says that something did not work. Each entry is the start of a word: `refus` finds `refused` and `refusing`.
failures: [fail, error, exception, fatal, panic, refus, denied, unable, cannot, "can't", could not, "couldn't", not found, not respond, not avail, not connect, not enough, not reach, disconnect, timed out, lost, kill, unreachable, unavailable, abort, crash, invalid, exceed, reject, corrupt, broken]
# Units of work, written in the same way. A line that says that one of them failed is an incident even if it is always there.
work: [job, task, test, request, command, build, step, transaction, workflow, pipeline, batch]
# Words near the start of a line that lists settings, written in the same way. Such lines are compared among replicas and runs.
settings: [config, setting, option, flag, environment, starting, started, using, listening, initializ]
# Values that say how something went. An entry is whole words. Case, `_`, `-`, `.` and camel case do not matter.
outcomes:
  # What a number counts, if any of them is a failure: `failed=3`, `3 errors`, `error_count: 3`.
  failures: [failed, fail, fails, failure, failures, failing, errors, errored, error, errs, err, exceptions, exception, crashed, crashes, panics, unsuccessful, nok, ko]
  # The same for what any service has a little of. These are failed work only if they set in.
  setbacks: [rejected, rejections, refused, denied, declined, dropped, drops, discarded, lost, timeouts, timed out, timedout, aborted, invalid, corrupt, corrupted, unreachable, unavailable, unhealthy, undelivered, bounced, dead lettered]
  # How the name of a code ends that is 0 on success.
  codes: [exit, exit code, exit status, exit value, exitcode, exitstatus, return code, returncode, retcode, rc, errno, error code, error number, error no, errorcode, err code, errcode, grpc code, grpc status, grpc status code, hr, hresult]
  # How the name of an outcome ends. A number under such a name may be anything.
  names: [status, state, result, outcome, conclusion, phase, verdict, health, disposition, code, ret, retval]
  # Outcomes that are a failure, among them gRPC's codes for the faults of a server.
  failed: [failed, fail, failure, error, errored, err, exception, fatal, panic, crashed, killed, unsuccessful, timeout, timed out, timedout, unavailable, deadline exceeded, internal, data loss, resource exhausted, not ok, nok, ko]
  # Outcomes that may be the caller's doing.
  refused: [rejected, refused, denied, declined, dropped, aborted, invalid, unauthenticated, unauthorized, forbidden, unhealthy, unreachable, failed precondition]
  # How the name of a flag ends that is true on success.
  successes: [ok, success, successful, succeeded, passed, healthy]
  # What stands for no error.
  nothing: [none, 'null', nil, 'no', 'false', ok, success, undefined, no error, noerror, n a]
  # Words in a name, or before a number, that make it a setting, a condition or a matter of the past.
  settings: [max, maximum, min, limit, threshold, allow, allowed, tolerate, tolerated, ignore, ignored, expect, expected, 'on', if, when, after, until, to, than, policy, mode, strategy, default, keep, retain, config, option, options, filter, query, params, args, previous, prev, old, from, last, want, desired, simulate, inject]
  # Words of a line that may always have a failure's value: it gives totals, or its process exits with 1 at every stop.
  routine: [stats, statistics, counters, metrics, cumulative, lifetime, uptime, since, so far, logical replication launcher]
  # How the name of a value ends that tells what happened, and so is no setting.
  reports: [msg, message, event, action, reason, cause, type, kind, detail, details, response, reply, decision]
concepts:
  # who
  leader: [leader, leaders, leadership, primary, master, masters, primaries, leads, leading, boss, writer instance, lease holder, leaseholder, chief, in charge, head node, coordinator node, master node, active node, controller leader]
  replica: [replica, replicas, replicate, replicated, replicating, replication, follower, secondary, secondaries, standby, standbys, slave, slaves, mirror, copies, redundancy, read replica]
  member: [member, members, membership, node, nodes, server, servers, broker, brokers, peer, peers, machine, machines, host, hosts, instance, instances, pod, pods, agent, agents, vm, box, container, containers, voter, voters, replica set member, shard host, subagent, subagents, sub agent, sub agents]
  cluster: [cluster, clusters, ensemble, ring, mesh, replica set, federation]
  group: [group, consumer group, groups]
  client: [browser, browsers, client, clients, application, applications, app, apps, caller, callers, user, users, consumer, consumers, driver, frontend]
  validator: [validator, validators, signer, proposer]
  watch: [watch, watches, watcher, watchers, watching, informer, subscription, listen, listener, notification stream]
  watcher: [sentinel, sentinels, monitor, monitors, orchestrator, observer, failure detector, detector]
  controller: [controller, controllers, operator, scheduler, manager, reconciler]
  worker: [worker, workers, job runner, executor, runner, subagent, subagents, sub agent, sub agents]
  # choosing a leader
  elect: [elect, elects, elected, election, elections, re elect, reelect, reelection, campaign, campaigns, candidate, candidates, candidacy, chosen, choose a leader, chooses a leader, vote for a leader, picks a leader]
  vote: [vote, votes, voted, voting, ballot, ballots, precommit, prevote]
  term: [term, terms, epoch, epochs, ballot number, fencing token, generation]
  step-down: [step down, steps down, stepped down, stepping down, demote, demoted, demotion, resign, resigns, resigned, loses leadership, lost leadership, gives up leadership, abdicate, loses the role, lost the role, lose the role, loses its role, lost its role, loses the lead, lost its leader, loses its leader, deposed]
  failover: [failover, failovers, fail over, fails over, failed over, switchover, takeover, takes over, took over, promote, promoted, promotion, promotes]
  quorum: [quorum, majority, majorities, minimum number, enough members, enough nodes, enough servers, two of three, most members, most nodes]
  lease: [lease, leases, lock lease, ttl]
  fence: [fence, fenced, fencing, stonith]
  no-leader: [not leader, leaderless, no leader, without a leader, not elect, no master, no primary, not any leader, never elects, no cluster leader]
  no-quorum: [not quorum, lost quorum, lose quorum, loses quorum, quorum lost, loss of quorum, quorum loss, no majority, not majority, minority, inquorate, non primary, below quorum, insufficient replicas, insufficient drives, not enough, too few, insufficient]
  agree: [agree, agrees, agreed, agreement, consensus, decide, decision, decisions]
  disagree: [disagree, disagrees, disagreement, not agree, differ in opinion, contradict, contradictory, contradicting, conflicting view, conflicting views, inconsistent view, different view, different views]
  proposal: [proposal, proposals, propose, proposed, proposes, appendentries, append entries]
  heartbeat: [heartbeat, heartbeats, keepalive, keep alive, ping, pings, liveness check]
  two-at-once: [both, two, dual, double, each side, either side, at the same time, at once, simultaneously, simultaneous, concurrently, concurrent, in parallel, second one, second worker, second copy, second instance, second server, second node, second candidate, second process]
  claim: [claim, claims, think, thinks, thought, believe, believes, consider, considers, regard, act as, acts as, acting as, role, declare, declares, self proclaimed, convinced, continues as]
  split-brain: [split brain, splitbrain, brain split, dual primary, dual master, two masters, two primaries, two leaders, double leader, multiple leaders, multiple masters, more than one leader, more than one master, more than one primary, more than one active, second leader, second master, two active, both active, both primary, both master, both leader, both leaders, active active by mistake, two writers]
  two-clusters: [two clusters, separate clusters, second cluster, independent clusters, two groups, own cluster, two rings, two halves, islands, two separate]
  # data
  write: [write, writes, writing, wrote, written, update, updates, updated, updating, insert, inserts, inserted, save, saves, saved, store, stored, put, puts, change, changes, edit, edits, edited, modification, modify, modifies, modified, upsert, mutation]
  read: [read, reads, reading, query, queries, fetch, fetched, lookup, lookups, select, selects, view, sees, see, saw, seen, returns, shows, list request, reader, readers]
  data: [data, record, records, row, rows, entry, entries, key, keys, value, values, document, documents, object, objects, doc, content, contents, dataset, table, tables, field, history, histories, state]
  transaction: [transaction, transactions, tx, txn, txns]
  commit: [commit, commits, committed, committing]
  ack: [acknowledge, acknowledged, acknowledges, acked, ack, acks, acknowledgement, acknowledgements, confirm, confirmed, confirmation, accepted, reported success, reported successful, successful, successfully, success, returned ok, answered ok, durable]
  lost: [lack, lacks, lacking, absent, deleted, orphaned, orphan, lose, loses, lost, loss, losing, vanish, vanishes, vanished, disappear, disappears, disappeared, missing, gone, misses, missed, swallowed, wiped, evaporate, erased, forgotten, forgets, forgot, drops, dropped, drop, dropping, discard, discards, discarded, skipped, skips, skip, not arrive, never arrives, not received, not delivered, not reach, thrown away, rolled back, roll back, not there, nowhere to be found, not show up, silently ignored, not persisted, never shows up, undelivered]
  overwrite: [overwrite, overwrites, overwritten, overwrote, clobber, clobbers, clobbered, reverted, revert, reverts, stomp, undone, undo, undoes, replaced by, last write wins, last writer wins, blind write, wins over]
  increment: [counter, counters, increment, increments, incremented, count, counts, balance, total, totals, sum]
  rollback: [roll back, rolled back, rollback, rolls back, aborted transaction, truncated, truncate, truncates, rewind]
  uncommitted: [uncommitted, not committed, dirty read, dirty reads, dirty, aborted data, intermediate, in flight transaction, half finished, partly applied, partially applied]
  isolation: [isolation, isolation level, snapshot isolation, repeatable read, read committed, anomaly, anomalies, fractured read, read skew, write skew, non repeatable, g1a, g1b, g1c, g single, phantom, bank test, total is not constant, sum is not constant, total changes, sum changes, half applied, transfer test]
  checker: [elle, jepsen, checker, linearizable, linearizability, serializable, serializability, consistency test, history is invalid]
  stale: [stale, old, older, outdated, obsolete, out of date, earlier, previous, former, not up to date, not refreshed, not fresh, hours old, minutes old, older than, lower than, smaller than, yesterday, expired copy, superseded, out dated, not the newest, not the latest]
  newer: [newer, newest, latest, fresh, recent, current, up to date]
  visible: [visible, appear, appears, appeared, shows up, show up]
  monotonic: [goes back, go back, went back, goes backwards, go backwards, backwards, backward, back in time, jumps back, regress, regresses, regression, non monotonic, not monotonic, decreases, back and forth, travels back, flips back, lower than before, smaller than before, older than before, lower revision, goes down again, jumps backwards]
  session: [session, sessions, read your writes, read your own writes, own write, own writes]
  cache: [cache, caches, cached, caching, memoized]
  diverge: [not the same, no longer match, diverge, diverges, diverged, divergence, divergent, inconsistent, inconsistency, inconsistencies, inconsistently, mismatch, mismatches, differ, differs, differing, differed, drift, drifted, out of sync, not in sync, not consistent, unequal, not equal, not match, not identical, not converge, never converge, disagree, disagrees, not agree, different from, contents differ, different data, different contents, different values, different results, different answers, different state, fork, forked, forks]
  equal: [equal, same data, identical, consistent, consistency, converge, converges, in sync, synchronised, synchronized]
  corrupt: [corrupt, corrupted, corruption, damaged, checksum, crc, garbled, malformed]
  hash: [hash, hashes, digest, merkle, app hash, checksum]
  timeline: [timeline, timelines, history id, lineage, gtid, gtids, errant]
  conflict: [conflict, conflicts, conflicted, conflicting, collide, collides, collision, clash, race, races, racing, race condition, optimistic lock, optimistic locking, optimistic concurrency, resource version, resourceversion, version mismatch, etag, precondition failed, compare and set, compare and swap, certification failure, serialization failure, has been modified, was modified, concurrent update, concurrent updates, concurrent modification, concurrent write, concurrent writes, '409', at loggerheads, contend, contention, contended, both change, both edit, stepped on, precondition]
  merge: [merge, merges, merged, merging, reconcile, reconciles, reconciled, reconciliation, join again, reunite, unify, resolve]
  lag: [healing, heal entries, finishes healing, repair, to repair, resynchronisation, lag, lags, lagging, lagged, behind, falls behind, fell behind, falling behind, far behind, catch up, catches up, catching up, not catch up, cannot keep up, not keep up, out of sync replica, in sync replicas, isr, under replicated, underreplicated, delayed replica, backlog, degraded, rebuild, rebuilding, resync, resynchronise, resynchronize, resynchronisation, resynchronization, full sync, initial sync, basebackup]
  wal: [wal, binlog, log segment, write ahead log, oplog, replication slot, replication slots, raft log, redo log, xlog, commit log, aof, journal]
  snapshot: [snapshot, snapshots, state transfer, sst, checkpoint, checkpoints]
  # messages
  message: [message, messages, event, events, notification, notifications, publish, published, publishes, email, emails, webhook, webhooks, payload, batch, batches, mail, command, commands, signal, order message, item, items]
  offset: [offset, offsets, position, cursor, ack position, committed offset]
  queue: [inflight, queue, queues, topic, topics, stream, streams, subscription, subscriptions, subscriber, subscribers, channel, channels, mailbox, inbox, buffer, buffers, outbox, waiting list, job queue, task queue, work queue]
  deliver: [deliver, delivers, delivered, delivery, deliveries, receive, receives, received, arrive, arrives, arrived, arriving, consume, consumes, consumed, handled, handles, process, processes, processed, processing, executed, run, runs, ran]
  duplicate: [duplicate, duplicates, duplicated, duplication, twice, doubled, two times, three times, second time, redeliver, redelivered, redelivery, redeliveries, re delivered, re delivery, reprocess, reprocessed, reprocessing, processed again, delivered again, sent again, executed again, run again, runs again, received again, once more, more than once, multiple times, several times, repeated messages, same message again, same event again, same records again, same ones again, same batch, replay, replays, replayed, idempotent, idempotence, at least once, double charge, charged twice, two copies, done twice, two workers, both workers, several copies, again delivered, not only once, repeated delivery, sent several times, executed several times, executed twice, run several times, on two workers, on two nodes]
  order: [order, orders, ordering, ordered, sequence, sequences, sequencing, sequential, sequence number, fifo]
  reorder: [reorder, reorders, reordered, reordering, out of order, wrong order, unordered, order violated, not in order, different order, out of sequence, order is not kept, ordering not preserved, not ordered, overtake, overtakes, overtaken, swapped, arrives first, interleaved, mixed up]
  causal: [causal, causality, cause and effect, happened before, happens before, causally, dependency, long fork, effect before]
  reply: [reply, replies, answer to, response, responses, comment]
  gap: [gap, gaps, hole, holes, discontinuity]
  rebalance: [rebalance, rebalances, rebalanced, rebalancing, repartition, reassign, reassigned, reassignment, revoked, revoke, partition assignment, rejoin, rejoins, re join, re joins, rejoining, re joining]
  # network
  partitioned: [network partition, network partitions, net split, netsplit, netsplits, partitioned, cut off, cuts off, isolated, isolation of the node, isolate, isolates, split network, network split, network splits, lost contact, lose contact, loses contact, losing contact, lost connectivity, lose connectivity, loses connectivity, lost connection to the others, severed, unplugged, cable, disconnected from the rest, disconnected from the others, two sides, both sides, each side, segment, segmented, unreachable from, cut in two, cut apart, torn apart, split in two, split into two, separated, cut from, lost sight of, loses sight of]
  partition: [partition, partitions]
  shard: [shard, shards, tablet, tablets, topic partition, topic partitions, leaderless partition, leaderless partitions, under replicated partition, under replicated partitions, underreplicated partitions, kafka partition, partition leader, partition leaders, partition was assigned, partition was still assigned, partition key, partition count, partition assigned, partitions assigned, assigned partitions, partitions it owns, partition of the topic, partitions of the topic, offline partitions, partition metadata, data partition, data partitions, partition log, partition offset, owns the partition]
  network: [network, networks, networking, link, links, connectivity, switch, router, routes, routing, route, firewall, vpn, wan, subnet, packet, packets, overlay, interface, nic, traffic, security group, iptables, mtu, bgp, zone, zones, data centre, data center, datacenter, region, regions, site, sites, availability zone, availability zones]
  unreachable: [unreachable, not reach, not reachable, unreachability, not contact, not connect, disconnected, disconnect, disconnects, connection lost, lost connection, loses connection, lose connection, not respond, not see each other, not talk, not communicate, no contact, no communication, not route, host down, no route, unavailable to, no answer, does not respond, not ping, no ping, cannot see, cannot talk, silent, out of reach, connection fails, cannot open a connection, gets no connection, no connection]
  one-way: [one way, one direction, single direction, asymmetric, asymmetrically, asymmetry, unidirectional, half open, only one side, but not back, not the other way, one sided, send but not receive, receive but not send, inbound, outbound, ingress, egress, not in the other direction, but not vice versa, not vice versa]
  some-pairs: [some pairs, one pair, between some, partial, partially, partly, non transitive, not transitive, only some nodes, only part of, certain nodes, some of the nodes, some nodes, some peers, while others can, others can, third node]
  heal: [heal, heals, healed, network is back, link is back, network recovers, network returns, network restored, connectivity returns, connection restored, reconnected, reconnects, reunited, came back online, after the outage, partition ends, partition heals, partition is over, network came back, back online, when the link returns, connectivity is restored, link returns, network comes back, is back]
  recover: [rejoins, recover, recovers, recovered, recovery, restore, restored, restores, self heal, come back, comes back, came back, rejoin, resume, resumes, return to normal, comes right, back to normal, gets back, heals itself, self heals, comes up again]
  detect: [mark unreachable, marks unreachable, marked unreachable, listed unreachable, declared unreachable, reported unreachable, marked down, listed down, detect, detects, detected, detection, notice, notices, noticed, recognise, recognised, recognize, discover, find out, finds out, failure detection, declared failed, declares failed, declare dead, suspect, suspects, suspected, suspicion, spotted, aware, realise, realises, realize, realized, recognises, sees that, find that]
  late-notice: [minutes until, hours until, long until, minutes before, hours before, too late, takes too long to notice, long before, minutes later, seconds later, not noticed, not detect, goes unnoticed, unnoticed, not aware, unaware, still lists, still listed, still shown, still marked, still considered, still thinks alive, still sends requests to, still routes to, keeps sending to, still tries, not removed, never removed, not marked, remains listed, stays listed, remains in the list, waits until]
  join: [join, joins, joined, joining, registers, register, registered, enters the cluster, added to the cluster]
  leave: [leave, leaves, left, leaving, depart, departs, removed, remove, removal, evict, evicted, evicts, eviction, ousted, kick, kicked, kicks, expelled, expel, marked failed, marked as failed, drops out, dropped out, falls out, marked dead, declared dead, member failed, deregistered, disconnects, quarantine, quarantined, thrown out, throws out, drops off, falls off, banned, excluded, dismissed, shut out, leaves the cluster, left the cluster, taken off the list]
  flap: [flap, flaps, flapping, flapped, up and down, in and out, on and off, comes and goes, come and go, joins and leaves, join and leave, leave and rejoin, leaves and rejoins, failed and alive, alive and failed, leaves and comes back, disconnects and reconnects, disconnect and reconnect, goes down and up, not ready and ready, ready and not ready, oscillate, oscillates, bounces, bouncing, bounce, toggles, toggling, intermittent, intermittently]
  repeat: [again and again, repeatedly, repeated, over and over, every minute, every few minutes, every few seconds, every second, once a minute, about once a minute, every hour, constantly, constant, continuously, continuous, continually, frequent, frequently, all the time, in a loop, loop, loops, looping, endless, endlessly, non stop, keep changing, keeps changing, keeps happening, keep happening, periodically, periodic, permanently, each time, by turns, in turn, hops, hopping, hop, moves around, climbs, climbing, climb, perpetual, forever restarting, infinite, infinitely, indefinitely, storm, many times, unstable, instability]
  cascade: [cascade, cascades, cascading, cascaded, domino, ripple, ripples, knock on, chain reaction, takes down, takes the others down, brings down, brought down, took down, drags down, dragged down, pulls down, spread, spreads, spreading, propagates, propagate, whole system, whole platform, everything else, entire system, one after another, one after the other, in turn fail, downstream, upstream, dependents, dependent services, blast radius, avalanche, one by one, takes with it, with it the whole, whole cluster is, dominoes, snowball, snowballs, collapse of the others, and with it]
  # time and rates
  slow: [slow, slower, slowly, slowness, slows, slowdown, sluggish, latency, latencies, takes seconds, takes minutes, takes long, takes too long, took seconds, took minutes, takes ages, long time, high latency, response time, response times, p95, p99, p999, tail latency, spike, spikes, spiking, crawl, crawling, laggy, delayed, degraded performance, drags, lame, long running, takes an hour, takes hours, minutes long, seconds long, takes for ever, noticeably slower, times slower]
  delay: [delay, delays, delayed, late, later than, belated, lateness, minutes late, hours late, much later, overdue, postponed, waits in the queue, long after]
  timeout: [timeout, timeouts, time out, times out, timed out, timing out, deadline, deadlines, deadline exceeded, exceeded its deadline, expires, expire, expired, no answer in time, not in time, not answer in time]
  hang: [no progress, makes no progress, made no progress, hang, hangs, hanging, hung, stuck, block, blocks, blocked, blocking, freeze, freezes, freezing, frozen, froze, stall, stalls, stalled, stalling, stand still, stands still, standstill, stood still, never returns, never finishes, never completes, not finish, not complete, not progress, no progress, waits for ever, wait for ever, waits forever, wait forever, waits indefinitely, nothing happens, wedged, jammed, unresponsive, not responding, not respond, not answer, not move, not proceed, halts, halted, idle for ever]
  pause: [pause, pauses, paused, suspend, suspended, suspends, suspension, resume, resumed, sigstop, freeze and continue, gc, garbage collection, garbage collections, garbage collector, collector, stop the world, collection, safepoint, event loop, stopped for seconds, live migration, vmotion, hibernate, sleep mode, laptop sleep, swap, swapping, ballooning, steal time, cpu throttling, throttled cpu, stalls, stalled for, standstill of, blocked for, asleep, sleeps, wakes up, woke up, wakes, woke, stood still for]
  wait: [wait, waits, waited, waiting, awaits]
  crash: [crash, crashes, crashed, crashing, die, dies, died, dying, dead, death, abort, aborts, aborted, terminate, terminates, terminated, terminating, segfault, segfaults, segmentation fault, panic, panics, panicked, core dump, coredump, exits, exited, exit code, goes down, went down, killed, kill, shuts down, shut down, shuts itself down, shutdown, unexpectedly stops, fatal, assertion, sigsegv, sigabrt, null pointer, power loss, power failure, lost power, host failure, node failure, goes dark, went dark, blows up, blew up, falls over, fell over, killed off, dies off, perishes, breaks down, broke down, stops working, stopped working, quits, gives up the ghost, power cut, unplugged machine, disappears, turned off, switched off, powered off, hardware fault, hardware failure]
  restart: [restart, restarts, restarted, restarting, reboot, reboots, rebooted, relaunch, started again, starts again, start again, comes back up, bounced, recreated, respawn, respawns, rolling restart, stopping and starting, started anew, start anew, starts anew, brought up again, bring up again, power cycled, redeploy, redeployed, rolled, upgraded, upgrade]
  crash-loop: [crash loop, crashloop, crash loop back off, crashloopbackoff, restart loop, restarts over and over, keeps restarting, keep restarting, keeps crashing, keep crashing, crashes again and again, restarts again and again, restarts every, restarting every, crashes on startup, crash on startup, crashes on start, crashes at start, dies at startup, dies on startup, restarted by the supervisor, restart count, boot loop, never comes up, back off restarting, start request repeated too quickly]
  start: [start, starts, startup, start up, starting, boot, boots, booting, launch, initialise, initialize, initialisation, initialization, bootstrap, comes up]
  unavailable: [unavailable, not available, outage, outages, down, offline, not serve, out of service, refuses queries, refuse queries, refuses requests, no service, not usable, unusable, '503', read only, refuses writes, refuse writes, not accept writes, rejects writes, writes are refused, serves nothing, not work, inaccessible, not reachable for clients, out of order service, dead for users, no queries, stops serving, stopped serving, cannot be used, unserviceable, degraded service]
  alive: [alive, running, healthy, health, live, ready, readiness, passing, green, works fine, fine]
  zombie: [looks healthy, appears healthy, reports healthy, healthy but, up but, alive but, running but, listed as healthy, shown as healthy, health check passes, health checks pass, gray failure, grey failure, silent failure, silently, does nothing, takes no part, idle member, brain dead, limping]
  byzantine: [byzantine, malicious, equivocate, equivocates, equivocation, lies, lying, different answers to different, forged, misbehaving, misbehaviour, misbehavior]
  double-sign: [double sign, double signed, double signing, double vote, votes twice, voted twice, vote twice, two votes, signs twice, signed twice, conflicting votes, second vote, votes for two, voted for two, vote again, votes again, two candidates, signed two, signs two, same height, slash, slashed, slashing]
  # resources
  memory: [memory, heap, ram, rss, resident set, off heap]
  oom: [out of memory, oom, oomkilled, oom killed, oom killer, outofmemoryerror, memory exhausted, memory limit, runs out of memory, ran out of memory, memory alarm, maxmemory, heap space, exit code 137, not enough memory, memory pressure, memory full, exhausts memory, eats all memory, exceeds memory, memory exceeded]
  grow: [grow, grows, growing, growth, grew, rises, rise, rising, rose, increase, increases, increased, increasing, climbs, climbing, piles up, pile up, accumulates, accumulate, builds up, swells, never shrinks, unbounded, creeps up, steadily, fills up steadily, adds up, inflates, balloons, ballooned, mounts up, getting larger, larger and larger, more and more]
  leak: [leak, leaks, leaked, leaking, leakage, not released, never released, not freed, never freed, not reclaimed, not garbage collected, not cleaned up, not closed, never closed]
  disk: [disk, disks, drive, drives, volume, volumes, storage, filesystem, file system, ssd, hdd, inode, inodes, partition size, data directory, log directory, log dir, log dirs, data dir, ebs, pvc, mount]
  full: [full, fills, filled, fill, fills up, filled up, no space, not space, out of space, out of disk, out of disk space, space left, enospc, quota, 100 percent, exhausted, used up, runs out, ran out, running out, not enough space, space exceeded, low on space, disk pressure]
  disk-full: [disk full, no space left on device, disk is full, disk was full, full disk, volume full, enospc, out of disk space, ran out of disk, disk space exhausted, disk usage, no space left, inodes exhausted, disk filled up, space exceeded, mvcc database space]
  sync: [fsync, fdatasync, flush, flushes, flushed, wal sync, sync duration, iops, io wait, iowait, i o, disk latency, write stall, stall detected, storage latency, slow storage, slow disk, disk stall, i o error, io stalls]
  cpu: [cpu, cores, load average, processor]
  idle: [idle, cpu is idle, low cpu, no load, no cpu, quiet machine, unused]
  load: [load, loaded, overload, overloaded, overloads, overloading, saturated, saturation, saturates, busy, pressure, traffic peak, heavy load, high load, peak, burst, bursts, flood, floods, flooded, swamped, overwhelm, overwhelmed, overwhelms, hammer, hammers, hammered, bombard, ddos, too many requests, '429', stress, under stress, high traffic, many requests, many clients, crowded, peak time, peak hours]
  connection: [connection, connections, socket, sockets, file descriptor, file descriptors, descriptors, file handles, ports, ephemeral port, slot, slots, connection slots, session slots]
  exhausted: [exhaust, exhausts, exhausted, exhaustion, too many connections, too many clients, too many open files, limit reached, reaches the limit, maximum, max connections, no free, no more, none left, used up, run out, runs out, ran out, remaining connection slots, reached the maximum, over the limit, emfile, not accept, cannot allocate, depleted]
  pool: [pool, pools, pooled, pooling, pooler, connection pool, thread pool, hikari, pgbouncer]
  rate: [throughput, requests per second, operations per second, ops, rps, qps, tps, rate, rates, goodput, messages per second, bandwidth, per second, per minute, speed, pace, volume of work]
  collapse: [collapse, collapses, collapsed, plummet, plummets, plunge, plunges, drops to, dropped to, fell to, falls to, nearly zero, almost zero, to zero, fraction, tanks, barely, grinds to a halt, ground to a halt, comes to a halt, drop in, stagnates, halved]
  hot: [hot, hotspot, hot spot, hot spots, hotspots, hot key, hot shard, hot partition, skew, skewed, uneven, unevenly, imbalance, imbalanced, unbalanced, most of the load, most of the traffic, all the traffic, all the writes, all the load, disproportionate, lopsided, single shard, single partition, single key, one shard, one partition, one key, same shard, same partition, noisy neighbour, one tenant, celebrity]
  retry: [retry, retries, retried, retrying, reattempt, try again, tries again, tried again, attempt, attempts, resend, resends, resent, reconnect, reconnects, reconnecting, reconnection, reconnections]
  backoff: [without jitter, no jitter, without randomness, backoff, back off, jitter, exponential backoff, randomness, randomise, randomize, no randomness, same rhythm, same moment, same moments, same interval, in lockstep, synchronised waves, synchronized, immediately]
  herd: [retry storm, reconnect storm, connection storm, all clients reconnect, all reconnect, rush, all at once, everyone at once, amplification, amplifies, multiplied, multiplies, avalanche of requests, same time]
  # waiting for each other
  deadlock: [deadlock, deadlocks, deadlocked, dead lock, circular wait, lock cycle, wait for each other, waits for each other, waiting for each other, waiting on each other, wait on each other, each waits for the other, holding a lock, holds a lock, while holding, lock order, lock ordering, error 1213, lock held by, both hold, waits for itself, self deadlock, never released lock, abba]
  lock: [lock, locks, locked, locking, mutex, mutexes, semaphore, rwlock, latch, goroutine, goroutines, thread, threads]
  livelock: [livelock, live lock, starvation, starve, starved, starves, ping pong, yield to each other, give way to each other, fight, fighting, fight over, undo each other, spins, spinning, busy loop, hot loop, redelivered for ever, redelivered forever, retried for ever, retried forever, endless loop, infinite loop, abort each other, restarted for ever, recursion limit, iteration limit, max iterations, maximum iterations, limit of steps, step limit, max turns]
  busy-idle: [busy but, cpu busy, 100 percent cpu, high cpu, cpu at 100]
  # clocks, names, credentials
  clock: [clock, clocks, ntp, chrony, system time, wall clock, timestamp, timestamps, hybrid clock, time source, time sync]
  skew: [skew, skewed clock, ahead, clock drift, drift, drifted, jumped, jump, jumps, wrong time, in the future, future timestamp, future timestamps, offset too large, not synchronised, out of step, seconds ahead, minutes ahead, wrong clock, set back, leap second, too big clock skew, clock skew, clock jump]
  tls: [tls, ssl, mtls, certificate, certificates, cert, certs, x509, x 509, ca, handshake, https, pki, keystore, truststore, bad certificate]
  expired-cert: [certificate expired, certificate has expired, expired certificate, expired certificates, certs expired, unknown authority, self signed, not trusted, untrusted, hostname mismatch, verify failed, verification failed, not yet valid]
  auth: [auth, authentication, authenticate, authenticates, unauthenticated, login, logins, password, passwords, credential, credentials, token, tokens, secret, cookie, sasl, kerberos, ldap, unauthorized, unauthorised, '401', access denied, permission denied, forbidden, wrong password, noauth, wrongpass, keytab]
  dns: [dns, coredns, resolver, name resolution, resolve names, host name, hostname, hostnames, host names, nxdomain, servfail, getaddrinfo, enotfound, unknown host, unknownhostexception, no such host, eai again, resolv conf, kube dns, name server, nameserver]
  refuse: [refuse, refuses, refused, reject, rejects, rejected, rejection, deny, denied, denies, not accept]
  limit: [limit, limits, maximum, max, cap]
  error: [error, errors, exception, exceptions, failure, failures, fail, fails, failed, failing]
  request: [request, requests, call, calls, rpc, rpcs, operation, operations, api call]
  service: [service, services, microservice, microservices, backend, backends, component, components, dependency]
  forever: [for ever, forever, for hours, for days, for good, until restarted, until restart, until an operator, until it is restarted, until manual, manual intervention, by hand, manually]
  different: [different, differently]
  stay: [keeps, keep, kept, goes on, go on, went on, keeps on, stay, stays, stayed, remain, remains, remained, continues, continue, continued]
  # of particular kinds of systems
  singleton: [singleton, singletons, activation, activations, activated, activate, actor, actors, grain, grains, entity actor, exclusive]
  sign: [sign, signs, signed, signing, signature, signatures, mine, mines, mined, mint, mints]
  height: [height, heights, block height]
  chain: [chain, blockchain, block production, ledger]
  tcp: [tcp, fin, rst, half open, keepalive, idle connection, established connection, watchdog]
  volume: [volume, volumes, brick, bricks, image, lun]
  document: [document, documents, text, editor, editors, paragraph, sync message, awareness]
  offline: [offline, disconnected, while disconnected, without connection, airplane mode]
  reset: [reset, resets, start over, starts over, from zero, from scratch, from the beginning, at the beginning, from the start]
  claim-work: [claim, claims, claimed, picked up, pick up, take over, taken, grabbed, assigned, assign]
  timer: [timer, timers, cron, reminder, reminders, schedule, scheduled]
  delegate: [delegate, delegates, delegated, delegating, delegation, hand over, hands over, handed over, handing over, handoff, handoffs, hand off, hands off, handed off, hand back, hands back, handed back, transfer back, transfers back, pass back, passes back, to and fro]
  owner: [owner, owners, owns, ownership, owned, holder, holders, holds]
  dependency: [depends, depend, dependencies, dependency of, predecessor, parent, prerequisite]
  # work shared among agents, and other ways to fail
  task: [task, tasks, job, jobs, work item, work items]
  poison: [poison message, poison pill, poisoned message, poison, poisonous, poisoned]
  stampede: [thundering herd, stampede, stampedes, herd, dogpile, dog pile]
  metastable: [metastable, metastability, self sustaining, sustains itself, vicious circle, death spiral]
  rotation: [rotated, rotation, rotate, rotates, renewal of certificates, renewed certificate, renewed certificates, new ca, old ca]
  undead: [zombie, zombies, undead]
  crdt: [crdt, crdts, conflict free replicated, automerge, yjs]
  tombstone: [tombstone, tombstones, deletion marker, deletion markers, delete marker, delete markers]
  mixed-versions: [version skew, mixed version, mixed versions, different version, different versions, version mismatch, incompatible version, incompatible versions, older version, newer version, older release, newer release, rolling upgrade, rolling upgrades]
  milestone: [milestone skew, phase skew, milestone, milestones, phase, phases, barrier, barriers, rendezvous]
  priority: [priority, priorities, high priority, low priority, prioritised, prioritized, urgent]
  # races between operations
  logout: [logout, log out, log off, sign out, signout, sign off]
  logged-in: [still logged in, still signed in, stay logged in, stay signed in, remain logged in, remain signed in, logged back in, signed back in, logged in again, signed in again, still authenticated]
  reappear: [reappear, resurrect, revive, repopulate, refill]
  overbook: [oversold, oversell, overbook, double book, overdrawn, overdraft, overspend]
  voucher: [coupon, voucher, gift card, promo code, discount code, invite code]
  booking: [book, reserve, reservation, appointment, seat]
  stock: [stock, inventory]
  invalidate: [invalidate, invalidation, purge, bust]
  already-over: [already sent, already fired, already emitted, already published, already happened, already finished, already completed, already done, already ended, already occurred]
  before-commit: [before commit, before transaction commits, before transaction has committed, before transaction ends, inside transaction, within transaction]
  not-found: [not found, not find, '404']
  enqueue: [enqueue, dispatch]
  halfway: [halfway, half way, half done, half updated, half written, half created, mid request, mid operation, midway, partway, in the middle, between two writes, between two steps]
  # ordinary matters
  documentation: [documentation, docs, readme, md, rst, manual, tutorial, guide, wiki, handbook, changelog, release notes, man page, docstring, broken link, paragraph, chapter]
  wording: [wording, reword, rephrase, typo, typos, misspelled, misspelt, spelling, grammar, typing mistake, typing error, misleading, confusing, confuses, unclear, sounds]
  log-level: [log it at, log at debug, log at info, log level, debug level, info level, should be debug, should be info, should be a warning, at debug, at info, logged at, be info, be debug, to debug, to info, loglevel, log severity, log noise, noisy log, log noisy, spams the log, spam the log, log spam, clutters the log, log lines, log line, log output, logged as, error level lines, demote to debug, error lines, silenced, tidy up, cleaned up, clean up]
  harmless: [harmless, benign, ignored, can be ignored, safe to ignore, cosmetic, normal situation, normal flow, works as expected, works anyway, everything works, everything is fine, all is fine, all fine, all good, nothing is wrong, no impact, no effect, not a problem, expected behaviour, as expected, not an error, is fine]
  request-for: [would be helpful, be nice to, be nice if, be great if, be good to have, nice to have, would love, i miss, i am missing, we are missing, any plans, is there a plan, is planned, let a, let the, let users, i want, we want, would like, would need, want one, feature request, feature, enhancement, would be nice, would be great, would be useful, please add, please let, please support, add support, add an option, should support, should be possible, it should print, allow to, allow users, let the user, make configurable, configurable, new option, wish, suggestion, suggest, not support, add a flag, should have, ought to, should print, should stop]
  question: [question, is it possible, how do i, how can i, how to, what happens when, what happens if, what is the recommended, what is the best, does anyone know, could you elaborate, what does, is there a way, what would we have to, can someone explain, can somebody explain, could someone explain, could somebody explain, can you explain, could you explain, please explain, not understand, can you help, could you help, can someone help, could someone help, i am new, i wonder, i was wondering, curious, is it safe, should i, can i, what is the difference, what does it mean, what do you think, not find any information, not find any documentation, not sure whether, is this intended, is that intended]
  setting: [setting, settings, configuration, config, option, options, parameter, parameters, flag, flags, environment variable, config file, configuration file, settings file, values file, command line, yaml, yml, toml, ini file, property]
  unknown-setting: [unknown option, unknown flag, unknown key, unrecognised, unrecognized, not recognised, invalid value, invalid option, misspelt option, unknown configuration, unknown section, wrong option]
  user-interface: [web page, web interface, web ui, web console, user interface, ui, gui, button, icon, css, layout, dark mode, tooltip, dropdown, column header, font, colour, color, screen, page, chart legend, pixel]
  packaging: [chart, helm, template, templates, dockerfile, image tag, package, packages, rpm, deb, installer, makefile, pip, npm, maven, gradle, dependency version, values yaml, release build]
  build: [build fails, build failure, compile, compiles, compiler, compilation, linter, lint, unit test, unit tests, flaky test, ci pipeline, pull request, refactor, refactoring, type error, syntax error]
  metric: [metric, metrics, dashboard, graph, graphs, grafana, prometheus, exporter, plugin, scrape, scraping]
