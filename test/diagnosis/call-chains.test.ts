import { describe, expect, it } from 'vitest';
import { caseOf, diagnoseLogs, type Logs, nodeNamed } from './diagnose-logs.ts';
import { postgresStart } from './everyday-logs.ts';
import { every, log4j, postgres, service } from './write-log.ts';

// Services that call each other, in the words of their recordings in the lab.

const rootsOf = (logs: Logs): string[] =>
  diagnoseLogs(logs)
    .filter(({ role }) => role === 'root-cause')
    .map(({ pattern, culprits }) => `${pattern} ${culprits.toSorted().join()}`);
const handles = (fromS: number, toS: number): string => every(0.4, fromS, toS, 'info "request handled"');

describe('a request that pino-http logs with its error', () => {
  const failed = (error: string): string =>
    `error "request errored" "req":{"method":"GET","headers":{"x-forwarded-for":"10.0.7.1"},"remoteAddress":"::ffff:10.0.9.#","remotePort":38521},"err":{"message":"${error}"}`;
  const subjectsOf = (error: string): string[] => {
    const { observations } = caseOf({
      'www.log': service('www')(handles(0, 60), every(1, 30, 35, failed(error))),
    });
    const waits = observations.filter(({ signal }) => signal === 'request-timeout');
    expect(waits).not.toEqual([]);
    return [...new Set(waits.flatMap(({ subjects }) => subjects.map(({ name }) => name)))];
  };

  it('does not speak of the visitor who asked', () => {
    expect(subjectsOf('4 DEADLINE_EXCEEDED: Deadline exceeded')).toEqual([]);
  });
  it('speaks of the server that grpc-js waited for', () => {
    expect(
      subjectsOf('4 DEADLINE_EXCEEDED: Deadline exceeded after 5.000s,remote_addr=10.0.0.5:50051'),
    ).toEqual(['10.0.0.5']);
  });
});

describe('a refused password that climbs a chain of calls', () => {
  const REFUSED =
    'connection to server at db (10.0.0.1), port 5432 failed: FATAL:  password authentication failed for user app';
  const caller = (name: string, lateS: number, before: string): string =>
    service(name)(
      handles(0, 120),
      every(1, 50 + lateS, 80, `error "call failed" "error":"${before}${REFUSED}"`),
    );
  const logsOf = (before: string): Logs => ({
    'db.log': postgres(27)(
      postgresStart,
      every(1, 50, 80, 'FATAL:  password authentication failed for user "app"'),
    ),
    'stock.log': caller('stock', 0.002, ''),
    'pricing.log': caller('pricing', 0.01, before),
    'checkout.log': caller('checkout', 0.02, before),
  });

  it('is laid at the one that logs in', () => {
    expect(rootsOf(logsOf('2 UNKNOWN: Exception calling application: '))).toEqual(['tls-auth-failure stock']);
  });
  it('is laid at the database where each is refused itself', () => {
    expect(rootsOf(logsOf(''))).toEqual(['tls-auth-failure db']);
  });
});

describe('timeouts that name nobody, and a backend whose log ends', () => {
  const logsOf = (endS: number): Logs => ({
    'www.log': service('www')(
      every(0.5, 0, 120, 'info "page sent"'),
      every(
        1,
        75,
        120,
        'error "call failed" "error":"rpc error: code = DeadlineExceeded desc = context deadline exceeded"',
      ),
    ),
    'app1.log': service('app1')(handles(0, 120)),
    'app2.log': service('app2')(handles(0, endS)),
  });

  it('are of that backend where they begin just then, and the answer says that this is inferred', () => {
    const [first] = diagnoseLogs(logsOf(70));
    expect(first?.culprits).toEqual(['app2']);
    expect(first?.summary).toContain('Lines naming no node are assumed to mean app2');
  });
  it('are not where its log ended long before', () => {
    const [first] = diagnoseLogs(logsOf(35));
    expect(first?.culprits).toEqual(['www']);
    expect(first?.summary).not.toContain('assumed to mean');
  });
});

