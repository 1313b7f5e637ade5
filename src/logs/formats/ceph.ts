import { codeAt, DOT, isLower } from '../../common/chars.ts';
import type { LogEvent } from '../event.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { levelInside } from './text/levels.ts';

const DAEMON = String.raw`(?:mon|osd|mds|mgr|rgw|client)\.[\w-]{1,40}`;
const OWN = /^ ([0-9a-f]{6,16}) +(-?\d{1,2}) (?=\S)/;
const STREAM = new RegExp(`^(${DAEMON})[@ :]`);
const CLUSTER = new RegExp(String.raw`^ (${DAEMON}) \(${DAEMON}\) \d+ : \w+ (?=\[)`);

function readCeph(text: string, pos: number, context: FormatContext): ReadResult {
  const head = text.slice(pos, pos + 160);
  const own = OWN.exec(head);
  if (own) {
    const message = text.slice(pos + own[0].length);
    const level = Number(own[2]) < 0 ? 'error' : levelInside(message, 4);
    return createEvent('ceph', message, { timeMs: context.time.ms, level, node: STREAM.exec(message)?.[1] });
  }
  const cluster = CLUSTER.exec(head);
  if (!cluster) return undefined;
  const message = text.slice(pos + cluster[0].length);
  return createEvent('ceph', message, {
    timeMs: context.time.ms,
    level: levelInside(message, 1),
    node: cluster[1],
  });
}

const CEPH_DUMP = 'ceph-dump';

function readCephDump(text: string): ReadResult {
  return text === '--- begin dump of recent events ---' ? createEvent(CEPH_DUMP, text, {}) : undefined;
}

/**
 * A regular record, which ends a truncated dump. Cluster maps in a dump have timestamps too, but not here.
 */
const OWN_RECORD = /^(?:(?:debug |\[)?\d{4}-\d\d-\d\d|\{")/;

/** The closing line turns the dump into an ordinary record, which takes no more lines by this rule. */
function continuesCephDump(dump: LogEvent, text: string): boolean {
  if (text === '--- end dump of recent events ---') dump.format = 'ceph';
  return !OWN_RECORD.test(text);
}

const REPLAYED = /^ {0,5}-\d{1,5}> \d{4}-[\d:.+TZ -]{15,32} [0-9a-f]{6,16} +\d/;

/** Whether a line of a dump (`-812> TIME ...`) replays an earlier record that is not an error. */
export function isReplayed(line: string): boolean {
  return REPLAYED.test(line);
}

/** A quick test for a hexadecimal thread ID or a daemon name after the timestamp. */
function readCephLine(text: string, pos: number, context: FormatContext): ReadResult {
  const c = codeAt(text, pos + 1);
  const daemon = codeAt(text, pos + 4) === DOT && isLower(c);
  // The thread is an address: `7f…` on x86, lower under newer kernels, `ffff…` on Arm.
  return daemon || text[pos + 1] === '7' || text.startsWith('ff', pos + 1)
    ? readCeph(text, pos, context)
    : undefined;
}

/** A Ceph daemon's own log, and the cluster log. */
export const cephFormat: LogFormat = {
  name: 'ceph',
  after: 'time',
  lead: /^ [7a-z]/,
  parse: readCephLine,
  samples: [
    {
      text: '2024-01-15T10:30:45.123+0000 7f12ab34c700 -1 osd.3 12 no reply from osd.1',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'osd.3',
      message: 'osd.3 12 no reply from osd.1',
    },
    {
      text: '2024-01-15T10:30:45.123+0000 mon.a (mon.0) 123 : cluster [WRN] 1 osds down',
      time: '2024-01-15T10:30:45.123Z',
      level: 'warn',
      node: 'mon.a',
      message: '[WRN] 1 osds down',
    },
  ],
};

/**
 * The earlier records that a crashing daemon prints again. They form one record, since none of them is
 * current.
 */
export const cephDumpFormat: LogFormat = {
  name: CEPH_DUMP,
  lead: /^--/,
  parse: readCephDump,
  takesLine: continuesCephDump,
  samples: [
    {
      text: '--- begin dump of recent events ---\n  -812> 2024-01-15T10:30:45.123+0000 7f12ab34c700  5 tick',
      message: '--- begin dump of recent events ---',
    },
  ],
};
