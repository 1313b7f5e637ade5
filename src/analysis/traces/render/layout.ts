/** Helpers that the diagrams of a trace share: choosing the spans to draw, and formatting their text. */

import { quoteLine } from '#common/safety/quote-line';
import type { SpanNode } from '#telemetry/spans/tree';
import type { PathSection } from '../critical-path.ts';
import type { DescribedTrace } from '../describe-trace.ts';

/** A span in a diagram. */
interface ShownSpan {
  node: SpanNode;
  /** The number of hidden spans between the previous one and this one. */
  skipped: number;
}

/** Chooses up to `max` spans, the most important ones and their ancestors, and returns them in tree order. */
export function chooseSpans({ tree, nodesByWeight }: DescribedTrace, max: number): ShownSpan[] {
  const chosen = new Set<SpanNode>();
  for (const important of nodesByWeight) {
    let node: SpanNode | undefined = important;
    for (; node !== undefined && chosen.size < max && !chosen.has(node); node = node.parent) chosen.add(node);
  }
  const positions = tree.nodes.flatMap((node, at) => (chosen.has(node) ? { node, at } : []));
  return positions.map(({ node, at }, i) => ({ node, skipped: at - (positions[i - 1]?.at ?? -1) - 1 }));
}

/** The sections of the critical path, by span. */
export function criticalSections({ path }: DescribedTrace): Map<SpanNode, PathSection[]> {
  return Map.groupBy(path, ({ node }) => node);
}

/** Makes text safe for a diagram: sanitized, redacted, on one line and truncated. */
export function label(text: string, maxChars = 80): string {
  return quoteLine(text, maxChars).replaceAll('\t', ' ');
}

/** Formats a share of 0..1 as `12.5%`. */
export function percent(share: number): string {
  return `${Math.round(share * 1000) / 10}%`;
}
