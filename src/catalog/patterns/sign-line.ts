/**
 * Formats the one-line form of a known failure (a *pattern*): `slug: sign`. The slug is the pattern's id, and the
 * *sign* is the observation that distinguishes it from other patterns.
 */

export const MAX_SIGN_LINE_CHARS = 80;

/** The line that stands for a pattern in the list of all patterns. */
export function signLine({ id, sign }: { id: string; sign: string }): string {
  return `${id}: ${sign}`;
}

/** The slug at the start of a line from `signLine`. */
export function slugOf(line: string): string {
  return line.slice(0, line.indexOf(':'));
}
