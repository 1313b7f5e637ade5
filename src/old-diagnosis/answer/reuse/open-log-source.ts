// Prepares logs for queries, with the node names that an analysis gives them.

import type { RunContext } from '../../../common/run-context.ts';
import { ignoreUserError, UserError } from '../../../common/user-error.ts';
import { streamName as pipeName } from '../../../input/files/open-inputs.ts';
import type { LogFile } from '../../../logs/event.ts';
import { type FoundFiles, findFiles, nameUnder, type OtherKind } from '../../../logs/find-files.ts';
import type { QueryArguments } from '../../../logs/query/arguments.ts';
import type { LogSource } from '../../../logs/query/log-source.ts';
import type { KeptTokens } from '../../../logs/templates/shape.ts';
import { inferDateOrders } from '../../../logs/times/date-orders.ts';
import type { DateOrder } from '../../../logs/times/numeric-date.ts';
import { inferTimeZones } from '../../../logs/times/time-zones.ts';
import { inferYears } from '../../../logs/times/years.ts';
import { findLogs, otherFileWarnings } from '../../read/other-telemetry.ts';
import { standardVocabulary } from '../../records/pass/shape-catalog.ts';
import type { StoredAnalysis } from '../analysis-store.ts';
import { nameNodes, nodeByFile } from './node-names.ts';

/**
 * The logs of an earlier analysis, or those under some paths. By default, times are read as in the analysis, or by
 * each file's evidence.
 * @throws UserError if a path cannot be used
 */
export async function openLogSource(
  from: StoredAnalysis | { paths: readonly string[] },
  { timezone, date_order: dateOrder, around }: Pick<QueryArguments, 'timezone' | 'date_order' | 'around'>,
  context: RunContext,
): Promise<LogSource> {
  const source =
    'paths' in from
      ? await sourceFromPaths(from.paths, context, dateOrder, around !== undefined)
      : sourceFromAnalysis(from);
  const paths = 'paths' in from ? from.paths : from.inputs?.paths;
  if (paths !== undefined) source.findOthers = () => findOthers(paths, source, context);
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
    notices: analysis.notices ?? [],
    nodeOf: analysis.resolveNode ?? nodeByFile(analysis.files),
    nodesNamed: analysis.nodesNamed,
    isAnalyzed: true,
    kept,
  };
}

/** @param acceptsNoLogs whether the paths may hold only other text */
async function sourceFromPaths(
  paths: readonly string[],
  context: RunContext,
  dateOrder: DateOrder | undefined,
  acceptsNoLogs: boolean,
): Promise<LogSource> {
  const found = await openFiles(paths, context, dateOrder, ['spans']).catch(async (error) => {
    if (!acceptsNoLogs || !(error instanceof UserError)) throw error;
    const texts = await findTexts(paths, context);
    if (texts === undefined) throw error;
    return { ...texts, files: [] };
  });
  const { root, unread, isLate } = found;
  const { files, resolveNode, nodesNamed } = await nameNodes(found.files, context);
  return {
    root,
    files,
    timezone: undefined,
    warnings: [...otherFileWarnings(found.others), ...found.warnings],
    notices: unread > 0 || isLate ? ['Partial: some files were not read (see "warnings").'] : [],
    nodeOf: resolveNode,
    nodesNamed,
    isAnalyzed: false,
    kept,
  };
}

/** Like `findLogs`, with the date order and the zone of each file. */
export async function openFiles(
  paths: readonly string[],
  context: RunContext,
  dateOrder: DateOrder | undefined,
  kinds?: readonly OtherKind[],
): Promise<FoundFiles> {
  const found = await findLogs(paths, context, kinds);
  return {
    ...found,
    files: inferTimeZones(inferYears(await inferDateOrders(found.files, dateOrder, context))),
  };
}

async function findOthers(
  paths: readonly string[],
  { root, files }: LogSource,
  context: RunContext,
): Promise<LogFile[]> {
  const known = new Set(files.map(({ path }) => path));
  const others = (await findTexts(paths, context))?.files.filter(({ path }) => !known.has(path)) ?? [];
  return others.map((file) => ({ ...file, name: nameUnder(root, file.path) }));
}

/** All text files on disk under some paths, logs or not. Undefined if there are none. A pipe cannot be read again. */
function findTexts(paths: readonly string[], context: RunContext): Promise<FoundFiles | undefined> {
  const onDisk = paths.filter((path) => pipeName(path) === undefined);
  return findFiles(onDisk, { ...context, purpose: 'metrics' }).catch(ignoreUserError);
}

function kept(): KeptTokens {
  return standardVocabulary().kept;
}
