/**
 * The log formats of databases and storage systems. Each format is a row: a regular expression for the start
 * of a line, with sample lines. `row.ts` explains a row's members.
 */
import { type MessageParts, unquote } from '../text/pairs.ts';
import type { FormatRow } from './row.ts';

/** A group in brackets at the start of the text or after another. Quoted text may contain brackets. */
const TIDB_GROUP = /\[((?:"[^"\\]*(?:\\.[^"\\]*)*"|[^"\]]){0,10000})\] ?/gy;

/** Splits `["became leader"] [term=7]`. */
function splitTidbGroups(text: string): MessageParts {
  const plain = (value: string): string => (value.startsWith('"') ? unquote(value) : value);
  const [message = text, ...pairs] = Array.from(text.matchAll(TIDB_GROUP), ([, group = '']) => group);
  const fields = pairs.flatMap((pair) => {
    const equals = pair.indexOf('=');
    return equals > 0 ? [[plain(pair.slice(0, equals)), plain(pair.slice(equals + 1))]] : [];
  });
  return { message: plain(message), fields: Object.fromEntries(fields) };
}

/** Databases and storage systems. */
export const SERVER_ROWS: readonly FormatRow[] = [
  // A Ceph daemon's own log. Its thread is an address: `7f…` on x86, lower under newer kernels, `ffff…` on Arm.
  // A negative priority marks an error.
  {
    name: 'ceph',
    after: 'time',
    pattern:
      / (?=7|ff)[\da-f]{6,16} +(?:-00?|(?<level>-)?\d{1,2}) (?=(?<node>(?:mon|osd|mds|mgr|rgw|client)\.[\w-]{1,40})[@ :]|\S)/y,
    levels: { error: '-' },
    levelWords: 4,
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
    pattern:
      / (?<node>(?:mon|osd|mds|mgr|rgw)\.[\w-]{1,40}) \((?:mon|osd|mds|mgr|rgw|client)\.[\w-]{1,40}\) \d+ : \w+ (?=\[)/y,
    levelWords: 1,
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
    pattern:
      /\[(?<component>[\w.]{1,40}):(?<level>\w{4,9}),(?<time>[^,\]]{10,40}),(?<node>[^:,\]]{1,100}):(?:[^\]]*\])?/y,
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
  // Redis, Valkey, KeyDB and Sentinel. The component is the role, which old releases omit.
  {
    name: 'redis',
    beforeTime: /\[?(?<pid>\d{1,10})(?::(?<component>[A-Z])|\]) /y,
    pattern: / (?<level>[.*#-]) /y,
    levels: { debug: '. -', info: '*', warn: '#' },
    samples: [
      {
        text: '812:M 15 Jan 2024 10:30:45.123 # Connection with replica lost.',
        time: '2024-01-15T10:30:45.123Z',
        level: 'warn',
        message: 'Connection with replica lost.',
      },
      {
        text: '[812] 15 Jan 10:30:45.123 * DB saved',
        time: '2024-01-15T10:30:45.123Z',
        level: 'info',
        message: 'DB saved',
      },
    ],
  },
  {
    name: 'redis-signal',
    family: 'redis',
    beforeTime: /(?<pid>\d{1,10}):(?<component>signal-handler) \(/y,
    pattern: /\) ?/y,
    samples: [
      {
        text: '812:signal-handler (1705314645) Received SIGTERM',
        time: '2024-01-15T10:30:45.000Z',
        message: 'Received SIGTERM',
      },
    ],
  },
  // The unified log format of TiDB, TiKV and PD.
  {
    name: 'tidb',
    after: 'bracketed-time',
    pattern:
      /(?<=^.{5}\/.{1,40})\] \[(?<level>\w{1,13})\] ?\[(?<component>[^\]]{1,200}:\d{1,9}>?|<unknown>)\] ?(?=\[)/y,
    rest: splitTidbGroups,
    samples: [
      {
        text: '[2024/01/15 10:30:45.123 +00:00] [INFO] [raft.rs:985] ["became leader"] [term=7]',
        time: '2024-01-15T10:30:45.123Z',
        level: 'info',
        message: 'became leader',
      },
    ],
  },
  // PostgreSQL's csvlog: the process is in the 4th column, the severity in the 12th and the message in the 14th.
  {
    name: 'postgres-csv',
    after: 'time',
    pattern:
      /(?:,(?:"[^"]{0,300}")?){2},(?<pid>\d{1,10})?(?:,(?:"[^"]{0,300}"|[^",]{0,100})){7},(?<level>[A-Z]{3,7})[1-5]?,\w{0,5},"(?<message>[^"]*(?:""[^"]*)*)/y,
    rest: (cell) => ({ message: cell.replaceAll('""', '"') }),
    samples: [
      {
        text: '2024-01-15 10:30:45.123 UTC,"app","shop",812,"[local]",65a5.32c,1,"idle",,3/7,0,ERROR,40P01,"deadlock detected"',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        message: 'deadlock detected',
      },
    ],
  },
];
