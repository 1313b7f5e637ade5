import { contains, overlap, type Period } from '../../../common/interval.ts';
import type { RunContext } from '../../../common/run-context.ts';
import type { LogEvent } from '../../../logs/event.ts';
import { LazyEvent, type RecordLabel } from '../../../logs/lazy-event.ts';
import type { Node } from '../../../system/node.ts';
import { isPastDeadline } from '../../read/read-file.ts';
import { writerOf } from '../nodes/node-identity.ts';
import type { LogInput } from '../read-logs.ts';

/** Delivers the records that some nodes wrote in some periods. False if it could not read them all. */
export type ReadPeriods = (
  nodes: readonly Node[],
  periods: readonly Period[],
  take: (event: LogEvent, node: Node, file: string) => void,
) => Promise<boolean>;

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
    const { signal, deadlineMs } = context;
    let records = 0;
    for (const [file, span] of pass.spans) {
      if (!names.has(file.name) || !periods.some((period) => overlap(period, span))) continue;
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
        const node = periods.some((period) => contains(period, timeMs)) && nodeOf(event);
        if (node && wanted.has(node)) take(event, node, file.name);
        return ++records % CHECK_EVERY === 0 && isPastDeadline(context) ? false : undefined;
      };
      const options = { windows: periods, timezone: request.timezone, signal, deadlineMs };
      await pass.parsed.read(file, pass.indexes.get(file.name), offer, options);
      if (isPastDeadline(context)) return false;
    }
    return true;
  };
}
