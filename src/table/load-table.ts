/** The table of some paths, with the names of its nodes and an account of what it covers. */

import { sumBy } from '../common/counting.ts';
import { counted } from '../common/plural.ts';
import type { RunContext } from '../common/run-context.ts';
import { listAndCount } from '../common/shorten.ts';
import { type FileVersions, fileVersions, hasOnlyGrown } from '../logs/file-versions.ts';
import { type FileWarnings, listFileWarnings } from './file-warnings.ts';
import type { KeptTables } from './kept-tables.ts';
import { type NodeNames, nameNodes } from './nodes/name-nodes.ts';
import { compileNodeFrom, NodeFrom } from './nodes/node-from.ts';
import { type Inputs, openInputs, type TableRequest } from './open-inputs.ts';
import { dropCopies } from './record-copies.ts';
import type { LineScanner } from './scan/line-scanner.ts';
import { TableScan } from './scan/table-scan.ts';
import type { Table, TableLimits } from './table.ts';
import { timeWarnings } from './time-warnings.ts';

export interface TableContext extends RunContext {
  /** The tables of earlier calls. Without it, each call reads its files. */
  tables?: KeptTables<TableLoad>;
  /** For tests: lower limits. */
  tableLimits?: TableLimits;
}

export interface LoadedTable {
  table: Table;
  inputs: Inputs;
  nodes: NodeNames;
  /** The scanner that made the table's slots. */
  scanner: LineScanner;
  /** Whether the time budget ended the reading. The same request then goes on from there. */
  isUnfinished: boolean;
  /** The names of the files that the time budget or the limit on rows left partly or wholly unread. */
  unread: string[];
  /** What the table lacks, as clauses. Any makes a result partial. */
  gaps: string[];
  /** What the reading of the files found. */
  warnings: string[];
  /** Those of `warnings` that are about the input as a whole. */
  inputWarnings: string[];
  /** Those of `warnings` that are about the records of one file, before they are grouped. */
  fileWarnings: FileWarnings[];
}

const NAMES_SHOWN = 3;

interface TableReading {
  scan: TableScan;
  nodeFrom?: NodeFrom | undefined;
  loaded?: LoadedTable;
}

/** The files of a request, and their table as far as it has been read. */
export class TableLoad {
  #versions: FileVersions | undefined;
  #inputs: Inputs | undefined;
  /** By whether the files of state are read as lines. Without such files, there is one. */
  readonly #readings = new Map<boolean, TableReading>();

