import type { FormatRow } from './row.ts';

/** What the layouts of Android's logcat share. The level `A` stands for a failed assertion. */
const LOGCAT = {
  family: 'logcat',
  levels: { V: 'trace', D: 'debug', I: 'info', W: 'warn', E: 'error', F: 'fatal', A: 'fatal' },
  isPadded: true,
} as const;

/** Operating systems, devices, and cluster and storage software. */
export const SYSTEM_ROWS: readonly FormatRow[] = [
  // The kernel ring buffer. Its clock counts from boot, so records have no time.
  {
    name: 'dmesg',
    lead: /^\[[ \d]/,
    pattern: /\[ {0,8}\d{1,8}\.\d{6}\] /y,
    maxLength: 24,
    templates: { component: 'kernel' },
    samples: [{ text: '[12345.678901] eth0: link down', message: 'eth0: link down' }],
  },
  {
    ...LOGCAT,
    name: 'logcat-brief',
    lead: /^[VDIWEFA]\//,
    pattern: /(?<level>[VDIWEFA])\/(?<component>[^( ][^(]{0,60})\( *(?<pid>\d+)\): /y,
    maxLength: 90,
    samples: [{ text: 'W/Wifi( 123): scan failed', level: 'warn', message: 'scan failed' }],
  },
  {
    ...LOGCAT,
    name: 'logcat-time',
    after: 'time',
    lead: /^ [VDIWEFA]/,
    pattern: / (?<level>[VDIWEFA])\/(?<component>[^( ][^(]{0,60})\( *(?<pid>\d+)\): /y,
    maxLength: 91,
    isLate: true,
    samples: [
      {
        text: '01-15 10:30:45.123 W/Wifi( 123): scan failed',
        time: '2024-01-15T10:30:45.123Z',
        level: 'warn',
        message: 'scan failed',
      },
    ],
  },
  // Either the date has no year, or the pid is padded.
  {
    ...LOGCAT,
    name: 'logcat-threadtime',
    after: 'time',
    lead: /^ [ \d]/,
    pattern:
      /(?=[ \d]{5,29}[VDIWEFA] )(?:(?= {2})|(?<=^..-.{0,60})) +(?<pid>\d{1,7}) +\d{1,7} (?<level>[VDIWEFA]) (?=\S)(?<component>.{0,120}?): /sy,
    maxLength: 122,
    isLate: true,
    samples: [
      {
        text: '01-15 10:30:45.123  1234  5678 W Wifi: scan failed',
        time: '2024-01-15T10:30:45.123Z',
        level: 'warn',
        message: 'scan failed',
      },
    ],
  },
  // The CUPS error log.
  {
    name: 'cups',
    lead: /^[A-Z] /,
    beforeTime: /(?<level>[VTDINWEFC]) \[/y,
    pattern: /\].?/sy,
    samples: [
      {
        text: 'E [15/Jan/2024:10:30:45 +0000] printer offline',
        time: '2024-01-15T10:30:45.000Z',
        level: 'error',
        message: 'printer offline',
      },
    ],
  },
  // The local log of a router or switch, with or without a sequence number in front.
  {
    name: 'network-device',
    lead: /^[\d*.]/,
    beforeTime: /(?:\d+(?:: )?)?[*.]?/y,
    pattern:
      /[\w ]{0,8}: (?=%[\w-]{3,100}: )(?<component>%[A-Z][\w-]{0,40}-(?<level>[0-7])-[A-Z]\w{0,60}): /y,
    isLate: true,
    samples: [
      {
        text: '*Jan 15 10:30:45.123: %LINK-3-UPDOWN: Interface Gi0/1 is down',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'Interface Gi0/1 is down',
      },
    ],
  },
  // The event log of an HPC cluster: ID, node, component, event, epoch seconds, flag and message.
  {
    name: 'cluster-event',
    lead: /^\d/,
    beforeTime:
      /\d{1,10} (?<node>[\w-]{1,40}) (?<component>[\w.-]{1,40}) [\w.-]{1,60} (?=\d{9,10} -?\d{1,2} )/y,
    pattern: / -?\d{1,2} /y,
    isLate: true,
    samples: [
      {
        text: '134681 node-246 unix.hw state_change.unavailable 1705314645 1 link down',
        time: '2024-01-15T10:30:45.000Z',
        node: 'node-246',
        message: 'link down',
      },
    ],
  },
  // Corosync's log file. The level stays in the message.
  {
    name: 'corosync',
    after: 'named-time',
    lead: /^ \[/,
    pattern:
      / \[(?<pid>\d{1,10})\] (?<node>[\w.-]{1,80}) (?<component>[\w-]{1,40}) +(?=(?<level>\w[^ \t]*?):?(?:[ \t]|$))/y,
    maxLength: 159,
    levelWords: 3,
    samples: [
      {
        text: 'Jan 15 10:30:45 [812] db-1 corosync warning [TOTEM ] token lost',
        time: '2024-01-15T10:30:45.000Z',
        level: 'warn',
        node: 'db-1',
        message: 'warning [TOTEM ] token lost',
      },
    ],
  },
  // A Ceph daemon's own log. Its thread is an address: `7f…` on x86, lower under newer kernels, `ffff…` on Arm.
  // A negative priority marks an error.
  {
    name: 'ceph',
    after: 'time',
    lead: /^ [7f]/,
    pattern:
      / (?=7|ff)[\da-f]{6,16} +(?:-00?|(?<level>-)?\d{1,2}) (?=(?<node>(?:mon|osd|mds|mgr|rgw|client)\.[\w-]{1,40})[@ :]|\S)/y,
    maxLength: 159,
    levels: { '-': 'error' },
    levelWords: 4,
    isLate: true,
    samples: [
      {
        text: '2024-01-15T10:30:45.123+0000 7f12ab34c700 -1 osd.3 12 no reply from osd.1',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        node: 'osd.3',
        message: 'osd.3 12 no reply from osd.1',
      },
    ],
  },
  {
    name: 'ceph-cluster',
    family: 'ceph',
    after: 'time',
    lead: /^ [mor]/,
    pattern:
      / (?<node>(?:mon|osd|mds|mgr|rgw)\.[\w-]{1,40}) \((?:mon|osd|mds|mgr|rgw|client)\.[\w-]{1,40}\) \d+ : \w+ (?=\[)/y,
    maxLength: 159,
    levelWords: 1,
    isLate: true,
    samples: [
      {
        text: '2024-01-15T10:30:45.123+0000 mon.a (mon.0) 123 : cluster [WRN] 1 osds down',
        time: '2024-01-15T10:30:45.123Z',
        level: 'warn',
        node: 'mon.a',
        message: '[WRN] 1 osds down',
      },
    ],
  },
  // Couchbase's cluster manager.
  {
    name: 'couchbase',
    lead: /^\[[\w.]/,
    pattern:
      /\[(?<component>[\w.]{1,40}):(?<level>\w{4,9}),(?<time>[^,\]]{10,40}),(?<node>[^:,\]]{1,100}):(?:[^\]]*\](?<message>.*))?/sy,
    samples: [
      {
        text: '[ns_server:error,2024-01-15T10:30:45.123Z,ns_1@db-1:<0.1.0>:ns_doctor:update:12]node down',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        node: 'ns_1@db-1',
        message: 'node down',
      },
    ],
  },
];
