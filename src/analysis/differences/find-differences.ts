/**
 * The entry point of `find_differences`: checks the arguments, loads the input, chooses the comparison and
 * builds the answer.
 *
 * Side 0 is `paths`, which has the problem, and side 1 is `baseline_paths`. With `where` there is one side,
 * whose requests the conditions divide into bad and good. The unit is what is compared: a run (a folder or a
 * file), a stretch of time or a request.
 */

import { relative, resolve, sep } from 'node:path';
import { distinct, memoize } from '#common/collections';
import { counted } from '#common/plural';
import { listAndCount } from '#common/shorten';
import { UserError } from '#common/user-error';
import { commonFolder } from '#formats/files/collect-paths';
import type { WarningTopic } from '#formats/logs/event';
import { checkTimezone } from '#formats/logs/times/parse-time';
import { listFileWarnings } from '#telemetry/table/file-warnings';
import type { LoadedTable } from '#telemetry/table/load-table';
import { compileNodeFrom } from '#telemetry/table/nodes/node-from';
import {
  folderOfRun,
  hasRunFiles,
  hasRunFolders,
  nodeInRun,
  type SideFiles,
} from '#telemetry/table/nodes/run-paths';
import { MAX_RECORD_CHARS } from '#telemetry/table/quote-record';
import { describeFold, replicaTrafficOf, withoutFolded } from '#telemetry/table/replica-traffic';
import { TableAccess } from '#telemetry/table/table-access';
import { addSeries, forReading, type Telemetry, type Traced, withSpans } from '#telemetry/telemetry';
import type { TableContext } from '#telemetry/with-table';
import { FieldCondition } from '../query/field-conditions.ts';
import { buildAnswer } from './answer.ts';
import type { DifferenceAnswer, DifferenceArguments } from './arguments.ts';
import { type Comparison, comparePeriods, compareRequests, compareRuns } from './compare.ts';
import type { Side, SourceFile } from './evidence/evidence.ts';
import { dealItems } from './groups/unit.ts';
import { readEvidence } from './read-evidence.ts';
import { selectRequests } from './where.ts';

/** @throws UserError if a path or a condition cannot be used, a group is empty, or a file is in both */
export async function findDifferences(
  args: DifferenceArguments,
  context: TableContext,
): Promise<DifferenceAnswer> {
  checkChoice(args);
  const conditions = args.where?.map((condition) => new FieldCondition(condition));
  const timezone = checkTimezone(args.timezone);
  // Checked here, or the error would be blamed on a side.
  if (args.node_from !== undefined) await compileNodeFrom(args.node_from);
  const given = [args.paths, ...(args.baseline_paths ? [args.baseline_paths] : [])];
  const traced: Traced[] = [];
  for (const [side, paths] of given.entries()) {
    // Files with equal content are kept, since two runs may log the same.
    const request = {
      from: { paths },
      timezone,
      nodeFrom: args.node_from,
      keepsCopies: conditions === undefined,
    };
    const reading = forReading(context, given.length - side);
    traced.push(
      await withSpans(request, reading, { comparedWith: traced.at(-1) }, async (input) => input).catch(
        (error) => blame(side, error),
      ),
    );
  }
  const tables = traced.map(({ loaded }) => loaded);
  checkApart(tables);
  const root = commonFolder(tables.map(({ inputs }) => resolve(inputs.root, 'file')));

  const layouts = tables.map((loaded, side) => layoutOf(loaded, given[side] ?? [], context));
  const { unit, runOf } = chooseUnit(args.unit, layouts);
  const sides = tables.map((loaded, side) =>
    sideOf(loaded, root, context, (file) => (unit === 'folder' && runOf(side, file)) || ''),
  );
  const gaps = tables.flatMap((loaded) => loaded.gaps);
  const warnings = tables.flatMap((loaded) => loaded.inputWarnings);
  warnings.push(...tables.flatMap(describeFolded));
  const inputs: Telemetry[] = [];
  for (const [side, input] of traced.entries())
    inputs.push(await addSeries(input, context, { runOf: (file) => runOf(side, file) }));
  const evidence = await readEvidence(sides, inputs, { context, gaps, warnings });

  let comparison: Comparison;
  if (conditions !== undefined) {
    const { requests, isGiven } = selectRequests(evidence, conditions);
    comparison = await compareRequests(evidence, requests, isGiven);
  } else if (unit === 'time') comparison = await comparePeriods(evidence);
  else {
    const runOfFile = memoize(({ side, name }: SourceFile) => runOf(side, name));
    const expected = layouts.map(({ files }, side) =>
      distinct(files.flatMap((file) => runOf(side, file) ?? [])),
    );
    comparison = await compareRuns(
      evidence,
      dealItems(evidence.kinds, ({ store }, item) => runOfFile(store.fileOf(item)), expected),
    );
    const outside = layouts.flatMap(({ files }, side) =>
      files.filter((file) => runOf(side, file) === undefined),
    );
    if (outside.length > 0)
      warnings.push(`${listAndCount(outside, NAMES_SHOWN)}: in no run's folder, not compared.`);
  }
  const ofRecords = tables.flatMap(({ fileWarnings }) => listFileWarnings(fileWarnings, IGNORED_TOPICS));
  return buildAnswer(
    { root, unit, comparison, gaps: distinct(gaps), warnings: distinct(warnings, ofRecords) },
    args,
  );
}

