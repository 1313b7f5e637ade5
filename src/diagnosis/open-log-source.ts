// Prepares logs for queries, with the node names that an analysis gives them.
import type { RunContext } from '../common/run-context.ts';
import { inferDateOrders } from '../logs/date-orders.ts';
import type { LogFile } from '../logs/event.ts';
import { streamName } from '../logs/formats/envelopes/origin.ts';
import type { QueryArguments } from '../logs/query/arguments.ts';
import type { LogSource } from '../logs/query/log-source.ts';
import type { KeptTokens } from '../logs/templates/shape.ts';
import { inferTimeZones } from '../logs/time-zones.ts';
import type { DateOrder } from '../logs/times/numeric-date.ts';
import type { StoredAnalysis } from './analysis-store.ts';
import { findLogs, otherFileWarnings } from './reading/other-telemetry.ts';
import { standardVocabulary } from './scan/shape-catalog.ts';
import { displayNames } from './topology/display-names.ts';

/**
 * The logs of an earlier analysis, or those under some paths. By default, times are read as in the analysis, or by
 * each file's evidence.
 * @throws UserError if a path cannot be used
 */
export async function openLogSource(
  from: StoredAnalysis | { paths: readonly string[] },
  { timezone, date_order: dateOrder }: Pick<QueryArguments, 'timezone' | 'date_order'>,
  context: RunContext,
): Promise<LogSource> {
  const source =
    'paths' in from ? await sourceFromPaths(from.paths, context, dateOrder) : sourceFromAnalysis(from);
  if (timezone !== undefined) source.timezone = timezone;
  if (dateOrder !== undefined && source.isAnalyzed)
    source.files = await inferDateOrders(source.files, dateOrder, context);
  return source;
}

/** The files and node names of an earlier analysis. */
export function sourceFromAnalysis(analysis: StoredAnalysis): LogSource {
  return {
    root: analysis.root,
    files: analysis.files,
    timezone: analysis.timezone,
    warnings: [...(analysis.warnings ?? [])],
    nodeOf: analysis.resolveNode ?? nodeByFile(analysis.files),
    nodesNamed: analysis.nodesNamed,
    isAnalyzed: true,
    kept,
  };
}

async function sourceFromPaths(
  paths: readonly string[],
  context: RunContext,
  dateOrder: DateOrder | undefined,
): Promise<LogSource> {
  const found = await findLogs(paths, context, ['spans']);
  const { root } = found;
  const warnings = [...otherFileWarnings(found.others), ...found.warnings];
  const files = inferTimeZones(await inferDateOrders(found.files, dateOrder, context));
  return { root, files, timezone: undefined, warnings, nodeOf: nodeByFile(files), isAnalyzed: false, kept };
}

/** A record that names no stream belongs to the node named after its file. */
function nodeByFile(files: readonly LogFile[]): LogSource['nodeOf'] {
  const names = displayNames(
    files.map((file) => ({ key: file.name, source: file.name, rawNode: undefined, records: 1 })),
  );
  return (file, event) => streamName(event) ?? names.get(file.name);
}

function kept(): KeptTokens {
  return standardVocabulary().kept;
}
