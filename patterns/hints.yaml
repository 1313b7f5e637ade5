# yaml-language-server: $schema=hints.schema.json
# What single words hint at, in a record that no phrase of signals/ knows. A record needs a word of each list; the first hint
# that fits counts. A hint alone is nothing: it is heeded where no failure is known, and the records bear each other out.
- signal: planned-maintenance
  words:
    - [planned, user initiated, user requested, on request, administrative*, switchover, handover, handing over,
       for maintenance, maintenance mode, decommission*, draining, graceful*]
  says: [draining db1 after a user-initiated failover]
  silent: [db1 failed over]

- signal: peer-reachable
  words:
    - [clear, cleared, solved, reachable again, up again, online again, working again, back online, back up]
  says: ['Clear FAIL state for node 3']
  silent: [node 3 is unreachable again]

- signal: dns-failure
  words:
    - [resolv*, dns, lookup, getaddrinfo, gethostbyname, hostname, host name]
    - &failing [fail, fails, failed, failing, failure, cannot, cant, could not, couldnt, unable, error, unknown, not known,
       not found, did not complete]
  says: [Could not resolve hostname db-2]
  silent: [resolved db-2 to 10.0.0.2]

- signal: tls-failure
  words:
    - [certificate, cert, x509]
    - &wrong
      [fail, fails, failed, failing, failure, invalid, bad, wrong, incorrect, mismatch*, denied, reject*, refus*, expired,
       untrusted, not valid, not match, not trusted, cannot, cant, could not, couldnt, unable]
  says: [peer cert is not trusted]
  silent: [loaded certificate node1.pem]

- signal: auth-failure
  words:
    - [auth, authenti*, authoris*, authoriz*, password, credential*, cookie, secret, signature, hmac, decrypt*, digest]
    - *wrong
  says: ['Auth failed for neighbour 10.0.0.2', BadCredentialsException]
  silent: [user app authenticated]

- signal: auth-failure
  words:
    - [unauthori*, unauthenticated, not authori*, not authenticated]
  says: ['client left, not authorised']
  silent: [client authorised]

- signal: no-space
  words:
    - [disk, disks, space, filesystem, file system, volume, storage]
    - &short
      [full, insufficient, not enough, out of, exhaust*, exceed*, too low, too little, too many, too much, alarm, depleted, shortage,
       limit reached, reached the limit, no more, no free, none left]
  says: [Free disk space is insufficient]
  silent: ['disk usage is 12 %']

- signal: out-of-memory
  words:
    - [memory, heap, ram]
    - *short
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
    - [connection, connections, conns, clients, sessions, sockets, descriptors, fds, open files, pool]
    - [exhaust*, exceeded, too many, limit reached, reached the limit, out of, no more, no free, all busy, is full, ran out]
    - [max, maximum, limit, exhaust*, too many, no more, no free, all busy, is full, ran out]
  says: ['denied: max_connections exceeded']
  silent: [max_connections is 100, client connection has exceeded timeout]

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

- signal: connection-refused
  words:
    - [refused]
    - [connect*]
  says: [connect to db-2 was refused]
  silent: [vote refused]

- signal: connection-timeout
  words:
    - [timeout, timeouts, timed out, timedout, time out, timing out, inactiv*, unresponsive, unanswered, overdue, no answer*,
       no repl*, no respon*, no message*, no heartbeat*, no data, no traffic, no contact, not respon*, not answer*, not repl*,
       not received, not heard, not seen, didnt respond, didnt answer, didnt reply, doesnt respond, missed]
  says: ["depot didn't respond to PING", 'Full -> Deleted (InactivityTimer)']
  silent: ['depot responded to PING, timeouts=0']

- signal: peer-unreachable
  words:
    - [error, lost, losing, down, dead, died, offline, unreachable, unavailable, unhealthy, gone, fail, fails, failed, failing,
       failure, suspect*, broken, missing, expired, evicted, evicting, expel*, cannot, cant, could not, couldnt, unable,
       giving up, gave up, not reachable, not available, not connected, no longer]
  says: [remote node pool2 is lost]
  silent: ['synced with pool2: 12 done, 0 failed']

- signal: peer-reachable
  words:
    - [up, alive, online, reachable, healthy, established, connected, reconnected, recovered, restored, joined, rejoined,
       resumed, is back]
  says: [remote node pool2 has joined]
  silent: [sending a snapshot to pool2]

- signal: process-stopping
  words:
    - [stopped, stopping, exiting, terminating, shutting down, goodbye, bye]
  says: [Stopped]
  silent: [stopwatch reset]
