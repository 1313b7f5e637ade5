/**
 * Finds and explains cycles in the graph of dependencies between transactions. A cycle means that no serial
 * order explains them.
 *
 * The edges are write-write (WW), write-read (WR) and read-write (RW, an anti-dependency: the reader missed
 * the write). A cycle's `kind` is its index in `CYCLES`: G0 (0) has only WW edges, G1c (1) also WR edges,
 * G-single (2) exactly one RW edge, G-nonadjacent (3) RW edges that never follow each other, and G2 (4) any
 * RW edges.
 */
import { counted } from '#common/plural';
import type { CheckBudget, HistoryAnomaly } from '../check.ts';
import type { ClientOperation } from '../operation.ts';
import { formatValue } from '../value.ts';
import { PROCESS, REALTIME, RW, type TransactionDependency, WR, WW } from './dependencies.ts';
import { Graph, type GraphEdge } from './graph.ts';
import type { Transaction } from './transaction.ts';

/** Cycle types after Adya ("Weak consistency", 1999), most severe first. */
export const CYCLES = ['G0', 'G1c', 'G-single-item', 'G-nonadjacent-item', 'G2-item'] as const;
/** Type suffixes for the order used besides data dependencies: none, process order or real-time order. */
export const ORDERS = ['', '-process', '-realtime'] as const;
/** For each cycle type, the types that are no longer searched for once it is found. */
const SUBSUMED: readonly (readonly number[])[] = [[0, 1], [1], [2, 3, 4], [3, 4], [4]];
/** Start nodes tried in the search for a short cycle. */
const MAX_STARTS = 40;

interface Cycle {
  /** One of {@link CYCLES} with a suffix from {@link ORDERS}. */
  type: string;
  dependencies: TransactionDependency[];
}

interface DependencyEdge extends GraphEdge {
  by: TransactionDependency;
}

/**
 * Finds a cycle of each type in each strongly connected component. The search is exhaustive unless the budget
 * expires, in which case `isComplete` is false.
 * @param orders how many of {@link ORDERS} to consider
 */
export async function findCycles(
  size: number,
  dependencies: readonly TransactionDependency[],
  orders: number,
  budget: CheckBudget,
): Promise<{ cycles: Cycle[]; isComplete: boolean }> {
  const component = new Graph(size, dependencies).components();
  const inside = dependencies.filter(({ from, to }) => component[from] === component[to]);
  const cycles: Cycle[] = [];
  for (const group of Map.groupBy(inside, ({ from }) => component[from]).values()) {
    for (const cycle of await findComponentCycles(group, orders, budget)) cycles.push(cycle);
    if (budget.isExpired) return { cycles, isComplete: false };
  }
  return { cycles, isComplete: true };
}

async function findComponentCycles(
  dependencies: readonly TransactionDependency[],
  orders: number,
  budget: CheckBudget,
): Promise<Cycle[]> {
  const numbers = new Map<number, number>();
  const localId = (node: number): number => {
    const known = numbers.getOrInsert(node, numbers.size);
    return known;
  };
  const links = dependencies.map(
    (by): DependencyEdge => ({ from: localId(by.from), to: localId(by.to), by }),
  );
  const size = numbers.size;
  const found: Cycle[] = [];
  const done = new Set<number>();
  for (let order = 0; order < orders; order++) {
    for (const [kind, name] of CYCLES.entries()) {
      if (done.has(kind)) continue;
      if (budget.shouldYield) await budget.pause();
      const path = await findCycleOfType(size, links, kind, order, budget);
      if (budget.isExpired) return found;
      if (path === undefined) continue;
      found.push({ type: `${name}${ORDERS[order]}`, dependencies: path });
      for (const subsumed of SUBSUMED[kind] ?? []) done.add(subsumed);
    }
  }
  return found;
}

async function findCycleOfType(
  size: number,
  links: readonly DependencyEdge[],
  kind: number,
  order: number,
  budget: CheckBudget,
): Promise<TransactionDependency[] | undefined> {
  const ordering = (order > 0 ? PROCESS : 0) | (order > 1 ? REALTIME : 0);
  const dependencies = links.filter(({ by }) => (by.kind & (ordering | WW | (kind > 0 ? WR : 0))) !== 0);
  if (kind < 2) return shortestCycle(size, dependencies);
  const antiDependencies = links.filter(({ by }) => by.kind === RW);
  if (kind === 2) return cycleThrough(size, dependencies, antiDependencies, budget);
  if (kind === 4) return cycleThrough(size, [...dependencies, ...antiDependencies], antiDependencies, budget);
  // Each transaction gets two nodes. The odd one is entered by anti-dependencies and has none leaving it, so no
  // two are adjacent.
  const doubled = dependencies.flatMap(({ from, to, by }): DependencyEdge[] => [
    { from: from * 2, to: to * 2, by },
    { from: from * 2 + 1, to: to * 2, by },
  ]);
  const nonAdjacent = antiDependencies.map(
    ({ from, to, by }): DependencyEdge => ({ from: from * 2, to: to * 2 + 1, by }),
  );
  return cycleThrough(size * 2, [...doubled, ...nonAdjacent], nonAdjacent, budget);
}

/** A short cycle in the smallest component that has one. */
function shortestCycle(size: number, links: readonly DependencyEdge[]): TransactionDependency[] | undefined {
  const graph = new Graph(size, links);
  const component = graph.components();
  const members = Map.groupBy(component.keys(), (node) => component[node]);
  const groups = [...members.values()].filter((list) => list.length > 1).sort((a, b) => a.length - b.length);
  let best: number[] | undefined;
  for (const start of groups[0]?.slice(0, MAX_STARTS) ?? []) {
    const path = graph.path(
      start,
      (node) => node === start,
      (node) => component[node] === component[start],
    );
    if (path !== undefined && path.length < (best?.length ?? Infinity)) best = path;
  }
  return best?.flatMap((index) => links[index]?.by ?? []);
}

