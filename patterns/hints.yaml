# yaml-language-server: $schema=hints.schema.json
# Keyword rules for records that no phrase in signals/ matches. A record needs one word from each list, and the first matching
# rule wins. A keyword match only confirms other evidence: README.md describes how.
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
    - [certificate, cert]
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
