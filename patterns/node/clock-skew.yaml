id: clock-skew
title: Clock skew
status: stable
severity: high
summary: A node's clock is wrong or jumps, so timestamps, leases, tokens and certificates are evaluated incorrectly.
aliases: [clock drift, time jump, clocks out of sync, NTP failure]
symptoms:
  - clocks of the nodes differ by seconds
  - timestamps in the future
  - events seem to happen before their cause
  - token not yet valid
  - clock jumped backwards
  - node shuts down because its clock is off
  - future timestamps spread through the cluster
  - leases expire too early on one host
  - node believes others are dead because its time is wrong
  - time synchronisation stopped
  - too big clock offset
  - clocks of the servers differ
  - system time is wrong on one node
  - node stops itself because of the time difference
  - time of a server is ahead of the others
  - NTP is not running
  - clock offset too large
  - token not yet valid because of the clock
  - time jumped backwards
  - lease or cache expires early because of the wrong clock
  - one machine has the wrong time
  - last write wins picks the wrong one because of clocks
  - clocks are not synchronised
  - node rejects requests because of its time
  - time of the machine jumps
  - signature expired because of the time difference
  - hybrid clock too far ahead
  - timestamps are out of order between nodes
  - time zone or NTP fault
  - lease is judged by two different clocks
  - clock drift detected
  - future timestamp
  - time on one server is several minutes off
  - messages from the future are refused
  - certificates are not valid yet because the clock is wrong
  - tokens are rejected although they were made a moment ago
  - the machines do not agree on the time
  - ntp was not running on the new host
  - entries get timestamps of tomorrow
  - after the virtual machine was resumed its clock was behind
  - lock expires too early on one host since its time is ahead
  - nightly job ran on both servers because their time differs
  - monitors complain about the time difference
  - node refuses to start, its time is too far from the others
  - slot number is ahead of the current one
  - logs of two machines are shifted by three minutes
  - clock skew detected on two monitors
  - too big clock skew, server exits
  - JWT used before issued
  - request time too skewed
  - hosts are not synchronised by NTP
  - time jumped back after a reboot
  - lease is judged by two clocks that differ
  - hybrid clock ahead of physical time
