import { groupBy } from '../../statistics/collections.ts';
import type { Budget } from '../budget.ts';
import { type Dependency, PROCESS, REALTIME, RW, WR, WW } from './dependencies.ts';
import { type Edge, Graph } from './graph.ts';

/** Cycle types after Adya ("Weak consistency", 1999), most severe first. */
export const CYCLES = ['G0', 'G1c', 'G-single-item', 'G-nonadjacent-item', 'G2-item'] as const;
/** Type suffixes for the order used besides data dependencies: none, process order or real-time order. */
export const ORDERS = ['', '-process', '-realtime'] as const;
/** For each cycle type, the types that are no longer searched for once it is found. */
const MILDER: readonly (readonly number[])[] = [[0, 1], [1], [2, 3, 4], [3, 4], [4]];
/** Start nodes tried in the search for a short cycle. */
const STARTS = 40;

export interface Cycle {
  /** One of {@link CYCLES} with a suffix from {@link ORDERS}. */
  type: string;
  dependencies: Dependency[];
}

interface Link extends Edge {
  by: Dependency;
}

/**
 * Finds a cycle of each type in each strongly connected component. The search is exhaustive unless the budget
 * expires, in which case `isComplete` is false.
 * @param orders how many of {@link ORDERS} to consider
 */
export async function findCycles(
  size: number,
  dependencies: readonly Dependency[],
  orders: number,
  budget: Budget,
): Promise<{ cycles: Cycle[]; isComplete: boolean }> {
  const component = new Graph(size, dependencies).components();
  const inside = dependencies.filter(({ from, to }) => component[from] === component[to]);
  const cycles: Cycle[] = [];
  for (const group of groupBy(inside, ({ from }) => component[from]).values()) {
    for (const cycle of await cyclesOfGroup(group, orders, budget)) cycles.push(cycle);
    if (budget.isSpent) return { cycles, isComplete: false };
  }
  return { cycles, isComplete: true };
}

async function cyclesOfGroup(
  dependencies: readonly Dependency[],
  orders: number,
  budget: Budget,
): Promise<Cycle[]> {
  const numbers = new Map<number, number>();
  const numberOf = (node: number): number => {
    const known = numbers.get(node) ?? numbers.size;
    numbers.set(node, known);
    return known;
  };
  const links = dependencies.map((by): Link => ({ from: numberOf(by.from), to: numberOf(by.to), by }));
  const size = numbers.size;
  const found: Cycle[] = [];
  const done = new Set<number>();
  for (let order = 0; order < orders; order++) {
    for (const [kind, name] of CYCLES.entries()) {
      if (done.has(kind)) continue;
      if (budget.isDue) await budget.pause();
      const way = await cycleOfKind(size, links, kind, order, budget);
      if (budget.isSpent) return found;
      if (way === undefined) continue;
      found.push({ type: `${name}${ORDERS[order]}`, dependencies: way });
      for (const milder of MILDER[kind] ?? []) done.add(milder);
    }
  }
  return found;
}

async function cycleOfKind(
  size: number,
  links: readonly Link[],
  kind: number,
  order: number,
  budget: Budget,
): Promise<Dependency[] | undefined> {
  const ordering = (order > 0 ? PROCESS : 0) | (order > 1 ? REALTIME : 0);
  const solid = links.filter(({ by }) => (by.kind & (ordering | WW | (kind > 0 ? WR : 0))) !== 0);
  if (kind < 2) return shortestCycle(size, solid);
  const missed = links.filter(({ by }) => by.kind === RW);
  if (kind === 2) return cycleThrough(size, solid, missed, budget);
  if (kind === 4) return cycleThrough(size, [...solid, ...missed], missed, budget);
  // Each transaction gets two nodes. The odd one is entered by anti-dependencies and has none leaving it, so no
  // two are adjacent.
  const twice = solid.flatMap(({ from, to, by }): Link[] => [
    { from: from * 2, to: to * 2, by },
    { from: from * 2 + 1, to: to * 2, by },
  ]);
  const apart = missed.map(({ from, to, by }): Link => ({ from: from * 2, to: to * 2 + 1, by }));
  return cycleThrough(size * 2, [...twice, ...apart], apart, budget);
}

/** A short cycle in the smallest component that has one. */
function shortestCycle(size: number, links: readonly Link[]): Dependency[] | undefined {
  const graph = new Graph(size, links);
  const component = graph.components();
  const members = groupBy(component.keys(), (node) => component[node]);
  const groups = [...members.values()].filter((list) => list.length > 1).sort((a, b) => a.length - b.length);
  let best: number[] | undefined;
  for (const start of groups[0]?.slice(0, STARTS) ?? []) {
    const way = graph.path(
      start,
      (node) => node === start,
      (node) => component[node] === component[start],
    );
    if (way !== undefined && way.length < (best?.length ?? Infinity)) best = way;
  }
  return best?.flatMap((index) => links[index]?.by ?? []);
}

/** A short cycle that starts with one of the links in `through`. */
async function cycleThrough(
  size: number,
  links: readonly Link[],
  through: readonly Link[],
  budget: Budget,
): Promise<Dependency[] | undefined> {
  const graph = new Graph(size, links);
  const component = graph.components();
  const group = (node: number): number => component[node] ?? 0;
  const back = new Map<number, Map<number, Link>>();
  for (const link of through) {
    // A component reaches only components with lower numbers.
    if (group(link.to) < group(link.from)) continue;
    const sources = back.get(link.to) ?? new Map<number, Link>();
    sources.set(link.from, link);
    back.set(link.to, sources);
  }
  let best: Dependency[] | undefined;
  let tried = 0;
  for (const [start, sources] of back) {
    if (budget.isDue) await budget.pause();
    if (budget.isSpent || (best !== undefined && tried > STARTS)) break;
    tried += 1;
    let lowest = Infinity;
    for (const source of sources.keys()) lowest = Math.min(lowest, group(source));
    const way = graph.path(
      start,
      (node) => sources.has(node),
      (node) => group(node) >= lowest,
    );
    const last = way && links[way.at(-1) ?? 0];
    const first = last && sources.get(last.to);
    if (first === undefined || way === undefined || way.length + 1 >= (best?.length ?? Infinity)) continue;
    best = [first.by, ...way.flatMap((index) => links[index]?.by ?? [])];
  }
  return best;
}
