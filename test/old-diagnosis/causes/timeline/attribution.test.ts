import { describe, expect, it } from 'vitest';
import { type Logs, timelineOf } from '../../../synthetic/diagnose-logs.ts';
import { atSecond, every, hashicorp, log4j, postgres, redis } from '../../../synthetic/write-log.ts';

const start = (second: number): string => `
  ${second} INFO Starting server version 3.1.0
  ${second + 0.5} INFO ready to accept connections`;
const work = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'INFO handled request #');
const running = (...blocks: string[]): string => log4j(start(0), work(1, 120), ...blocks);
/** Logs nothing from second 50 to second 80. */
const paused = (resumesS = 80): string => log4j(start(0), work(1, 50), work(resumesS, 120));
/** Ends at second 50 and starts again at second 80. */
const restarted = log4j(start(0), work(1, 50), start(80), work(81, 120));
const during = (text: string): string => every(2, 52, 80, text);

/** The distinct subjects of a signal, as `observer>subject`. */
function subjectsOf(logs: Logs, signal: string): string[] {
  const found = timelineOf(logs).observations.find([signal]);
  return [
    ...new Set(found.map(({ observer, subjects }) => `${observer.name}>${subjects.map(({ name }) => name)}`)),
  ];
}

describe('a failure that names no node', () => {
  it('is about the node of the connection attempt before it', () => {
    const logs = {
      'app.log': running('50 INFO Connecting to kv2:2181', '50.1 WARN Connection refused'),
      'kv1.log': running(),
      'kv2.log': running(),
    };
    expect(subjectsOf(logs, 'connection-refused')).toEqual(['app>kv2']);
    const [refusal] = timelineOf(logs).observations.find(['connection-refused']);
    expect(refusal?.inferredSubject?.name).toBe('kv2');
  });

  it('is not about an attempt long before it', () => {
    const app = running('10 INFO Connecting to kv2:2181', '50 WARN Connection refused');
    expect(subjectsOf({ 'app.log': app, 'kv2.log': running() }, 'connection-refused')).toEqual(['app>']);
  });

  it('is about the other member of a pair, but not of a larger cluster', () => {
    const pair = { 'kv1.log': running('50 WARN member is suspected'), 'kv2.log': running() };
    expect(subjectsOf(pair, 'member-suspected')).toEqual(['kv1>kv2']);
    expect(subjectsOf({ ...pair, 'kv3.log': running() }, 'member-suspected')).toEqual(['kv1>']);
  });

  it('is about the node that the observer reports as lost at the same moment', () => {
    const logs = {
      'kv1.log': running('50 WARN connection timed out', '50.2 WARN peer kv3 is unreachable'),
      'kv2.log': running(),
      'kv3.log': running(),
    };
    expect(subjectsOf(logs, 'connection-timeout')).toEqual(['kv1>kv3']);
  });

  it('is about the peer whose connection to the observer times out at the same moment', () => {
    const logs = {
      'kv1.log': running('50 WARN connection timed out'),
      'kv2.log': running('50.2 WARN kv1:7000: connection timed out'),
      'kv3.log': running(),
    };
    expect(subjectsOf(logs, 'connection-timeout')).toEqual(['kv1>kv2', 'kv2>kv1']);
  });

  it('is about the primary if a replica loses its stream', () => {
    const logs = {
      'db1.log': postgres(1)('0 LOG:  database system is ready to accept connections'),
      'db2.log': postgres(1)(
        '0 LOG:  entering standby mode',
        '60 FATAL:  terminating walreceiver due to timeout',
      ),
    };
    expect(subjectsOf(logs, 'replication-broken')).toEqual(['db2>db1']);
  });

  it('is about the only server of the protocol whose client library timed out', () => {
    const logs = {
      'app.log': running('50 ERROR redis.exceptions.TimeoutError: Timeout reading from socket'),
      'cache.log': redis(1)(
        '0 C # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
        '1 M * Ready to accept connections',
      ),
    };
    expect(subjectsOf(logs, 'request-timeout')).toEqual(['app>cache']);
  });

  describe('while another log is silent', () => {
    const app = running(during('ERROR request timed out'));

    it('is about the silent node', () => {
      const logs = { 'app.log': app, 'rates.log': paused(), 'stock.log': running() };
      expect(subjectsOf(logs, 'request-timeout')).toEqual(['app>rates']);
    });

    it('is about the silent node that resumes first', () => {
      const logs = { 'app.log': app, 'rates.log': paused(), 'stock.log': paused(82) };
      expect(subjectsOf(logs, 'request-timeout')).toEqual(['app>rates']);
    });

    it('has no subject if two nodes are equally silent', () => {
      const logs = { 'app.log': app, 'rates.log': paused(), 'stock.log': paused() };
      expect(subjectsOf(logs, 'request-timeout')).toEqual(['app>']);
    });

    it('has no subject if it continues after the silence', () => {
      const logs = {
        'app.log': running(every(2, 52, 115, 'ERROR request timed out')),
        'rates.log': paused(),
      };
      expect(subjectsOf(logs, 'request-timeout')).toEqual(['app>']);
    });

    it('is about a restarting node, not a silent one, if connections are refused', () => {
      const refused = { 'app.log': running(during('ERROR Connection refused')), 'stock.log': paused() };
      expect(subjectsOf(refused, 'connection-refused')).toEqual(['app>']);
      expect(subjectsOf({ ...refused, 'rates.log': restarted }, 'connection-refused')).toEqual(['app>rates']);
    });
  });
});

