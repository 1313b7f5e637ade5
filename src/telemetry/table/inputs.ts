/**
 * The types of what a table of log records is made from: the caller's request, and the files that it led to.
 *
 * A file of state is a listing of cluster objects, such as the output of `kubectl get`. The map (`SystemMap`) lists the
 * components of the system, their addresses and the calls between them.
 */

import type { LogFile } from '#formats/logs/event';
import type { FindOptions, FoundFiles } from '#formats/logs/find-files';
import type { DateOrder } from '#formats/logs/times/numeric-date';
import type { SystemMap } from '../system/map.ts';
import type { LoadedSystem } from '../system/objects/load-system.ts';

/** Two equal requests give the same table, as long as the files do not change. */
export interface TableRequest extends Pick<FindOptions, 'purpose'> {
  /** Paths, or for pasted and piped text that cannot be found again, its files. */
  from:
    | { paths: readonly string[] }
    | { id: string; root: string; files: readonly LogFile[]; others?: FoundFiles['others'] | undefined };
  timezone?: string | undefined;
  dateOrder?: DateOrder | undefined;
  /** A regular expression whose first group names the node of a record. */
  nodeFrom?: string | undefined;
  /** Whether every line of a file of state is a record, and not only its events. */
  statesAsLines?: boolean;
  /** Whether the files that are both in `others` (files of other data, such as spans) and in `files` get rows. */
  othersAsRecords?: boolean;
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
  /** What the objects and the logs state about the system. `src/telemetry` adds what spans and series do. */
  map: SystemMap;
  /** The objects themselves, and which of `files` are logs. */
  system: Omit<LoadedSystem, 'map'>;
}
