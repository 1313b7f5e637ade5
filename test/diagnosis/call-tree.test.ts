import { describe, expect, it } from 'vitest';
import { type CallTree, callTree } from './call-tree.ts';
import { caseOf, diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { postgresStart } from './everyday-logs.ts';
import { atSecond, every, log4j, postgres } from './write-log.ts';

// The cases are written for this test, in the words of pino-http, Axios, Uvicorn and HTTPX.

const rootsIn = (logs: Logs): string[] =>
  diagnoseLogs(logs)
    .filter(({ role }) => role === 'root-cause')
    .map(({ pattern, culprits }) => `${pattern} ${culprits.toSorted().join()}`);
const rootsOf = (tree: CallTree): string[] => rootsIn(callTree(tree));
const axios = (status: number): string => `AxiosError: Request failed with status code ${status}`;
const ERRORS = { fault: { status: 503 }, nth: 2 };
const OF_RATES = ['cascading-failure rates1,rates2'];

describe('who calls whom', () => {
  const callsOf = (tree: CallTree): string[] =>
    [...(caseOf(callTree(tree)).callGraph ?? [])]
      .map(([caller, callees]) => `${caller.name} ${callees.map(({ name }) => name).join()}`)
      .sort();
  const ALL = ['checkout pricing,payments', 'gateway checkout', 'pricing rates1,rates2'];

  it('shows in requests of one id, in the order of the calls', () => expect(callsOf({})).toEqual(ALL));
  it('shows in the lines of an HTTP client', () => expect(callsOf({ format: 'httpx' })).toEqual(ALL));
  it('does not show in durations alone', () => expect(callsOf({ format: 'no-ids' })).toEqual([]));
  it('is no fault', () => expect(rootsOf({})).toEqual([]));
});

describe('server errors at several services', () => {
  it.each<[string, CallTree]>([
    ['the ids of requests', ERRORS],
    ['how soon they fail', { ...ERRORS, format: 'no-ids' }],
    ['the status that callers quote', { ...ERRORS, format: 'plain', complaint: axios }],
    ['the lines of an HTTP client', { ...ERRORS, format: 'httpx' }],
    ['ids, though callers complain in words', { ...ERRORS, complaint: axios }],
    ['ids, though the caller tries again and is only slow', { ...ERRORS, tries: 2 }],
  ])('are laid at the last one by %s', (_, tree) => expect(rootsOf(tree)).toEqual(OF_RATES));

  it('are told of all where nothing says who calls whom', () =>
    expect(diagnoseLogs(callTree({ ...ERRORS, format: 'plain' }))[0]?.culprits).toContain('gateway'));
  it('are not laid at a gateway because it alone tells of no failed call', () => {
    const served = (fromS: number, toS: number, status: number): string =>
      every(0.5, fromS, toS, `INFO 10.0.0.9:4711 - "GET /pay/# HTTP/1.1" ${status}`);
    const all = [served(0, 100, 200), served(100, 160, 500), served(160, 260, 200)];
    const logs = {
      'gateway.log': log4j(...all),
      'payments.log': log4j(...all, every(0.5, 100, 160, `ERROR ${axios(502)}`)),
    };
    expect(rootsIn(logs)).not.toContain('cascading-failure gateway');
  });
  it('are said to come with failed calls where the last one with a log tells of such', () => {
    const logs = callTree({ ...ERRORS, complaint: axios });
    const summaries = diagnoseLogs({
      // pino-http tells of errors at the level of its other lines.
      'pricing.log': (logs['pricing.log'] ?? '').replaceAll('"level":"error"', '"level":"info"'),
      'checkout.log': callTree(ERRORS)['checkout.log'] ?? '',
    }).map(({ summary }) => summary);
    expect(summaries.join()).toContain('Outgoing calls from pricing also failed');
  });
  it('are said to have no known reason where it tells of none', () =>
    expect(diagnoseLogs(callTree(ERRORS))[0]?.summary).toContain('No recognized line gives the cause'));
  it('are no rush, though the line of a failed request is a kind of its own', () =>
    expect(diagnoseLogs(callTree(ERRORS))[0]?.title).not.toContain('load'));
  it('are a faulty release where they begin with a restart of the last one', () => {
    const ofRates = '99.5 info "Received SIGTERM, shutting down"\n99.8 info "service starting"';
    expect(rootsOf({ ...ERRORS, complaint: axios, ofRates })).toEqual(['faulty-release rates1,rates2']);
  });
  it('are told where all requests fail, and a service that comes later in them falls silent', () =>
    expect(rootsOf({ fault: { status: 503 } })).toEqual(OF_RATES));
  it('are laid at both ends where the last one rejects what it is asked', () =>
    expect(rootsOf({ fault: { status: 404 } })).toEqual(['cascading-failure pricing,rates1,rates2']));
});

describe('a service that writes nothing while its caller gives up', () => {
  const timeouts = (error: string): CallTree => ({ fault: { error, tookMs: 3_000 } });
  const refused = (port: number): CallTree => ({
    fault: { error: `Error: connect ECONNREFUSED 10.96.0.16:${port}`, tookMs: 1 },
  });

  it('is blamed, and neither one that merely gets no calls nor a clock', () =>
    expect(rootsOf(timeouts('AxiosError: timeout of 3000ms exceeded'))).toEqual([
      'process-pause rates1,rates2',
    ]));
  it('is taken to be behind the address that refuses', () =>
    expect(rootsOf(refused(8080))).toEqual(['node-crash rates1,rates2']));
  it('is not blamed where the caller waits for its database', () =>
    expect(rootsOf(timeouts('ioredis: Command timed out')).join()).not.toContain('rates'));
  it('is not taken to be behind the address of a database', () =>
    expect(rootsOf(refused(5432)).join()).not.toContain('rates'));
});

describe('requests that end before they come to a later service', () => {
  const patternsOf = (logs: Logs): string[] => diagnoseLogs(logs).map(({ pattern }) => pattern);
  const logs = callTree({});
  const lacking = (logs['payments.log'] ?? '').replace(/^.*"url":"\/payments\/2[0-5][27]".*\n/gm, '');

  it('are no lost messages in a tree of calls', () =>
    expect(patternsOf({ ...logs, 'payments.log': lacking })).not.toContain('message-loss'));
  it('are, between two of which no call is known', () =>
    expect(patternsOf({ 'pricing.log': logs['pricing.log'] ?? '', 'payments.log': lacking })).toContain(
      'message-loss',
    ));
});

describe('calls that are not let in', () => {
  it('are told with the service whose log shows these answers', () =>
    expect(diagnoseLogs(callTree({ fault: { status: 401 }, complaint: axios }))[0]?.summary).toContain(
      'rates1 and rates2 responded with 401',
    ));
  it('are told without one where no log does', () => {
    const { 'pricing.log': pricing = '' } = callTree({ fault: { status: 401 }, complaint: axios });
    expect(diagnoseLogs({ 'pricing.log': pricing })[0]?.summary).not.toContain('responded with 401');
  });
});

describe("errors of a proxy's servers", () => {
  const haproxy = (fromS: number, toS: number, status: number): string =>
    every(
      0.5,
      fromS,
      toS,
      `INFO 198.51.100.7:4711 [20/Nov/2026:10:00:00.000] www api/shop 0/0/1/4/5 ${status} 217 - - ---- 3/3/1/0/0 0/0 "GET /cart HTTP/1.1"`,
    );
  const rootsWith = (stepS: number): string[] =>
    rootsIn({
      'www.log': log4j(haproxy(0, 100, 200), haproxy(100, 160, 500), haproxy(160, 260, 200)),
      'shop.log': log4j(
        every(0.5, 0, 260, 'INFO cart # shown'),
        every(
          stepS,
          100,
          160,
          "ERROR Server error '503 Service Unavailable' for url 'http://rates:8000/USD'",
        ),
      ),
    });

  it('are laid at the one that these name as often', () =>
    expect(rootsWith(0.5)).toEqual(['cascading-failure rates']));
  it('stay theirs where they name one now and then', () =>
    expect(rootsWith(10)).toEqual(['cascading-failure shop']));
});

describe('failed calls that climb a chain', () => {
  const fails = (callee: string, stepS: number, fromS: number, toS: number): string =>
    every(
      stepS,
      fromS,
      toS,
      `ERROR 500 Server Error: Internal Server Error for url: http://${callee}:8000/a/#`,
    );
  const works = every(0.5, 0, 300, 'INFO order # taken');
  /** `shop` calls `billing`, which calls `ledger`; and `policies` calls `documents`. */
  const system = (times: [number, number, number][], more: Logs = {}): Logs => ({
    'shop.log': log4j(works, ...times.map((time) => fails('billing', ...time))),
    'billing.log': log4j(works, ...times.map((time) => fails('ledger', ...time))),
    'ledger.log': log4j(works),
    ...more,
  });
  const documents = (...time: [number, number, number]): Logs => ({
    'policies.log': log4j(works, fails('documents', ...time)),
    'documents.log': log4j(works),
  });

  it('are a fault from where they surge, amid everyday ones', () => {
    const [first] = diagnoseLogs(
      system([
        [12, 5, 300],
        [1, 200, 240],
      ]),
    );
    expect(first).toMatchObject({ pattern: 'cascading-failure', culprits: ['ledger'] });
    expect(Date.parse(first?.start ?? '')).toBeGreaterThanOrEqual(atSecond(190));
  });
  it('begin with their own first failure, not with one elsewhere', () =>
    expect(diagnoseLogs(system([[1, 200, 240]], documents(14, 172, 190)))[0]?.start).toBe(
      new Date(atSecond(200)).toISOString(),
    ));
  it('are a fault of the last one, though that quotes its own answers', () =>
    expect(
      rootsIn(
        system([[1, 200, 240]], {
          'ledger.log': log4j(works, every(1, 200, 240, 'ERROR 503 Service Unavailable')),
        }),
      ),
    ).toEqual(['cascading-failure ledger']));
  it('follow from a database that tells of slow statements just then', () => {
    const statements = (ms: number, fromS: number, toS: number): string =>
      every(0.5, fromS, toS, `LOG:  duration: ${ms}.# ms  statement: select * from entries where id = #`);
    const db = postgres(40)(
      postgresStart,
      statements(4, 1, 201),
      statements(2_000, 203, 240),
      statements(4, 240, 300),
    );
    expect(rootsIn(system([[1, 200, 240]], { 'db.log': db }))).toEqual(['latency-spike db']);
  });
  it('are none where they go on all the time', () => expect(rootsIn(system([[12, 5, 300]]))).toEqual([]));
  it('are none where three requests fail', () => expect(rootsIn(system([[5, 200, 215]]))).toEqual([]));
  it('are not laid at a service whose caller fails nobody', () =>
    expect(rootsIn(system([[10, 200, 225]], documents(4, 200, 230)))).not.toContain(
      'cascading-failure documents',
    ));
});

describe('twenty failed calls a second', () => {
  const patternsWith = (stepS: number, fromS: number): string[] =>
    diagnoseLogs({
      'shop.log': log4j(
        every(stepS, 0, 60, 'INFO page # shown'),
        every(0.05, fromS, 55, `ERROR ${axios(500)}`),
      ),
    }).map(({ pattern }) => pattern);

  it('are a storm of one that had two requests a second', () =>
    expect(patternsWith(0.5, 35)).toContain('retry-storm'));
  it('are none of a busy one, also where its log has only just begun', () =>
    expect(patternsWith(0.02, 2)).not.toContain('retry-storm'));
});
