# yaml-language-server: $schema=hints.schema.json
# Keyword rules for records that no phrase in signals/ matches. A record needs one word from each list, and the first matching
# rule wins. A keyword match is weak evidence: README.md describes how it is used.
# A trailing * matches any word ending; a trailing $ matches the end of the message.
- signal: planned-maintenance
  words:
    - [planned, user initiated, user requested, on request, administrative*, switchover, handover, handing over,
       for maintenance, maintenance mode, decommission*, draining, graceful*]
  says: [draining db1 after a user-initiated failover]
  silent: [db1 failed over]

- signal: planned-maintenance
  words:
    - [signal, sigterm, sigint, asked, told, requested]
    - [shutting down, to stop, to shut down, to exit, to terminate]
  says: ['received a signal; shutting down', relayd is asked to stop]
  silent: [received a signal to reload]

- signal: memory-relieved
  words:
    - [memory, heap, ram]
    - &relieved [cleared, lifted, back below, back under, back to normal, no longer exceed*]
  says: [memory alarm lifted]
  silent: [memory is in use]

- signal: space-relieved
  words:
    - [disk, space, filesystem, file system]
    - *relieved
  says: [the disk is back under its limit]
  silent: [the disk is in use]

- signal: overload-relieved
  words:
    - [limit, alarm, watermark, threshold]
    - *relieved
  says: [open files are back below the limit]
  silent: [the limit is 1024]

- signal: peer-reachable
  words:
    - [clear, cleared, solved, reachable again, up again, online again, to alive, to up, to online, to healthy, working again, back online, back up]
  says: ['Clear FAIL state for node 3']
  silent: [node 3 is unreachable again]

- signal: dns-failure
  words:
    - [resolv*, dns, lookup, getaddrinfo, gethostbyname, hostname, host name]
    - &failing [fail, fails, failed, failing, failure, cannot, cant, could not, couldnt, unable, error, unknown, not known,
       not found, did not complete]
  unless: [lookup on, lookup in, timed out]
  says: [Could not resolve hostname db-2]
  silent: [resolved db-2 to 10.0.0.2, lookup in the catalogue failed]

- signal: tls-failure
  words:
    - [certificate, cert, x509]
    - &wrong
      [fail, fails, failed, failing, failure, invalid, bad, wrong, incorrect, mismatch*, denied, reject*, refus*, expired,
       untrusted, not valid, not match, not trusted, cannot, cant, could not, couldnt, unable]
  says: [peer cert is not trusted]
  silent: [loaded certificate node1.pem]

- signal: tls-failure
  words:
    - [tls, ssl]
    - [alert]
    - [fatal]
  says: ['TLS server generated an alert: fatal, bad record']
  silent: ['TLS alert: close notify']

- signal: auth-failure
  words:
    - [auth, authenti*, authoris*, authoriz*, password, credential*, cookie, secret, challenge, signature, hmac, decrypt*, digest]
    - *wrong
  says: ['Auth failed for neighbour 10.0.0.2', BadCredentialsException]
  silent: [user app authenticated]

- signal: auth-failure
  words:
    - [unauthori*, unauthenticated, not authori*, not authenticated]
  says: ['client left, not authorised']
  silent: [client authorised]

- signal: too-large
  words:
    - &sent [message, messages, payload, packet, frame, request, record, transaction, batch, document]
    - [oversize*, too large, too big]
  says: [dropped an oversized frame]
  silent: [the difference is too large]

- signal: too-large
  words:
    - *sent
    - [size, payload, length]
    - [limit, max, maximum]
    - [exceed*, violat*]
  says: [the size of the batch has exceeded the limit]
  silent: [the maximum size of a batch is 1 MB, the request exceeded the rate limit]

- signal: no-space
  words:
    - [disk, disks, drive, space, filesystem, file system, volume, storage]
    - &short
      [full, insufficient, not enough, out of, exhaust*, exceed*, too low, too little, too many, too much, alarm, depleted, shortage,
       limit reached, reached the limit, no more, no free, none left]
  unless: &tries [retries, attempts, deadline exceeded, timeout exceeded, connect timeout, read timed out, missed]
  says: [Free disk space is insufficient]
  silent: ['disk usage is 12 %', 'volume snapshot: context deadline exceeded']

