/**
 * Keeps apart the objects of several clusters that were saved side by side, each in its own folder. A printing is one
 * appearance of an object in a file, and its form is the kind of output, such as a table or the API's JSON. A `Unit` is
 * a systemd unit.
 */

import { memoize } from '#common/collections';
import type { ApiObject } from '#formats/objects/api-object';
import { isNamespaced } from '#formats/objects/kinds';

const fileOf = ({ excerpts }: ApiObject): string => excerpts[0]?.file ?? '';

/** Appends the folder of a file's cluster to names: `shop.eu`, `node-1.eu`. With one cluster, nothing changes. */
export class ClusterFolders {
  readonly #folders: ReadonlySet<string>;
  /** The names of objects without a namespace that several clusters use. Other names stay as the logs have them. */
  readonly #shared: ReadonlySet<string | undefined>;

  /** @param namesakes the printings of each kind, namespace and name */
  constructor(namesakes: readonly (readonly ApiObject[])[]) {
    this.#folders = findFolders(namesakes);
    const byName = Map.groupBy(namesakes.flat(), ({ kind, metadata, spec }) =>
      isNamespaced(kind) || kind === 'Unit' ? spec?.nodeName : metadata.name,
    );
    const isShared = (all: ApiObject[]): boolean => new Set(all.map(fileOf).map(this.#clusterOf)).size > 1;
    this.#shared = new Set([...byName].flatMap(([name, all]) => (isShared(all) ? name : [])));
  }

  readonly #clusterOf = memoize((file: string) =>
    foldersOf(file)
      .findLast((folder) => this.#folders.has(folder))
      ?.replaceAll('/', '.'),
  );

  namespace(kind: string, namespace: string | undefined, file: string): string | undefined {
    const cluster = isNamespaced(kind) && this.#clusterOf(file);
    return cluster ? [namespace, cluster].filter(Boolean).join('.') : namespace;
  }

  /** A storage class has no state, and claims refer to it by name. */
  name(kind: string, name: string, file: string): string {
    const isAmbiguous = !isNamespaced(kind) && kind !== 'StorageClass' && this.#shared.has(name);
    return isAmbiguous ? [name, this.#clusterOf(file)].filter(Boolean).join('.') : name;
  }

  qualify(object: ApiObject): ApiObject {
    if (this.#folders.size === 0) return object;
    const { kind, metadata, spec } = object;
    const file = fileOf(object);
    const name = this.name(kind, metadata.name, file);
    return {
      ...object,
      metadata: { ...metadata, name, namespace: this.namespace(kind, metadata.namespace, file) },
      spec: spec?.nodeName ? { ...spec, nodeName: this.name('Node', spec.nodeName, file) } : spec,
    };
  }
}

/** A namespace that an object refers to, with the folder of the object's cluster. Real namespaces have no dots. */
export function inClusterOf({ metadata }: ApiObject, namespace: string): string {
  return [namespace, ...(metadata.namespace?.split('.').slice(1) ?? [])].join('.');
}

/** `a` and `a/b` for `a/b/c.txt`. */
function foldersOf(file: string): string[] {
  const parts = file.split('/');
  return parts.slice(1).map((_, i) => parts.slice(0, i + 1).join('/'));
}

/**
 * The folders that hold separate clusters: where the paths of two different objects with the same name diverge. Folders
 * that have an object with the same uid are one cluster.
 */
function findFolders(namesakes: readonly (readonly ApiObject[])[]): Set<string> {
  const [apart, joined] = [new Set<string>(), new Set<string>()];
  for (const printings of namesakes) {
    // Each printing is compared only with the last one of each form, which takes linear time.
    const last = new Map<string, ApiObject>();
    for (const printing of printings.filter(({ kind, form }) => kind !== 'Unit' && form !== 'manifest')) {
      for (const other of last.values()) {
        const [ours, theirs] = [foldersOf(fileOf(printing)), foldersOf(fileOf(other))];
        const level = ours.findIndex((folder, i) => folder !== theirs[i]);
        const parted = [ours[level], theirs[level]].filter((folder) => folder !== undefined);
        if (parted.length < 2) continue;
        // A bundle prints an object in several forms, but not twice in the same form and place.
        const isParallel = printing.form === other.form && ours.length === theirs.length;
        const isSame = printing.metadata.uid !== undefined && printing.metadata.uid === other.metadata.uid;
        if (isSame || isParallel || contradict(printing, other))
          for (const folder of parted) (isSame ? joined : apart).add(folder);
      }
      last.set(printing.form, printing);
    }
  }
  return apart.difference(joined);
}

/** Whether two printings differ in what an object keeps for life. */
function contradict(a: ApiObject, b: ApiObject): boolean {
  const factsOf = ({ metadata, spec }: ApiObject): unknown[] => [metadata.uid, spec?.nodeName];
  return factsOf(a).some((fact, i) => fact !== undefined && fact !== (factsOf(b)[i] ?? fact));
}
