import type { RunContext } from '../../common/run-context.ts';
import type { LogEvent } from '../../logs/event.ts';
import type { ReadPeriods } from '../changes/line-selectors.ts';
import { writerOf } from '../evidence/record-source.ts';
import type { LogInput } from './read-logs.ts';
import { isPastDeadline } from './scan-file.ts';

const CHECK_EVERY = 1_024;

/** Reads periods of the logs again, from their indexes or from the held records. No file is parsed twice. */
export function periodReader({ pass, built, request }: LogInput, context: RunContext): ReadPeriods {
  return async (nodes, { startMs: fromMs, endMs: toMs }, take) => {
    const wanted = new Set(nodes);
    const names = new Set(
      nodes.flatMap((node) => built.streamsOf.get(node) ?? []).flatMap(({ files }) => [...files]),
    );
    const windows = [{ fromMs, toMs }];
    const { signal, deadlineMs } = context;
    let records = 0;
    for (const [file, span] of pass.spans) {
      if (!names.has(file.name) || fromMs > span.toMs || toMs < span.fromMs) continue;
      if (isPastDeadline(context) || !(pass.indexes.has(file.name) || pass.parsed.has(file))) return false;
      const offer = (event: LogEvent): undefined | false => {
        const { timeMs = Number.NaN } = event;
        const node = timeMs >= fromMs && timeMs <= toMs && writerOf(built.directory, file, event);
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
