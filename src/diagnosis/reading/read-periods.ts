import type { RunContext } from '../../common/run-context.ts';
import type { LogEvent } from '../../logs/event.ts';
import type { ReadPeriods } from '../changes/line-selectors.ts';
import { writerOf } from '../evidence/record-source.ts';
import type { LogInput } from './read-logs.ts';
import { isPastDeadline } from './scan-file.ts';

/** Reads periods of the logs again, from their indexes or from the held records. No file is parsed twice. */
export function periodReader({ pass, built, request }: LogInput, context: RunContext): ReadPeriods {
  return async (nodes, periods, take) => {
    const wanted = new Set(nodes);
    const names = new Set(
      nodes.flatMap((node) => built.streamsOf.get(node) ?? []).flatMap(({ files }) => [...files]),
    );
    const windows = periods.map(({ startMs, endMs }) => ({ fromMs: startMs, toMs: endMs }));
    const { signal, deadlineMs } = context;
    for (const [file, span] of pass.spans) {
      if (
        !names.has(file.name) ||
        !windows.some(({ fromMs, toMs }) => fromMs <= span.toMs && toMs >= span.fromMs)
      )
        continue;
      if (!pass.indexes.has(file.name) && !pass.parsed.has(file)) return false;
      const offer = (event: LogEvent): void => {
        const { timeMs = Number.NaN } = event;
        if (!windows.some(({ fromMs, toMs }) => timeMs >= fromMs && timeMs <= toMs)) return;
        const node = writerOf(built.directory, file, event);
        if (node && wanted.has(node)) take(event, node);
      };
      const options = { windows, timezone: request.timezone, signal, deadlineMs };
      await pass.parsed.read(file, pass.indexes.get(file.name), offer, options);
      if (isPastDeadline(context)) return false;
    }
    return true;
  };
}
