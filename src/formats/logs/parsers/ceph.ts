/**
 * Parses the dump of recent events that a Ceph daemon prints when it crashes. The dump repeats earlier
 * records, so the whole dump becomes one record.
 */

import type { LogEvent } from '../event.ts';
import type { FormatRow } from './rows/row.ts';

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

/**
 * The earlier records that a crashing daemon prints again. They form one record, since none of them is
 * current.
 */
export const CEPH_DUMP_ROW: FormatRow = {
  name: 'ceph-dump',
  pattern: /(?=--- begin dump of recent events ---$)/y,
  takesLine: continuesCephDump,
  samples: [
    {
      text: '--- begin dump of recent events ---\n  -812> 2024-01-15T10:30:45.123+0000 7f12ab34c700  5 tick',
      message: '--- begin dump of recent events ---',
    },
  ],
};
