/**
 * Builds the table of log records (table.ts) for some files: scans them, names the nodes, drops duplicate records, and
 * reports what could not be read. A reading that runs out of time continues in the next call.
 *
 * A node is the process, pod or machine that wrote a log. A stream is the records of one file that name the same
 * writer.
 */

import { sumBy } from '#common/counting';
import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { listAndCount } from '#common/shorten';
import type { LogFile } from '#formats/logs/event';
import { dropExported } from './exported-records.ts';
import { type FileWarnings, listFileWarnings } from './file-warnings.ts';
import type { Inputs, TableRequest } from './inputs.ts';
import { type NodeNames, nameNodes } from './nodes/name-nodes.ts';
import { type compileNodeFrom, NodeFrom } from './nodes/node-from.ts';
import { dropCopies } from './record-copies.ts';
import type { LineScanner } from './scan/line-scanner.ts';
import { type ScanOptions, TableScan } from './scan/table-scan.ts';
import type { Table } from './table.ts';
import { timeWarnings } from './time-warnings.ts';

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
  /** What the table lacks, as clauses. Any gap makes a result partial. */
  gaps: string[];
  /** What the reading of the files found. */
  warnings: string[];
  /** Those of `warnings` that are about the input as a whole. */
  inputWarnings: string[];
  /** Those of `warnings` that are about the records of one file, before they are grouped. */
  fileWarnings: FileWarnings[];
}

const NAMES_SHOWN = 3;

interface ReadingOptions extends ScanOptions, Pick<TableRequest, 'keepsCopies' | 'keepsEveryRecord'> {
  /** The compiled `node_from` argument, whose first group names the node of a record. */
  regex: Awaited<ReturnType<typeof compileNodeFrom>> | undefined;
}

type Named = Pick<LoadedTable, 'nodes'> & Pick<Inputs, 'map' | 'warnings'>;

/** The table of some files, as far as it has been read. */
export class TableReading {
  readonly #inputs: Inputs;
  readonly #options: ReadingOptions;
  readonly #scan: TableScan;
  #nodeFrom: NodeFrom | undefined;
  #loaded: LoadedTable | undefined;

  /** @param files those of the inputs that get rows */
  constructor(inputs: Inputs, files: readonly LogFile[], options: ReadingOptions) {
    this.#inputs = inputs;
    this.#options = options;
    this.#scan = new TableScan(files, options);
  }

  get bytes(): number {
    return this.#scan.table.bytes;
  }

  get isFinished(): boolean {
    return this.#loaded?.isUnfinished === false;
  }

  /** Reads on as far as the time allows. */
  async advance(context: RunContext): Promise<LoadedTable> {
    if (this.#loaded?.isUnfinished === false) return this.#loaded;
    const [scan, { regex }] = [this.#scan, this.#options];
    await scan.run(context);
    // While the scan goes on, it may add rows and drop streams.
    const isScanned = scan.unread.length === 0 || scan.isFull;
    if (isScanned) this.#nodeFrom ??= regex && new NodeFrom(scan.table, regex);
    const isNamed = regex === undefined || (await this.#nodeFrom?.run(context)) === true;
    const { nodes, map, warnings } = this.#nameWriters(isScanned && isNamed, context);
    const inputs = { ...this.#inputs, map, warnings: [...this.#inputs.warnings, ...warnings] };
    this.#loaded = describe(inputs, scan, this.#nodeFrom, nodes, isNamed);
    return this.#loaded;
  }

  /** Names the nodes. Once the table is complete, it drops the copies of records, which may leave a file without a node. */
  #nameWriters(isComplete: boolean, context: RunContext): Named {
    const [{ table }, { keepsCopies = false, keepsEveryRecord }] = [this.#scan, this.#options];
    const name = (warnings: string[]): Named => {
      const map = this.#inputs.map.copy();
      return { map, warnings, nodes: nameNodes(table, map, isComplete ? this.#nodeFrom : undefined) };
    };
    if (!isComplete || keepsEveryRecord) return name([]);
    const notLogs = new Set(this.#inputs.others.map(({ name }) => name));
    const logs = table.files.filter(({ log }) => !log.state && !notLogs.has(log.name));
    const named = name(dropExported(table, logs, context));
    return dropCopies(table, logs, named.nodes.byStream, keepsCopies) ? name(named.warnings) : named;
  }
}

function describe(
  inputs: Inputs,
  scan: TableScan,
  nodeFrom: NodeFrom | undefined,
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
