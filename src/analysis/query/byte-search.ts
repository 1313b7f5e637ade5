/**
 * A quick prefilter for text searches. It rules out log records (*rows* of the table) whose raw bytes lack a word that
 * the search needs, so that they are neither decoded nor parsed.
 */

import { REDACTED } from '#common/safety/secrets/redaction';
import { MAX_SCANNED_BYTES } from '#telemetry/table/scan/file-scan';
import type { TableFile } from '#telemetry/table/table';
import type { TableAccess } from '#telemetry/table/table-access';

const WINDOW_BYTES = 256 * 1024;
/** Runs of letters and digits, which look the same inside a wrapper such as a JSON string. */
const PLAIN_WORD = /[A-Za-z\d]+/g;

/** A search sees masked text, in which a word may come from a mask and not from the file. */
function isOfFile(word: string): boolean {
  return !REDACTED.includes(word.toUpperCase());
}

export class ByteSearch {
  readonly #access: TableAccess;
  /** Undefined if any row may match. */
  readonly #words: RegExp | undefined;
  #file: TableFile | undefined;
  /** One character for each byte of a part of the file, which starts at `#offset`. */
  #text = '';
  #offset = 0;
  /** Caches the last search: no word starts between the file offsets `#from` and `#hit`, and one starts at `#hit`. */
  #from = 0;
  #hit = -1;

  /** @param required a matching record has all the words of at least one of these texts, ignoring case */
  constructor(access: TableAccess, required: readonly string[]) {
    const longest = required.map((text) =>
      (text.match(PLAIN_WORD) ?? []).filter(isOfFile).reduce((a, b) => (b.length > a.length ? b : a), ''),
    );
    this.#access = access;
    this.#words = longest.includes('') ? undefined : new RegExp(longest.join('|'), 'gi');
  }

  /** False if the row's bytes lack the words. This is fastest for rows in ascending order. */
  mayMatch(row: number): boolean {
    const words = this.#words;
    if (words === undefined) return true;
    const { reader, loaded } = this.#access;
    const file = loaded.table.fileOf(row);
    const { firstRow, endRow, offset, endOffset } = reader.blockOf(row);
    // A container runtime splits a longer line at any byte.
    if (endOffset - offset > MAX_SCANNED_BYTES && endRow === firstRow + 1) return true;
    if (file !== this.#file || offset < this.#offset || endOffset > this.#offset + this.#text.length) {
      this.#text = reader
        .bytesAt(file, offset, Math.max(WINDOW_BYTES, endOffset - offset))
        .toString('latin1');
      [this.#file, this.#offset, this.#hit] = [file, offset, -1];
    }
    if (offset > this.#hit || offset < this.#from) {
      words.lastIndex = offset - this.#offset;
      this.#from = offset;
      this.#hit = this.#offset + (words.exec(this.#text)?.index ?? Infinity);
    }
    return this.#hit < endOffset;
  }
}
