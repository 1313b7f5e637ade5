/**
 * All matches of a global pattern that matches no empty text. `matchAll` copies its pattern at each call, which takes longer
 * than searching a line.
 */
export function matchesIn(text: string, pattern: RegExp): RegExpExecArray[] {
  const matches: RegExpExecArray[] = [];
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) matches.push(match);
  return matches;
}
