import type { RunContext } from '../../common/run-context.ts';
import type { LogEvent } from '../../logs/event.ts';
import { LazyEvent, type RecordLabel } from '../../logs/lazy-event.ts';
import type { ReadPeriods } from '../changes/line-selectors.ts';
import { writerOf } from '../evidence/record-source.ts';
import type { Node } from '../topology/node.ts';
import type { LogInput } from './read-logs.ts';
import { isPastDeadline } from './scan-file.ts';

const CHECK_EVERY = 1_024;

/**
 * Reads periods of the logs again, from their indexes or from the held records.
 * @param options `mayParse`: other files are parsed a second time, instead of ending the reading
 */
export function periodReader(
  { pass, built, request }: LogInput,
  context: RunContext,
  { mayParse = false } = {},
): ReadPeriods {
  return async (nodes, periods, take) => {
    const wanted = new Set(nodes);
    const names = new Set(
      nodes.flatMap((node) => built.streamsOf.get(node) ?? []).flatMap(({ files }) => [...files]),
    );
    const windows = periods.map(({ startMs, endMs }) => ({ fromMs: startMs, toMs: endMs }));
    const { signal, deadlineMs } = context;
    let records = 0;
    for (const [file, span] of pass.spans) {
      if (
        !names.has(file.name) ||
        !windows.some(({ fromMs, toMs }) => fromMs <= span.toMs && toMs >= span.fromMs)
      )
        continue;
      if (isPastDeadline(context) || !(mayParse || pass.indexes.has(file.name) || pass.parsed.has(file)))
        return false;
      // The label of an indexed record decides its node, unless the file joins several logs.
      const writers = new Map<RecordLabel, Node | undefined>();
      const nodeOf = (event: LogEvent): Node | undefined => {
        if (!(event instanceof LazyEvent) || file.joins) return writerOf(built.directory, file, event);
        if (!writers.has(event.label)) writers.set(event.label, writerOf(built.directory, file, event));
        return writers.get(event.label);
      };
      const offer = (event: LogEvent): undefined | false => {
        const { timeMs = Number.NaN } = event;
        const node = windows.some(({ fromMs, toMs }) => timeMs >= fromMs && timeMs <= toMs) && nodeOf(event);
        if (node && wanted.has(node)) take(event, node, file.name);
        return ++records % CHECK_EVERY === 0 && isPastDeadline(context) ? false : undefined;
      };
      const options = { windows, timezone: request.timezone, signal, deadlineMs };
      await pass.parsed.read(file, pass.indexes.get(file.name), offer, options);
      if (isPastDeadline(context)) return false;
    }
    return true;
  };
}
