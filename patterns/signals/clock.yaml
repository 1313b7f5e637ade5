- signal: clock-difference
  summary: The clocks of two nodes differ.
  tone: bad
  about: either
  phrases:
    any:
      - 'clock {difference|skew|drift|differs|mismatch|drifted}'
      - 'clock skew detected'
      - 'clocks are not synchronized'
      - 'clock not synchronized'
      - 'clocks not synchronized'
      - 'time not synchronized'
      - 'clock is not synchronized'
      - 'clock is out of sync'
      - 'time is out of sync'
      - 'clocks out of sync'
      - 'clocks are out of sync'
      - 'clock offset of <ms>'
      - 'clock offset exceeds'
      - 'time offset exceeds'
      - 'clock offset too large'
      - 'time skew'
      - 'time drift'
      - 'time difference between ... {node|nodes|server|servers|host|hosts|client|peer|peers|master|primary|clock|clocks|machines|systems}'
      - 'timestamp is in the future'
      - 'timestamp in the future'
      - 'issued in the future'
      - 'timestamp from the future'
      - 'token used before issued'
      - 'token is not {valid yet|yet valid}'
      - 'token not active'
      - 'nbf claim'
      - 'difference between the request time and the'
      - 'RequestTimeTooSkewed'
      - 'RequestExpired'
      - 'KRB_AP_ERR_SKEW'
      - 'Signature expired ... is now earlier than'
      - 'Signature not yet current'
      - 'Clock skew too great'
      - 'ntp: unsynchronized'
      - 'clock offset ... exceeds'
      - 'clock is ahead'
      - 'clock is behind'
      - 'away from ... clock'
      - 'clock is not in sync'
      - 'clocks differ'
      - 'clocks mismatched'
      - 'clocks are off'
      - 'clock is off by'
      - 'time offset too'
      - 'clock is too far'
      - 'clock too far'
      - 'ahead of local time'
      - 'behind local time'
      - 'in the future by'
      - 'is ahead of our clock'
      - '{clock|clocks} ... drifted by'
      - 'time {drifted|has drifted} by'
      - 'drift is <s> seconds'
      - '{clock|clocks|ntp|leap status} ... not synchronised'
      - 'time is not synchronised'
      - 'time not synchronised'
      - 'token not yet valid'
      - 'has timestamp too new'
    etcd:
      - 'the clock difference against peer <peer> is too high [<ms> > <ms>]'
      - 'prober found high clock drift'
      - 'clock-drift":"<ms>"'
      - 'clock-drift": "<ms>"'
    cockroach:
      - 'clock synchronization error: this node is more than <ms> away from'
      - 'clock synchronization error'
      - 'remote wall time is too far ahead'
      - 'fewer than half the known nodes are within the maximum offset'
    ceph:
      - 'clock skew <s>s > max'
      - 'MON_CLOCK_SKEW'
      - 'message from mon.<any> was stamped <s>s in the future, clocks not synchronized'
    yugabyte:
      - 'Too big clock skew is detected: <s>s'
    mongodb:
      - 'new cluster time, <any>, is too far from this node''s wall clock time'
      - 'is too far from this node''s wall clock'
    hadoop:
      - 'Reported time is too far out of sync with master'
      - 'Time difference of <n>ms > max allowed of'
      - 'ClockOutOfSyncException'
    tikv:
      - 'system time jump backward'
      - 'the timestamp difference'
    cassandra:
      - 'is too far in the future'
    kafka:
      - 'InvalidTimestampException'
      - 'INVALID_TIMESTAMP'
      - 'is out of range. The timestamp should be within'
    consul:
      - 'system time is out of sync'
    hazelcast:
      - 'System clock apparently jumped from'
    zookeeper:
      - 'clock went backwards'
    minio:
      - 'clock skew between'
    cometbft:
      - 'proposal timestamp is not timely'
    postgres:
      - 'statistics collector''s time'
      - 'stats_timestamp <any> is later than collector''s time'
    chrony:
      - 'System clock wrong by <s> seconds'
      - 'Can''t synchronise: no majority'
      - 'Can''t synchronise: no selectable sources'
    ntp:
      - 'time reset <s> s'
      - 'kernel reports TIME_ERROR'
    elasticsearch:
      - 'absolute clock went backwards by [<ms>] while timer thread was sleeping'
  unless:
    - 'max clock skew'
    - 'max clock offset'
    - 'max_clock_skew'
    - 'fetch offset'
    - 'current state is in the future'
    - '{allowed|maximum|tolerated} clock {skew|drift} {is|set to} <ms>'
    - 'clock {skew|drift} {check|monitor} {started|passed}'
  cases:
    says:
      - '2026-11-22 10:00:00.123456 W | rafthttp: the clock difference against peer 8211f1d0f64f3269 is too high [3.2s > 1s]'
      - 'F0203 14:00:44.710155  9469 hybrid_clock.cc:177] Too big clock skew is detected: 0.566s, while max allowed is: 0.500s'
      - 'clock synchronization error: this node is more than 500ms away from at least half of the known nodes (1 of 3 are within the offset)'
      - '10:00:06 node3: our clock differs, clocks are off'
    silent:
      - 'monotonic clock: POSIX clock_gettime'
      - 'consumer offset committed at 4711'
      - '10:00:06 node3: local clock is used as source'

