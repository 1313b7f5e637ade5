/** What is saved of a Kubernetes object: its specification and status, without credentials and bulk. */

import { pick } from '#common/collections';
import { elementsOf, isObject, type JsonObject, membersOf, objectsIn } from '#common/json';
import { maskSecrets } from '#common/safety/mask-secrets';
import { maskCommandLine, maskSetting } from '#common/safety/mask-settings';

export const REVISION_ANNOTATION = 'deployment.kubernetes.io/revision';
const METADATA = [
  'name',
  'namespace',
  'uid',
  'generation',
  'creationTimestamp',
  'deletionTimestamp',
  'labels',
  'ownerReferences',
  'finalizers',
];
/** Annotations may hold a copy of the whole object, with its credentials. The other keys hold long lists. */
const DROPPED = new Set(['annotations', 'managedFields', 'images', 'volumesAttached', 'volumesInUse']);
/** Names that must still match each other. An image such as `shop/token:4f2a` would be taken for a secret. */
const VERBATIM = new Set(['labels', 'matchLabels', 'selector', 'nodeSelector', 'image', 'imageID']);
/** The free-form settings of volume drivers. */
const DRIVER_SETTINGS = new Set(['options', 'volumeAttributes']);

/** Members that an object lacks are undefined, and so absent from its JSON. */
export function reduceObject(object: JsonObject, kind: string): JsonObject {
  const all = membersOf(object.metadata);
  const revision = membersOf(all.annotations)[REVISION_ANNOTATION];
  const metadata = {
    ...pick(all, METADATA),
    ...(revision !== undefined && { annotations: { [REVISION_ANNOTATION]: revision } }),
  };
  const head = { apiVersion: object.apiVersion, kind, metadata };
  if (kind === 'ConfigMap') {
    const managedFields = objectsIn(all.managedFields).map(({ time }) => ({ time }));
    return { ...head, metadata: { ...metadata, managedFields } };
  }
  if (kind === 'ControllerRevision') {
    const { template } = membersOf(membersOf(object.data).spec);
    return { ...head, revision: object.revision, data: maskMembers({ spec: { template } }) };
  }
  return { ...head, ...maskMembers(pick(object, ['spec', 'status', 'subsets', 'endpoints', 'ports'])) };
}

function maskMembers(object: JsonObject): JsonObject {
  const masked: JsonObject = {};
  for (const [key, value] of Object.entries(object))
    if (!DROPPED.has(key)) masked[key] = maskMember(key, value);
  // A variable or a probe's header.
  if (typeof object.name === 'string' && typeof object.value === 'string')
    masked.value = maskSetting(object.name, object.value);
  if (Array.isArray(object.command) || Array.isArray(object.args)) {
    // A flag may end the command, and its value begin the arguments.
    const command = elementsOf(object.command);
    const line = maskCommandLine([...command, ...elementsOf(object.args)]);
    masked.command &&= line.slice(0, command.length);
    masked.args &&= line.slice(command.length);
  }
  return masked;
}

function maskMember(key: string, value: unknown): unknown {
  if (VERBATIM.has(key)) return value;
  if (typeof value === 'string') return maskSecrets(value);
  if (Array.isArray(value)) return value.map((item) => maskMember('', item));
  if (!isObject(value)) return value;
  if (!DRIVER_SETTINGS.has(key)) return maskMembers(value);
  return Object.fromEntries(
    Object.entries(value).map(([name, setting]) => [name, maskSetting(name, String(setting))]),
  );
}
