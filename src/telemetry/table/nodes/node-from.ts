/**
 * Names the nodes by the caller's regular expression, which is tried on each record's line and then on its path. The
 * expression is the `node_from` argument, and its first group is the name.
 *
 * A node is the process, pod or machine that wrote a log. A stream is the records of one file that name the same
 * writer.
 */

import { LRUCache } from 'lru-cache';
import type { RE2JS } from 're2js';
import { memoize } from '#common/collections';
import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { cleanName } from '#common/safety/clean-text';
import { keepStart } from '#common/shorten';
import { takeTurns } from '#common/take-turns';
import { UserError } from '#common/user-error';
import { compileRegex } from '#formats/logs/text-search';
import { LineMasker } from '../line-masker.ts';
import { RecordReader } from '../record-reader.ts';
import type { Table, TableFile } from '../table.ts';

/** The largest compiled expression, since it runs on every line. */
const MAX_INSTRUCTIONS = 5_000;
const MAX_NAMES = 10_000;
const MAX_NAME_CHARS = 200;
const BATCH_ROWS = 2_048;
/** The total length of the lines whose match is cached. */
const MAX_SHAPE_CHARS = 16_000_000;

/** @throws UserError unless it is a regular expression with a group */
export async function compileNodeFrom(source: string): Promise<RE2JS> {
  const regex = await compileRegex(source, 0, 'node_from');
  if (regex.programSize() > MAX_INSTRUCTIONS)
    throw new UserError(
      '"node_from" is too large to be tried on every line. Use a shorter expression or smaller counts.',
    );
  if (regex.groupCount() > 0) return regex;
  throw new UserError('"node_from" has no group. Put parentheses around the name, as in host=(\\S+)');
}

export class NodeFrom {
  readonly #table: Table;
  readonly #regex: RE2JS;
  readonly #masker = new LineMasker();
  /** Whether the expression treats all digits alike, so that lines that differ only in digits match at one place. */
  readonly #ignoresDigits: boolean;
  /** By line, with `0` for each digit if digits do not matter: where the first group starts and ends. */
  readonly #places = new LRUCache<string, [number, number]>({
    maxSize: MAX_SHAPE_CHARS,
    sizeCalculation: (_, shape) => shape.length + 1,
  });
  /** For each name, the copy with that name of each stream. */
  readonly #streams = new Map<string, Map<number, number>>();
  readonly #matchedFiles = new Set<TableFile>();
  #row = 0;

  constructor(table: Table, regex: RE2JS) {
    this.#table = table;
    this.#regex = regex;
    this.#ignoresDigits = !/\d|\\x|\[[^\]]{0,200}[^\w\][]-[^\]]/.test(
      regex.pattern().replace(/0-9|\{\d{1,4},?\d{0,4}\}/g, ''),
    );
  }

  /**
   * Gives the records whose line matches streams of their own. Returns false if the time ran out; the next call goes on.
   * @throws UserError if there are too many names
   */
  async run({ signal, deadlineMs = Infinity }: RunContext): Promise<boolean> {
    const table = this.#table;
    const reader = new RecordReader(table);
    while (this.#row < table.rows) {
      const row = this.#row;
      const name = this.#nameIn(table.formOf(row).isScanned ? reader.firstLine(row) : reader.event(row).raw);
      if (name !== undefined) table.stream[row] = this.#streamOf(row, name);
      if (++this.#row % BATCH_ROWS !== 0) continue;
      await takeTurns();
      signal?.throwIfAborted();
      if (performance.now() > deadlineMs) break;
    }
    return this.#row === table.rows;
  }

  /**
   * The name for the records of a file whose lines do not match. The folders above the input count only if no line
   * does, since an expression that is meant for lines may match them by chance.
   */
  readonly nameOfFile = memoize(
    (file: TableFile): string | undefined =>
      this.#nameIn(file.log.name) ??
      (this.#matchedFiles.has(file) ? undefined : this.#nameIn(file.log.path.replaceAll('\\', '/'))),
  );

  get warnings(): string[] {
    return this.#streams.size > 0 || this.#table.files.some((file) => this.nameOfFile(file) !== undefined)
      ? []
      : ['"node_from" matches no line and no path, so the nodes have their usual names.'];
  }

  #nameIn(line: string): string | undefined {
    const text = this.#masker.mask(line);
    const shape = this.#ignoresDigits ? text.replace(/\d/g, '0') : text;
    let place = this.#places.get(shape);
    if (place === undefined) {
      const matcher = this.#regex.matcher(text);
      place = matcher.find() ? [matcher.start(1), matcher.end(1)] : [0, 0];
      this.#places.set(shape, place);
    }
    return text.slice(...place).trim() || undefined;
  }

  #streamOf(row: number, name: string): number {
    const table = this.#table;
    const copies = this.#streams.get(name) ?? new Map<number, number>();
    if (copies.size === 0 && this.#streams.size === MAX_NAMES)
      throw new UserError(
        `"node_from" gives more than ${counted(MAX_NAMES, 'name')}. Its first group must hold only the name of the node.`,
      );
    const index = table.stream[row] ?? 0;
    const known = copies.get(index);
    if (known !== undefined) return known;
    const copy = table.streams.push({ ...table.streamOf(row), given: name }) - 1;
    this.#streams.set(name, copies.set(index, copy));
    this.#matchedFiles.add(table.fileOf(row));
    return copy;
  }
}

/** A captured name as answers show it. */
export function givenName(name: string): string {
  return keepStart(cleanName(name), MAX_NAME_CHARS);
}