accounts:
  - The clocks of the two machines are five minutes apart.
  - Tokens are refused since they were issued in the future.
  - After the laptop had slept its time was wrong and all signatures were rejected.
  - One of the servers is an hour ahead, so its records always win.
  - NTP was not running on the new host.
  - The events are sorted wrongly because each machine has its own idea of what time it is.
  - Negative durations appear in the traces.
  - The virtual machine was resumed and its clock was still that of yesterday.
  - Sessions end at once on one server, as it believes that it is already tomorrow.
  - Request time too skewed, says the object store.
  - The node shut itself down because its time is too far off from that of the majority.
  - The job scheduled for noon runs at 11:57 on one host and at noon on the rest.
  - Two-factor codes never work on that box.
  - The date was set back by hand and since then the locks do not run out.
  - The container host drifts by some seconds a day.
  - Leap second, and then high CPU and odd timers everywhere.
  - 'Cassandra: a delete has no effect as the other node''s time is some seconds ahead.'
  - 'CockroachDB node terminated: clock synchronization error, this node is more than 500ms away from at least half of the known nodes.'
  - JWT not valid yet. The issuer's server runs 90 seconds fast.
  - AWS SignatureDoesNotMatch / RequestTimeTooSkewed since the host's time is off.
  - After hibernation the guest thinks it's still Friday.
  - 'Kerberos: Clock skew too great.'
  - 'ceph: clock skew detected on mon.b.'
  - Heartbeats look as if they were from the future and the worker is considered dead.
  - Jobs are triggered twice, since one of the two schedulers has a clock that is a minute slow.
  - The cache entries expire immediately on one machine because of its wrong date.
  - Certificates are "not yet valid" on the Raspberry Pi, which begins in 1970 after each boot.
  - The lease is already over on one host while it's still valid on the other one.
  - Timestamps of the logs from the two hosts don't fit together, the answer is logged before the question.
  - When daylight saving time began everything planned for 2:30 went wrong.
  - chronyd had stopped weeks ago and nobody noticed the drift.
  - One of the machines believes that it's tomorrow.
  - The time on the device was wrong and so it was refused.
  - The newest entry has an older date than the one before it.
  - Two servers, two opinions on what time it is.
  - After the time was corrected by ten minutes all sessions were gone.
  - The token is from the future.
  - The time jumped back and the timer waits for hours.
  - Since the battery was changed the logs are dated 2015.
  - The one with the fast clock always wins.
  - The host doesn't synchronise its time.
  - 'One colleague can''t log in: "The token was issued in the future". On the computer next to hers it works.'
  - A user moves the time of his PC by ten minutes, and our page throws him out right after the login.
  - Phones that are a second or two ahead of our server are turned away at the door.
  - Some people lose access to the shared document at once after joining; their laptops show a time that isn't ours.
  - The script that signs in as our app fails on one build host only, with a complaint about "issued at". That host is eight seconds early.
  - A surgery's system is refused by the hospital now and then; its server room has a time of its own, three minutes off.
  - The client considers its ticket valid for another minute, the server has thrown it away already, and the two argue until the client is restarted.
  - A statement that was signed just now is refused as not valid yet. The two machines differ by a few hundred milliseconds.
  - After the night in standby apt-get in my containers says that the release file isn't valid yet.
  - My laptop says Saturday morning, date in the container says Friday evening, since I closed the lid.
  - On one of two identical notebooks the containers live ninety minutes in the past, and updates can't be fetched.
  - I leave the PC alone for a while, it dozes off, and afterwards the entries that my app writes are dated too early.
  - What I edit on my phone is replaced by the older text from the server each time. The phone is an hour off.
  - Dozens of "conflicted copy" files after the battery was flat. The history says that I changed them "1 decade ago".
  - Three thousand copies of one note! It stopped when I corrected the time on the Linux machine, which was an hour ahead.
  - One server regularly declares tasks of the other dead that were reported alive ten seconds ago. By its own reckoning that was two minutes ago.
  - One of the instances had jumped an hour ahead, ran the nightly job, planned the next one by its own time, and a run was left out.
  - A lock that should hold for a minute on all servers is free after forty seconds on one of them and after eighty on another.
  - A replica that runs three minutes early takes over a mailbox import which its colleague is still in the middle of.
  - My simulations are killed after half a minute as "not seen alive", always those on the machine whose time is behind.
  - The virtual host corrected the time of one guest by some minutes, and that moment it was thrown out of the group for silence.
  - Both operators believe that they may make changes; in one data centre the other's permission has run out, in the other one it hasn't.
  - Plugins can't be installed on the little board. Unpacking complains that all files are from the future, since it starts in January 1970.
  - My camera names the recordings 1970-01-01 after each reboot, and the old ones are overwritten.
  - In the van without internet the tracker writes positions with last week's date until it gets a network.
  - Freshly flashed, and curl, apt and everything else says "not valid yet". The board thinks it's July 2014.
  - The receiver can't talk to our https service from the field. In the workshop with network it can.
  - The anonymising box doesn't get into the network after power-on, but if I wait ten minutes and start the service again it does.
  - The first start on the small board fails as the package keys were "created in the future".
  - On three of our sites the six-digit codes from the phone stopped being accepted overnight. They're all on the same host.
  - The login code from my phone is only taken if I type it in the very first seconds. My phone is half a minute behind.
  - 'I enter the code: invalid. I enter the same code a few seconds later and am let in.'
  - I can't turn on the second factor from my PC, whose time is a bit ahead; from the tablet it works with the same app.
  - '"Invalid code! Server time: 20:02", it says, and on my wall it''s nearly ten past.'
  - Half of the codes that the one machine generates are refused by the other one, and they don't agree on the minute either.
  - One database server believed for a minute that it was next month, and all the data with a lifetime of two weeks was gone.
  - The time service died on one of our fifteen servers. It ran ahead a little, and each server that it talked to shut itself down.
  - I restarted the host and its database doesn't stay up in the group any more, with a message about an offset to the others.
signals:
  - { signal: clock-difference, from: any, weight: 3 }
  - { signal: time-jump, from: culprit, weight: 3 }
  - { signal: clock-set-back, from: culprit, weight: 3 }
  - { signal: tls-failure, from: any, weight: 1 }
  - { signal: auth-failure, from: any, weight: 1 }
expects:
  - one node's log time runs ahead of or behind the others for the same exchanged message
  - timestamps in the node's own log jump forward or backward
  - lease, token or certificate errors occur on one host only, and stop when its clock is corrected
contradicts:
  - the difference is a whole number of hours (a time zone)
  - replies always follow requests within the round trip
causes: [causal-order-violation, stale-read, lost-update, tls-auth-failure, leader-election-churn, node-crash]
confusable:
  - { pattern: process-pause, tell: 'A gap followed by lines with correct time is a pause; a clock jump leaves the new times wrong.' }
  - { pattern: tls-auth-failure, tell: 'A certificate "not yet valid" on one host only points to its clock.' }
  - { pattern: message-delay, tell: 'With correct clocks, a late message is late for every observer.' }
  - { pattern: causal-order-violation, tell: 'If only the timestamps are out of order and the behavior is correct, it is skew; if an effect is used before its cause, ordering was violated.' }
collect:
  - offset of each host versus a time source (chronyc tracking, ntpq)
  - pairs of send and receive lines of the same message on two nodes
  - hypervisor events (snapshot, migration) at the time of the jump
mitigations:
  - measure the offset of each host and fix its time service
  - take a node with a large offset out of service before setting its clock, then restart it
  - slew small offsets; step the clock only while processes are stopped
  - use monotonic clocks for durations and logical clocks for order
