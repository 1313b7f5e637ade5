/** Suggests the intended name for a misspelled argument, flag or value. */

/**
 * The name most like `given`, or undefined if none is close: at most a third of the letters differ (see {@link
 * editDistance}), or one is a prefix of the other.
 */
export function nearestName(given: string, names: readonly string[]): string | undefined {
  const wanted = given.toLowerCase();
  let best: string | undefined;
  // The 0.5 lets a distance equal to the limit pass the strict comparison below.
  let bestDistance = Math.max(1, Math.floor(wanted.length / 3)) + 0.5;
  for (const name of names) {
    const candidate = name.toLowerCase();
    const prefix = wanted.length > 2 && (candidate.startsWith(wanted) || wanted.startsWith(candidate));
    if (candidate === wanted) return name;
    // A prefix ranks after an exact match and before a single edit.
    const distance = prefix ? 0.5 : editDistance(wanted, candidate);
    if (distance < bestDistance) {
      bestDistance = distance;
      best = name;
    }
  }
  return best;
}

/**
 * The error message for a value that is not one of `choices`, with the nearest choice.
 * @param subject the parameter in double quotes, or a flag
 */
export function unknownValue(subject: string, given: string, choices: readonly string[]): string {
  const shown = given.slice(0, 60);
  const near = nearestName(shown, choices);
  const suggestion = near === undefined ? '.' : `; did you mean ${near}?`;
  return `${subject}: unknown value "${shown}"${suggestion} Expected one of: ${choices.join(', ')}.`;
}

/** Optimal string alignment distance: the fewest insertions, deletions, substitutions and adjacent swaps. */
export function editDistance(a: string, b: string): number {
  let previous: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const same = a.charCodeAt(i - 1) === b.charCodeAt(j - 1) ? 0 : 1;
      const edits = Math.min((row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1, (row[j - 1] ?? 0) + same);
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      next.push(isSwap ? Math.min(edits, (previous[j - 2] ?? 0) + 1) : edits);
    }
    previous = row;
    row = next;
  }
  return row[b.length] ?? 0;
}
