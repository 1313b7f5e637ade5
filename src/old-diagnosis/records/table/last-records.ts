/** Reads what a process wrote just before it exited. */

import type { Period } from '../../../common/interval.ts';
import type { LogEvent } from '../../../logs/event.ts';
import { retain } from '../../../logs/lazy-event.ts';
import type { Node } from '../../../system/node.ts';
import type { Excerpt } from '../../read/excerpt.ts';
import { isSystemProgram } from '../pass/programs.ts';
import type { LogInput } from '../read-logs.ts';
import { rowsOf } from './sources.ts';

/** The last moment of a process is within this many lines of its last line. */
const NEAR_LINES = 2_048;

/** The last seconds of a process that exited by itself. */
export interface LastMoment extends Period {
  node: Node;
  /** A record of that moment. */
  last: Excerpt;
  /** systemd reports that it exited by itself. The journal keeps no level for what it printed before. */
  hasExitStatus?: boolean;
}

/** What the node wrote in its last moment. */
export function readLastRecords(
  moment: LastMoment,
  { built, pass }: Pick<LogInput, 'built' | 'pass'>,
): LogEvent[] {
  const { table } = pass.scan;
  const { file, line } = moment.last;
  return [...rowsOf(built.streamStats.get(moment.node), moment)]
    .filter((row) => table.fileOf(row) === file && Math.abs(table.lineOf(row) - line) <= NEAR_LINES)
    .map((row) => retain(table.event(row)))
    .filter(({ program }) => !isSystemProgram(program));
}
