/**
 * Finds the line to cite as evidence for a finding about an object, among the lines from which the object was read (its
 * excerpts).
 */
import { distinct } from '#common/collections';
import type { ApiObject, ObjectPlace } from './api-object.ts';

/** A longer line is probably a whole document, so only the words that were found in it are quoted. */
const MAX_LINE_CHARS = 1_000;

/**
 * The first line of an object that has one of some texts, which are tried in order. Without any, the line with its
 * name, or else its first line.
 */
export function quote(
  { excerpts, metadata }: Pick<ApiObject, 'excerpts'> & Partial<Pick<ApiObject, 'metadata'>>,
  ...wanted: (string | undefined)[]
): ObjectPlace {
  const spellings = [...wanted, metadata?.name].flatMap((words) =>
    words ? distinct([words, JSON.stringify(words).slice(1, -1)]) : [],
  );
  for (const words of spellings) {
    for (const { file, line, lines } of excerpts) {
      // Skips the last-applied-configuration annotation, which repeats the whole object on one line.
      const at = lines.findIndex(
        (text) => text.includes(words) && (lines.length === 1 || !text.includes('"apiVersion":"')),
      );
      const text = lines[at]?.trim();
      if (text !== undefined)
        return { file, line: line + at, text: text.length > MAX_LINE_CHARS ? words : text };
    }
  }
  const { file = '', line = 1, lines = [] } = excerpts[0] ?? {};
  return { file, line, text: lines[0]?.trim().slice(0, 40) ?? '' };
}
