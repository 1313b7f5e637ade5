// The real docker client, and a stand-in for the engine's API. No container runs.
import { createHash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { serve } from '../../sources/harness.ts';
import { fromConda } from './install.ts';
import { serverFolder } from './process.ts';

export interface ContainerSpec {
  name: string;
  created: string;
  project?: string;
  service?: string;
  labels?: object;
  state?: object;
  env?: string[];
  networks?: object;
  restarts?: number;
  logConfig?: { Type: string; Config?: object };
  /** Stream 1 is stdout, 2 stderr and 3 an error of the engine. The text has its stamp and line feed. */
  frames?: [stream: number, text: string][];
}

const idOf = ({ name }: ContainerSpec) => createHash('sha256').update(name).digest('hex');

export const labelsOf = ({ project, service, labels }: ContainerSpec) => ({
  ...(project && { 'com.docker.compose.project': project, 'com.docker.compose.service': service }),
  ...labels,
});

function inspect(one: ContainerSpec) {
  const never = '0001-01-01T00:00:00Z';
  const state = {
    Status: 'running',
    OOMKilled: false,
    ExitCode: 0,
    StartedAt: one.created,
    FinishedAt: never,
  };
  return {
    Id: idOf(one),
    Created: one.created,
    Path: 'hunter2',
    Args: ['hunter2'],
    State: { ...state, ...one.state },
    Name: `/${one.name}`,
    RestartCount: one.restarts ?? 0,
    HostConfig: {
      Memory: 2 ** 26,
      RestartPolicy: { Name: 'always' },
      Binds: ['hunter2'],
      LogConfig: one.logConfig ?? { Type: 'json-file', Config: {} },
    },
    Config: {
      Tty: false,
      Image: 'app:1',
      ExposedPorts: { '80/tcp': {} },
      Env: ['KEY=hunter2', ...(one.env ?? [])],
      Cmd: ['hunter2'],
      Labels: labelsOf(one),
    },
    NetworkSettings: { Networks: one.networks ?? {} },
  };
}

function frame([stream, text]: [number, string]): Buffer {
  const header = Buffer.from([stream, 0, 0, 0, 0, 0, 0, 0]);
  header.writeUInt32BE(Buffer.byteLength(text), 4);
  return Buffer.concat([header, Buffer.from(text)]);
}

export async function startDocker() {
  const engine = { id: 'engine-1', containers: [] as ContainerSpec[], events: [] as object[] };
  const server = await serve(({ url: { pathname, searchParams } }, response) => {
    const [, first, id, last] = pathname.replace(/^\/v[\d.]+/, '').split('/');
    const fail = (status: number, message: string) =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify({ message }));
    if (first === '_ping') return response.writeHead(200, { 'api-version': '1.47' }).end('OK');
    if (first === 'version') return { Version: '28.0.0', ApiVersion: '1.47' };
    if (first === 'info')
      return { ID: engine.id, SystemTime: new Date().toISOString(), ServerVersion: '28.0.0' };
    if (first === 'events')
      return response.end(engine.events.map((one) => `${JSON.stringify(one)}\n`).join(''));
    if (id === 'json') {
      const [label] = Object.keys(JSON.parse(searchParams.get('filters') ?? '{}').label ?? {});
      return engine.containers
        .filter(({ project }) => !label || label === `com.docker.compose.project=${project}`)
        .map((one) => ({ Id: idOf(one) }));
    }
    const container = engine.containers.find((one) => idOf(one) === id);
    if (container === undefined || container.name === 'vanishing')
      return fail(404, `No such container: ${id}`);
    if (last === 'json') return inspect(container);
    if (container.logConfig?.Type === 'none')
      return fail(501, 'configured logging driver does not support reading');
    const sinceMs = Number(searchParams.get('since')) * 1000;
    const frames = container.frames ?? [];
    // Like the engine, it sends everything after the first line that is late enough.
    const start = frames.findIndex(([, text]) => Date.parse(text.slice(0, 30)) >= sinceMs);
    return response.end(Buffer.concat(start < 0 ? [] : frames.slice(start).map(frame)));
  });
  const folder = serverFolder('docker');
  return {
    engine,
    requests: server.requests,
    program: join(fromConda('docker-cli'), 'bin/docker'),
    /** With these, `docker` knows only the stand-in. */
    env: {
      DOCKER_HOST: server.url.replace('http', 'tcp'),
      DOCKER_CONFIG: folder,
      DOCKER_CONTEXT: '',
      DOCKER_TLS_VERIFY: '',
    },
    async stop() {
      await server.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
