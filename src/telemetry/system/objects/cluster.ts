/**
 * Merges the objects of a snapshot into one state of a cluster: each object once, with its owner, pods and events.
 *
 * A snapshot is the saved output of commands such as `kubectl get`. A printing is one appearance of an object in that
 * output, and its form is the kind of output, such as a table, `describe` or the API's JSON. A manifest says what is
 * intended, and the other forms say what was observed. A listing is a list of the objects of one kind. A `Unit` is a
 * systemd unit.
 */

import { maxBy, memoize, soleItem, tally } from '#common/collections';
import {
  type ApiObject,
  FORMS,
  type LabelSelector,
  type Moment,
  type ObjectEvent,
  type ObjectListing,
  type Snapshot,
  timeOf,
} from '#formats/objects/api-object';
import { COMPOSE_SERVICE } from '#formats/objects/docker';
import { isNamespaced } from '#formats/objects/kinds';
import { workloadOf } from '../names.ts';
import { ClusterFolders } from './cluster-folders.ts';
import { objectsFromEvents } from './from-events.ts';
import { type Clock, clockOf } from './snapshot-time.ts';

/** An event on the clock of its cluster. */
export interface ClusterEvent extends ObjectEvent {
  readonly firstMs: number | undefined;
  readonly lastMs: number | undefined;
}

/** The kinds that keep a number of pods running. */
export const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet'];

const keyOf = (kind: string, namespace: string | undefined, name = ''): string =>
  `${kind}/${isNamespaced(kind) ? (namespace ?? '') : ''}/${name}`;

export class Cluster {
  readonly clock: Clock;
  /** The objects of the manifests. */
  readonly intended: readonly ApiObject[];
  readonly #objects: ReadonlyMap<string, ApiObject>;
  readonly #byKind: ReadonlyMap<string, readonly ApiObject[]>;
  readonly #intended: ReadonlyMap<string, ApiObject>;
  readonly #events: ReadonlyMap<string, readonly ClusterEvent[]>;
  readonly #listed: ReadonlySet<string>;
  readonly #unfiltered: ReadonlySet<string>;
  /** How many objects have each kind and name. */
  readonly #namesakes: ReadonlyMap<string, number>;
  readonly #podsOf: ReadonlyMap<ApiObject, readonly ApiObject[]>;
  readonly #podsByLabel = new Map<string, ApiObject[]>();

  /** @param logsEndMs when the logs beside the state end */
  constructor(snapshot: Snapshot, logsEndMs?: number) {
    const namespaceOf = namespaceFinder(snapshot);
    const printed = snapshot.objects.map((object) =>
      withPlace(withoutIgnored(object), namespaceOf, snapshot),
    );
    const folders = new ClusterFolders([...Map.groupBy(printed, identityOf).values()]);
    const placed = printed.map((object) => folders.qualify(object));
    this.intended = placed.filter(({ form }) => form === 'manifest');
    this.#intended = new Map(this.intended.map((object) => [identityOf(object), object]));
    const observed = Map.groupBy(
      placed.filter(({ form }) => form !== 'manifest'),
      identityOf,
    );
    const objects = new Map([...observed].flatMap(([key, same]) => mergeByUid(key, same)));
    this.clock = clockOf([...objects.values()], snapshot, logsEndMs);
    const events = snapshot.events
      .map((event) => ({
        ...event,
        name: folders.name(event.kind, event.name, event.place.file),
        namespace: folders.namespace(
          event.kind,
          event.namespace ?? namespaceOf(event.place.file),
          event.place.file,
        ),
        firstMs: this.#timeAt(event.first),
        lastMs: this.#timeAt(event.last),
      }))
      .sort((a, b) => (a.lastMs ?? 0) - (b.lastMs ?? 0));
    this.#events = Map.groupBy(events, ({ kind, namespace, name }) => keyOf(kind, namespace, name));
    const namespaces = new Set(printed.map(({ metadata }) => metadata.namespace));
    const scopeOf = (object: ObjectListing): string =>
      keyOf(
        object.kind,
        folders.namespace(
          object.kind,
          listedNamespace(object, namespaces) ?? namespaceOf(object.file),
          object.file,
        ),
      );
    this.#listed = new Set(snapshot.listings.map(scopeOf));
    this.#unfiltered = new Set(snapshot.listings.filter(({ isUnfiltered }) => isUnfiltered).map(scopeOf));
    const unknown = [...this.#events].filter(
      ([key, [first]]) => first && !objects.has(key) && !this.isListed(first.kind, first.namespace),
    );
    for (const object of objectsFromEvents(unknown.map(([, objectEvents]) => objectEvents)))
      objects.set(identityOf(object), object);
    this.#objects = objects;
    this.#byKind = Map.groupBy(objects.values(), ({ kind }) => kind);
    this.#podsOf = Map.groupBy(this.pods, this.ownerOf);
    const named = new Map(
      [...objects.values(), ...this.#podsOf.keys()].map((object) => [identityOf(object), object]),
    );
    this.#namesakes = tally([...named.values()].map(({ kind, metadata }) => `${kind}/${metadata.name}`));
    for (const pod of this.all('Pod'))
      for (const [key, value] of Object.entries(this.labelsOf(pod) ?? {}))
        this.#podsByLabel.getOrInsert(keyOf('Pod', pod.metadata.namespace, `${key}=${value}`), []).push(pod);
  }

  #timeAt(moment: Moment): number | undefined {
    return moment && ('timeMs' in moment ? moment.timeMs : this.clock.nowMs - moment.agoMs);
  }

