import { groupBy } from '../../common/collections.ts';
import type { Node } from './node.ts';

/** This many servers on one port are almost always one cluster. */
const MIN_CLUSTER_SIZE = 3;

/** The nodes that have no address yet, by cluster. */
export class Unaddressed {
  readonly #members = new Map<string, Set<Node>>();
  /** The clusters by their number of such members. */
  readonly #bySize = new Map<number, Set<string>>();
  /** The number of members of each cluster that report no port either. It has no zeros. */
  readonly #portless = new Map<string, number>();

  constructor(nodes: Iterable<Node>) {
    const lacking = [...nodes].filter(({ hosts }) => hosts.size === 0);
    for (const [cluster, members] of groupBy(lacking, (node) => node.cluster)) {
      this.#members.set(cluster, new Set(members));
      this.#ofSize(members.length).add(cluster);
      this.#setPortless(cluster, members.filter(({ ports }) => ports.size === 0).length);
    }
  }

  /** Call this when a node gets an address. */
  remove(node: Node): void {
    const { cluster, ports } = node;
    const members = this.#members.get(cluster);
    if (!members?.delete(node)) return;
    this.#ofSize(members.size + 1).delete(cluster);
    this.#ofSize(members.size).add(cluster);
    if (ports.size === 0) this.#setPortless(cluster, (this.#portless.get(cluster) ?? 0) - 1);
  }

  /** The nodes of the only cluster that has exactly `size` of them. Empty if there is no such cluster. */
  onlyClusterOfSize(size: number): Node[] {
    const [only, other] = size < MIN_CLUSTER_SIZE ? [] : this.#ofSize(size);
    return only === undefined || other !== undefined ? [] : [...(this.#members.get(only) ?? [])];
  }

  /**
   * Whether more nodes may listen on a port than the `servers` that report it. Services that each have their own machine
   * often use the same port. That is likely if several other clusters report neither address nor port, unless `servers`
   * is one cluster.
   */
  mayShareThePortOf(servers: readonly Node[]): boolean {
    const clusters = [...new Set(servers.map(({ cluster }) => cluster))];
    if (clusters.length === 1 && servers.length >= MIN_CLUSTER_SIZE) return false;
    return this.#portless.size - clusters.filter((cluster) => this.#portless.has(cluster)).length > 1;
  }

  #ofSize(size: number): Set<string> {
    const clusters = this.#bySize.get(size) ?? new Set<string>();
    this.#bySize.set(size, clusters);
    return clusters;
  }

  #setPortless(cluster: string, count: number): void {
    if (count > 0) this.#portless.set(cluster, count);
    else this.#portless.delete(cluster);
  }
}
