/**
 * *Folds* the repeated calls of a trace: spans that do the same with the same result become one row of the text tree,
 * and their children are folded together in turn. The *critical path* is the chain of spans that the trace waited for.
 */

import { sumBy } from '#common/counting';
import { median } from '#common/statistics/quantile';
import { durationUs, type SpanNode } from '#telemetry/spans/tree';
import { criticalTimes } from '../critical-path.ts';
import type { DescribedTrace } from '../describe-trace.ts';
import { errorKindOf, type SpanLabels } from './span-labels.ts';

type Members = [SpanNode, ...SpanNode[]];

/** One span, or several that do the same with the same result, and whose parents are in one row. */
export interface SpanGroup {
  readonly members: Members;
  readonly parent: SpanGroup | undefined;
  /** The time of the critical path that is the members' own. */
  readonly criticalUs: number;
  /** Whether the critical path runs through a member. */
  readonly isCritical: boolean;
}

/** The fewest similar children of one span that are folded. Under a folded row, any number are. */
const MIN_REPEATS = 3;
/**
 * A repeat keeps its own row if it exceeds both this multiple of the median and this share of the trace, like a call of
 * 900 ms among calls of 4 ms.
 */
const OUTLIER = { factor: 5, share: 0.05 };
/**
 * The steps of an AI agent differ in content, and their order matters. They are not folded in a trace of up to this
 * many spans.
 */
const MAX_UNFOLDED_STEPS = 60;

/** The rows of a trace, in preorder. There is no recursion, so any depth works. */
export function foldSpans({ tree, path, detail }: DescribedTrace, labels: SpanLabels): SpanGroup[] {
  const critical = criticalTimes(path);
  const onPath = withAncestors(critical.keys());
  const nearError = withAncestors(tree.nodes.filter(({ span }) => span.error));
  const keyOf = (node: SpanNode): unknown => {
    const { service, kind, error, message, step } = node.span;
    if (step && tree.nodes.length <= MAX_UNFOLDED_STEPS) return node;
    const result = error ? `error ${errorKindOf(message)}` : nearError.has(node);
    return [service, labels.operationOf(node), kind, node.isOrphan, labels.badStatusOf(node), result].join(
      '\n',
    );
  };
  const groupsOf = (nodes: readonly SpanNode[], parent: SpanGroup | undefined): SpanGroup[] =>
    [...Map.groupBy(nodes, keyOf).values()]
      .flatMap((alike) =>
        split(alike, (parent?.members.length ?? 1) > 1 ? 1 : MIN_REPEATS, 1000 * detail.duration_ms),
      )
      .map((members) => ({
        members,
        parent,
        criticalUs: sumBy(members, (node) => critical.get(node) ?? 0),
        isCritical: members.some((node) => onPath.has(node)),
      }))
      .sort(
        ({ members: [a] }, { members: [b] }) =>
          Number(a.isOrphan) - Number(b.isOrphan) || a.startUs - b.startUs,
      );
  const groups: SpanGroup[] = [];
  const stack = groupsOf(tree.roots, undefined).reverse();
  for (let group = stack.pop(); group !== undefined; group = stack.pop()) {
    groups.push(group);
    const children = group.members.flatMap((node) => node.children);
    for (const child of groupsOf(children, group).reverse()) stack.push(child);
  }
  return groups;
}

function split(alike: readonly SpanNode[], minRepeats: number, traceUs: number): Members[] {
  const limitUs = Math.max(OUTLIER.factor * median(alike.map(durationUs)), OUTLIER.share * traceUs);
  const usual = alike.filter((node) => durationUs(node) <= limitUs).sort((a, b) => a.startUs - b.startUs);
  const [first, ...others] = usual;
  if (first === undefined || usual.length < minRepeats) return alike.map((node) => [node]);
  const outliers = alike.filter((node) => durationUs(node) > limitUs);
  return [[first, ...others], ...outliers.map((node): Members => [node])];
}

function withAncestors(nodes: Iterable<SpanNode>): Set<SpanNode> {
  const all = new Set<SpanNode>();
  for (const start of nodes)
    for (let node: SpanNode | undefined = start; node && !all.has(node); node = node.parent) all.add(node);
  return all;
}
