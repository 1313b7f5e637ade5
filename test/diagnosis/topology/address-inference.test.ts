import { describe, expect, it } from 'vitest';
import { addressesIn } from '../../../src/diagnosis/topology/address.ts';
import { addCompanionAddresses } from '../../../src/diagnosis/topology/address-inference.ts';
import { assignUpstreams } from '../../../src/diagnosis/topology/call-targets.ts';
import { newIdentityHints, readIdentityHints } from '../../../src/diagnosis/topology/identity-hints.ts';
import { NodeDirectory } from '../../../src/diagnosis/topology/node-directory.ts';
import { resolveNodes } from '../../../src/diagnosis/topology/resolve-nodes.ts';
import { diagnoseLogs, evidenceOf, type Logs, nodeNamed } from '../../synthetic/diagnose-logs.ts';
import { every, log4j, zookeeper } from '../../synthetic/write-log.ts';

/** The node at each address, given the lines of each log. */
function placed(
  logs: Record<string, readonly string[]>,
  addresses: readonly string[],
): (string | undefined)[] {
  const streams = Object.entries(logs).map(([name, lines]) => {
    const hints = newIdentityHints();
    for (const line of lines) readIdentityHints(hints, line);
    return { key: `${name}.log`, source: `${name}.log`, rawNode: undefined, records: 100, hints };
  });
  const directory = resolveNodes(streams);
  return addresses.map((address) => directory.nodes.find(({ hosts }) => hosts.has(address))?.name);
}

describe('an address that no node claims', () => {
  it('is that of the only one that serves its port', () => {
    const logs = { vault: ['listen on *:9421'], mount: ['cannot connect ("10.0.0.7":"9421")'] };
    expect(placed(logs, ['10.0.0.7'])).toEqual(['vault']);
  });
  it('is left alone where most services have a machine and the same port for themselves', () => {
    const logs = {
      stock1: ['listening on port 8080'],
      stock2: ['listening on port 8080'],
      basket: ['basket is up'],
      menu: ['menu is up'],
      web: ['connect ECONNREFUSED 10.0.0.7:8080', 'connect ECONNREFUSED 10.0.0.8:8080'],
    };
    expect(placed(logs, ['10.0.0.7', '10.0.0.8'])).toEqual([undefined, undefined]);
  });
  it('goes by its number where several serve the port', () => {
    const shelf = ['main server module: listen on *:9422'];
    const heads = [
      'register begin 10.0.0.5:9422',
      'register begin 10.0.0.4:9422',
      'register begin 10.0.0.6:9422',
    ];
    const logs = { shelf1: shelf, shelf2: shelf, shelf3: shelf, head: heads };
    expect(placed(logs, ['10.0.0.4', '10.0.0.5', '10.0.0.6'])).toEqual(['shelf1', 'shelf2', 'shelf3']);
  });
  it('is nobody’s where more serve the port than have addresses', () => {
    const shelf = ['main server module: listen on *:9422'];
    const logs = { shelfa: shelf, shelfb: shelf, head: ['lost 10.0.0.5:9422'] };
    expect(placed(logs, ['10.0.0.5'])).toEqual([undefined]);
  });
  it('is assigned by number if only one cluster of that size lacks addresses', () => {
    const front = ['4', '6', '5'].map((n) => `sent to 10.0.0.${n}:6200/disk`);
    const shelves = { shelf1: ['idle'], shelf2: ['idle'], shelf3: ['idle'] };
    const all = ['10.0.0.4', '10.0.0.5', '10.0.0.6'];
    expect(placed({ ...shelves, front }, all)).toEqual(['shelf1', 'shelf2', 'shelf3']);
    const rivals = { desk1: ['idle'], desk2: ['idle'], desk3: ['idle'] };
    expect(placed({ ...shelves, ...rivals, front }, all)).toEqual([undefined, undefined, undefined]);
  });
  it('is not assigned to a node that mentions it', () => {
    const logs = { vault: ['listen on *:9421', 'lost 10.0.0.7:9421'], mount: ['idle'] };
    expect(placed(logs, ['10.0.0.7'])).toEqual([undefined]);
  });
});

const HOST = '10.0.0.1';

/** The node that a sentinel means by a port on its machine, if only the sentinel's address is known. */
function meant(sentinelName: string, port: number): string {
  const directory = new NodeDirectory();
  const sentinel = directory.add(sentinelName, ['sentinel.log']);
  directory.add('cache1', ['cache.log']);
  directory.addAlias(sentinel, HOST);
  addCompanionAddresses(directory);
  return directory.atAddress(HOST, port, sentinel).name;
}

describe('a server and its companion that log no ports', () => {
  it('are distinguished by the default port of the companion', () => {
    expect(meant('sentinel-cache1', 6_379)).toBe('cache1');
    expect(meant('sentinel-cache1', 26_379)).toBe('sentinel-cache1');
  });
  it('share no address if the companion is named after another server', () => {
    expect(meant('sentinel-cache2', 6_379)).not.toBe('cache1');
  });
});

