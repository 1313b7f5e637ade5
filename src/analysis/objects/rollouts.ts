/**
 * Describes recent changes to a cluster, which are likely causes of an incident: what each workload's last rollout
 * changed in its pod template, and which ConfigMaps in use were edited.
 */

import { distinct, maxBy } from '#common/collections';
import { isObject, membersOf } from '#common/json';
import { maskCommandLine, maskSetting } from '#common/safety/mask-settings';
import { listAndCount, truncateText } from '#common/shorten';
import { type ApiObject, type ObjectPlace, timeOf } from '#formats/objects/api-object';
import { quote } from '#formats/objects/quote';
import type { Cluster } from '#telemetry/system/objects/cluster';
import { referencesOf } from './checks/references.ts';

export interface Rollout {
  readonly object: ApiObject;
  /** The workloads that the change affects. */
  readonly services: readonly string[];
  readonly timeMs: number | undefined;
  readonly text: string;
  readonly place: ObjectPlace;
}

const CHANGES_SHOWN = 4;
const VALUE_CHARS = 70;

function revisionOf({ revision, metadata }: ApiObject): number {
  return revision ?? Number(metadata.annotations?.['deployment.kubernetes.io/revision']);
}

/** The last rollout of each workload of which two revisions were read, and the last edit of each ConfigMap in use. */
export function rolloutsOf(cluster: Cluster): Rollout[] {
  const revisions = cluster
    .all('ReplicaSet', 'ControllerRevision')
    .filter((candidate) => candidate.spec?.template && revisionOf(candidate) > 0);
  const released = [...Map.groupBy(revisions, cluster.ownerOf)].flatMap(
    ([object, objectRevisions]): Rollout | [] => {
      const [after, before] = objectRevisions.toSorted((a, b) => revisionOf(b) - revisionOf(a));
      if (!after || !before || after.form !== before.form) return [];
      const changes = differences(fieldsOf(before), fieldsOf(after));
      const [first] = changes;
      // A rollback reuses an old revision, whose creation is not the time of the rollout.
      const [createdMs = 0, earlierMs = 0] = [after, before].map((candidate) => cluster.createdMs(candidate));
      return {
        object,
        services: [cluster.nameOf(object)],
        timeMs: createdMs > earlierMs ? createdMs : undefined,
        text: `revision ${revisionOf(after)}: ${first ? listAndCount(changes, CHANGES_SHOWN, ({ text }) => text) : 'no difference in the fields that were printed'}`,
        place: quote(after, first?.value),
      };
    },
  );
  return [...released, ...editedConfigMaps(cluster)];
}

function editedConfigMaps(cluster: Cluster): Rollout[] {
  const edited = cluster.all('ConfigMap').flatMap((object) => {
    const timeMs = maxBy(
      object.metadata.managedFields?.flatMap(({ time }) => timeOf(time) ?? []) ?? [],
      (ms) => ms,
    );
    return timeMs !== undefined && timeMs > (cluster.createdMs(object) ?? Infinity) ? { object, timeMs } : [];
  });
  const uses = Map.groupBy(
    edited.length === 0 ? [] : cluster.all('Pod').flatMap(referencesOf),
    ({ kind, user, name }) => cluster.get(kind, user.metadata.namespace, name),
  );
  return edited.flatMap(({ object, timeMs }): Rollout | [] => {
    const services = distinct(
      uses.get(object)?.map(({ user }) => cluster.nameOf(cluster.ownerOf(user))) ?? [],
    );
    return services.length === 0
      ? []
      : {
          object,
          services,
          timeMs,
          text: `edited; used by ${listAndCount(services, 3)}`,
          place: quote(object),
        };
  });
}

/** Labels that controllers derive from the template itself. */
const DERIVED = /-hash$|\$patch$/;
const MAX_DEPTH = 12;

/** The values of a template by path. Items with a name are keyed by it, and a list of words is one value. */
function fieldsOf({ spec }: ApiObject): Map<string, string> {
  const fields = new Map<string, string>();
  const add = (value: unknown, path: readonly string[]): void => {
    if (value === undefined || value === null || path.length > MAX_DEPTH || DERIVED.test(path.at(-1) ?? ''))
      return;
    if (Array.isArray(value) && value.some(isObject))
      for (const [i, item] of value.entries()) {
        const { name = i, ...rest } = membersOf(item);
        add(rest, [...path, String(name)]);
      }
    else if (isObject(value))
      for (const [key, member] of Object.entries(value)) add(member, key === 'value' ? path : [...path, key]);
    else
      fields.set(
        path.join('.').replace(/^containers\./, ''),
        Array.isArray(value) ? maskCommandLine(value).join(' ') : String(value),
      );
  };
  add({ ...spec?.template?.spec, ...spec?.template?.metadata }, []);
  return fields;
}

function differences(
  before: ReadonlyMap<string, string>,
  after: ReadonlyMap<string, string>,
): { text: string; value: string | undefined }[] {
  return distinct([...after.keys()], [...before.keys()]).flatMap((path) => {
    const [old, value] = [before.get(path), after.get(path)];
    if (old === value) return [];
    // An image's registry is long and rarely what changed.
    const shared = old && value && path.endsWith('.image') && old.slice(0, old.lastIndexOf('/') + 1);
    const show = (text: string | undefined): string => {
      if (text === undefined) return 'none';
      const remainder = shared && value.startsWith(shared) ? text.slice(shared.length) : text;
      // Only environment variables are masked by name. Other fields, such as `secretName`, hold no secret value.
      const name = /\.env\.([^.]{1,200})$/.exec(path)?.[1] ?? '';
      return truncateText(maskSetting(name, remainder), VALUE_CHARS);
    };
    return { text: `${path} ${show(old)} -> ${show(value)}`, value: value && show(value) };
  });
}
