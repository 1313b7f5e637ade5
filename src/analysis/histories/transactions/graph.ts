/**
 * A compact directed graph with the two searches that finding dependency cycles among transactions needs:
 * strongly connected components and shortest paths.
 */
import { groupIndexes } from '#common/group-indexes';

/** An edge is identified by its index in the list that the graph was built from. */
export interface GraphEdge {
  from: number;
  to: number;
}

/** A directed graph in compressed sparse row form. */
export class Graph {
  readonly size: number;
  /** The edge indexes of node n run from `edges[offsets[n]]` up to `edges[offsets[n + 1]]`. */
  readonly offsets: Int32Array;
  readonly edges: Int32Array;
  readonly targets: Int32Array;

  constructor(size: number, list: readonly GraphEdge[]) {
    this.size = size;
    const sources = Int32Array.from(list.map(({ from }) => from));
    const { starts, members } = groupIndexes(sources, size);
    this.offsets = starts;
    this.edges = members;
    this.targets = members.map((index) => list[index]?.to ?? 0);
  }

  /**
   * The strongly connected component of each node (Tarjan, 1972, iterative). A component has a higher number than
   * every component that it reaches.
   */
  components(): Int32Array {
    const { size, offsets, targets } = this;
    const component = new Int32Array(size).fill(-1);
    const order = new Int32Array(size);
    const lowest = new Int32Array(size);
    const next = offsets.slice(0, size);
    const open: number[] = [];
    const path: number[] = [];
    let visited = 0;
    let components = 0;
    for (let root = 0; root < size; root++) {
      if (order[root] !== 0) continue;
      path.push(root);
      while (path.length > 0) {
        const node = path[path.length - 1] ?? 0;
        if (order[node] === 0) {
          visited += 1;
          order[node] = visited;
          lowest[node] = visited;
          open.push(node);
        }
        const at = next[node] ?? 0;
        if (at < (offsets[node + 1] ?? 0)) {
          next[node] = at + 1;
          const target = targets[at] ?? 0;
          if (order[target] === 0) path.push(target);
          else if (component[target] === -1) lowest[node] = Math.min(lowest[node] ?? 0, order[target] ?? 0);
          continue;
        }
        path.pop();
        const parent = path[path.length - 1];
        if (parent !== undefined) lowest[parent] = Math.min(lowest[parent] ?? 0, lowest[node] ?? 0);
        if (lowest[node] !== order[node]) continue;
        let member = -1;
        while (member !== node) {
          member = open.pop() ?? node;
          component[member] = components;
        }
        components += 1;
      }
    }
    return component;
  }

  /**
   * The edge indexes of a shortest non-empty path, or undefined if there is none.
   * @param mayEnter whether the path may visit a node
   */
  path(
    from: number,
    isGoal: (node: number) => boolean,
    mayEnter: (node: number) => boolean,
  ): number[] | undefined {
    const { offsets, edges, targets } = this;
    const cameFrom = new Map<number, number>();
    const cameBy = new Map<number, number>();
    let frontier = [from];
    while (frontier.length > 0) {
      const reached: number[] = [];
      for (const node of frontier) {
        for (let at = offsets[node] ?? 0; at < (offsets[node + 1] ?? 0); at++) {
          const target = targets[at] ?? 0;
          if (cameFrom.has(target) || !mayEnter(target)) continue;
          cameFrom.set(target, node);
          cameBy.set(target, edges[at] ?? 0);
          if (isGoal(target)) {
            const path: number[] = [];
            let back = target;
            do {
              path.push(cameBy.get(back) ?? 0);
              back = cameFrom.get(back) ?? from;
            } while (back !== from);
            return path.reverse();
          }
          reached.push(target);
        }
      }
      frontier = reached;
    }
    return undefined;
  }
}
