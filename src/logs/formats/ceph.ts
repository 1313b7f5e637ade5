import { type LogEvent } from '../event.ts';
import { codeAt } from '../times/code-at.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { isLower } from './text/chars.ts';
import { levelInside } from './text/levels.ts';

const DAEMON = String.raw`(?:mon|osd|mds|mgr|rgw|client)\.[\w-]{1,40}`;
const OWN = /^ ([0-9a-f]{6,16}) +(-?\d{1,2}) (?=\S)/;
const STREAM = new RegExp(`^(${DAEMON})[@ :]`);
const CLUSTER = new RegExp(String.raw`^ (${DAEMON}) \(${DAEMON}\) \d+ : \w+ (?=\[)`);

/** Reads Ceph behind its time: a daemon's own log (`7f12 -1 mon.a@0(leader) e1 message`) and the cluster's (`mon.a (mon.0) 123 : cluster [WRN] message`). */
export function readCeph(text: string, pos: number, context: FormatContext): ReadResult {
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

/** What a daemon that dies writes once more of its past, from its own start on: none of it happens now. */
export const CEPH_DUMP = 'ceph-dump';

/** Reads the line with which such a dump begins. */
export function readCephDump(text: string): ReadResult {
  return text === '--- begin dump of recent events ---' ? createEvent(CEPH_DUMP, text, {}) : undefined;
}

/** What ends a dump that was broken off. The maps of the cluster in it have times too, but none in this place. */
const OWN_RECORD = /^(?:(?:debug |\[)?\d{4}-\d\d-\d\d|\{")/;

/** Whether a line goes on with an open dump; with its last one that becomes a record like any other. */
export function continuesCephDump(dump: LogEvent, text: string): boolean {
  if (text === '--- end dump of recent events ---') dump.format = 'ceph';
  return !OWN_RECORD.test(text);
}

const REPLAYED = /^ {0,5}-\d{1,5}> \d{4}-[\d:.+TZ -]{15,32} [0-9a-f]{6,16} +\d/;

/** Whether a line of a dump (`-812> TIME ...`) is of the past, and no error. */
export function isReplayed(line: string): boolean {
  return REPLAYED.test(line);
}

/** Ceph's lines go on with a thread in hexadecimal or with a daemon's name. */
export function readCephLine(text: string, pos: number, context: FormatContext): ReadResult {
  const c = codeAt(text, pos + 1);
  const daemon = codeAt(text, pos + 4) === 46 && isLower(c);
  // The thread is an address: `7f…` on x86, lower under newer kernels, `ffff…` on Arm.
  return daemon || c === 55 || (c === 102 && codeAt(text, pos + 2) === 102)
    ? readCeph(text, pos, context)
    : undefined;
}
