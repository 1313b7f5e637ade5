import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from '../diagnose-logs.ts';
import { atSecond } from '../write-log.ts';

// Envoy is not in the lab: these lines are written after its default format. The other proxies are among the recordings.

interface Answer {
  status?: number;
  flags?: string;
  ms?: number;
  server?: string;
}
type Conduct = (second: number, server: string, n: number) => Answer | undefined;

const SERVERS = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];

/** Ten requests a second for three minutes, to three servers of a service in turn. */
function sidecar(service: string, conduct: Conduct): string {
  return Array.from({ length: 1_800 }, (_, n) => {
    const inTurn = SERVERS[n % 3] ?? '';
    const {
      status = 200,
      flags = '-',
      ms = 10 + (n % 7),
      server = inTurn,
    } = conduct(n / 10, inTurn, n) ?? {};
    const host =
      server === '-' ? server : `${server.replace('.0.0.', service === 'cart' ? '.0.0.' : '.0.1.')}:80`;
    return `[${new Date(atSecond(n / 10)).toISOString()}] "GET /items HTTP/1.1" ${status} ${flags} 0 91 ${ms} - "-" "curl/8" "-" "${service}" "${host}" outbound|80||${service}.shop.svc.cluster.local`;
  }).join('\n');
}

const during =
  (answer: Answer, only?: string, toS = 100): Conduct =>
  (second, server) =>
    second >= 60 && second < toS && (only ?? server) === server ? answer : undefined;
const causesOf = (logs: Logs) => diagnoseLogs(logs).filter(({ role }) => role === 'root-cause');
const ofCart = (conduct: Conduct) => causesOf({ 'web.log': sidecar('cart', conduct) });
const REFUSED = { status: 503, flags: 'UF', ms: 1 };

describe('an access log alone', () => {
  it.each([
    ['one server that refuses', during(REFUSED, '10.0.0.2'), 'node-crash', '10.0.0.2'],
    ['a service whose servers all refuse', during(REFUSED), 'node-crash', 'cart'],
    [
      'a service without a healthy server',
      during({ status: 503, flags: 'UH', server: '-' }),
      'node-crash',
      'cart',
    ],
    ['a server out of reach', during({ ...REFUSED, ms: 5_000 }, '10.0.0.3'), 'network-partition', '10.0.0.3'],
    ['a full pool', during({ status: 503, flags: 'UO', server: '-' }), 'connection-exhaustion', 'cart'],
    [
      'a server that answers with errors',
      during({ status: 500 }, '10.0.0.1'),
      'cascading-failure',
      '10.0.0.1',
    ],
    ['a server that is slow without an error', during({ ms: 900 }, '10.0.0.1'), 'latency-spike', '10.0.0.1'],
  ])('tells of %s, from its first bad request on', (_, conduct, pattern, culprit) => {
    const causes = ofCart(conduct);
    expect(causes).toMatchObject([{ pattern, culprits: [culprit] }]);
    expect(Date.parse(causes[0]?.start ?? '') - atSecond(60)).toBeLessThan(500);
  });

  it('counts the requests, and names the servers that were well', () => {
    expect(ofCart(during(REFUSED, '10.0.0.2'))[0]?.summary).toContain(
      'All 133 requests from web to 10.0.0.2 from 10:01:00 to 10:01:39 got no response, up from none. Its other servers for cart show no such errors (10.0.0.1:80, 10.0.0.3:80).',
    );
  });

  it('tells an outage among errors that are always there', () => {
    const conduct: Conduct = (second, server, n) =>
      n % 11 === 0 ? { status: 500 } : during({ status: 500 })(second, server, n);
    expect(ofCart(conduct)).toMatchObject([
      { culprits: ['cart'], start: expect.stringMatching(/10:0(0:59|1:00)/) },
    ]);
  });

  const takenOut =
    (successor: string): Conduct =>
    (second, server, n) =>
      second >= 63 && server === '10.0.0.2'
        ? { server: successor }
        : during(REFUSED, '10.0.0.2')(second, server, n);

  it('tells of a server that failed shortly and got no requests from then on, as lasting', () => {
    const causes = ofCart(takenOut('10.0.0.1'));
    expect(causes).toMatchObject([{ pattern: 'node-crash', culprits: ['10.0.0.2'] }]);
    expect(causes[0]?.end).toBeNull();
  });

  it.each<[string, Conduct]>([
    ['a server is replaced by a new one', takenOut('10.0.0.4')],
    ['a server is away for three seconds', during(REFUSED, '10.0.0.2', 63)],
    ['one request in a hundred fails', (_, __, n) => (n % 100 === 0 ? { status: 500 } : undefined)],
    ['one request in eleven has always failed', (_, __, n) => (n % 11 === 0 ? { status: 500 } : undefined)],
    ['one request in four has always been slow', (_, __, n) => (n % 4 === 0 ? { ms: 900 } : undefined)],
    ['clients ask for what is not there', during({ status: 404 })],
    ['answers take a little longer', during({ ms: 60 })],
    ['answers are slow for some seconds', during({ ms: 600 }, undefined, 70)],
  ])('stays quiet when %s', (_, conduct) => {
    expect(ofCart(conduct)).toEqual([]);
  });
});

describe('the access logs of a chain of services', () => {
  it('blame the one that is called last, not the one that passes its errors on', () => {
    const causes = causesOf({
      'web-7f9c8d6b5-x2k4q.log': sidecar('cart', during({ status: 503 })),
      'cart-6d5f7c9b8-m8n2q.log': sidecar('stock', during(REFUSED)),
    });
    expect(causes).toMatchObject([{ pattern: 'node-crash', culprits: ['stock'] }]);
  });
});
