import { append } from '../../common/collections.ts';
import { quoteLine } from '../../common/safety/quote-line.ts';
import type { DescribedTrace } from '../describe-trace.ts';

/** A span in a diagram. */
interface ShownSpan {
  /** Index in the tree. */
  at: number;
  /** The number of hidden spans between the previous one and this one. */
  skipped: number;
}

/** Chooses up to `max` spans, the most important ones and their ancestors, and returns them in tree order. */
export function chooseSpans(described: DescribedTrace, max: number): ShownSpan[] {
  const { tree, spansByWeight } = described;
  const chosen = new Set<number>();
  for (const row of spansByWeight) {
    if (chosen.size >= max) break;
    for (let at = tree.order[row] ?? -1; at !== -1 && !chosen.has(at); at = tree.parent[at] ?? -1) {
      if (chosen.size >= max) break;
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
    append(sections, span, { startUs, endUs });
  }
  return sections;
}

/** Makes text safe for a diagram: sanitized, redacted, on one line and truncated. */
export function label(text: string, maxChars = 80): string {
  return quoteLine(text, maxChars).replaceAll('\t', ' ');
}

/** Formats a share of 0..1 as `12.5%`. */
export function percent(share: number): string {
  return `${Math.round(share * 1000) / 10}%`;
}
