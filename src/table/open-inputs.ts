/** Finds the files for a table, and decides what each is taken as. */

import { resolve } from 'node:path';
import type { RunContext } from '../common/run-context.ts';
import type { LogFile } from '../logs/event.ts';
import type { FoundFiles, OtherFile } from '../logs/find-files.ts';
import { inferDateOrders } from '../logs/times/date-orders.ts';
import type { DateOrder } from '../logs/times/numeric-date.ts';
import { inferTimeZones } from '../logs/times/time-zones.ts';
import { inferYears } from '../logs/times/years.ts';
import type { SystemMap } from '../system/map.ts';
import { type LoadedSystem, loadSystem, queriedFiles } from '../system/objects/load-system.ts';
import { findTelemetry, holdsText } from './other-telemetry.ts';

/** What a table is made from. Two equal requests give the same table, as long as the files do not change. */
export interface TableRequest {
  /** Paths, or for pasted and piped text that cannot be found again, its files. */
  from: { paths: readonly string[] } | { id: string; root: string; files: readonly LogFile[] };
  timezone?: string | undefined;
  dateOrder?: DateOrder | undefined;
  /** A regular expression whose first group names the node of a record. */
  nodeFrom?: string | undefined;
  /** Whether every line of a file of state is a record, and not only its events. */
  statesAsLines?: boolean;
  /** Whether the paths may hold only files that are skipped. */
  mayBeEmpty?: boolean;
  /** Whether a file that is equal to another is read too. */
  keepsCopies?: boolean;
  /** Whether a record that stands in two files has a row for each. */
  keepsEveryRecord?: boolean;
}

/** Every file under the paths is in `files`, `others` or `skipped`. One in `others` may be in `files` too. */
export interface Inputs
  extends Pick<
    FoundFiles,
    | 'root'
    | 'files'
    | 'others'
    | 'skipped'
    | 'warnings'
    | 'gaps'
    | 'captures'
    | 'recordings'
    | 'unread'
    | 'isLate'
  > {
  /** What the objects among the files state about the system. */
  map: SystemMap;
  /** The objects themselves, and which of `files` are logs. */
  system: LoadedSystem;
}

const NOTHING_ELSE = {
  others: [],
  skipped: [],
  warnings: [],
  gaps: [],
  captures: [],
  recordings: [],
  unread: 0,
  isLate: false,
};

/** @throws UserError if a path cannot be used */
export async function openInputs(request: TableRequest, context: RunContext): Promise<Inputs> {
  const { from, dateOrder, timezone, keepsCopies, mayBeEmpty = false } = request;
  const found =
    'paths' in from
      ? await findTelemetry(from.paths, { ...context, mayBeEmpty, keepsCopies })
      : { ...NOTHING_ELSE, root: from.root, files: [...from.files] };
  const named = new Set('paths' in from ? from.paths.map((path) => resolve(context.baseFolder, path)) : []);
  // Rows of numbers would drown the logs beside them, unless they are what was asked for.
  const hasRecords = ({ kind, file }: OtherFile): boolean =>
    kind === 'spans' ? holdsText(file) : named.has(file.path) || found.files.length === 0;
  const logs = [...found.files, ...found.others.filter(hasRecords).map(({ file }) => file)];
  const timed = inferTimeZones(inferYears(await inferDateOrders(logs, dateOrder, context)));
  const system = await loadSystem(timed, context, timezone);
  return { ...found, files: queriedFiles(system.logs, system), map: system.map, system };
}