- signal: out-of-memory
  words:
    - [memory, heap, ram]
    - *short
  unless: *tries
  says: [memory resource limit alarm set]
  silent: [using 512 MB of memory]

- signal: out-of-memory
  words:
    - [malloc, calloc, realloc, mmap, allocate, allocating, allocation, alloc]
    - [bytes, memory, buffer]
    - *failing
  says: [Failed to allocate 600029 bytes]
  silent: [failed to allocate a seat]

- signal: connections-exhausted
  words:
    - [connection, connections, conns, clients, sessions, sockets, ports, descriptors, fds, open files, pool]
    - [exhaust*, exceeded, too many, limit reached, reached the limit, out of, no more, no free, all busy, is full, ran out]
    - [max, maximum, limit, exhaust*, too many, no more, no free, all busy, is full, ran out]
  unless: *tries
  says: ['denied: max_connections exceeded']
  silent: [max_connections is 100, client connection has exceeded timeout, 'connection pool: max retries exceeded']

- signal: connections-exhausted
  words:
    - [accept, new connection]
    - [limit, maximum]
    - [reached, exceeded]
  says: ["Can't accept new connection: Limit (20) reached"]
  silent: [will accept up to a maximum of 20 connections]

- signal: slow-disk
  words:
    - [fsync*, fdatasync, disk, flush*, write ahead log, wal]
    - [slow*, too long, stall*, adversely, longer than]
  says: [AOF fsync is taking too long]
  silent: [fsync took 2 ms]

- signal: connections-exhausted
  words:
    - [descriptor, descriptors, fd, fds, open files, sockets]
    - [limit, watermark]
    - [reached, exceeded, hit, alarm set, alarm raised, nearing]
  says: [open files limit was hit]
  silent: [file descriptor limit is 1024]

- signal: pool-exhausted
  words:
    - [connection, conn, slot, worker, thread]
    - [pool, checkout, acquire, acquiring, borrow*]
    - [timeout, timed out, none free, no idle, empty, starved, starvation]
  unless: [retries, connect timeout, read timed out]
  says: [timed out acquiring a connection]
  silent: [connection returned to the pool]

- signal: pool-exhausted
  words:
    - [connection, conn]
    - [could not get a, could not obtain a, could not acquire a, cannot get a, cannot acquire a, unable to get a, unable to obtain a,
       unable to acquire a, failed to get a, failed to obtain a, failed to acquire a, waiting for a]
    - [timeout, timed out]
  says: ['failed to obtain a ledger connection: timeout']
  silent: ['failed to obtain a ledger connection: refused']

- signal: pool-exhausted
  words:
    - [all]
    - [connections, workers, threads, handlers]
    - [busy, in use, occupied]
  says: [all 8 handlers are busy]
  silent: [3 handlers are busy, all slots are taken for that day]

- signal: connections-exhausted
  words:
    - [connection limit, connections limit, client limit, session limit, connection slots, client slots]
    - [reached, exceeded, hit, reserved, used up]
  says: [the client limit of 60 is hit]
  silent: [the client limit is 60]

# The data-corruption rules must precede disk-error: a read error may be about the data, not the disk.
- signal: data-corruption
  words:
    - [invalid page, bad page, invalid block, bad block]
    - [file, relation, table, segment, index]
  says: [bad block 7 in file users.db]
  silent: [invalid page requested]

- signal: data-corruption
  words:
    - [checksum, checksums, csum, crc, crc32*]
    - [invalid, bad, wrong, incorrect, unexpected, mismatch*, not match, dont match]
    - [file, metafile, page, block, segment, sstable, snapshot, journal, wal, chunk, blob, ledger, tablet]
  says: [the crc of segment 7 is bad]
  silent: [verified the checksum of segment 7, a packet with a bad checksum]

- signal: data-corruption
  words:
    - [page, block, segment, sstable, data file, snapshot, journal, wal, chunk, ledger, tablet]
    - [corrupt*, damaged, torn]
  says: [torn page in segment 7]
  silent: [invalid page number]