const REQUESTS = Array.from({ length: 20 }, (_, n) => n);
const idOf = (n: number): string => `request_id=c0ffee00ab${n}`;

/** The owner of the address to which a proxy sent the even requests, given the requests that each node logs. */
function ownerWith(logs: Record<string, (n: number) => boolean>): string | undefined {
  const directory = new NodeDirectory();
  const sent = REQUESTS.map((n) => `${idOf(n)} upstream_addr=10.0.0.${6 + (n % 2)}:80`);
  const lines = new Map([[directory.add('edge', ['edge']), sent]]);
  for (const [name, has] of Object.entries(logs))
    lines.set(directory.add(name, [name]), REQUESTS.filter(has).map(idOf));
  assignUpstreams(directory, lines);
  return directory.resolve('10.0.0.6')?.name;
}
const isEven = (n: number): boolean => n % 2 === 0;

describe('the address of an upstream', () => {
  it('is of the node that logs just its requests', () =>
    expect(ownerWith({ api: isEven, store: () => true })).toBe('api'));
  it('is not of a node that logs all', () => expect(ownerWith({ store: () => true })).toBe('10.0.0.6'));
  it('stays unknown where two nodes fit', () =>
    expect(ownerWith({ api: isEven, sidecar: isEven })).toBe('10.0.0.6'));
});

// Logs collected by time range lack the startup, where a node identifies itself. The lines are written for this test.

const hostsOf = (logs: Logs, name: string): string[] => [...nodeNamed(evidenceOf(logs), name).hosts];

describe('the address of a member', () => {
  const ensemble = (line: string): Logs => ({
    'ash.log': zookeeper(1)('1 INFO [main:QuorumPeer@1] - FOLLOWING'),
    'elm.log': zookeeper(2)(`1 INFO ${line}`),
  });

  it('is the one that its leader logs with its id', () => {
    const line = '[main:LearnerHandler@510] - Follower sid: 1 : info : 10.0.7.41:2888:3888:participant';
    expect(hostsOf(ensemble(line), 'ash')).toEqual(['10.0.7.41']);
  });

  it('is the one that its listening thread is named after', () => {
    expect(hostsOf(ensemble('[ListenerHandler-/10.0.7.9:3888:Listener@1] - Received'), 'elm')).toEqual([
      '10.0.7.9',
    ]);
  });

  it('is not the one that a thread which serves another is named after', () => {
    expect(hostsOf(ensemble('[LearnerHandler-/10.0.7.9:41730:Learner@1] - Received'), 'elm')).toEqual([]);
  });

  const bricks = (ofOther: number): Logs => ({
    'store1.log': log4j('0 INFO options: listen-port=49154', '1 INFO allowed 10.0.7.41'),
    'store2.log': log4j(`0 INFO options: listen-port=${ofOther}`),
    'mount.log': log4j('9 WARN server 10.0.7.41:49154 has not responded'),
  });

  it('is the one at which a port is called that it alone serves', () => {
    expect(hostsOf(bricks(50200), 'store1')).toEqual(['10.0.7.41']);
  });

  it('is not inferred if a peer listens on the same port', () => {
    expect(hostsOf(bricks(49154), 'store1')).toEqual([]);
  });

  const numbered = (...names: string[]): Logs =>
    Object.fromEntries(
      names.map((name) => [`${name}.log`, log4j('1 INFO slots of 10.0.0.1 and 10.0.0.2 are in order')]),
    );

  it('is assigned by number if the number is unique', () => {
    expect(hostsOf(numbered('shard-a1', 'shard-a2'), 'shard-a1')).toEqual(['10.0.0.1']);
  });

  it('is not assigned by number if a peer has the same', () => {
    expect(hostsOf(numbered('shard-a1', 'shard-a2', 'shard-b1', 'shard-b2'), 'shard-a1')).toEqual([]);
  });

  it('is no version of four parts', () => {
    expect(addressesIn('java.version=17.0.4.1 host=10.0.4.1').map(({ host }) => host)).toEqual(['10.0.4.1']);
  });
});

describe('an empty log', () => {
  const culprits = (error: string, empty: string): string[] | undefined =>
    diagnoseLogs({
      'shop.log': log4j(every(1, 0, 150, 'INFO page served'), every(1, 60, 90, `ERROR ${error}`)),
      [empty]: '',
    })[0]?.culprits;

  it('belongs to the server that clients refer to by its kind', () => {
    expect(culprits('Cache skipped: Command timed out', 'redis.log')).toEqual(['redis']);
  });

  it('is of the member that a monitor names', () => {
    expect(culprits('replica lagging host=db2', 'db2.log')).toEqual(['db2']);
  });

  it.each(['error.log', 'redis-exporter.log'])('belongs to no node if it is named %s', (file) => {
    expect(culprits('Cache skipped after error: Command timed out', file)).toEqual(['shop']);
  });
});