  /** All objects that were observed. */
  get objects(): ApiObject[] {
    return [...this.#objects.values()];
  }

  /** Pods, and the containers of Docker. */
  get pods(): readonly ApiObject[] {
    return this.all('Pod', 'Container');
  }

  all(...kinds: string[]): readonly ApiObject[] {
    return this.#ofKinds(kinds.join());
  }

  readonly #ofKinds = memoize((kinds: string) =>
    kinds.split(',').flatMap((kind) => this.#byKind.get(kind) ?? []),
  );

  get(kind: string, namespace: string | undefined, name: string | undefined): ApiObject | undefined {
    return this.#objects.get(keyOf(kind, namespace, name));
  }

  getIntended(kind: string, namespace: string | undefined, name: string | undefined): ApiObject | undefined {
    return this.#intended.get(keyOf(kind, namespace, name));
  }

  isListed(kind: string, namespace: string | undefined): boolean {
    return this.#listed.has(keyOf(kind, namespace));
  }

  /** Whether a list may come from a label selector: its command is unknown, and all its objects share a label. */
  mayBeFiltered(kind: string, namespace: string | undefined): boolean {
    return !this.#unfiltered.has(keyOf(kind, namespace)) && this.#sharingLabel(kind).has(namespace);
  }

  readonly #sharingLabel = memoize((kind: string) => {
    const lists = [...Map.groupBy(this.all(kind), ({ metadata }) => metadata.namespace)];
    const sharing = lists.filter(([, all]) =>
      Object.entries(all[0]?.metadata.labels ?? {}).some(([key, value]) =>
        all.every(({ metadata }) => metadata.labels?.[key] === value),
      ),
    );
    return new Set(sharing.map(([namespace]) => namespace));
  });

  /** Whether an object is known not to exist: its kind was listed for its namespace, without it. */
  isMissing(kind: string, namespace: string | undefined, name: string): boolean {
    return this.isListed(kind, namespace) && !this.get(kind, namespace, name);
  }

  /** The events of an object, the oldest first. Those of an earlier object with the same name are left out. */
  eventsOf(object: ApiObject): readonly ClusterEvent[] {
    const { kind, metadata } = object;
    const fromMs = (this.createdMs(object) ?? -Infinity) - (object.kind === 'Pod' ? ROUNDING_MS : Infinity);
    const all = this.#events.get(keyOf(kind, metadata.namespace, metadata.name)) ?? [];
    return all.filter(({ last, lastMs = Infinity }) => lastMs >= fromMs || (last && 'agoMs' in last));
  }

  /**
   * When an object was created: the earlier of its two dates, since a restored or mirrored pod started before its
   * creation.
   */
  createdMs({ metadata, status, ageMs }: ApiObject): number | undefined {
    const dates = [metadata.creationTimestamp, status?.startTime].flatMap((date) => timeOf(date) ?? []);
    return dates.length > 0
      ? Math.min(...dates)
      : this.#timeAt(ageMs === undefined ? undefined : { agoMs: ageMs });
  }

  /** The name of an object in answers. Namesakes are told apart as in DNS: `db-0.eu`. */
  nameOf({ kind, metadata: { name, namespace } }: ApiObject): string {
    return namespace && (this.#namesakes.get(`${kind}/${name}`) ?? 0) > 1 ? `${name}.${namespace}` : name;
  }

  /**
   * The workload at the top of an object's owners, or the object itself. An owner that is not in the input has only a
   * name.
   */
  readonly ownerOf = memoize((object: ApiObject): ApiObject => {
    let top = object;
    // Kubernetes has at most two levels above a pod, and the limit ends a cycle.
    for (let level = 0; level < 3; level++) top = this.#parentOf(top) ?? top;
    return top;
  });

  #parentOf({
    kind,
    form,
    metadata: { name, namespace, ownerReferences, labels },
  }: ApiObject): ApiObject | undefined {
    const stub = (ownKind: string, stubName: string): ApiObject =>
      this.get(ownKind, namespace, stubName) ?? this.#stub(keyOf(ownKind, namespace, stubName));
    const service = labels?.[COMPOSE_SERVICE];
    if (kind === 'Container') return service ? stub('Compose service', service) : undefined;
    const [owner] = ownerReferences ?? [];
    // A static pod is owned by its node, and a workload may be owned by an operator's resource.
    if (WORKLOADS.includes(kind) || owner?.kind === 'Node') return undefined;
    if (owner) return stub(owner.kind, owner.name);
    if (form === 'api' || form === 'describe') return undefined;
    // Tables and events name no owner, but controllers derive the names of their objects from their own.
    const parent = name.slice(0, Math.max(0, name.lastIndexOf('-')));
    if (kind === 'ReplicaSet') return parent ? stub('Deployment', parent) : undefined;
    if (kind !== 'Pod') return SCHEDULED.test(name) ? stub('CronJob', parent) : undefined;
    if (SCHEDULED.test(parent)) return stub('Job', parent);
    const known = ['ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job']
      .map((object) => this.get(object, namespace, parent))
      .find(Boolean);
    return (
      known ??
      (workloadOf(name) === name
        ? undefined
        : stub(workloadOf(name) === parent ? 'Workload' : 'Deployment', workloadOf(name)))
    );
  }

  readonly #stub = memoize((key: string): ApiObject => {
    const [kind = '', namespace, name = ''] = key.split('/');
    return { kind, metadata: { name, namespace: namespace || undefined }, form: 'events', excerpts: [] };
  });

  podsOf(workload: ApiObject): readonly ApiObject[] {
    return this.#podsOf.get(workload) ?? [];
  }

  /** The labels of a pod, or of the pods of a workload. A table has none, but the workload may show them. */
  labelsOf(object: ApiObject): Readonly<Record<string, string>> | undefined {
    const { template, selector } = this.ownerOf(object).spec ?? {};
    return (
      (object.kind === 'Pod' ? object.metadata.labels : undefined) ??
      template?.metadata?.labels ??
      selector?.matchLabels
    );
  }

  /** The pods of a namespace that a selector matches. */
  select(namespace: string | undefined, selector: LabelSelector): ApiObject[] {
    const lists = Object.entries(selector.matchLabels ?? {}).map(
      ([key, value]) => this.#podsByLabel.get(keyOf('Pod', namespace, `${key}=${value}`)) ?? [],
    );
    const candidates =
      maxBy(lists, ({ length }) => -length) ??
      this.all('Pod').filter(({ metadata }) => metadata.namespace === namespace);
    return candidates.filter((pod) => matches(selector, this.labelsOf(pod)));
  }
}

