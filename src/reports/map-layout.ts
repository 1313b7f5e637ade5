/**
 * Orders the edges of a service map, the graph of which service calls which, and gives each service a column and a row.
 */

export interface MapLink {
  readonly from: string;
  readonly to: string;
}

/** An edge as a depth-first walk meets it. `closesCycle` means that it leads back to one of its callers. */
interface LayoutStep<Edge> {
  edge: Edge;
  depth: number;
  closesCycle: boolean;
}

/**
 * Visits every edge once, starting at the services that nobody calls. It recurses, so pass at most a few hundred edges.
 */
export function walkEdges<Edge extends MapLink>(edges: readonly Edge[]): LayoutStep<Edge>[] {
  const outgoing = Map.groupBy(edges, ({ from }) => from);
  const called = new Set(edges.map(({ to }) => to));
  const steps: LayoutStep<Edge>[] = [];
  const [seen, open] = [new Set<string>(), new Set<string>()];
  const visit = (service: string, depth: number): void => {
    if (seen.has(service)) return;
    seen.add(service);
    open.add(service);
    for (const edge of outgoing.get(service) ?? []) {
      steps.push({ edge, depth, closesCycle: open.has(edge.to) });
      visit(edge.to, depth + 1);
    }
    open.delete(service);
  };
  for (const service of outgoing.keys()) if (!called.has(service)) visit(service, 0);
  for (const service of outgoing.keys()) visit(service, 0);
  return steps;
}

/** A layered layout: each service stands one column after its last caller, near the mean row of its callers. */
export function placeServices(edges: readonly MapLink[]): { name: string; column: number; row: number }[] {
  const steps = walkEdges(edges);
  const callers = Map.groupBy(
    steps.flatMap(({ edge, closesCycle }) => (closesCycle ? [] : edge)),
    ({ to }) => to,
  );
  const callersOf = (name: string): string[] => (callers.get(name) ?? []).map(({ from }) => from);
  const columns = new Map<string, number>();
  const columnOf = (name: string): number => {
    const column = columns.getOrInsertComputed(
      name,
      () => 1 + Math.max(-1, ...callersOf(name).map(columnOf)),
    );
    return column;
  };
  const names = [...new Set(steps.flatMap(({ edge }) => [edge.from, edge.to]))];
  const rows = new Map<string, number>();
  const pull = (name: string): number =>
    callersOf(name).reduce((sum, from, _, all) => sum + (rows.get(from) ?? 0) / all.length, 0);
  return [...Map.groupBy(names, columnOf)]
    .sort(([a], [b]) => a - b)
    .flatMap(([column, members]) =>
      members
        .sort((a, b) => pull(a) - pull(b))
        .map((name, i) => {
          const row = (i + 0.5) / members.length;
          rows.set(name, row);
          return { name, column, row };
        }),
    );
}
