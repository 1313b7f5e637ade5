// A real API server with etcd, and a stand-in for the kubelet that serves logs. No container runs.
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { Agent, request } from 'undici';
import { fromConda } from './install.ts';
import { freePort, serverFolder, startServer } from './process.ts';

/** Each has a context of its name. Only `admin` has rights of its own. */
const USERS = ['admin', 'reader', 'no-events', 'no-logs', 'limited', 'nobody'];

/** Lines with a stamp each, or a function that answers in the kubelet's place. `text` is what it would send. */
type Log = string[] | { lines: string[]; answer(text: string, response: ServerResponse): void };

export interface ContainerSpec {
  name?: string;
  role?: 'init' | 'ephemeral';
  /** Fields of the container's specification and of its status. */
  spec?: object;
  status?: object;
  /** The log of the container in `state`, and of that in `lastState`. */
  log?: Log;
  previous?: Log;
}

export interface PodSpec {
  name: string;
  startTime: string;
  metadata?: object;
  node?: string;
  status?: object;
  containers: ContainerSpec[];
}

export async function startKubernetes() {
  const [etcdRoot, serverRoot, clientRoot] = ['etcd', 'kubernetes-server', 'kubernetes-client'].map((name) =>
    fromConda(name),
  );
  const folder = serverFolder('kubernetes');
  const [clientPort, peerPort, port] = [await freePort(), await freePort(), await freePort()];
  const [etcdUrl, peerUrl] = [clientPort, peerPort].map((own) => `http://127.0.0.1:${own}`);
  const etcd = await startServer({
    program: join(etcdRoot, 'bin/etcd'),
    args: [
      `--listen-client-urls=${etcdUrl}`,
      `--advertise-client-urls=${etcdUrl}`,
      `--listen-peer-urls=${peerUrl}`,
      `--initial-advertise-peer-urls=${peerUrl}`,
      `--initial-cluster=default=${peerUrl}`,
    ],
    folder,
    ready: `${etcdUrl}/health`,
  });

  const tokens = Object.fromEntries(USERS.map((user) => [user, randomUUID()]));
  const rows = USERS.map(
    (user) => `${tokens[user]},${user},${user},${user === 'admin' ? 'system:masters' : 'users'}`,
  );
  writeFileSync(join(folder, 'tokens.csv'), rows.join('\n'));
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  writeFileSync(join(folder, 'accounts.key'), privateKey.export({ type: 'sec1', format: 'pem' }));
  writeFileSync(
    join(folder, 'audit.json'),
    JSON.stringify({
      apiVersion: 'audit.k8s.io/v1',
      kind: 'Policy',
      rules: [{ level: 'Metadata', users: USERS, omitStages: ['ResponseStarted', 'ResponseComplete'] }],
    }),
  );
  const url = `https://127.0.0.1:${port}`;
  const certFile = join(folder, 'apiserver.crt');
  let dispatcher: Agent | undefined;

  /** A request of the administrator. */
  async function api(method: string, path: string, body?: object) {
    dispatcher ??= new Agent({ connect: { ca: readFileSync(certFile) } });
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
    const headers = { authorization: `Bearer ${tokens.admin}`, 'content-type': type };
    const response = await request(url + path, { method, headers, body: JSON.stringify(body), dispatcher });
    const text = await response.body.text();
    if (response.statusCode >= 300) throw new Error(`${method} ${path}: ${text}`);
    return text.startsWith('{') ? JSON.parse(text) : text;
  }

  const startApiServer = () =>
    startServer({
      program: join(serverRoot, 'bin/kube-apiserver'),
      args: [
        `--etcd-servers=${etcdUrl}`,
        '--bind-address=127.0.0.1',
        '--advertise-address=127.0.0.1',
        `--secure-port=${port}`,
        `--cert-dir=${folder}`,
        '--endpoint-reconciler-type=none',
        '--service-cluster-ip-range=10.0.0.0/24',
        '--kubelet-preferred-address-types=InternalIP',
        '--authorization-mode=RBAC',
        '--token-auth-file=tokens.csv',
        '--service-account-key-file=accounts.key',
        '--service-account-signing-key-file=accounts.key',
        `--service-account-issuer=${url}`,
        '--disable-admission-plugins=ServiceAccount',
        '--audit-policy-file=audit.json',
        '--audit-log-path=audit.log',
        '--profiling=false',
      ],
      folder,
      ready: async () => {
        // The server may still be writing its certificate.
        dispatcher = undefined;
        return (await api('GET', '/readyz')) === 'ok';
      },
    });
  let apiServer = await startApiServer();

  const kubeconfig = join(folder, 'kubeconfig');
  writeFileSync(
    kubeconfig,
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Config',
      'current-context': 'admin',
      clusters: [{ name: 'test', cluster: { server: url, 'certificate-authority': certFile } }],
      // A user without credentials makes kubectl ask for them.
      users: [
        ...USERS.map((name) => ({ name, user: { token: tokens[name] } })),
        { name: 'prompt', user: {} },
      ],
      contexts: [...USERS, 'prompt'].map((name) => ({ name, context: { cluster: 'test', user: name } })),
    }),
  );

  const containers = new Map<string, ContainerSpec>();
  const credentials = { cert: readFileSync(certFile), key: readFileSync(join(folder, 'apiserver.key')) };
  const kubelet = createServer(credentials, (incoming, response) => {
    const { pathname, searchParams } = new URL(incoming.url ?? '', 'https://127.0.0.1');
    serveLog(containers.get(pathname.replace('/containerLogs/', '')), searchParams, response);
  }).listen(0, '127.0.0.1');
  await once(kubelet, 'listening');
  // Nothing listens on the port of the node "down".
  const nodes = { worker: (kubelet.address() as AddressInfo).port, down: await freePort() };
  for (const [name, Port] of Object.entries(nodes))
    await api('POST', '/api/v1/nodes', {
      metadata: { name },
      status: {
        addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
        daemonEndpoints: { kubeletEndpoint: { Port } },
      },
    });

  const namespaces = new Set(['default']);
  async function inNamespace(name: string) {
    if (!namespaces.has(name)) await api('POST', '/api/v1/namespaces', { metadata: { name } });
    namespaces.add(name);
    return `/api/v1/namespaces/${name}`;
  }

  /** Sets the status and the logs of a pod. */
  async function updatePod(namespace: string, pod: PodSpec) {
    const statuses = (role?: string) =>
      pod.containers
        .filter((one) => one.role === role)
        .map(({ name = 'app', status }) => ({
          name,
          image: 'app',
          restartCount: 0,
          ...(status ?? { ready: true, state: { running: { startedAt: pod.startTime } } }),
        }));
    for (const one of pod.containers) containers.set(`${namespace}/${pod.name}/${one.name ?? 'app'}`, one);
    const path = `/api/v1/namespaces/${namespace}/pods/${pod.name}`;
    return api('PUT', `${path}/status`, {
      ...(await api('GET', path)),
      status: {
        phase: 'Running',
        startTime: pod.startTime,
        initContainerStatuses: statuses('init'),
        containerStatuses: statuses(),
        ephemeralContainerStatuses: statuses('ephemeral'),
        ...pod.status,
      },
    });
  }

  return {
    api,
    inNamespace,
    updatePod,
    kubectl: join(clientRoot, 'bin/kubectl'),
    /** With these, `kubectl` is the one from conda-forge and knows only this cluster. */
    env: { KUBECONFIG: kubeconfig, HOME: folder, PATH: `${join(clientRoot, 'bin')}:${process.env.PATH}` },
    /** Returns the pod's uid. */
    async addPod(namespace: string, pod: PodSpec): Promise<string> {
      const specs = (role?: string) =>
        pod.containers
          .filter((one) => one.role === role)
          .map(({ name = 'app', spec }) => ({ name, image: 'app', ...spec }));
      const pods = `${await inNamespace(namespace)}/pods`;
      await api('POST', pods, {
        metadata: { name: pod.name, ...pod.metadata },
        spec: { nodeName: pod.node ?? 'worker', containers: specs(), initContainers: specs('init') },
      });
      if (specs('ephemeral').length > 0)
        await api('PATCH', `${pods}/${pod.name}/ephemeralcontainers`, {
          spec: { ephemeralContainers: specs('ephemeral') },
        });
      return (await updatePod(namespace, pod)).metadata.uid;
    },
    async addEvent(namespace: string, about: object, event: object) {
      await api('POST', `${await inNamespace(namespace)}/events`, {
        metadata: { generateName: 'event-' },
        involvedObject: { kind: 'Pod', namespace, ...about },
        type: 'Normal',
        ...event,
      });
    },
    /** An empty namespace grants the rules in the whole cluster. */
    async grant(namespace: string, user: string, rules: object[]) {
      if (namespace) await inNamespace(namespace);
      const rbac = `/apis/rbac.authorization.k8s.io/v1/${namespace ? `namespaces/${namespace}/` : 'cluster'}`;
      await api('POST', `${rbac}roles`, { metadata: { name: user }, rules });
      await api('POST', `${rbac}rolebindings`, {
        metadata: { name: user },
        roleRef: { kind: namespace ? 'Role' : 'ClusterRole', name: user },
        subjects: [{ kind: 'User', name: user }],
      });
    },
    /** What the audit log has of a user's requests for objects, such as `list pods`. */
    requestsOf: (name: string): string[] =>
      (readFileSync(join(folder, 'audit.log'), 'utf8').match(/.+/g) ?? [])
        .map((line) => JSON.parse(line))
        .filter(({ user, objectRef }) => user.username === name && objectRef)
        .map(({ verb, objectRef }) => `${verb} ${objectRef.resource}`),
    killApiServer: () => apiServer.kill(),
    async restartApiServer() {
      apiServer = await startApiServer();
    },
    async stop() {
      await Promise.all([apiServer.kill(), etcd.kill(), dispatcher?.destroy()]);
      kubelet.closeAllConnections();
      kubelet.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** Like the kubelet, serves the last run as the current log too while a container waits to restart. */
function serveLog(container: ContainerSpec | undefined, query: URLSearchParams, response: ServerResponse) {
  const log =
    query.get('previous') === 'true' ? container?.previous : (container?.log ?? container?.previous);
  if (log === undefined) {
    response.writeHead(400).end('container is waiting to start, or has no previous run');
    return;
  }
  const sinceMs = Date.parse(query.get('sinceTime') ?? '1970-01-01T00:00:00Z');
  const text = (Array.isArray(log) ? log : log.lines)
    .slice(-Number(query.get('tailLines') ?? Infinity))
    .filter((line) => Date.parse(line.slice(0, line.indexOf(' '))) >= sinceMs)
    .map((line) => `${query.get('timestamps') === 'true' ? line : line.slice(line.indexOf(' ') + 1)}\n`)
    .join('')
    .slice(0, Number(query.get('limitBytes') ?? Infinity));
  if (Array.isArray(log)) response.end(text);
  else log.answer(text, response);
}
