import type { PathSection } from './critical-path.ts';
import type { TraceTree } from './tree.ts';

/** An operation on the critical path. */
export interface Bottleneck {
  service: string;
  operation: string;
  critical_ms: number;
  /** Its share of the critical path, 0..1. */
  share: number;
  /**
   * How much sooner the trace would end if it took no time. Less than `critical_ms` if other work runs in
   * parallel.
   */
  saves_ms: number;
}

const MOST = 10;
/** Limit on the ancestors and siblings visited to compute all savings. */
const MAX_STEPS = 2_000_000;

/** The operations with the most time on the critical path, longest first. */
export function findBottlenecks(tree: TraceTree, path: readonly PathSection[]): Bottleneck[] {
  const work: { first: number; us: number; sections: PathSection[] }[] = [];
  /** Nested by service and operation, because two lookups are cheaper than building a joined key. */
  const places = new Map<string, Map<string, number>>();
  let total = 0;
  for (const section of path) {
    const span = tree.spans[section.span];
    if (span === undefined) continue;
    let operations = places.get(span.service);
    if (operations === undefined) {
      operations = new Map();
      places.set(span.service, operations);
    }
    const us = section.endUs - section.startUs;
    total += us;
    const known = work[operations.get(span.operation) ?? -1];
    if (known === undefined)
      operations.set(span.operation, work.push({ first: section.span, us, sections: [section] }) - 1);
    else {
      known.us += us;
      known.sections.push(section);
    }
  }
  const longest = work.sort((a, b) => b.us - a.us).slice(0, MOST);
  const budget = { steps: MAX_STEPS };
  return longest.map(({ first, us, sections }) => ({
    service: tree.spans[first]?.service ?? '',
    operation: tree.spans[first]?.operation ?? '',
    critical_ms: us / 1000,
    share: Math.round((us / Math.max(1, total)) * 1000) / 1000,
    saves_ms: sections.reduce((sum, section) => sum + saved(tree, section, budget), 0) / 1000,
  }));
}

/**
 * The time saved if a section of the path took no time ("drag" in critical-path scheduling). At each level up to
 * the root, a sibling that ends within the section still delays what follows, and one that outlasts it still
 * delays the end of the parent.
 */
function saved(tree: TraceTree, section: PathSection, budget: { steps: number }): number {
  const { parent, childFrom, childList, startUs, endUs } = tree;
  let gain = section.endUs - section.startUs;
  let at = section.span;
  for (let above = parent[at] ?? -1; above !== -1 && gain > 0; above = parent[at] ?? -1) {
    if (budget.steps-- <= 0) return gain;
    for (let c = childFrom[above] ?? 0; c < (childFrom[above + 1] ?? 0); c++) {
      const sibling = childList[c] ?? 0;
      if (sibling === at || (startUs[sibling] ?? 0) >= section.endUs) continue;
      if (budget.steps-- <= 0) return gain;
      const end = Math.min(endUs[sibling] ?? 0, endUs[above] ?? 0);
      if (end <= section.startUs) continue;
      gain = Math.min(gain, end < section.endUs ? section.endUs - end : (endUs[above] ?? 0) - end);
    }
    at = above;
  }
  return Math.max(0, gain);
}
