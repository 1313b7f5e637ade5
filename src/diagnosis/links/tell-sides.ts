import type { Node } from '../../nodes/node-directory.ts';
import { observationsAbout } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, isDead, listNames } from '../hypothesis.ts';
import { UNREACHABLE } from '../signal-groups.ts';

const NAMED = 8;

/** A partition told by its sides, the largest first. Members that lost nobody, and whom nobody lost, are a bridge between them. */
export function tellSides(model: ClusterModel, partition: Hypothesis, sides: readonly Node[][]): Hypothesis {
  const [largest = []] = sides;
  const summary = `${partition.summary} ${listSides(sides)}`;
  const bridge = bridgeOf(model, sides.flat(), partition.startMs);
  if (bridge.length === 0) {
    const isCut = partition.pattern === 'network-partition' && sides.length > 2;
    const title = isCut
      ? `${sides.flat().length} members were partitioned into ${sides.length} groups`
      : partition.title;
    return { ...partition, title, summary, sides };
  }
  return {
    ...partition,
    pattern: 'asymmetric-partition',
    nodes: distinct(partition.nodes, bridge),
    partial: true,
    title: `${listNames(partition.culprits)} could not reach ${listNames(largest)} while ${listNames(bridge)} stayed reachable`,
    summary: `${summary} ${listNames(bridge)} reported none of them unreachable, so only the links between the groups failed.`,
  };
}

/** `Sides: a, b and c | d and e.` */
export function listSides(sides: readonly Node[][]): string {
  return `Groups: ${sides.map((side) => listNames(side, NAMED)).join(' | ')}.`;
}

function bridgeOf(model: ClusterModel, parted: readonly Node[], timeMs: number): Node[] {
  return model.input.nodes.filter(
    (node) =>
      node.cluster === parted[0]?.cluster &&
      !parted.includes(node) &&
      !model.isExcused(node, timeMs) &&
      !isDead(model, node, timeMs) &&
      isKnownAndNotMissed(model, node, parted, timeMs),
  );
}

const AROUND_MS = 30_000;

function isKnownAndNotMissed(
  { input }: ClusterModel,
  node: Node,
  by: readonly Node[],
  timeMs: number,
): boolean {
  const told = observationsAbout(input, node).filter(({ observer }) => by.includes(observer));
  return (
    told.length > 0 &&
    !told.some(
      (seen) =>
        UNREACHABLE.includes(seen.signal) && seen.timeMs >= timeMs && seen.timeMs <= timeMs + AROUND_MS,
    )
  );
}