- signal: data-corruption
  words:
    - [database, storage, journal, snapshot, segment, sstable, data file]
    - [magic, file format, file header]
    - [unrecogni*, bad, invalid, wrong]
  says: [bad magic number in the journal]
  silent: [bad magic number in the request]

- signal: disk-error
  words:
    - [short write, partial write, write error, read error, io error, i o error]
    - [disk, file, log, journal, segment, volume, device]
  says: [short write to the journal file]
  silent: [write error on the socket]

- signal: replication-diverged
  words:
    - [hash, hashes, checksum, checksums, cksum, cksums, replica, replicas, consensus]
    - [differ, differs, diverge*, inconsisten*, must match]
  says: [the hashes of two replicas differ]
  silent: [the cart is in an inconsistent state]

- signal: slow-disk
  words:
    - [sync, fsync*, fdatasync, flush*]
    - [took, duration, elapsed]
    - [expected, threshold]
  says: ['sync took 4.1 s, expected under 1 s']
  silent: [sync took 4 ms]

- signal: pool-exhausted
  words:
    - [no connection, no connections, no worker, no workers, no slot, no slots, no thread, no threads]
    - [available, free, idle]
  says: [no connection was free in time]
  silent: [a connection is available]

- signal: connections-exhausted
  words:
    - [too many, reject*, refus*]
    - [connection, connections, clients, sessions, queries]
    - [maximum, simultaneous]
  unless: *tries
  says: ['connection rejected: at the maximum of 15']
  silent: [the maximum of connections is 15]

- signal: message-dropped
  words:
    - [output buffer, send buffer, send queue, outbound queue, outgoing queue]
    - [limit, limits, overflow*, overrun, full]
  says: [client closed for its output buffer limit]
  silent: [the send queue is empty]

- signal: version-mismatch
  words:
    - [version]
    - [format, protocol, schema, wire, api]
    - [unsupported, not support*, incompatible, mismatch*, too old, too new, cant handle, cannot handle]
  says: [file format version 11 is too new]
  silent: [protocol version 3 agreed]

- signal: version-mismatch
  words:
    - [incompatible, not compatible, cannot downgrade, cannot upgrade]
    - [version, versions, class, feature, features, format, schema]
  says: [that format is incompatible with this server]
  silent: [incompatible options were given]

- signal: version-mismatch
  words:
    - [version]
    - [requires, required, needs]
    - [at least, or later, or newer, or higher, minimum]
  says: ['the peer speaks version 5, and this one requires at least 6']
  silent: [version 6 is required and was found]

- signal: version-mismatch
  words:
    - [different version, schema version, protocol version]
    - [than ours, not match, doesnt match, mismatch*]
  says: [the peer has a different version than ours]
  silent: [the cache holds a different version of the page]

- signal: id-in-use
  words:
    - [node, member, replica, store, broker, server]
    - [id, name, nodename, address, uuid]
    - [duplicate*, conflicting, already registered, already active, already exists, same id, same name]
  unless: [duplicate connection]
  says: [a member of that name is already registered]
  silent: [a member of that name is registered]

- signal: clock-difference
  words:
    - [clock, clocks, time offset]
    - [offset, differs, differ, wrong, off]
    - [wrong by, off by, too large, too big, too great, exceed*, from ours]
  says: [the time offset is too big]
  silent: [the time to commit an offset was exceeded]

- signal: startup-failed
  words:
    - [boot, startup, start up, bootstrap, initialisation, initialization]
    - [failed, aborted, aborting]
  says: [BOOT FAILED]
  silent: [startup complete]

- signal: startup-failed
  words:
    - [config, conf, configuration, setting, option, directive, flag, command line, unknown field, unknown variable]
    - [invalid, unknown, unrecogni*, illegal, bad, malformed, syntax, fatal, no such, there is no, not defined, error loading,
       error parsing, error reading, could not access, could not open, could not read, cannot open, cannot read, failed to parse,
       failed to load, unable to open, unable to load]
  unless: [deprecat*, ignor*, using default*]
  says: ['unrecognized directive "lisen" in line 4']
  silent: [loaded the configuration, ignoring unknown option colour]