describe('a gateway whose calls take as long as its backend waits', () => {
  const took = (fromS: number, toS: number, ms: number): string =>
    every(0.7, fromS, toS, (n) => `info "Received HTTP response headers" "duration_ms":${ms + (n % 7)}`);
  const findingsOf = (slowMs: number) =>
    diagnoseLogs({
      'www.log': service('www')(took(0, 60, 10), took(60, 85, slowMs), took(85, 150, 10)),
      'app1.log': service('app1')(
        handles(0, 150),
        every(
          1,
          60,
          85,
          'error "The request was canceled due to the configured HttpClient.Timeout of 5 seconds elapsing."',
        ),
      ),
      'app2.log': service('app2')(handles(0, 150)),
    });

  it('is not what became slow, and the backend is compared with its fellow', () => {
    const findings = findingsOf(5_010);
    expect(findings.flatMap(({ culprits }) => culprits)).toEqual(['app1']);
    expect(findings[0]?.summary).toContain('app2, doing the same work, logged none');
  });
  it('is slow by itself where it takes another time', () => {
    expect(findingsOf(900).flatMap(({ culprits }) => culprits)).toContain('www');
  });
});

describe('services that write alike', () => {
  const familiesOf = (names: string[], banner: string): number => {
    const steps = [
      'Hosting environment',
      'Content root',
      'Routes mapped',
      'Pool filled',
      'Cache warmed',
      'Sending',
    ];
    const log = log4j(`0 INFO ${banner}`, ...steps.map((step, i) => `${i + 1} INFO ${step}`));
    const input = caseOf(Object.fromEntries(names.map((name) => [`${name}.log`, log])));
    return new Set(names.map((name) => nodeNamed(input, name).cluster)).size;
  };
  const FRAMEWORK = 'Application started. Press Ctrl+C to shut down.';

  it('are told apart by their names where they run on a framework', () => {
    expect(familiesOf(['orders1', 'orders2', 'stock', 'www'], FRAMEWORK)).toBe(3);
  });
  it('are one where no two are named alike, or no framework is known', () => {
    expect(familiesOf(['ash', 'birch', 'cedar'], FRAMEWORK)).toBe(1);
    expect(familiesOf(['replica1', 'replica2', 'primary'], 'Store opened')).toBe(1);
  });
});

describe('a consumer that its coordinator removes from the group', () => {
  const REMOVED =
    '80 INFO [GroupCoordinator 3]: Member billing1-58d02f64-808f-45ee-b4f5-32a022ec1319 in group billing has failed, removing it from the group';
  const stores = (fromS: number, toS: number): string => every(1, fromS, toS, 'info "Reading stored"');
  const logsOf = (...lines: string[]): Logs => ({
    'kafka3.log': log4j(every(10, 0, 130, 'INFO Rolled new log segment'), REMOVED),
    'billing1.log': service('billing1')(...lines),
    'billing2.log': service('billing2')(stores(0, 130)),
  });

  it('stood still where it wakes to the answer that it is unknown', () => {
    const unknown =
      'error "Response Heartbeat" "broker":"kafka3:9092","error":"The coordinator is not aware of this member"';
    expect(rootsOf(logsOf(stores(0, 50), every(0.004, 92, 92.012, unknown), stores(93, 130)))).toEqual([
      'process-pause billing1',
    ]);
  });
  it('is no fault where it was stopped a session before', () => {
    expect(rootsOf(logsOf(stores(0, 130), '49 info "SIGTERM received, disconnecting"'))).toEqual([]);
  });
  it('was out of reach where it ran on', () => {
    expect(rootsOf(logsOf(stores(0, 130)))).toEqual(['network-partition billing1']);
  });
});

describe('an application that calls its database from ever new ports', () => {
  const logsOf = (ofProxy: string): Logs => ({
    'db.log': log4j(every(4, 1, 120, (n) => `INFO Connection accepted from 10.0.0.4:${41_000 + n}`)),
    'www.log': log4j(every(1, 0, 120, 'INFO page sent'), every(0.5, 60, 65, `ERROR ${ofProxy}`)),
  });
  const culpritsOf = (logs: Logs): string[] => diagnoseLogs(logs).flatMap(({ culprits }) => culprits);

  it('is missed where a proxy gets no connection to it', () => {
    const error =
      'upstream timed out (110: Connection timed out) while connecting to upstream, upstream: "http://10.0.0.4:8000/"';
    expect(culpritsOf(logsOf(error))).toContain('10.0.0.4');
  });
  it('is a passer-by where it only hangs up', () => {
    expect(culpritsOf(logsOf('read from 10.0.0.4:4200#: connection reset by peer'))).toEqual([]);
  });
});
