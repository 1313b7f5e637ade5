/**
 * A check of the verdict `equal` that does not depend on the readers: files of one format must consist of the same
 * words, in any order. It notices what a reader dropped or unified, such as a comment, a repeated key or a trailing zero.
 */

import { isDigit } from '#common/chars';
import { EMPTY_HASH, extendHash } from '#common/hash';
import type { RunContext } from '#common/run-context';
import { previewTable } from './read/csv.ts';
import { readSnapshot, type SnapshotFile } from './read/files.ts';
import { MalformedSnapshot } from './read/text.ts';

const BUCKETS = 2 ** 16;
const IS_SEPARATOR = Uint8Array.from({ length: 128 }, (_, code) =>
  Number(/[\s,;|:={}[\]"'+-]/.test(String.fromCharCode(code))),
);

/** The words of a file by their hashes: for each bucket, the sum of the hashes and a line that has such a word. */
interface Words {
  file: string;
  sums: Int32Array;
  lines: Int32Array;
  /**
   * For a table, its line count and its header. These catch what the words miss: rows of NULLs, and blanks in
   * a first row that was taken for a header.
   */
  frame: string;
}

/**
 * Says where files that hold the same state differ as text; undefined if they do not.
 * @param explained names and values that are known to differ
 */
export async function findTextDifference(
  files: readonly SnapshotFile[],
  explained: readonly string[],
  context: RunContext,
): Promise<string | undefined> {
  const skipped = new Set<number>();
  forEachWord(explained.join(' '), (hash) => skipped.add(hash));
  const firsts = new Map<string, Words>();
  for (const file of files) {
    if (!files.some((other) => other !== file && other.format === file.format)) continue;
    let words: Words;
    try {
      words = countWords(file, await readSnapshot(file, context), skipped);
    } catch (error) {
      if (!(error instanceof MalformedSnapshot)) throw error;
      return `${file.name} could not be read a second time, and may differ`;
    }
    const first = firsts.getOrInsert(file.format, words);
    if (words.frame !== first.frame || words.sums.some((sum, i) => sum !== first.sums[i]))
      return `${locate(first, words)} and ${locate(words, first)} differ`;
  }
  return undefined;
}

function countWords(
  { name, format, hasHeader }: SnapshotFile,
  text: string,
  skipped: ReadonlySet<number>,
): Words {
  const [sums, lines] = [new Int32Array(BUCKETS), new Int32Array(BUCKETS)];
  const lineCount = forEachWord(text.trimEnd(), (word, line, isQuoted) => {
    if (skipped.size > 0 && skipped.has(word)) return;
    const hash = isQuoted ? ~word : word;
    const bucket = hash >>> 16;
    sums[bucket] = (sums[bucket] ?? 0) + hash;
    lines[bucket] ||= line;
  });
  const layout = format === 'csv' ? previewTable(text) : undefined;
  const frame =
    layout === undefined || layout.isAligned ? '' : `${lineCount} ${hasHeader && layout.rows[0]?.toSorted()}`;
  return { file: name, sums, lines, frame };
}

/** Calls back with the FNV-1a hash of each word, and returns the number of lines. */
function forEachWord(text: string, onWord: (hash: number, line: number, isQuoted: boolean) => void): number {
  let hash = EMPTY_HASH;
  let line = 1;
  for (let i = 0; i <= text.length; i++) {
    const code = i < text.length ? text.charCodeAt(i) : 32;
    // A sign belongs to its number; other dashes may be the rule of a table.
    if (
      code > 127 ||
      IS_SEPARATOR[code] === 0 ||
      ((code === 43 || code === 45) && isDigit(text.charCodeAt(i + 1)))
    )
      hash = extendHash(hash, code);
    else {
      if (hash !== EMPTY_HASH) onWord(hash, line, code === 34 || code === 39);
      hash = EMPTY_HASH;
      if (code === 10) line++;
    }
  }
  return line;
}

/** A file, with the first line known to have a word that the other file lacks. */
function locate({ file, lines }: Words, other: Words): string {
  const [line] = lines.filter((lineNumber, i) => lineNumber > 0 && other.lines[i] === 0).sort();
  return line === undefined ? file : `${file} (line ${line})`;
}