advice:
  lasting: measure the offset of <node> (chronyc tracking, timedatectl) and fix its time service
  over:
    - check that the clock of <node> is correct now (chronyc tracking), and find what changed it at <time> (its time service, a resumed or migrated VM)
    - slew small offsets; step the clock only while processes are stopped
    - use monotonic clocks for durations and logical clocks for order
findings:
  stepped:
    score: { base: 0.65, large: 0.15, corrected: 0.12, reported: 0.05 }
    title: the clock on <node> was off by about <offsetMs:duration>
    summary:
      - <wasAhead?>Its timestamps jump forward by <offsetMs:duration> after <time>.
      - '<!wasAhead?>Its timestamps jump back by <offsetMs:duration> after <time>.'
      - <corrected?>A second jump corrects them at <end>.
      - '<!corrected?>The log does not show whether the clock was wrong before the jump or after it.'
  offset:
    score: { base: 0.7, large: 0.15, waiting: -0.55 }
    title: the clock on <node> was off by about <offsetMs:duration>
    summary: <during>, its timestamps differ by <offsetMs:duration> from those of <other> for the same IDs (<pairs:count:pair> of lines).
    against:
      waiting: requests were waiting or slow at that time, which delays lines by a constant amount too
  constant:
    score: { base: 0.8 }
    title:
      - <isAhead?>the clock on <node> is <offsetMs:duration> ahead of the others
      - the clock on <node> is <offsetMs:duration> behind the others
    summary:
      - The timestamps of <events:count:event> that both it and another node logged differ by that amount.
      - The logs do not show which clock is correct.
  reported:
    score: { base: 0.45, repeated: 0.25, specific: 0.15, delayed: -0.5, widespread: -0.45, otherStepped: -0.45 }
    title: the clock on <node> differs from the others
    summary:
      - <lines>.
      - The reported difference is <offsetMs:duration>.
      - <node> reports a difference to each of <accused>, so its own clock is the likely outlier.
    against:
      delayed: the nodes were paused or out of contact just before, so their messages were old
      widespread: several nodes report a difference at once, as when messages or their time source are delayed
      otherStepped: the timestamps of another node jump, which explains the reports
verify:
  - offsets of all hosts are below a few milliseconds, and stay so for an hour
  - 'data written with wrong timestamps: leases, tokens, expiry dates, "last write wins" records'
provoke: |
  # Skew one process without touching the host. libfaketime works for programs that get the time from the
  # C library (Java, Python), not for Go. Redis with jemalloc does not start under it.
  faketime -f '+5m' java -jar node.jar --name n3 &
  # An entire virtual machine (never a shared host):
  timedatectl set-ntp false; date -s '+5 minutes'; sleep 60; timedatectl set-ntp true
  # Expected: n3's log lines are five minutes ahead of the lines of its peers for the same message;
  # systems that check offsets report it ("clock synchronization error", "clock skew"); tokens and new
  # certificates are rejected on one side only. A step backward shows as a jump in n3's own log.
metrics: ['clock offset per host (node_timex_offset_seconds)', 'whether the clock is synchronized (node_timex_sync_status)', lease and token errors]
alerts:
  - the offset of a host is above 50 ms and growing for two minutes. That is far above what a synchronized clock shows and far below the 500 ms at which CockroachDB, for one, shuts a node down.
  - a host has not been synchronized for ten minutes. Its clock will drift.
incidents:
  - { title: 'My cluster crashes every night, nodes are more than 500 ms apart', url: "https://github.com/cockroachdb/cockroach/issues/56573", system: CockroachDB }
  - { title: 'How and why the leap second affected Cloudflare DNS', url: "https://blog.cloudflare.com/how-and-why-the-leap-second-affected-cloudflare-dns/", system: Cloudflare DNS }
  - { title: 'Database reports a clock error after the host said that it is synchronised', url: "https://github.com/oxidecomputer/omicron/issues/3831", system: CockroachDB }
references:
  - { title: 'Alert rules for host clocks', url: "https://github.com/stackhpc/stackhpc-kayobe-config/pull/356/files" }
  - { title: 'Log lines of a clock synchronization error', url: "https://github.com/cockroachdb/cockroach/issues/46718" }
false_positives:
  - logs in different time zones
  - lines that were buffered and written late
cases:
  fires:
    - symptoms: The clock of one server is four minutes ahead, so its timestamps lie in the future.
    - logs: |-
        F0301 10:00:00.000000  42 hybrid_clock.cc:177] Too big clock skew is detected: 0.7s, while max allowed is: 0.5s
  quiet:
    - symptoms: Requests time out at peak hours.
    - symptoms: The scheduled job started on time.
  confusable:
    - symptoms: The virtual machine was suspended for a minute and resumed; its heartbeats were missing meanwhile.
      expect: process-pause
