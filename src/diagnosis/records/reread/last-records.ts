/** Reads what a process wrote just before it exited. */

import { contains, type Period } from '../../../common/interval.ts';
import type { RunContext } from '../../../common/run-context.ts';
import type { LogEvent } from '../../../logs/event.ts';
import { retain } from '../../../logs/lazy-event.ts';
import { errorLine } from '../../../logs/stack-trace.ts';
import type { Node } from '../../../system/node.ts';
import type { Excerpt } from '../../read/excerpt.ts';
import { writerOf } from '../nodes/node-identity.ts';
import { isSystemProgram } from '../pass/programs.ts';
import type { LogInput } from '../read-logs.ts';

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

/** What the node wrote in its last moment, from the held records, the index, or else the samples. */
export async function readLastRecords(
  moment: LastMoment,
  { built, pass, request }: Pick<LogInput, 'built' | 'pass' | 'request'>,
  run: RunContext,
): Promise<LogEvent[]> {
  const file = [...pass.spans.keys()].find(({ name }) => name === moment.last.file);
  if (file === undefined) return [];
  // Reading such a file again would cost as much as the scan. Samples do not show which record was the last.
  if (!pass.parsed.has(file) && (!pass.indexes.has(file.name) || file.newestFirst))
    return pass.scan
      .recordsBetween(moment.node.streams, moment.startMs, moment.endMs, file.name)
      .filter((event) => !isSystemProgram(event.program) && errorLine(event) !== undefined);
  const records: LogEvent[] = [];
  let clockMs = Number.NaN;
  const take = (event: LogEvent): undefined | false => {
    const linesAfter = (event.line - moment.last.line) * (file.newestFirst ? -1 : 1);
    clockMs = event.timeMs ?? clockMs;
    const isNear = linesAfter >= -NEAR_LINES && contains(moment, clockMs);
    if (
      isNear &&
      !isSystemProgram(event.program) &&
      writerOf(built.directory, file, event)?.name === moment.node.name
    )
      records.push(retain(event));
    return linesAfter > NEAR_LINES ? false : undefined;
  };
  const options = {
    windows: [moment],
    timezone: request.timezone,
    signal: run.signal,
    deadlineMs: run.deadlineMs,
  };
  await pass.parsed.read(file, pass.indexes.get(file.name), take, options);
  return records;
}