/** The Job of a CronJob is named after the minute of its schedule. The hash of a ReplicaSet never begins with 2 or 3. */
const SCHEDULED = /-[23]\d{7}$/;
/** A pod's first events can precede its start by this much. */
const ROUNDING_MS = 60_000;

/** Whether labels satisfy a selector. An empty selector matches all. */
export function matches(
  { matchLabels = {}, matchExpressions = [] }: LabelSelector,
  labels: Readonly<Record<string, string>> = {},
): boolean {
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values = [] }) => {
      const has = operator.endsWith('In') ? values.some((value) => labels[key] === value) : key in labels;
      return has === (operator === 'In' || operator === 'Exists');
    })
  );
}

function identityOf({ kind, metadata, spec, excerpts }: ApiObject): string {
  const host = kind === 'Unit' ? `@${spec?.nodeName ?? excerpts[0]?.file}` : '';
  return keyOf(kind, metadata.namespace, metadata.name + host);
}

/** One object for each uid. The newest has the plain key, and takes the printings without a uid. */
function mergeByUid(key: string, same: ApiObject[]): [string, ApiObject][] {
  const identified = same.filter(({ metadata }) => metadata.uid);
  const newest = maxBy(identified, ({ metadata }) => timeOf(metadata.creationTimestamp) ?? 0)?.metadata.uid;
  const byUid = Map.groupBy(same, ({ metadata }) => metadata.uid || newest);
  return [...byUid].map(([uid, printings]) => [uid === newest ? key : `${key}/${uid}`, merge(printings)]);
}

