/**
 * The log formats of operating systems, devices and cluster software. Each format is a row: a regular
 * expression for the start of a line, with sample lines. `row.ts` explains a row's members.
 */
import type { FormatRow } from './row.ts';

/** What the layouts of Android's logcat share. The level `A` stands for a failed assertion. */
const LOGCAT = {
  family: 'logcat',
  levels: { fatal: 'A' },
} as const;

/** Operating systems, devices, and cluster software. */
export const SYSTEM_ROWS: readonly FormatRow[] = [
  // The kernel ring buffer. Its clock counts from boot, so records have no time.
  {
    name: 'dmesg',
    pattern: /\[ {0,8}\d{1,8}\.\d{6}\] /y,
    templates: { component: 'kernel' },
    samples: [{ text: '[12345.678901] eth0: link down', message: 'eth0: link down' }],
  },
  {
    ...LOGCAT,
    name: 'logcat-brief',
    pattern: /(?<level>[VDIWEFA])\/(?<component>[^( ][^(]{0,60})\( *(?<pid>\d+)\): /y,
    samples: [{ text: 'W/Wifi( 123): scan failed', level: 'warn', message: 'scan failed' }],
  },
  {
    ...LOGCAT,
    name: 'logcat-time',
    after: 'time',
    pattern: / (?<level>[VDIWEFA])\/(?<component>[^( ][^(]{0,60})\( *(?<pid>\d+)\): /y,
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
    pattern:
      /(?=[ \d]{5,29}[VDIWEFA] )(?:(?= {2})|(?<=^..-.{0,60})) +(?<pid>\d{1,7}) +\d{1,7} (?<level>[VDIWEFA]) (?=\S)(?<component>.{0,120}?): /sy,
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
    beforeTime: /(?=[\d*.])(?:\d+(?:: )?)?[*.]?/y,
    pattern:
      /[\w ]{0,8}: (?=%[\w-]{3,100}: )(?<component>%[A-Z][\w-]{0,40}-(?<level>[0-7])-[A-Z]\w{0,60}): /y,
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
    beforeTime:
      /\d{1,10} (?<node>[\w-]{1,40}) (?<component>[\w.-]{1,40}) [\w.-]{1,60} (?=\d{9,10} -?\d{1,2} )/y,
    pattern: / -?\d{1,2} /y,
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
    pattern:
      / \[(?<pid>\d{1,10})\] (?<node>[\w.-]{1,80}) (?<component>[\w-]{1,40}) +(?=(?<level>\w[^ \t]*?):?(?:[ \t]|$))/y,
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
  // The Linux audit log.
  {
    name: 'audit',
    beforeTime: /(?:node=(?<node>\S{1,100}) )?type=(?<component>\S{1,60}) msg=audit\(/y,
    pattern: /[^)]{0,40}\) ?: */y,
    samples: [
      {
        text: 'node=web-1 type=SYSCALL msg=audit(1705314645.123:24287): syscall=2 success=no',
        time: '2024-01-15T10:30:45.123Z',
        node: 'web-1',
        message: 'syscall=2 success=no',
      },
    ],
  },
  // ArcSight's Common Event Format.
  {
    name: 'cef',
    pattern:
      /CEF:[^|]*\|(?<vendor>[^|]*)\|(?<product>[^|]*)\|[^|]*\|[^|]*\|(?<message>[^|]*)\|(?<level>[^|]*)/y,
    templates: { component: '{vendor} {product}' },
    levels: { info: '0 1 2 3 Low Unknown', warn: '4 5 6 Medium', error: '7 8 High', fatal: '9 10 Very-High' },
    samples: [
      { text: 'CEF:0|Acme|Firewall|1.0|100|port scan|7|src=10.0.0.1', level: 'error', message: 'port scan' },
    ],
  },
  // Blue Gene: an alert label, epoch seconds, date, node, time, node, type, component and level.
  {
    name: 'ras',
    beforeTime: /(?:-|[A-Z]{2}\S{0,14}) \d{10} [\d.]{10} (?<node>\S{1,80}) (?=\d)/y,
    pattern: / \S{1,80} \S{1,40} (?<component>\S{1,40}) (?<level>\S{1,20}) ?/y,
    levels: { error: 'FAILURE' },
    samples: [
      {
        text: '- 1705314645 2024.01.15 R02-M1 2024-01-15-10.30.45.123000 R02-M1 RAS KERNEL FATAL data TLB error',
        time: '2024-01-15T10:30:45.123Z',
        level: 'fatal',
        node: 'R02-M1',
        message: 'data TLB error',
      },
    ],
  },
  // Other supercomputers put the same four columns before a syslog record.
  {
    name: 'hpc-syslog',
    family: 'syslog',
    pattern:
      /(?:-|[A-Z]{2}\S{0,14}) (?<time>\d{10}) [\d.]{10} (?<node>\S{1,80}) [A-Z][a-z]{2} {1,2}\d\d? [\d:]{8} \S{1,160} (?:(?<component>[^\s:[]{1,64})(?:\[(?<pid>\d{1,10})\])?:(?: |$))?/y,
    rest: 'line',
    samples: [
      {
        text: '- 1705314645 2024.01.15 dn228 Jan 15 02:30:45 dn228/dn228 crond[812]: started',
        time: '2024-01-15T10:30:45.000Z',
        node: 'dn228',
        message: 'started',
      },
    ],
  },
];
