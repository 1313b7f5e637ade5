import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { formatNanos } from '#formats/captures/log-entry';
import { type ContainerSpec, labelsOf, startDocker } from './support/docker.ts';
import { INCIDENTS, loadIncident } from './support/incidents.ts';
import { analyze, fetchFrom, firstFinding } from './support/run.ts';

let docker: Awaited<ReturnType<typeof startDocker>>;
beforeAll(async () => {
  docker = await startDocker();
});
beforeEach(() => {
  for (const [name, value] of Object.entries(docker.env)) vi.stubEnv(name, value);
  Object.assign(docker.engine, { id: 'engine-1', containers: [], events: [] });
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await docker?.stop();
});

const START_MS = Math.floor(Date.now() / 1000) * 1000 - 1_200_000;
const at = (seconds: number) => new Date(START_MS + seconds * 1000).toISOString();
const frame = (seconds: number, text: string, stream = 1): [number, string] => [
  stream,
  `${at(seconds).replace('Z', '000000Z')} ${text}\n`,
];
const steady = (from: number, to: number, step = 5) =>
  Array.from({ length: (to - from) / step }, (_, i) => frame(from + i * step, `INFO order ${i} handled`));

function add(service: string, more: Partial<ContainerSpec> = {}): ContainerSpec {
  const { project = 'shop' } = more;
  const container = {
    name: `${project}-${service}-1`,
    project,
    service,
    created: at(0),
    frames: steady(0, 600).map(([stream, text]): [number, string] => [
      stream,
      text.replace('order', service),
    ]),
    ...more,
  };
  docker.engine.containers.push(container);
  return container;
}
function event(seconds: number, about: ContainerSpec, Action: string, more = {}) {
  const Attributes = { ...labelsOf(about), name: about.name, ...more };
  docker.engine.events.push({
    Type: 'container',
    Action,
    Actor: { Attributes },
    timeNano: Date.parse(at(seconds)) * 1e6,
  });
}

const fetchWith = (args = {}, options = '', context = '') =>
  fetchFrom(`docker:${context}#docker=${docker.program}${options}`, {
    ...('resume' in args ? {} : { since: at(0), until: at(600) }),
    ...args,
  });
/** The text of each file of a capture, by its name without folder and key. */
const filesOf = (path: string): Record<string, string> =>
  Object.fromEntries(
    readdirSync(path, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && !entry.parentPath.endsWith('_capture'))
      .map(({ parentPath, name }) => [
        name.replace('container=', ''),
        readFileSync(join(parentPath, name), 'utf8'),
      ]),
  );
const namesIn = (path: string) => Object.keys(filesOf(path)).sort();

describe('the analysis of a capture', () => {
  it.each(INCIDENTS)('has the same first finding as the files of %s', async (name) => {
    const { folder, lines, since, until } = loadIncident(name);
    for (const node of new Set(lines.map((one) => one.node))) {
      const own = lines.filter((one) => one.node === node);
      add(node, {
        name: node,
        created: since,
        frames: own.map(({ timeNs, text }) => [2, `${formatNanos(timeNs)} ${text}\n`]),
      });
    }
    const answer = await fetchWith({ since, until });
    expect(answer).toMatchObject({ complete: true, records: lines.length });
    const expected = await firstFinding(folder);
    expect(expected).toBeDefined();
    expect(await firstFinding(answer.path)).toEqual(expected);
  });

  it('finds an OOM kill that only the events show, in three calls', async () => {
    add('web');
    const state = { StartedAt: at(310), FinishedAt: at(300) };
    const cart = add('cart', { restarts: 1, state, frames: [...steady(0, 300), ...steady(310, 600)] });
    event(300, cart, 'oom');
    event(300, cart, 'die', { exitCode: '137' });
    event(310, cart, 'start');
    const described = await fetchWith({ describe: true });
    expect(described.sources?.[0]).toMatchObject({
      scopes: { values: ['shop (2)'] },
      labels: [{ name: 'service', values: ['web (1)', 'cart (1)'] }, { name: 'name' }],
    });
    expect(described.warnings).toEqual([expect.stringContaining('shop-cart-1 (1 restart)')]);
    const answer = await fetchWith(described.next_steps?.[0].arguments);
    expect(answer.complete).toBe(true);
    expect(await firstFinding(answer.path)).toEqual({
      pattern: 'memory-exhaustion',
      culprits: ['shop-cart-1'],
    });
  });

  it('finds the exit of a stopped container whose events are gone', async () => {
    add('web');
    add('db', { state: { Status: 'exited', ExitCode: 139, FinishedAt: at(300) }, frames: steady(0, 300) });
    expect(await firstFinding((await fetchWith()).path)).toMatchObject({ culprits: ['shop-db-1'] });
  });

  it('shows a failed health check', async () => {
    add('web');
    event(300, add('db'), 'health_status: unhealthy');
    expect(JSON.stringify(await analyze((await fetchWith()).path))).toContain('shop-db-1 is unhealthy');
  });

  it('is quiet on a requested restart, and has a node for each container', async () => {
    add('web');
    const db = add('db', { state: { StartedAt: at(302), FinishedAt: at(301) } });
    event(300, db, 'kill', { signal: '15' });
    event(301, db, 'die', { exitCode: '143' });
    event(302, db, 'start');
    const { findings = [], summary } = await analyze((await fetchWith()).path);
    expect(findings).toEqual([]);
    expect(summary.nodes.map(({ node }) => node).sort()).toEqual(['shop-db-1', 'shop-web-1']);
  });
});

