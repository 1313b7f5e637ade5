import type { DescribedTrace } from '../describe-trace.ts';

/** A span in a diagram. */
export interface ShownSpan {
  /** Index in the tree. */
  at: number;
  /** The number of hidden spans between the previous one and this one. */
  skipped: number;
}

/** Chooses up to `max` spans, the most important ones and their ancestors, and returns them in tree order. */
export function chooseSpans(described: DescribedTrace, most: number): ShownSpan[] {
  const { tree, spansByWeight } = described;
  const chosen = new Set<number>();
  for (const row of spansByWeight) {
    if (chosen.size >= most) break;
    for (let at = tree.order[row] ?? -1; at !== -1 && !chosen.has(at); at = tree.parent[at] ?? -1) {
      if (chosen.size >= most) break;
      chosen.add(at);
    }
  }
  const shown: ShownSpan[] = [];
  let skipped = 0;
  for (const at of tree.order) {
    if (!chosen.has(at)) {
      skipped += 1;
      continue;
    }
    shown.push({ at, skipped });
    skipped = 0;
  }
  return shown;
}

/** The sections of the critical path, by span. */
export function criticalSections(
  described: DescribedTrace,
): Map<number, { startUs: number; endUs: number }[]> {
  const sections = new Map<number, { startUs: number; endUs: number }[]>();
  for (const { span, startUs, endUs } of described.path) {
    const known = sections.get(span);
    if (known === undefined) sections.set(span, [{ startUs, endUs }]);
    else known.push({ startUs, endUs });
  }
  return sections;
}
