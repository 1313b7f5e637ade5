/**
 * Gives a tool call the table of log records (table/table.ts) for its request. The table is cached between calls, and
 * read again when its files have changed.
 */

import { sumBy } from '#common/counting';
import type { RunContext } from '#common/run-context';
import { type FileVersions, fileVersions, hasOnlyGrown } from '#formats/logs/file-versions';
import { type ExportReader, openInputs } from './classify.ts';
import type { KeptTables } from './kept-tables.ts';
import { KeptSpans } from './spans/kept-spans.ts';
import type { Inputs, TableRequest } from './table/inputs.ts';
import { type LoadedTable, TableReading } from './table/load-table.ts';
import { compileNodeFrom } from './table/nodes/node-from.ts';
import type { TableLimits } from './table/table.ts';

export interface TableContext extends RunContext {
  /** The tables of earlier calls. Without this cache, each call reads its files. */
  tables?: KeptTables<TableLoad>;
  /** For tests: lower limits. */
  tableLimits?: TableLimits;
}

/** The files of a request, and their table as far as it has been read. */
export class TableLoad {
  readonly spans = new KeptSpans();
  #versions: FileVersions | undefined;
  #inputs: Inputs | undefined;
  /**
   * One reading for each way of treating the files that are not logs. Without such files, there is only one reading.
   */
  readonly #readings = new Map<string, TableReading>();

  get bytes(): number {
    return this.spans.bytes + sumBy(this.#readings.values(), ({ bytes }) => bytes);
  }

  /** Reads as far as the time allows: from where the last call stopped, or from the start if the files have changed. */
  async advance(
    request: TableRequest,
    context: TableContext,
    readExports?: ExportReader,
  ): Promise<LoadedTable> {
    const regex = request.nodeFrom === undefined ? undefined : await compileNodeFrom(request.nodeFrom);
    // Taken before reading, so that a write during it counts as a change.
    const versions = 'paths' in request.from ? await fileVersions(request.from.paths, context) : undefined;
    // A table can go on reading a file that grows, but spans cannot.
    if (versions?.exact === undefined || versions.exact !== this.#versions?.exact) this.spans.clear();
    if (this.#inputs === undefined || !this.#isCurrent(this.#inputs, versions, request)) {
      this.#readings.clear();
      this.spans.clear();
      this.#inputs = undefined;
      this.#inputs = await openInputs(request, context, readExports);
      this.#versions = versions;
    }
    const inputs = this.#inputs;
    const others = new Set(request.othersAsRecords ? [] : inputs.others.map(({ path }) => path));
    const files = inputs.files.filter(({ path }) => !others.has(path));
    const statesAsLines = request.statesAsLines === true && files.some(({ state }) => state);
    const key = `${files.length} ${statesAsLines}`;
    const options = { ...request, statesAsLines, regex, limits: context.tableLimits };
    const reading = this.#readings.getOrInsertComputed(key, () => new TableReading(inputs, files, options));
    return reading.advance(context);
  }

  #isCurrent(inputs: Inputs, now: FileVersions | undefined, { from, mayBeEmpty }: TableRequest): boolean {
    if (!('paths' in from)) return true;
    if (now === undefined || this.#versions === undefined || inputs.isLate) return false;
    // Opening the paths again gives the error that says why there is nothing to read.
    if (mayBeEmpty !== true && !inputs.files.some(({ bytes }) => bytes > 0) && inputs.others.length === 0)
      return false;
    // A log that is being written would never be finished if each call started over.
    if (this.#readings.values().some(({ isFinished }) => !isFinished))
      return hasOnlyGrown(this.#versions, now);
    return now.exact !== undefined && now.exact === this.#versions.exact;
  }
}

/**
 * Calls `use` with the table of a request, and the place for its spans if tables are kept. Calls for the same table take turns.
 * @param readExports called if the files have to be classified, so that those of spans are read only once
 * @throws UserError if a path cannot be used
 */
export function withTable<Result>(
  request: TableRequest,
  context: TableContext,
  use: (loaded: LoadedTable, spans: KeptSpans | undefined) => Promise<Result>,
  readExports?: ExportReader,
): Promise<Result> {
  const { from, timezone, dateOrder, nodeFrom, keepsCopies, keepsEveryRecord, purpose } = request;
  const source = 'paths' in from ? [context.baseFolder, from.paths] : from.id;
  const key = JSON.stringify([source, timezone, dateOrder, nodeFrom, keepsCopies, keepsEveryRecord, purpose]);
  const run = async (load: TableLoad): Promise<Result> =>
    use(await load.advance(request, context, readExports), context.tables && load.spans);
  return context.tables?.use(key, () => new TableLoad(), run) ?? run(new TableLoad());
}
