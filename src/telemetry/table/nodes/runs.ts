/** Finds the files of one input that may be separate runs of a system, such as the suites of a CI job. */

import { posix } from 'node:path';
import { distinct } from '#common/collections';
import { isPod } from '../../system/names.ts';
import { areSuccessive, totalActivity } from './activity.ts';
import { stemOf } from './file-stems.ts';
import { folderOfRun, hasRunFiles, hasRunFolders, isNamedAsRun, type SideFiles } from './run-paths.ts';
import type { StreamSource } from './sources.ts';

export interface Runs {
  /** The folder or the log that is the run of each stream, by its index. Streams beside the runs have none. */
  readonly byStream: ReadonlyMap<number, string>;
  /**
   * Whether their names say that they are runs, or each ends before the next begins. What happened between them is then
   * not in the input. Otherwise they may be the parts of one.
   */
  readonly areSeparate: boolean;
  readonly areFolders: boolean;
}

const NO_SIDE: SideFiles = { files: [], given: [] };

/**
 * The paths are read as in a comparison of two sides. There, the other side shows which folders are nodes; here, the
 * times do, since nodes run together and runs take turns.
 */
export function findRuns(sources: readonly StreamSource[]): Runs {
  const logOf = ({ stream: { file } }: StreamSource): string => file.log.source ?? file.log.name;
  const side = { files: distinct(sources.map(logOf)), given: [] };
  const runsBy = (runOf: (log: string) => string | undefined, areFolders: boolean): Runs => {
    const byStream = new Map<number, string>();
    for (const source of sources) {
      const run = runOf(logOf(source));
      if (run !== undefined) byStream.set(source.index, run);
    }
    const parts = [...Map.groupBy(sources, ({ index }) => byStream.get(index))];
    const inRuns = parts.flatMap(([run, streams]) => (run === undefined ? [] : totalActivity(streams)));
    const takeTurns = (areFolders || inRuns.length === parts.length) && areSuccessive(inRuns);
    const hasPods = byStream.values().some((run) => posix.basename(run).split('_').some(isPod));
    const areSeparate = byStream.values().every(isNamedAsRun) || (takeTurns && !hasPods);
    return { byStream, areFolders, areSeparate };
  };
  if (hasRunFolders(side, NO_SIDE)) {
    const runs = runsBy(folderOfRun(side), true);
    if (runs.areSeparate) return runs;
  }
  if (hasRunFiles(side, NO_SIDE) && side.files.every(isNamedAsRun)) return runsBy((log) => log, false);
  // Each log with several writers may be the output of a whole system.
  const byLog = Map.groupBy(sources, logOf);
  const isMerged = (group: StreamSource[] = []): boolean =>
    new Set(group.flatMap(({ label, stream }) => stream.given ?? label ?? [])).size > 1;
  const merged = new Set(side.files.filter((log) => isMerged(byLog.get(log))));
  return runsBy((log) => (merged.has(log) ? log : undefined), false);
}

/** Takes the folders of runs out of the paths, or each run would be one node. A run with a single log is one. */
export function withoutRunFolders(sources: readonly StreamSource[], runs: Runs): readonly StreamSource[] {
  if (!runs.areFolders) return sources;
  const inRuns = sources.map((source) => {
    const folder = runs.byStream.get(source.index);
    return folder === undefined ? source : { ...source, path: source.path.slice(folder.length + 1) };
  });
  const logs = inRuns.filter(({ index }) => runs.byStream.has(index));
  const writers = new Set(logs.map(({ path }) => posix.join(posix.dirname(path), stemOf(path))));
  return writers.size > 1 ? inRuns : sources;
}
