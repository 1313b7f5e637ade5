/** Measures how similar two texts are, by their trigrams (runs of three characters). */

const RUN_CHARS = 3;

/**
 * Returns a function that gives the share of the trigrams of `wanted` that a text has too, ignoring case. `lock` has
 * `loc` and `ock`, so `local` scores 0.5.
 */
export function likeness(wanted: string): (text: string) => number {
  const lower = wanted.toLowerCase();
  const runs = Array.from({ length: Math.max(1, lower.length - RUN_CHARS + 1) }, (_, i) =>
    lower.slice(i, i + RUN_CHARS),
  );
  return (text) => {
    const other = text.toLowerCase();
    return runs.filter((run) => other.includes(run)).length / runs.length;
  };
}
