import { partitionPoint } from '../../common/binary-search.ts';
import { UserError } from '../../common/user-error.ts';

/** The sort key of a record: `order` (its time, else that of the record before it), then file, line and position on the line. */
export interface Position {
  order: number;
  fileIndex: number;
  /** Negative in a file that has its newest record first. */
  line: number;
  /** The index among the records on one line. */
  place: number;
}

interface Entry<Row> {
  position: Position;
  makeRow: () => Row;
}

/** Keeps the first `limit` records after a cursor, from records in any order. Memory is bounded by the page size. */
export class RecordPage<Row> {
  readonly #entries: Entry<Row>[] = [];
  readonly #limit: number;
  readonly #after: Position | undefined;
  /** The number of records after the cursor, on this page or later ones. */
  #following = 0;

  constructor(limit: number, cursor: string | undefined) {
    this.#limit = limit;
    this.#after = cursor === undefined ? undefined : parseCursor(cursor);
  }

  /**
   * Offers a record.
   * @param keep called if the record is on the page so far. Its result is called if the record stays there.
   */
  offer(position: Position, keep: () => () => Row): void {
    if (this.#after !== undefined && comparePositions(position, this.#after) <= 0) return;
    this.#following += 1;
    const last = this.#entries.at(-1);
    const full = this.#entries.length >= this.#limit;
    if (full && (last === undefined || comparePositions(position, last.position) > 0)) return;
    if (full) this.#entries.pop();
    this.#entries.splice(this.#indexFor(position), 0, { position: { ...position }, makeRow: keep() });
  }

  rows(): Row[] {
    return this.#entries.map((entry) => entry.makeRow());
  }

  /** The cursor after the first `count` rows of the page. Undefined if nothing follows them. */
  cursorAfter(count: number): string | undefined {
    const last = this.#entries[count - 1];
    if (last === undefined || count >= this.#following) return undefined;
    const { order, fileIndex, line, place } = last.position;
    return `${order}_${fileIndex}_${line}_${place}`;
  }

  /** How many records follow the first `count` rows. */
  countAfter(count: number): number {
    return this.#following - count;
  }

  #indexFor(position: Position): number {
    return partitionPoint(this.#entries.length, (i) => {
      const entry = this.#entries[i];
      return entry !== undefined && comparePositions(entry.position, position) < 0;
    });
  }
}

/** Negative if `a` comes first in an answer. */
export function comparePositions(a: Position, b: Position): number {
  return a.order - b.order || a.fileIndex - b.fileIndex || a.line - b.line || a.place - b.place;
}

function parseCursor(cursor: string): Position {
  const parts = /^(-?\d{1,17}(?:\.\d{1,24})?)_(\d{1,9})_(-?\d{1,12})_(\d{1,9})$/.exec(cursor);
  if (parts === null) throw badCursor(cursor);
  const [order = 0, fileIndex = 0, line = 0, place = 0] = parts.slice(1).map(Number);
  return { order, fileIndex, line, place };
}

/** The cursor of a page of groups that starts at `offset`. */
export function groupCursor(offset: number): string {
  return `g${offset}`;
}

/** The offset in a cursor made by `groupCursor`. Throws a `UserError` for any other text. */
export function parseGroupCursor(cursor: string): number {
  if (!/^g\d{1,9}$/.test(cursor)) throw badCursor(cursor);
  return Number(cursor.slice(1));
}

export function badCursor(cursor: string): UserError {
  return new UserError(
    `"cursor" must come from an earlier answer to the same query, but got "${cursor.slice(0, 60)}"`,
  );
}