- signal: startup-failed
  words:
    - [bind, listen]
    - *failing
    - [address, port, socket]
  says: [unable to listen at that address]
  silent: [failed to bind the queue]

- signal: lock-wait
  words:
    - [lock, locks, mutex, latch]
    - [still waiting, waited, been waiting, blocked]
  says: [job 7 has been waiting for the table lock for 12 s]
  silent: [job 7 took the table lock]

- signal: cluster-mismatch
  words:
    - [different cluster, another cluster, other cluster, wrong cluster]
    - [belong*, from, part of, member of]
    - [discard*, reject*, refus*, ignor*, skip*]
  says: [ignoring a peer that belongs to another cluster]
  silent: [copying the topics from another cluster]

- signal: cluster-mismatch
  words:
    - [cluster id, cluster ids, cluster name, cluster uuid, set id, set ids, set name, group name, system id,
       system identifier, cluster identifier]
    - [mismatch*, not match, doesnt match, dont match, differ, differs, wrong]
  says: [a peer sent a wrong cluster id]
  silent: [the cluster id is 7f3a]

- signal: out-of-memory
  words:
    - [oom]
    - [not allowed, reject*, refus*, denied]
  says: ['write rejected: OOM']
  silent: [oom score set to 100]

- signal: connections-exhausted
  words:
    - [channels, channel max, subscriptions, streams, cursors, handles, watches]
    - [max, maximum, limit]
    - [reached, exceed*]
  says: [the limit of open cursors is reached]
  silent: [the limit of open cursors is 300]

- signal: limit-reached
  words:
    - [shards, partitions, series, fields, tables, databases, queues, topics, consumers, indexes, indices, collections, buckets,
       addresses, leases, sequence]
    - [max, maximum, limit, quota]
    - [reached, exceed*, too many, exhaust*]
  unless: *tries
  says: [the maximum of topics is reached]
  silent: [the maximum of topics is 500, maximum number of running instances reached]

- signal: conflict
  words:
    - [conflict, conflicts]
    - [abort*, rolled back, rolling back]
  says: [rolled back after a conflict]
  silent: [rolled back by the user]

- signal: conflict
  words:
    - [conflict*, concurren*, contention, serializ*, serialis*, optimistic, compare and swap, cas]
    - [update, updates, updated, write, writes, modif*, transaction, commit, version, revision]
    - [conflict*, fail, fails, failed, failure, could not, cannot, abort*, reject*, mismatch*]
  says: [commit aborted by a concurrent writer]
  silent: [running 4 concurrent transactions]

- signal: stale-read
  words:
    - [stale, outdated, out of date]
    - [read, reads, value, data, answer, response, result, served, serving, returned]
  says: [served an outdated value]
  silent: [removing a stale pid file]

- signal: replication-lag
  words:
    - [lag, lags, lagging, falling behind, fell behind, fallen behind, fall behind, falls behind, far behind]
    - [replica*, standby, follower, secondary, slave, mirror, subscriber]
    - [lags, lagging, behind, high, exceed*, too, above, growing]
  says: [the mirror has fallen behind]
  silent: [replica lag is 0.2 s]

- signal: duplicate
  words:
    - [message, messages, msg, event, events, job, task, order, payment, record, request, delivery]
    - [twice, a second time, more than once, processed again, handled again, delivered again, applied again, duplicate*,
       already processed, already handled, already applied, already delivered, redeliver*]
  says: [job 17 was run a second time]
  silent: [job 17 was run]

- signal: message-reordered
  words:
    - [message, messages, msg, event, events, update, updates, sequence, seq]
    - [out of order, out of sequence, wrong order, reordered, went backwards]
  says: [update 7 came in the wrong order]
  silent: [update 7 is in order]

- signal: message-dropped
  words:
    - [message, messages, msgs, event, events, records, updates]
    - [message loss, missing, never arrived, never received, were lost, was lost, discarded, discarding, dropped, dropping]
  says: [3 events never arrived]
  silent: [3 events arrived, 400 updates at a loss of 0.23]

- signal: clock-difference
  words:
    - [clock, clocks, time difference, timestamp, timestamps]
    - [skew*, drift*, out of sync, not in sync, not synchroni*, unsynchroni*, ahead, in the future, into the future, too new]
  says: [the clocks are out of sync]
  silent: [clock source is tsc]

