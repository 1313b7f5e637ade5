import { describe, expect, it } from 'vitest';
import { groupBy } from '../../src/common/collections.ts';
import { analyzeLogs } from '../../src/old-diagnosis/analyze-logs.ts';
import { temporaryFolder } from '../input/files/temporary-folder.ts';
import { analyze, as, MACHINE, rootCauses } from '../old-diagnosis/records/machine-logs.ts';
import { evidenceOf, type Logs, REQUEST } from '../synthetic/diagnose-logs.ts';
import { every, log4j, syslog } from '../synthetic/write-log.ts';

const HOSTS = ['box1', 'box2', 'box3'];
const PORTS = { nats: 4222, etcd: 2380 };
type Server = keyof typeof PORTS;

const starts = (second: number): string =>
  `${second} Starting server version 2.1\n${second + 0.2} ready to accept connections`;
const works = (server: string, fromS: number, toS: number): string =>
  every(0.5, fromS, toS, server === 'etcd' ? 'applied entry #' : 'message # was handed on');

/** The lines of a server on a host. The `paused` servers of box1 pause from second 50 to 80. */
function written(server: Server, host: string, paused: readonly Server[]): string[] {
  const whole = [starts(0), `1 this is ${server} of ${host}`, works(server, 2, 140)];
  if (!paused.includes(server)) return whole;
  if (host !== 'box1') return [...whole, every(2, 52, 80, `box1:${PORTS[server]}: request timed out`)];
  return [
    starts(0),
    works(server, 2, 50),
    works(server, 80, 140),
    every(0.01, 80, 80.6, server === 'etcd' ? 'applied entry #' : 'message # was handed on'),
  ];
}

function inFiles(...paused: Server[]): Logs {
  const logOf = (host: string, server: Server): [string, string] => [
    `${host}/${server}.log`,
    log4j(as('INFO', ...written(server, host, paused))),
  ];
  return Object.fromEntries(HOSTS.flatMap((host) => [logOf(host, 'nats'), logOf(host, 'etcd')]));
}

function inJournals(...paused: Server[]): Logs {
  const journalOf = (host: string): string =>
    syslog(host)(
      as('nats-server[90]:', ...written('nats', host, paused)),
      as('etcd[91]:', ...written('etcd', host, paused)),
      MACHINE,
    );
  return Object.fromEntries(HOSTS.map((host) => [`${host}.log`, journalOf(host)]));
}

const titlesOf = async (logs: Logs): Promise<string[]> =>
  (await analyze(logs)).findings.flatMap(({ role, title }) => (role === 'root-cause' ? title : []));
const namesIn = async (logs: Logs): Promise<string[]> =>
  (await analyze(logs)).summary.nodes.map(({ node }) => node).sort();

it('gives the servers on shared machines one cluster per software', () => {
  const clusters = groupBy(evidenceOf(inFiles()).nodes, ({ cluster }) => cluster);
  const members = [...clusters.values()].map((nodes) => nodes.map(({ name }) => name).join(' '));
  expect(members.sort()).toEqual(['etcd@box1 etcd@box2 etcd@box3', 'nats@box1 nats@box2 nats@box3']);
});

describe.each([
  ['files of their own', inFiles],
  ['one journal', inJournals],
])('servers that share machines and write to %s', (_, logs) => {
  it('are separate nodes, without findings in a healthy run', async () => {
    expect(await namesIn(logs())).toEqual(['etcd', 'nats'].flatMap((s) => HOSTS.map((h) => `${s}@${h}`)));
    expect(await rootCauses(logs())).toEqual([]);
  });

  it.each(['nats', 'etcd'] as const)('do not hide a pause of %s', async (server) => {
    expect(await rootCauses(logs(server))).toEqual(['process-pause box1 50']);
    expect(await titlesOf(logs(server))).toEqual([expect.stringMatching(`^${server}@box1 `)]);
  });

  it('are reported as their machine if both pause', async () => {
    expect(await rootCauses(logs('nats', 'etcd'))).toEqual(['process-pause box1 50']);
    const [title] = await titlesOf(logs('nats', 'etcd'));
    for (const name of ['nats@box1', 'etcd@box1']) expect(title).toContain(name);
  });

  it('are all selected by the name of their machine', async () => {
    const { analysis } = await analyzeLogs(
      { ...REQUEST, paths: ['.'], nodes: ['box1'] },
      { baseFolder: temporaryFolder(logs('etcd')) },
    );
    expect(analysis.findings[0]?.nodes).toContain('etcd@box1');
  });
});

