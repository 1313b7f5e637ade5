id: clock-skew
title: Clock skew
status: stable
severity: high
summary: A node's clock is wrong or jumps, so timestamps, leases, tokens and certificates are evaluated incorrectly.
sign: clocks disagree or jump; tokens or leases expire wrongly
aliases: [clock drift, time jump, clocks out of sync, NTP failure]
signals:
  - { signal: clock-difference, from: any, weight: 3 }
  - { signal: time-jump, from: culprit, weight: 3 }
  - { signal: clock-set-back, from: culprit, weight: 3 }
  - { signal: tls-failure, from: any, weight: 1 }
  - { signal: auth-failure, from: any, weight: 1 }
stated:
  - signals: [clock-set-back, time-jump]
    culprit: writer
    title: the clock of <node> jumped
  - signals: [clock-difference]
    culprit: common
    title: the clock of <node> differed from another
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
