export const MAX_SIGN_LINE_CHARS = 80;

/** The line that stands for a pattern in a list of all. */
export function signLine({ id, sign }: { id: string; sign: string }): string {
  return `${id}: ${sign}`;
}

/** The slug with which such a line begins. */
export function slugOf(line: string): string {
  return line.slice(0, line.indexOf(':'));
}