describe('an alias', () => {
  const refused = running(during('ERROR connect ECONNREFUSED 10.0.0.7:8000'));

  it('that is refused while a node restarts is an address of that node', () => {
    const logs = { 'app.log': refused, 'rates.log': restarted, 'stock.log': running() };
    expect(subjectsOf(logs, 'connection-refused')).toEqual(['app>rates']);
  });

  it('stays a node without a log if every known node keeps running', () => {
    const logs = { 'app.log': refused, 'rates.log': running(), 'stock.log': running() };
    expect(subjectsOf(logs, 'connection-refused')).toEqual(['app>10.0.0.7']);
  });

  it('that times out is an address of the node whose own connections time out', () => {
    const logs = {
      'www.log': running(during('ERROR 10.0.0.7:8000: connection timed out')),
      'app1.log': running(during('ERROR db:5432: connection timed out')),
      'app2.log': running(),
      'db.log': running(),
    };
    expect(subjectsOf(logs, 'connection-timeout')).toContain('www>app1');
  });

  it('that is the name of a service means the pod that is down', () => {
    const logs = {
      'shop.log': running(during('ERROR connect to catalog:8000 failed: Connection refused')),
      'catalog-7f9c8d6b5-x2k4q.log': restarted,
      'catalog-7f9c8d6b5-m8w2z.log': running(),
    };
    expect(subjectsOf(logs, 'connection-refused')).toEqual(['shop>catalog-7f9c8d6b5-x2k4q']);
  });

  it('that is an id means the only member that does not report it', () => {
    const lost = running('50 WARN suspect f8cb90cb11127542 has failed');
    const logs = { 'kv1.log': lost, 'kv2.log': lost, 'kv3.log': running() };
    expect(subjectsOf(logs, 'member-suspected')).toEqual(['kv1>kv3', 'kv2>kv3']);
    expect(subjectsOf({ ...logs, 'kv2.log': running() }, 'member-suspected')).toEqual(['kv1>']);
  });
});

describe('a failed lookup', () => {
  const app = running(during('ERROR getaddrinfo ENOTFOUND rates'));

  it('is a refused connection while the node is down', () => {
    const logs = { 'app.log': app, 'rates.log': restarted };
    expect(subjectsOf(logs, 'connection-refused')).toEqual(['app>rates']);
    expect(subjectsOf(logs, 'dns-failure')).toEqual([]);
  });

  it('is a loss of contact if the node timed out before its name disappeared', () => {
    const caller = running(
      '45 ERROR rates:8000: connection timed out',
      during('ERROR getaddrinfo ENOTFOUND rates'),
    );
    const logs = { 'app.log': caller, 'rates.log': running() };
    expect(subjectsOf(logs, 'peer-unreachable')).toEqual(['app>rates']);
    expect(subjectsOf(logs, 'dns-failure')).toEqual([]);
  });

  it('stays a DNS failure while the node is running', () => {
    const logs = { 'app.log': app, 'rates.log': running() };
    expect(subjectsOf(logs, 'connection-refused')).toEqual([]);
    expect(subjectsOf(logs, 'dns-failure')).toEqual(['app>rates']);
  });
});

describe('a member list', () => {
  const logs = {
    'kv1.log': running(`
      5 INFO current members: kv1, kv2, kv3
      50 INFO current members: kv1, kv2
      80 INFO current members: kv1, kv2, kv3`),
    'kv2.log': running(),
    'kv3.log': running(),
  };

  it('reports the member that it loses', () => {
    expect(subjectsOf(logs, 'member-removed')).toEqual(['kv1>kv3']);
  });

  it('reports the member that it regains', () => {
    const joined = timelineOf(logs).observations.find(['member-joined']);
    expect(joined.map(({ timeMs }) => timeMs)).toEqual([atSecond(80)]);
  });
});

describe('a banner without a timestamp', () => {
  const banner = `==> Starting Nomad agent...\n${'        Setting: value\n'.repeat(10)}`;
  const requests = (fromS: number): string =>
    hashicorp(every(1, fromS, fromS + 10, '[DEBUG] http: request complete: n=#'));
  const ready = hashicorp('90 [INFO]  agent: listening on 10.0.0.1:4646');
  const timeOf = (log: string): number | undefined =>
    timelineOf({ 'nomad1.log': log }).observations.all.find(({ text }) => text.includes('Starting Nomad'))
      ?.timeMs;

  it('has the time of the start that follows it', () => {
    expect(timeOf(requests(0) + banner + ready)).toBe(atSecond(90));
  });

  it('does not move past other records', () => {
    expect(timeOf(requests(0) + banner + requests(20) + ready)).toBeLessThan(atSecond(90));
  });

  it('has the time of the teardown that follows it, if it announces a shutdown', () => {
    const log = `${requests(0)}==> Vault shutdown triggered\n${hashicorp('80 [INFO]  raft: index=9')}${banner}${ready}`;
    const [stop] = timelineOf({ 'vault1.log': log }).observations.find(['process-stopping']);
    expect(stop?.timeMs).toBeCloseTo(atSecond(80), -4);
  });
});