describe('what is fetched', () => {
  it('is chosen by names, services, labels and projects', async () => {
    add('web', { labels: { tier: 'front' } });
    add('db');
    add('db', { project: 'mail' });
    add('vanishing', { name: 'vanishing' });
    const logs = async (args: object, options = '') =>
      namesIn((await fetchWith(args, options)).path).filter((name) => name.endsWith('.log'));
    expect(await logs({ selector: 'db' })).toEqual(['mail-db-1.log', 'shop-db-1.log']);
    expect(await logs({ selector: 'web,mail-db-1' })).toEqual(['mail-db-1.log', 'shop-web-1.log']);
    expect(await logs({ selector: 'tier=front' })).toEqual(['shop-web-1.log']);
    expect(await logs({ scope: 'mail' })).toEqual(['mail-db-1.log']);
    expect(await logs({ selector: 'service=db' }, '&project=shop')).toEqual(['shop-db-1.log']);
    await expect(logs({ scope: 'mail' }, '&project=shop')).rejects.toThrow(/may read.*"scope": shop\./);
    await expect(logs({ selector: 'wen' })).rejects.toThrow('Nearest: service=web');
  });

  it('holds no credential or command, and is only read', async () => {
    const web = add('web', {
      restarts: 1,
      labels: { auth: 'user:hunter2' },
      state: { Health: { Status: 'healthy', Log: [{ Output: 'password=hunter2' }] } },
      env: ['DB=postgres://web:hunter2@db:5432'],
    });
    event(1, web, 'start');
    event(2, web, 'exec_start: ping -a hunter2');
    const { path } = await fetchWith();
    expect(namesIn(path)).toEqual(['containers.json', 'events.json', 'shop-web-1.log']);
    expect(Object.values(filesOf(path)).join()).not.toContain('hunter2');
    expect(JSON.stringify(await fetchWith({ describe: true }))).not.toContain('hunter2');
    expect(docker.requests.filter(({ method }) => !['GET', 'HEAD'].includes(method))).toEqual([]);
  });

  it('has the state of the selected containers and of those in their project or network', async () => {
    const networks = { back: { IPAddress: '172.18.0.2', Aliases: ['web'] } };
    const Health = { Status: 'unhealthy', FailingStreak: 3, Log: [{ ExitCode: 1, Output: 'refused' }] };
    add('web', { networks, env: ['DB=db:5432'], labels: { tier: 'front' }, state: { Health }, frames: [] });
    add('db', { created: at(-900), state: { Status: 'exited', ExitCode: 1, FinishedAt: at(-600) } });
    add('proxy', { project: 'edge', networks });
    add('smtp', { project: 'mail' });
    const { path, records } = await fetchWith({ selector: 'web' });
    expect(records).toBe(0);
    const states = JSON.parse(readFileSync(join(path, 'objects/containers.json'), 'utf8'));
    expect(states.map(({ Name }) => Name)).toEqual(['/shop-web-1', '/shop-db-1', '/edge-proxy-1']);
    expect(Object.keys(states[0]).slice(0, 2)).toEqual(['Id', 'Created']);
    expect(states[0]).toMatchObject({ State: { Health }, NetworkSettings: { Networks: networks } });
    expect(states[0].HostConfig).toEqual({ Memory: 2 ** 26, RestartPolicy: { Name: 'always' } });
    expect(states[0].Config).toEqual({
      Image: 'app:1',
      Labels: { 'com.docker.compose.project': 'shop', 'com.docker.compose.service': 'web' },
      ExposedPorts: { '80/tcp': {} },
      Env: ['KEY=[REDACTED]', 'DB=db:5432'],
    });
  });

  it('comes from the context in the address', async () => {
    add('web');
    execFileSync(docker.program, ['context', 'create', 'lab', `--docker=host=${docker.env.DOCKER_HOST}`], {
      stdio: 'ignore',
    });
    expect(await fetchWith({}, '', 'lab')).toMatchObject({ records: 120 });
    await expect(fetchWith({}, '', 'unknown')).rejects.toThrow(/context.*unknown/);
  });

  it('has a long line in one piece', async () => {
    const [, stamp] = frame(1, '');
    add('web', { frames: [[1, `${stamp.slice(0, -1)}${'a'.repeat(16_384)}`], frame(1, 'b')] });
    expect([filesOf((await fetchWith()).path)['shop-web-1.log']]).toEqual([
      frame(1, `${'a'.repeat(16_384)}b`)[1],
    ]);
  });
});