/** A short cycle that starts with one of the links in `through`. */
async function cycleThrough(
  size: number,
  links: readonly DependencyEdge[],
  through: readonly DependencyEdge[],
  budget: CheckBudget,
): Promise<TransactionDependency[] | undefined> {
  const graph = new Graph(size, links);
  const component = graph.components();
  const group = (node: number): number => component[node] ?? 0;
  const back = new Map<number, Map<number, DependencyEdge>>();
  for (const link of through) {
    // A component reaches only components with lower numbers.
    if (group(link.to) < group(link.from)) continue;
    const sources = back.get(link.to) ?? new Map<number, DependencyEdge>();
    sources.set(link.from, link);
    back.set(link.to, sources);
  }
  let best: TransactionDependency[] | undefined;
  let tried = 0;
  for (const [start, sources] of back) {
    if (budget.shouldYield) await budget.pause();
    if (budget.isExpired || (best !== undefined && tried > MAX_STARTS)) break;
    tried += 1;
    let lowest = Infinity;
    for (const source of sources.keys()) lowest = Math.min(lowest, group(source));
    const path = graph.path(
      start,
      (node) => sources.has(node),
      (node) => group(node) >= lowest,
    );
    const last = path && links[path.at(-1) ?? 0];
    const first = last && sources.get(last.to);
    if (first === undefined || path === undefined || path.length + 1 >= (best?.length ?? Infinity)) continue;
    best = [first.by, ...path.flatMap((index) => links[index]?.by ?? [])];
  }
  return best;
}

/** A plain description of each cycle type. */
const DESCRIPTIONS: Readonly<Record<string, string>> = {
  G0: 'transactions overwrote each other in a cycle (dirty write)',
  G1c: "transactions saw each other's writes in a cycle",
  'G-single-item': "a transaction saw only part of other transactions' writes (read skew)",
  'G-nonadjacent-item': 'transactions saw updates in different orders (long fork)',
  'G2-item': "transactions did not see each other's writes (write skew)",
};
const MAX_EXPLAINED_EDGES = 6;

/** Describes a dependency cycle as an anomaly, with the reason for each edge. */
export function explainCycle(cycle: Cycle, transactions: readonly Transaction[]): HistoryAnomaly {
  const { type } = cycle;
  const dependencies = type.endsWith('-realtime') ? shortenCycle(cycle, transactions) : cycle.dependencies;
  const getOperation = (id: number): ClientOperation | undefined => transactions[id]?.operation;
  const steps = dependencies
    .slice(0, MAX_EXPLAINED_EDGES)
    .map((step) => describeDependency(step, getOperation));
  const more =
    dependencies.length > MAX_EXPLAINED_EDGES
      ? `; and ${counted(dependencies.length - MAX_EXPLAINED_EDGES, 'more step')}`
      : '';
  const description = DESCRIPTIONS[type.replace(/-(?:process|realtime)$/, '')] ?? type;
  const order = type.endsWith('-realtime')
    ? ', violating real-time order'
    : type.endsWith('-process')
      ? ', violating process order'
      : '';
  const operations = [...new Set(dependencies.map(({ from }) => from))].flatMap(
    (id) => getOperation(id) ?? [],
  );
  return {
    type,
    summary: `${description}${order}: ${steps.join('; ')}${more}`,
    operations: operations.sort((a, b) => a.calledAt - b.calledAt),
  };
}

/** Replaces runs of edges by one real-time edge where possible, keeping the edges that define the cycle's type. */
function shortenCycle(
  { type, dependencies }: Cycle,
  transactions: readonly Transaction[],
): TransactionDependency[] {
  const defining = type.startsWith('G0') ? WW : type.startsWith('G1c') ? WR : RW;
  const first = dependencies.findIndex(({ kind }) => kind === defining);
  const short: TransactionDependency[] = [];
  const steps = [...dependencies.slice(first), ...dependencies.slice(0, first)];
  for (let at = 0; at < steps.length;) {
    const step = steps[at];
    if (step === undefined) break;
    const next = steps.findIndex(({ kind }, i) => i > at && kind === defining);
    const end = (next < 0 ? steps.length : next) - 1;
    const ended = transactions[step.from]?.operation.endedAt ?? Infinity;
    const shortcut =
      step.kind === defining
        ? -1
        : steps.findLastIndex(
            ({ to }, i) => i > at && i <= end && (transactions[to]?.operation.calledAt ?? 0) > ended,
          );
    short.push(shortcut < 0 ? step : { from: step.from, to: steps[shortcut]?.to ?? step.to, kind: REALTIME });
    at = shortcut < 0 ? at + 1 : shortcut + 1;
  }
  return short;
}

function describeDependency(
  { from, to, kind, key = '', value = null }: TransactionDependency,
  getOperation: (id: number) => ClientOperation | undefined,
): string {
  const [before, after] = [from, to].map((id) => `line ${getOperation(id)?.line}`);
  const what = `${key} = ${formatValue(value)}`;
  if (kind === WW) return `${after} wrote ${what} after ${before} wrote that key`;
  if (kind === WR) return `${after} read ${what} written by ${before}`;
  if (kind === RW) return `${before} did not see ${what} written by ${after}`;
  if (kind === PROCESS) return `${before} came before ${after} in process ${getOperation(from)?.process}`;
  return kind === REALTIME ? `${before} completed before ${after} began` : '';
}
