import { expect } from 'vitest';

/** Expects the shown lines in the output, in order, with gaps only at `...`. */
export function expectShown(shown: readonly string[], printed: readonly string[]): void {
  let at = 0;
  let maySkip = false;
  for (const line of shown) {
    if (line === '...') {
      maySkip = true;
      continue;
    }
    const matches = (candidate: string): boolean =>
      line.endsWith('…') ? candidate.startsWith(line.slice(0, -1)) : candidate === line;
    const found = maySkip ? printed.findIndex((candidate, i) => i >= at && matches(candidate)) : at;
    const next = printed[found] ?? `(no such line after line ${at})\n${printed.slice(at).join('\n')}`;
    expect(line.endsWith('…') ? `${next.slice(0, line.length - 1)}…` : next).toBe(line);
    at = found + 1;
    maySkip = false;
  }
}
