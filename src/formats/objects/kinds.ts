/**
 * Recognizes the kinds of Kubernetes objects, such as `Pod`, from the words that commands and file names use for them.
 */

/** Each kind with its short names in kubectl and in support bundles. */
const SHORT_NAMES: Readonly<Record<string, readonly string[]>> = {
  Pod: ['po'],
  Node: ['no'],
  Namespace: ['ns'],
  Event: ['ev'],
  Service: ['svc'],
  Endpoints: ['ep'],
  EndpointSlice: [],
  Ingress: ['ing'],
  NetworkPolicy: ['netpol'],
  Deployment: ['deploy'],
  ReplicaSet: ['rs'],
  StatefulSet: ['sts'],
  DaemonSet: ['ds'],
  ControllerRevision: [],
  Job: [],
  CronJob: ['cj'],
  HorizontalPodAutoscaler: ['hpa'],
  ConfigMap: ['cm'],
  Secret: [],
  ServiceAccount: ['sa'],
  PersistentVolumeClaim: ['pvc', 'pvcs'],
  PersistentVolume: ['pv', 'pvs'],
  StorageClass: ['sc'],
  ResourceQuota: ['quota'],
};

const BY_WORD = new Map(
  Object.entries(SHORT_NAMES).flatMap(([kind, short]) => {
    const word = kind.toLowerCase();
    return [word, `${word}s`, `${word}es`, word.replace(/y$/, 'ies'), ...short].map(
      (spelling) => [spelling, kind] as const,
    );
  }),
);

/** The kind for `pods`, `svc`, `deployment.apps` or `storage-classes`. */
export function kindNamed(word: string): string | undefined {
  return BY_WORD.get((word.split('.', 1)[0] ?? '').toLowerCase().replaceAll('-', ''));
}

/** The kind that a path names: `pods/shop.json`, `shop/services.json`, `get-secrets.txt`. */
export function kindOfPath(path: string): string | undefined {
  const [name = '', folder = ''] = path.split('/').reverse();
  const words = name.split(/[-_.]/).filter(({ length }) => length > 2);
  return [name, folder, ...words.reverse()].map(kindNamed).find(Boolean);
}

const CLUSTER_WIDE = new Set(['Node', 'Namespace', 'PersistentVolume', 'StorageClass', 'Container', 'Unit']);

export function isNamespaced(kind: string): boolean {
  return !CLUSTER_WIDE.has(kind);
}

/** A kind with its group if it is a custom resource that has the name of a built-in one: `Service.serving.knative.dev`. */
export function qualifiedKind(kind: string, apiVersion = ''): string {
  const group = apiVersion.slice(0, Math.max(0, apiVersion.indexOf('/')));
  const isCustom = group.includes('.') && !group.endsWith('.k8s.io');
  return isCustom && Object.hasOwn(SHORT_NAMES, kind) ? `${kind}.${group}` : kind;
}
