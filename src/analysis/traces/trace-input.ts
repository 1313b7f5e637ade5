/** The input of `reconstruct_trace`. Unlike the other tools, it also builds spans from log records. */

import { firstOfEach } from '#common/collections';
import { type LoggedOptions, readLoggedTraces } from '#telemetry/logged-traces';
import type { LoadedTraces } from '#telemetry/spans/loaded';
import { normalizeId } from '#telemetry/spans/span';
import { MAX_SPANS } from '#telemetry/spans/span-store';
import { listFileWarnings } from '#telemetry/table/file-warnings';
import type { TableRequest } from '#telemetry/table/inputs';
import { commonKindsOf } from '#telemetry/table/kinds';
import { forReading, type SpanOptions, type Telemetry, withTelemetry } from '#telemetry/telemetry';
import type { TableContext } from '#telemetry/with-table';
import type { TraceArguments } from './arguments.ts';

type Logged = Awaited<ReturnType<typeof readLoggedTraces>>;

/**
 * @returns the traces of the request, and those of the baseline if there is one
 * @throws UserError if a path or the parser cannot be used
 */
export async function readTraces(
  request: TableRequest,
  args: TraceArguments,
  context: TableContext,
): Promise<[LoadedTraces, LoadedTraces | undefined]> {
  const read = (from: TableRequest['from'], logged: LoggedOptions, options: SpanOptions) => {
    let found: Logged;
    const deriveSpans: SpanOptions['deriveSpans'] = async (loaded, spans) => {
      found = await readLoggedTraces(loaded, spans, logged, context);
    };
    return withTelemetry(
      { ...request, from },
      forReading(context, from === request.from ? 1 : 2),
      { ...options, maxSpans: MAX_SPANS, deriveSpans },
      async (telemetry) => ({
        ...telemetry,
        found,
      }),
    );
  };
  const baseline = args.baseline_paths && (await read({ paths: args.baseline_paths }, {}, {}));
  const requestedId = args.trace_id === undefined ? undefined : normalizeId(args.trace_id);
  const input = await read(request.from, args, { requestedId, comparedWith: baseline, baseline });
  const [kinds = [], baselineKinds = []] = commonKindsOf([
    input.loaded,
    ...(baseline ? [baseline.loaded] : []),
  ]);
  const [ofRun, ofBaseline] = [kinds, baselineKinds].map((all) => all.map(({ template }) => template));
  return [describe(input, ofRun), baseline && describe(baseline, ofBaseline)];
}

function describe(
  { loaded, spans, found }: Telemetry & { found: Logged },
  templates: readonly string[] = [],
): LoadedTraces {
  const { root, map, files, others } = loaded.inputs;
  // The times of a log's own lines do not matter if it gave only the spans that are printed in it.
  const printed = new Set(
    spans.spanFiles.flatMap(({ file, layout }) => (layout === 'printed' ? file.name : [])),
  );
  for (const { file } of found.records) printed.delete(file);
  const ofRecords = listFileWarnings(
    loaded.fileWarnings.filter(({ name }) => !found.clockFiles.has(name) && !printed.has(name)),
  );
  const unread = files.filter(({ name }) => loaded.unread.includes(name));
  return {
    ...spans,
    ...found,
    root,
    map,
    templates,
    files: firstOfEach([...files, ...others.map(({ file }) => file)], ({ path }) => path),
    warnings: [...spans.warnings, ...loaded.inputWarnings, ...ofRecords],
    unread: firstOfEach([...spans.unread, ...unread], ({ path }) => path),
  };
}