const NAMES_SHOWN = 3;
/** The output of a test runner has neither times nor a format, and is compared all the same. */
const IGNORED_TOPICS: readonly WarningTopic[] = ['assumed-zone', 'no-times', 'plain-lines'];

/**
 * A warning about a side's messages between replicas, which are summarized (folded) and not compared one by
 * one.
 */
function describeFolded(loaded: LoadedTable, side: number): string[] {
  const { folds, foldOf } = replicaTrafficOf(loaded);
  const told = folds.slice(0, NAMES_SHOWN).map((fold) => {
    const row = fold.messages[0]?.row ?? 0;
    return `${loaded.table.fileOf(row).log.name}:${loaded.table.line[row]} (${describeFold(fold)})`;
  });
  const where = side === 0 ? 'paths' : 'baseline_paths';
  return told.length > 0
    ? [
        `Folded in "${where}", and not compared: ${counted(foldOf.size, 'message')}, most like ${told.join('; ')}.`,
      ]
    : [];
}

function checkChoice({ baseline_paths, where, unit }: DifferenceArguments): void {
  if ((baseline_paths === undefined) === (where === undefined))
    throw new UserError(
      'Give either "baseline_paths", the runs or the period without the problem, or "where", which selects the bad requests, such as duration_ms>1000',
    );
  if (unit !== undefined && (unit === 'request') !== (where !== undefined))
    throw new UserError(
      'The "unit" request goes with "where"; folder, file and time go with "baseline_paths"',
    );
}

function blame(side: number, error: unknown): never {
  throw error instanceof UserError
    ? new UserError(`"${side === 0 ? 'paths' : 'baseline_paths'}": ${error.message}`)
    : error;
}

function filesOf({ inputs }: LoadedTable): { name: string; path: string }[] {
  return [...inputs.files, ...inputs.others];
}

function checkApart([bad, good]: readonly LoadedTable[]): void {
  const ofGood = new Set(good && filesOf(good).map(({ path }) => path));
  const both = distinct((bad ? filesOf(bad) : []).flatMap(({ path }) => (ofGood.has(path) ? path : [])));
  if (both.length > 0)
    throw new UserError(
      `In both "paths" and "baseline_paths": ${listAndCount(both, NAMES_SHOWN)}. Each file must be in one group.`,
    );
}

function sideOf(
  loaded: LoadedTable,
  root: string,
  context: TableContext,
  folderOf: (file: string) => string,
): Side {
  const { table, inputs } = loaded;
  const rows = withoutFolded(
    loaded,
    Int32Array.from({ length: table.rows }, (_, row) => row),
  );
  const nodes = table.streams.map(({ file: { log }, given }, i) => {
    const node = loaded.nodes.byStream[i] ?? '';
    return given === undefined ? nodeInRun(node, log.name, folderOf(log.name)) : node;
  });
  return {
    access: new TableAccess(loaded, context),
    rows,
    nodes,
    quoteChars: MAX_RECORD_CHARS,
    prefix: withSlashes(relative(root, inputs.root)),
  };
}

function withSlashes(path: string): string {
  return path.replaceAll(sep, '/');
}

function layoutOf(loaded: LoadedTable, paths: readonly string[], { baseFolder }: TableContext): SideFiles {
  return {
    files: distinct(filesOf(loaded).map(({ name }) => name)),
    given: paths.map((path) => withSlashes(relative(loaded.inputs.root, resolve(baseFolder, path)))),
  };
}

function chooseUnit(
  asked: DifferenceArguments['unit'],
  [bad, good]: readonly SideFiles[],
): { unit: DifferenceAnswer['unit']; runOf(side: number, file: string): string | undefined } {
  if (bad === undefined || good === undefined) return { unit: 'request', runOf: () => '' };
  const hasFolders = [hasRunFolders(bad, good), hasRunFolders(good, bad)];
  const unit =
    asked ??
    (hasFolders.includes(true)
      ? 'folder'
      : hasRunFiles(bad, good) || hasRunFiles(good, bad)
        ? 'file'
        : 'time');
  if (unit !== 'folder') return { unit, runOf: (_, file) => (unit === 'file' ? file : '') };
  // If only one side has a folder for each run, the other side is a single run whose folders are its nodes.
  const folders = [bad, good].map((layout, side) =>
    hasFolders[side] || !hasFolders[1 - side] ? folderOfRun(layout) : () => '',
  );
  return { unit, runOf: (side, file) => folders[side]?.(file) };
}
