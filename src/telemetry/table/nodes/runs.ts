/**
 * Finds the files of one input that may be separate runs of a system, such as the suites of a CI job.
 *
 * A node is the process, pod or machine that wrote a log. A source (`StreamSource`) is the records of one file that
 * name the same writer.
 */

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
   * Whether the runs are known to be separate: their names say that they are runs, or each ends before the next begins.
   * What happened between them is then not in the input. Otherwise they may be parts of one run.
   */
  readonly areSeparate: boolean;
  readonly areFolders: boolean;
}

const NO_SIDE: SideFiles = { files: [], given: [] };

/**
 * Uses the rules of run-paths.ts, which compare two inputs. With only one input, the times show which folders are nodes
 * and which are runs: nodes run at the same time, and runs follow each other.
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

/**
 * Removes the folders of runs from the paths, or else each run would be named as one node. The folders stay if all runs
 * have just the same single log, since each run then is a node.
 */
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
