/**
 * Splits the lines of a tool's output at blanks, and matches the names of a header with the cells of a row. Names
 * and cells may contain blanks themselves (`Mounted on`, `12 ms`), so `align` tries several ways to split.
 * printed-reader.ts calls `align` on the first row under a header, and `cellsOf` on every row.
 */

import { isMissing, isQuantity } from '../numbers.ts';
import type { TimedLine } from './line-times.ts';

const DETACHED_UNIT = /^(?:[kKMGT]i?B|[mµn]s|%)(?:\/s)?$|^B$/;
const TIME_HEADING = /^(?:date|time(?:stamp)?|datetime|ts|t|epoch)$/i;

export interface Heading extends TimedLine {
  /**
   * The header as printed, and the line above the header if that line names groups of columns:
   * `---reads--- ---writes---`.
   */
  readonly printed: string;
  readonly groups: string;
}

/** How the rows under a header are read. */
export interface Alignment {
  readonly names: readonly string[];
  /** Whether cells are separated by a tab or at least two blanks, so that a single blank is part of a cell. */
  readonly isWide: boolean;
  /** Whether the last column is text, which may have any number of words. */
  readonly endsInText: boolean;
}

/** The words of a row. `12 ms` and `320MiB / 2GiB` count as one word each. */
export function wordsOf(text: string): string[] {
  const words: string[] = [];
  let previous = '';
  for (const word of text.split(/\s+/)) {
    const isJoined =
      previous === '/' ||
      (word === '/' && !text.endsWith('/') && isValue(words.at(-1) ?? '/')) ||
      (DETACHED_UNIT.test(word) && /^[\d.,]+$/.test(previous));
    words.push(isJoined ? `${words.pop()} ${word}` : word);
    previous = word === '/' && !isJoined ? '' : word;
  }
  return words;
}

/** Whether a cell is a measurement, or a placeholder for a missing value such as `-`. */
export function isValue(cell: string): boolean {
  return isQuantity(cell) || (isMissing(cell) && !cell.startsWith('#'));
}

function wideCellsOf(text: string): string[] {
  return text.split(/\s{2,}|\t/);
}

/** Works out how the rows under a header are split. Returns undefined if `row` does not fit under the header. */
export function align(heading: Heading, row: TimedLine, words: readonly string[]): Alignment | undefined {
  const text = heading.rest.replace(/^#\s*/, '');
  const withoutTime = (names: string[], width: number): string[] => {
    if (heading.side === row.side) return names;
    if (row.side === 'end') return names.length > width ? names.slice(0, -1) : names;
    return names.filter((name, i) => i > 1 || !TIME_HEADING.test(name));
  };
  const endsInText = !isValue(words.at(-1) ?? '');
  const fit = (names: readonly string[], isWide = false): Alignment => ({
    names: names.map((name) => name.replace(/:$/, '')),
    isWide,
    endsInText,
  });
  const names = withoutTime(qualify(text.split(/\s+/), heading), words.length);
  const extra = words.length - names.length;
  if (extra === 0) return fit(names);
  // A caption before the names: `avg-cpu:  %user  %nice`.
  if (extra === -1 && names[0]?.endsWith(':')) return fit(names.slice(1));
  // Names or cells of several words, two or more blanks apart.
  const wideCells = wideCellsOf(row.rest);
  const wide = withoutTime(wideCellsOf(text), wideCells.length);
  const isWide =
    wide.length === wideCells.length && wideCells.filter(isValue).length === words.filter(isValue).length;
  if (isWide && wideCells.length < words.length && !endsInText) return fit(wide, true);
  if (isWide && wide.length === words.length) return fit(wide);
  // A last name of two words: `Mounted on`.
  if (extra === -1 && endsInText && / [a-z]{1,9}$/.test(text))
    return fit([...names.slice(0, -2), names.slice(-2).join(' ')]);
  // A first column without a name: `Mem:  23Gi  542Mi`.
  if (extra === 1 && !isValue(words[0] ?? '') && words.slice(1).every(isValue)) return fit(['row', ...names]);
  return extra > 0 && !isValue(words[names.length - 1] ?? '')
    ? { ...fit(names), endsInText: true }
    : undefined;
}

/** Puts the name of its group before each name, if names repeat. */
function qualify(names: string[], { printed, groups }: Heading): string[] {
  if (groups === '' || new Set(names).size === names.length) return names;
  const spans = [...groups.matchAll(/\S+/g)];
  let end = 0;
  return names.map((name) => {
    end = printed.indexOf(name, end) + name.length;
    const group = spans.findLast(({ index }) => index < end)?.[0] ?? '';
    return `${group.replaceAll('-', '')} ${name}`.trim();
  });
}

/** The cells of a row, or undefined if the row has too many or too few. */
export function cellsOf(
  { names, isWide, endsInText }: Alignment,
  text: string,
  words: readonly string[],
): readonly string[] | undefined {
  const last = names.length - 1;
  const cells = isWide ? wideCellsOf(text) : words;
  if (cells.length === names.length) return cells;
  if (cells.length < names.length) return names[0] === 'row' && cells[0]?.endsWith(':') ? cells : undefined;
  if (endsInText) return [...cells.slice(0, last), cells.slice(last).join(' ')];
  const wide = wideCellsOf(text);
  return wide.length === names.length && wide.filter(isValue).length === words.filter(isValue).length
    ? wide
    : undefined;
}