- signal: time-jump
  summary: The clock of a node was set or jumped.
  tone: bad
  about: self
  phrases:
    any:
      - 'clock jumped'
      - 'time jumped'
      - 'clock apparently jumped'
      - 'clock has been set'
      - 'time jump'
      - 'time has jumped'
      - 'jumped {forward|forwards|ahead} {in|by}'
      - '{systemd|system|clock} ... time has been changed'
      - ': time has been changed'
      - 'system time jumped'
      - 'system time has changed'
      - 'system clock was changed'
      - 'negative duration ... {clock|system time}'
      - '{clock|timer|elapsed|measured} ... negative duration'
      - 'negative elapsed'
      - 'clock was stepped by'
      - 'stepping system clock'
      - 'System clock was stepped by <s> seconds'
    elasticsearch:
      - 'timer thread slept for [<ms>]'
    ntp:
      - 'time reset <s> s'
    redis:
      - 'time jump detected'
    erlang:
      - 'system_time_warp'
  unless:
    - 'time jump threshold'
    - '{jump|jumped} {back|backward|backwards}'
  cases:
    says:
      - 'systemd[1]: Time has been changed'
      - '10:00:09 agent: we jumped forward in time: 37.5 seconds'
    silent:
      - 'jumped to the end of the file this time'
      - 'the clock difference against peer is too high'

- signal: clock-set-back
  summary: A node's clock went backward. Unlike a forward jump, this cannot be a pause.
  tone: bad
  about: self
  phrases:
    any:
      - '{clock|time} {moved|went|has moved|has gone} backwards'
      - '{clock|time} {jump|jumped|has jumped} {back|backward|backwards}'
      - 'jumped {back|backward|backwards} {in|by}'
      - 'backward time'
      - 'backwards clock'
    dovecot:
      - 'Time just moved backwards by <s> seconds'
    hikari:
      - 'Retrograde clock change detected'
    elasticsearch:
      - 'absolute clock went backwards by [<ms>]'
    snowflake:
      - 'Refusing to generate id for <ms> milliseconds'
  cases:
    says:
      - 'WARN HikariPool-1 - Retrograde clock change detected (housekeeper delta=-29s), soft-evicting connections from pool.'
      - 'java.lang.RuntimeException: Clock moved backwards. Refusing to generate id for 1204 milliseconds'
      - '[ERROR] [systime_mon.go:32] ["system time jump backward"] [last=1585040783141601280]'
    silent:
      - 'we jumped forward in time: 37.5 seconds'
      - 'the cursor moved backwards'