  get bytes(): number {
    return sumBy(this.#readings.values(), ({ scan }) => scan.table.bytes);
  }

  /** Reads as far as the time allows: from where the last call stopped, or from the start if the files have changed. */
  async advance(request: TableRequest, context: TableContext): Promise<LoadedTable> {
    const regex = request.nodeFrom === undefined ? undefined : await compileNodeFrom(request.nodeFrom);
    // Taken before reading, so that a write during it counts as a change.
    const versions = 'paths' in request.from ? await fileVersions(request.from.paths, context) : undefined;
    if (this.#inputs === undefined || !this.#isCurrent(this.#inputs, versions, request)) {
      this.#readings.clear();
      this.#inputs = undefined;
      this.#inputs = await openInputs(request, context);
      this.#versions = versions;
    }
    const { files } = this.#inputs;
    const statesAsLines = request.statesAsLines === true && files.some(({ state }) => state);
    const options = { timezone: request.timezone, statesAsLines, limits: context.tableLimits };
    const reading = this.#readings.get(statesAsLines) ?? { scan: new TableScan(files, options) };
    this.#readings.set(statesAsLines, reading);
    if (reading.loaded?.isUnfinished === false) return reading.loaded;
    await reading.scan.run(context);
    // While the scan goes on, it may add rows and drop streams.
    const isScanned = reading.scan.unread.length === 0 || reading.scan.isFull;
    if (isScanned) reading.nodeFrom ??= regex && new NodeFrom(reading.scan.table, regex);
    const isNamed = regex === undefined || (await reading.nodeFrom?.run(context)) === true;
    const nodes = nameWriters(this.#inputs, reading, isScanned && isNamed, request);
    reading.loaded = describe(this.#inputs, reading, nodes, isNamed);
    return reading.loaded;
  }

  #isCurrent(inputs: Inputs, now: FileVersions | undefined, { from, mayBeEmpty }: TableRequest): boolean {
    if (!('paths' in from)) return true;
    if (now === undefined || this.#versions === undefined || inputs.isLate) return false;
    // Opening the paths again gives the error that says why there is nothing to read.
    if (mayBeEmpty !== true && !inputs.files.some(({ bytes }) => bytes > 0) && inputs.others.length === 0)
      return false;
    // A log that is being written would never be finished if each call started over.
    if ([...this.#readings.values()].some(({ loaded }) => loaded?.isUnfinished !== false))
      return hasOnlyGrown(this.#versions, now);
    return now.exact !== undefined && now.exact === this.#versions.exact;
  }
}

/**
 * Calls `use` with the table of a request. Calls for the same table take turns.
 * @throws UserError if a path cannot be used
 */
export function withTable<Result>(
  request: TableRequest,
  context: TableContext,
  use: (loaded: LoadedTable) => Promise<Result>,
): Promise<Result> {
  const { from, timezone, dateOrder, nodeFrom, keepsCopies, keepsEveryRecord } = request;
  const source = 'paths' in from ? [context.baseFolder, from.paths] : from.id;
  const run = async (load: TableLoad): Promise<Result> => use(await load.advance(request, context));
  return (
    context.tables?.use(
      JSON.stringify([source, timezone, dateOrder, nodeFrom, keepsCopies, keepsEveryRecord]),
      () => new TableLoad(),
      run,
    ) ?? run(new TableLoad())
  );
}

/** Names the nodes. Once the table is complete, it drops the copies of records, which may leave a file without a node. */
function nameWriters(
  { map, others }: Inputs,
  { scan: { table }, nodeFrom }: TableReading,
  isComplete: boolean,
  { keepsCopies = false, keepsEveryRecord = false }: TableRequest,
): NodeNames {
  if (!isComplete) return nameNodes(table, map);
  if (keepsEveryRecord) return nameNodes(table, map, nodeFrom);
  const restoreMap = map.save();
  const nodes = nameNodes(table, map, nodeFrom);
  const notLogs = new Set(others.map(({ name }) => name));
  const logs = table.files.filter(({ log }) => !log.state && !notLogs.has(log.name));
  if (!dropCopies(table, logs, nodes.byStream, keepsCopies)) return nodes;
  restoreMap();
  return nameNodes(table, map, nodeFrom);
}

function describe(
  inputs: Inputs,
  { scan, nodeFrom }: TableReading,
  nodes: NodeNames,
  isNamed: boolean,
): LoadedTable {
  const { table, isFull } = scan;
  const unread = scan.unread.map(({ name }) => name);
  const damaged = table.files.flatMap(({ log, report }) => (report?.isIncomplete ? log.name : []));
  const missing = `${listAndCount(unread, NAMES_SHOWN)} ${unread.length === 1 ? 'was' : 'were'} not read to the end`;
  const gaps = [
    isFull &&
      `the limit of ${counted(table.limits.rows, 'record')} was reached, so ${missing}; pass fewer files`,
    !isFull && unread.length > 0 && `the time budget ran out, so ${missing}; repeat the call to read on`,
    !isNamed &&
      'the time budget ran out before "node_from" was tried on all records; repeat the call to go on',
    damaged.length > 0 &&
      `${listAndCount(damaged, NAMES_SHOWN)} could not be read completely (see "warnings")`,
    (inputs.unread > 0 || inputs.isLate) && 'some files were not read (see "warnings")',
    ...inputs.gaps,
  ];
  const byFile = table.files.map((file) => ({
    name: file.log.name,
    warnings: [
      ...(file.report?.warnings ?? []).map((text) => ({ text, topic: file.report?.topics?.get(text) })),
      ...timeWarnings(table, file),
    ],
  }));
  const copied = table.files.flatMap(({ log, copies }) => (copies ? log.name : []));
  const copies = counted(
    sumBy(table.files, (file) => file.copies?.length ?? 0),
    'record',
  );
  const inputWarnings = [
    ...inputs.warnings,
    ...(copied.length > 0
      ? [`Counted once: ${copies} of ${listAndCount(copied, NAMES_SHOWN)} that another file has too.`]
      : []),
    ...((isNamed && nodeFrom?.warnings) || []),
  ];
  return {
    table,
    inputs,
    nodes,
    scanner: scan.scanner,
    isUnfinished: (!isFull && unread.length > 0) || !isNamed,
    unread,
    gaps: gaps.filter((gap) => gap !== false),
    warnings: [...inputWarnings, ...listFileWarnings(byFile)],
    inputWarnings,
    fileWarnings: byFile,
  };
}

/** A sentence for each gap of a table. */
export function noticesOf({ gaps }: LoadedTable): string[] {
  return gaps.map((gap) => `Partial: ${gap}.`);
}

/** The name of the node that wrote a row. */
export function nodeOf({ table, nodes }: LoadedTable, row: number): string | undefined {
  return nodes.byStream[table.stream[row] ?? 0];
}