describe.each([
  ['$1-$2', 'box1-nats'],
  ['$2_$1', 'nats_box1'],
  ['$2/$1', 'nats/box1'],
])('logs named %s after host and server', (shape, first) => {
  const called = (networkOf: (file: string) => number): Logs =>
    Object.fromEntries(
      Object.entries(inFiles('nats', 'etcd')).map(([file, text]) => [
        file.replace(/(\w+)\/(\w+)/, shape),
        log4j(`0 INFO listening on 10.0.${networkOf(file)}.${file[3]}:7000`) + text,
      ]),
    );

  it('are one machine if they log the same address, and keep their names', async () => {
    expect(await rootCauses(called(() => 1))).toEqual(['process-pause box1 50']);
    expect(await namesIn(called(() => 1))).toContain(first);
  });
  it('are separate machines if their addresses differ', async () =>
    expect(await rootCauses(called((file) => (file.includes('nats') ? 1 : 2)))).not.toContain(
      'process-pause box1 50',
    ));
});

describe('the logs of one machine', () => {
  const machines = (one: string, other: string, line = ''): Logs =>
    Object.fromEntries(
      ['kafka1', 'kafka2'].flatMap((host) =>
        [one, other].map((file) => [
          `${host}/${file}`,
          log4j(as('INFO', starts(0), `1 this is ${file} of ${host}`, works(file, 2, 20), line)),
        ]),
      ),
    );

  it.each([
    ['a server and its supervisor', 'postgresql.log', 'patroni.log'],
    ['a server and what watches another', 'postgresql.log', 'redis-exporter.log'],
    ['a coordinator and a generically named log', 'zookeeper.log', 'gc.log'],
    ['a server and a log that is named after the machine', 'etcd.log', 'console.log'],
  ])('stay one node: %s', async (_, one, other) =>
    expect(await namesIn(machines(one, other))).toEqual(['kafka1', 'kafka2']),
  );

  it('are two nodes if a coordinator and a generically named log each have their own leader', async () =>
    expect(await namesIn(machines('zookeeper.log', 'server.log', '5 became leader at term 2'))).toEqual([
      'kafka1',
      'kafka2',
      'zookeeper@kafka1',
      'zookeeper@kafka2',
    ]));
});

describe('a server next to a log that may belong to another program', () => {
  const beside = (file: string): Logs => ({
    ...inFiles(),
    ...Object.fromEntries(HOSTS.map((host) => [`${host}/${file}`, log4j(`3 INFO ${host} has room`)])),
  });

  it('has the name of its machine', async () => expect(await namesIn(beside('shop.log'))).toContain('box1'));
  it('keeps its own name if any server may write such a log', async () =>
    expect(await namesIn(beside('gc.log'))).toContain('nats@box1'));
});

describe('the log of a server that no other machine has', () => {
  const beside = (file: string): Logs => ({
    'box1/syslog': syslog('box1')(MACHINE),
    'box2/syslog': syslog('box2')(MACHINE),
    [`box1/${file}`]: log4j(as('INFO', starts(0))),
  });

  it('belongs to the machine whose folder holds it', async () =>
    expect(await namesIn(beside('redis/redis-server.log'))).toEqual(['box1', 'box2']));
  it('is a node if it is not named after a known server', async () =>
    expect(await namesIn(beside('shop.log'))).toContain('shop'));
});

describe('a systemd record in a log that servers share', () => {
  const journal = (...etcd: string[]): Logs => ({
    'box1.log': syslog('box1')(as('nats-server[90]:', starts(0), works('nats', 2, 140)), ...etcd, MACHINE),
  });
  const restarted = (end: string): Logs =>
    journal(
      as('etcd[91]:', starts(0), works('etcd', 2, 50)),
      `50 systemd[1]: ${end}`,
      as('etcd[95]:', starts(60), works('etcd', 62, 140)),
    );

  it('applies to the server whose unit it names', async () =>
    expect(
      await titlesOf(restarted('etcd.service: Main process exited, code=killed, status=9/KILL')),
    ).toEqual([expect.stringMatching(/^etcd@box1 /)]));
  it('makes the stop of that server a planned one', async () =>
    expect(await rootCauses(restarted('Stopping etcd.service - Key-value store...'))).toEqual([]));
  it('does not explain the stop of another', async () =>
    expect(await titlesOf(restarted('Stopping nats.service - Messages...'))).toContainEqual(
      expect.stringMatching(/^unconfirmed: etcd@box1 /),
    ));
});

describe('a client that calls a shared machine by name only', () => {
  const missing = (port: string): Logs => ({
    ...inFiles(),
    'shop.log': log4j(
      every(1, 1, 140, 'INFO shelves counted'),
      `3 INFO connected to box2${port}`,
      every(2, 52, 80, 'ERROR connect to box1: no route to host'),
    ),
  });
  const touched = async (logs: Logs): Promise<string[]> => (await analyze(logs)).findings[0]?.nodes ?? [];

  it('means the server whose port it mentions elsewhere', async () =>
    expect(await touched(missing(':2379'))).toContain('etcd@box1'));
  it('means the data store if it mentions no port', async () =>
    expect(await touched(missing(''))).toContain('nats@box1'));
});