it('lists unreadable, damaged, rotated and removed logs as missing', async () => {
  add('a', { logConfig: { Type: 'none' } });
  add('b', { frames: [frame(1, 'up', 2), [3, 'Error grabbing logs: invalid character\n']] });
  const busy = { created: at(-9000), frames: steady(300, 600, 0.125) };
  add('c', { ...busy, logConfig: { Type: 'json-file', Config: { 'max-size': '1m' } } });
  add('never-rotated', busy);
  event(50, { name: 'gone', created: at(0) }, 'destroy');
  expect(await fetchWith()).toMatchObject({
    records: 4801,
    missing: [
      { what: 'log of the removed container gone' },
      { what: 'log of shop-a-1', why: expect.stringContaining('does not support reading') },
      { what: 'part of the log of shop-b-1', why: expect.stringContaining('invalid character') },
      { what: `log of shop-c-1 before ${at(300)}` },
    ],
  });
});

it('lists an exit code as missing if health checks have displaced its event', async () => {
  const web = add('web', { state: { StartedAt: at(101), FinishedAt: at(100) } });
  for (let i = 0; i < 256; i++) event(300 + i, web, 'exec_die');
  expect((await fetchWith()).missing).toMatchObject([{ what: `the exit code of shop-web-1 at ${at(100)}` }]);
  expect(await fetchWith({ since: at(400) })).toMatchObject({ complete: true });
});

describe('continuing', () => {
  it('merges stdout and stderr in time order, and loses and doubles nothing', async () => {
    // The pipes take turns, then one is silent for several MiB, and then their stamps are equal.
    const streamOf = (i: number) => (i < 9000 ? 1 + (i % 2) : 2);
    const frames = Array.from({ length: 30_000 }, (_, i) =>
      frame(i / 100, `${i} ${'x'.repeat(200)}`, streamOf(i)),
    );
    for (const stream of [1, 2])
      for (let i = 0; i < 500; i++) frames.push(frame(400, `same ${stream}`, stream));
    add('web', { frames });
    let answer = await fetchWith({ max_records: 4001 });
    for (const max_records of [20_000, 6250, 9999])
      answer = await fetchWith({ resume: answer.path, max_records });
    expect(answer).toMatchObject({ complete: true, records: frames.length });
    expect(filesOf(answer.path)['shop-web-1.log'] === frames.map(([, text]) => text).join('')).toBe(true);
  });

  it('is refused on another engine', async () => {
    add('web');
    const { path } = await fetchWith({ max_records: 10 });
    docker.engine.id = 'engine-2';
    await expect(fetchWith({ resume: path })).rejects.toThrow('another server');
  });
});
