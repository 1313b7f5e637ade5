import { sumBy } from '../../common/counting.ts';
import { thinFairly } from '../scan/thinning.ts';
import type { NodeExcerpts } from './observe.ts';

/**
 * The number of observations in an analysis. Resolving names and every later step take time in proportion to it. Only
 * the first and last record of each signal on each node can exceed it.
 */
export const MAX_OBSERVATIONS = 10_000;
/** Baseline noise is even by definition, so this much describes it in a log of any length. */
const MAX_BASELINE = 2_000;
/** The shares that remain for these two, however many notable phrase matches there are. */
const BASELINE_SHARE = 0.1;
const KEYWORD_SHARE = 0.25;

/** Thins the phrase matches of some nodes to their part of a budget. */
export function limitPhrases(
  notable: readonly NodeExcerpts[],
  baseline: readonly NodeExcerpts[],
  budget: number,
): Record<'notable' | 'baseline', NodeExcerpts[]> {
  const limit = budget * (1 - KEYWORD_SHARE);
  const spare = Math.max(budget * BASELINE_SHARE, limit - sizeOf(notable));
  const noise = limitExcerpts(baseline, Math.min(MAX_BASELINE, spare));
  return { notable: limitExcerpts(notable, limit - sizeOf(noise)), baseline: noise };
}

/** Thins the keyword matches of some nodes to what the `phrases` leave of a budget. */
export function limitKeywords(
  keywords: readonly NodeExcerpts[],
  phrases: number,
  budget: number,
): NodeExcerpts[] {
  return limitExcerpts(keywords, Math.max(budget - phrases, budget * KEYWORD_SHARE));
}

function limitExcerpts(nodes: readonly NodeExcerpts[], limit: number): NodeExcerpts[] {
  if (sizeOf(nodes) <= limit) return [...nodes];
  const kept = thinFairly(
    nodes.map(({ excerpts }) => excerpts),
    limit,
  );
  return nodes.map((node, i) => ({ ...node, excerpts: kept[i] ?? [] }));
}

function sizeOf(nodes: readonly NodeExcerpts[]): number {
  return sumBy(nodes, ({ excerpts }) => excerpts.length);
}
