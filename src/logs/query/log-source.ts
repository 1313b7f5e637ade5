import { cleanName } from '../../common/safety/clean-text.ts';
import { UserError } from '../../common/user-error.ts';
import type { StoredAnalysis } from '../../diagnosis/analysis-store.ts';
import { displayNames } from '../../diagnosis/topology/display-names.ts';
import type { RunContext } from '../../diagnosis/types.ts';
import { inferDateOrders } from '../date-orders.ts';
import type { LogEvent, LogFile } from '../event.ts';
import { findFiles } from '../find-files.ts';
import { streamName } from '../formats/envelopes/origin.ts';
import { inferTimeZones } from '../time-zones.ts';
import type { DateOrder } from '../times/numeric-date.ts';

/** The files a query reads, and how records in them are named. */
export interface LogSource {
  root: string;
  files: readonly LogFile[];
  timezone: string | undefined;
  warnings: string[];
  nodeOf: (file: LogFile, event: LogEvent) => string | undefined;
}

/** The files and node names of an earlier analysis. */
export function sourceFromAnalysis(analysis: StoredAnalysis): LogSource {
  const names = fileNames(analysis.files);
  const resolve = analysis.resolveNode ?? ((file, event) => streamName(event) ?? names.get(file.name));
  return {
    root: analysis.root,
    files: analysis.files,
    timezone: analysis.timezone,
    warnings: [...(analysis.warnings ?? [])],
    nodeOf: resolve,
  };
}

/** Finds files by path. A record that names no stream belongs to the node named after its file. */
export async function sourceFromPaths(
  paths: readonly string[],
  context: RunContext,
  dateOrder?: DateOrder,
): Promise<LogSource> {
  const found = await findFiles(paths, context);
  const { root, warnings } = found;
  const files = inferTimeZones(await inferDateOrders(found.files, dateOrder, context));
  const names = fileNames(files);
  return {
    root,
    files,
    timezone: undefined,
    warnings,
    nodeOf: (file, event) => streamName(event) ?? names.get(file.name),
  };
}

/** Finds a file by its name under the root, its absolute path, or a unique suffix of its path. */
export function findFile(source: LogSource, wanted: string): LogFile {
  const name = wanted.replace(/\\/g, '/').replace(/^\.\//, '');
  const exact = source.files.find(
    (file) => file.name === name || file.path === wanted || cleanName(file.name) === wanted,
  );
  if (exact !== undefined) return exact;
  const alike = source.files.filter(
    (file) => `/${file.name}`.endsWith(`/${name}`) || name.endsWith(`/${file.name}`),
  );
  const [only] = alike;
  if (only !== undefined && alike.length === 1) return only;
  const listed = (alike.length > 1 ? alike : source.files).slice(0, 8).map((file) => file.name);
  throw new UserError(
    `"around.file" ${alike.length > 1 ? 'matches several files' : 'matches no file'}: "${wanted.slice(0, 120)}"; ` +
      `expected one of: ${listed.join(', ')}${source.files.length > listed.length ? ', ...' : ''} (relative to ${source.root})`,
  );
}

function fileNames(files: readonly LogFile[]): Map<string, string> {
  return displayNames(
    files.map((file) => ({ key: file.name, source: file.name, rawNode: undefined, records: 1 })),
  );
}