- signal: connection-refused
  words:
    - [refused]
    - [connect*]
  says: [connect to db-2 was refused]
  silent: [vote refused]

- signal: connection-timeout
  words:
    - [timeout, timeouts, timed out, timedout, time out, timing out, inactiv*, unresponsive, unanswered, overdue, no answer*,
       no repl*, no respon*, no message*, no heartbeat*, no data, no traffic, no contact, no sign, not respon*, not answer*, not repl*,
       not received, not heard, not seen, didnt respond, didnt answer, didnt reply, doesnt respond, missed, timer expired]
  says: ["depot didn't respond to PING", 'Full -> Deleted (InactivityTimer)']
  silent: ['depot responded to PING, timeouts=0']

# Must precede the next rule: a node that logs "shutting down" has not lost a peer.
- signal: process-stopping
  words:
    - [shutting down]
  says: [Shutting down]
  silent: [the link is down]

- signal: peer-unreachable
  words:
    - [error, lost, losing, down, dead, died, offline, unreachable, unavailable, unhealthy, gone, fail, fails, failed, failing,
       failure, suspect*, broken, missing$, is missing, are missing, went missing, missing heartbeat*, expired,
       evicted, evicting, expel*, cannot, cant, could not, couldnt, unable,
       giving up, gave up, not reachable, not available, not connected, no longer]
  says: [remote node pool2 is lost]
  silent: ['synced with pool2: 12 done, 0 failed', fetching 3 missing blocks from pool2]

- signal: peer-reachable
  words:
    - [up, alive, online, reachable, healthy, established, connected, reconnected, recovered, restored, joined, rejoined,
       resumed, is back, became active, is active]
  unless: [disconnect*, not, was connected, up to, clean up, cleaning up, look up, looking up, hung up, hang up, set up, setting up,
           keep alive, waiting, until]
  says: [remote node pool2 has joined]
  silent: [sending a snapshot to pool2, pool2 hung up, waiting for pool2 to be online]

- signal: leader-elected
  words:
    - [leader, leadership, master, primary, coordinator, election]
    - [elected, won, became, become, is now, am now, promoted, acquired, leading, following]
  unless: [no, not, exception, candidate, waiting]
  says: [pool2 is now the coordinator]
  silent: [no coordinator was elected]

- signal: process-stopping
  words:
    - [stopped, stopping, exiting, terminating, goodbye, bye]
  says: [Stopped]
  silent: [stopwatch reset]

# Each of the following rules is one step of a process start: logging the version, announcing the start, logging the pid,
# initializing components, binding ports, becoming ready, reading the configuration. They apply only to rare templates.
# src/diagnosis/timeline/starts.ts counts the distinct steps, because a restarted component logs only one or two of them.
- signal: process-started
  words:
    - [version, versions, build info, build context, built with, built on, built by, copyright, welcome, argv, command line]
  says: ['relayd version: 4.2.1']
  silent: [built a list of 4 blocks]
- signal: process-started
  words:
    - [starting$, starting up, starting on, running on, opened log, preflight, startup, booting]
  says: [relayd is starting]
  silent: [relayd is starting a compaction]
- signal: process-started
  words:
    - [starting, started]
    - [pid, daemon]
  unless: [started by pid]
  says: ['relayd started with 2 threads, pid 12']
  silent: [pid 12 has ended, export started by pid 14]
- signal: process-started
  words:
    - [initializing, initialising, initialized, initialised, initialization]
  says: [Initializing block store]
  silent: [relayd sent 4 blocks]
- signal: process-started
  words:
    - [listening, bound to, open on port]
  says: [UDP server bound to port 53]
  silent: [the queue is bounded]
- signal: process-started
  words:
    - [started$, ready$, online$, up$, open$]
  says: [relayd started]
  silent: [relayd started a compaction]
- signal: process-started
  words:
    - [config, configs, configuration, settings, environment]
    - [load, loading, loaded, read, reading, parsing, parsed, using, initial, values, recognized]
  says: [Loading configuration...]
  silent: [configuration was sent to db2]