/** One object from several printings. Each field comes from the most complete form that has it, and from its latest version. */
function merge(same: ApiObject[]): ApiObject {
  const versionOf = ({ metadata }: ApiObject): number => Number(metadata.resourceVersion) || 0;
  const ranked = same.toSorted(
    (a, b) => FORMS.indexOf(a.form) - FORMS.indexOf(b.form) || versionOf(a) - versionOf(b),
  );
  const given = <Fields extends object>(fields: Fields | undefined): Fields =>
    Object.fromEntries(Object.entries(fields ?? {}).filter(([, value]) => value !== undefined)) as Fields;
  const overlay = (all: ApiObject, object: ApiObject): ApiObject => ({
    ...all,
    ...given(object),
    metadata: { ...all.metadata, ...given(object.metadata) },
    spec: { ...all.spec, ...given(object.spec) },
    // A pod's status is of one moment, so two printings of it are not mixed.
    status:
      object.kind === 'Pod' ? (object.status ?? all.status) : { ...all.status, ...given(object.status) },
    excerpts: [...object.excerpts, ...all.excerpts].slice(0, FORMS.length),
  });
  return ranked.reduce(overlay);
}

/**
 * Returns a function that gives the namespace of a file whose output has no column for it: the one in which other
 * files have most of its objects, or else the only one there is.
 */
function namespaceFinder({ objects, events }: Snapshot): (file: string) => string | undefined {
  const rows = [
    ...objects.map(({ kind, metadata, excerpts }) => ({ kind, ...metadata, file: excerpts[0]?.file })),
    ...events.map(({ kind, name, namespace, place }) => ({ kind, name, namespace, file: place.file })),
  ].filter(({ kind }) => isNamespaced(kind));
  const stated = rows.filter(({ namespace }) => namespace !== undefined);
  const byName = Map.groupBy(stated, ({ name }) => name);
  const byFile = Map.groupBy(rows, ({ file }) => file);
  const only = soleItem(stated.map(({ namespace }) => namespace));
  return memoize((file: string) => {
    const votes = tally(
      (byFile.get(file) ?? []).flatMap(({ name }) => [
        ...new Set(byName.get(name)?.map(({ namespace }) => namespace)),
      ]),
    );
    const folder = file.split('/').at(-2);
    return votes.has(folder) ? folder : (maxBy(votes, ([, count]) => count)?.[0] ?? only);
  });
}

/** An empty list names no namespace, but its path may: `shop/services.json`, `services/shop.json`. */
function listedNamespace(
  { namespace, file }: ObjectListing,
  known: ReadonlySet<string | undefined>,
): string | undefined {
  return (
    namespace ??
    file
      .replace(/\.\w{1,8}$/, '')
      .split('/')
      .findLast((part) => known.has(part))
  );
}

/** An ExternalName Service is only an alias in DNS, so its selector and ports have no effect. */
function withoutIgnored(object: ApiObject): ApiObject {
  return object.spec?.type === 'ExternalName' ? { ...object, spec: { type: object.spec.type } } : object;
}

/** An object with its namespace, and a unit with its host. */
function withPlace(
  object: ApiObject,
  namespaceOf: (file: string) => string | undefined,
  { objects }: Snapshot,
): ApiObject {
  const { kind, metadata, spec, excerpts } = object;
  const file = excerpts[0]?.file ?? '';
  if (kind === 'Unit' && spec?.nodeName === undefined) {
    const named = objects.flatMap((candidate) =>
      candidate.kind === 'Node' && file.includes(candidate.metadata.name) ? candidate.metadata.name : [],
    );
    return { ...object, spec: { nodeName: maxBy(named, ({ length }) => length) } };
  }
  if (metadata.namespace !== undefined || !isNamespaced(kind)) return object;
  return { ...object, metadata: { ...metadata, namespace: namespaceOf(file) } };
}
