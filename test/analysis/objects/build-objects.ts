import { diagnoseFiles } from '../diagnosis/diagnose-files.ts';

const NOW_MS = Date.parse('2026-11-20T12:00:00Z');

/** The time some seconds before the state was saved. */
export const ago = (seconds) => new Date(NOW_MS - seconds * 1000).toISOString().replace('.000', '');

export const object = (kind, name, { metadata = {}, ...fields } = {}) => ({
  kind,
  metadata: {
    name,
    namespace: /^(?:Node|StorageClass)$/.test(kind) ? undefined : 'shop',
    creationTimestamp: ago(7_200),
    ...metadata,
  },
  ...fields,
});

export const container = (fields = {}) => ({
  name: 'app',
  image: 'app:1',
  ports: [{ name: 'http', containerPort: 8080 }],
  ...fields,
});
export const RUNNING = { ready: true, state: { running: { startedAt: ago(7_190) } } };
export const waiting = (reason, message) => ({ ready: false, state: { waiting: { reason, message } } });
export const exit = (exitCode, seconds, reason = 'Error') => ({
  terminated: { exitCode, reason, finishedAt: ago(seconds) },
});
export const CRASHING = { ...waiting('CrashLoopBackOff'), restartCount: 5, lastState: exit(1, 30) };

/** A pod of the StatefulSet that its name starts with. */
export function pod(name, { state = RUNNING, app = {}, spec = {}, status = {}, metadata = {} } = {}) {
  const owner = name.replace(/-\d+$/, '');
  return object('Pod', name, {
    metadata: {
      labels: { app: owner },
      ownerReferences: [{ kind: 'StatefulSet', name: owner }],
      ...metadata,
    },
    spec: { nodeName: 'oak', containers: [container(app)], ...spec },
    status: { phase: 'Running', containerStatuses: [{ name: 'app', ...state }], ...status },
  });
}

export const pending = (name, message, fields = {}) =>
  pod(name, {
    ...fields,
    spec: { nodeName: undefined, ...fields.spec },
    status: {
      phase: 'Pending',
      containerStatuses: undefined,
      conditions: message && [{ type: 'PodScheduled', status: 'False', message }],
    },
  });

export const workload = (
  name,
  replicas,
  readyReplicas,
  { spec = {}, status = {}, kind = 'StatefulSet' } = {},
) =>
  object(kind, name, {
    spec: {
      replicas,
      template: { metadata: { labels: { app: name } }, spec: { containers: [container()], ...spec } },
    },
    status: { readyReplicas, ...status },
  });

export const service = (name, spec = {}) =>
  object('Service', name, {
    spec: {
      clusterIP: '10.96.0.7',
      selector: { app: name },
      ports: [{ port: 80, targetPort: 8080 }],
      ...spec,
    },
  });

export const node = (name, conditions = { Ready: 'True' }, spec = {}) =>
  object('Node', name, {
    spec,
    status: { conditions: Object.entries(conditions).map(([type, status]) => ({ type, status })) },
  });

export const event = (about, reason, message, seconds = 10, type = 'Warning') => ({
  kind: 'Event',
  involvedObject: {
    kind: about.split('/')[0],
    name: about.split('/')[1],
    namespace: about.startsWith('Node') ? undefined : 'shop',
  },
  type,
  reason,
  message,
  lastTimestamp: ago(seconds),
});

export const env = (values) => ({ env: Object.entries(values).map(([name, value]) => ({ name, value })) });

export const listOf = (items) =>
  JSON.stringify({ apiVersion: 'v1', kind: 'List', metadata: { capturedAt: ago(0) }, items }, null, 2);

/** The fields of an analysis, with the lists that an answer leaves out when they are empty. */
export async function analyzeFiles(files, args = {}) {
  return { findings: [], objects: [], suspects: [], episodes: [], ...(await diagnoseFiles(files, args)) };
}

export const analyzeState = (items, files = {}) => analyzeFiles({ 'state.json': listOf(items), ...files });

/** A line every two seconds over the last ten minutes. In the last two it is `error`, if one is given. */
export const logOf = (error) =>
  Array.from(
    { length: 299 },
    (_, i) => `${ago(600 - 2 * i)} ${error && i >= 240 ? `ERROR ${error}` : 'INFO request served'}\n`,
  ).join('');
