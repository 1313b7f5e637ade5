import { describe, expect, it } from 'vitest';
import { caseOf, diagnoseLogs, type Logs, modelOf } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

const END_S = 600;
const [OLD, NEW] = ['orders-7f9c8d6b5', 'orders-5d4b8c9f7'];

/** A pod that serves from one second to another and says no goodbye; one that comes later begins with its start. */
function pod(name: string, fromS: number, toS = END_S, more = ''): Logs {
  const start = fromS > 0 ? `${fromS} info "listening on 10.244.1.${20 + (fromS % 200)}:8080"` : '';
  const work = every(0.5, fromS + 2, toS, 'info "request completed" "status":200');
  return { [`${name}.log`]: service('orders')(start, work, more) };
}

const refused = (fromS: number, toS: number): string =>
  every(
    0.5,
    fromS,
    toS,
    'error "call failed" "error":"dial tcp 10.96.0.12:8080: connect: connection refused"',
  );

/** Who calls the pods at the address of their service. */
const gateway = (more = ''): Logs => ({
  'gateway.log': service('gateway')(every(0.5, 0, END_S, 'info "request passed on"'), more),
});

const roots = (logs: Logs) => diagnoseLogs(logs).filter(({ role }) => role === 'root-cause');
const fellows = { ...pod(`${OLD}-b7m9z`, 0), ...pod(`${OLD}-c4d8f`, 0) };

describe('a pod that falls silent among others', () => {
  const silent = { ...fellows, ...pod(`${OLD}-x2k4q`, 0, 300) };

  it('has crashed where another of its template starts afterwards, and is whom callers miss at their service', () => {
    const found = diagnoseLogs({ ...silent, ...pod(`${OLD}-g5h6j`, 325), ...gateway(refused(300, 310)) });
    expect(found).toMatchObject([
      { pattern: 'node-crash', culprits: [`${OLD}-x2k4q`], severity: 'critical' },
    ]);
    expect(found[0]?.summary).toContain(`replaced by ${OLD}-g5h6j`);
  });

  it('has crashed though nobody misses it, where the other starts long afterwards', () =>
    expect(roots({ ...silent, ...pod(`${OLD}-g5h6j`, 325), ...gateway() })).toMatchObject([
      { pattern: 'node-crash', culprits: [`${OLD}-x2k4q`] },
    ]));

  it('may have been deleted, and is no alarm, where the other starts at once', () =>
    expect(roots({ ...silent, ...pod(`${OLD}-g5h6j`, 302), ...gateway() })).toEqual([]));

  it('is the first of a loop where those that follow end after a few records', () => {
    const brief = { ...pod(`${OLD}-g5h6j`, 310, 313), ...pod(`${OLD}-h6j7k`, 325, 328) };
    const found = roots({ ...silent, ...brief, ...pod(`${OLD}-j7k8l`, 340), ...gateway() });
    expect(found).toMatchObject([
      { pattern: 'crash-loop', title: 'pods of orders exit soon after starting' },
    ]);
    expect(found[0]?.culprits).toHaveLength(3);
  });

  it('is the first of no loop where those that follow run on', () => {
    const more = { ...pod(`${OLD}-g5h6j`, 310), ...pod(`${OLD}-h6j7k`, 325), ...pod(`${OLD}-j7k8l`, 340) };
    expect(roots({ ...silent, ...more, ...gateway() })).toMatchObject([{ pattern: 'node-crash' }]);
  });

  it('has not where the other started before it ended', () =>
    expect(diagnoseLogs({ ...silent, ...pod(`${OLD}-g5h6j`, 290), ...gateway() })).toEqual([]));

  it('is not spoken of where one of a new release starts then', () =>
    expect(diagnoseLogs({ ...silent, ...pod(`${NEW}-g5h6j`, 310), ...gateway() })).toEqual([]));

  it('is spoken of where none starts', () =>
    expect(diagnoseLogs({ ...silent, ...gateway() })[0]?.title).toContain('stopped logging'));
});

describe('the pods of one workload', () => {
  const namesOf = (logs: Logs): string[] => caseOf(logs).nodes.map(({ name }) => name);
  const inTurn = (more = ''): Logs => ({ ...pod(`${OLD}-x2k4q`, 0, 300, more), ...pod(`${OLD}-g5h6j`, 338) });

  it('are one node where each begins when the one before has ended', () => {
    expect(namesOf(inTurn())).toEqual(['orders']);
    expect(caseOf(inTurn()).directory.resolve(`${OLD}-x2k4q`)?.name).toBe('orders');
  });

  it('are nodes of their own where they run side by side', () => expect(namesOf(fellows)).toHaveLength(2));

  it('tell of a crash between two of them, though their start is in unknown words', () => {
    const second = { [`${OLD}-g5h6j.log`]: service('orders')(every(0.5, 338, END_S, 'info "tick"')) };
    const found = roots({ ...pod(`${OLD}-x2k4q`, 0, 300), ...second, ...gateway(refused(301, 338)) });
    expect(found).toMatchObject([{ pattern: 'node-crash', culprits: ['orders'] }]);
  });

  it('are not taken for an address that they miss themselves before they end', () => {
    const found = roots({ ...inTurn(refused(299.5, 300)), ...gateway(refused(299.5, 338)) });
    expect(found.flatMap(({ culprits }) => culprits)).toContain('10.96.0.12');
  });
});

describe('a service of several pods that gives no answer', () => {
  const calls = (error: string, fromS: number, toS: number): Logs =>
    gateway(every(1, fromS, toS, `error "call failed" "url":"http://orders:8080/v1","error":"${error}"`));
  const timeouts = calls('timeout of 2000ms exceeded', 302, 330);
  const work = every(0.5, 330, END_S, 'info "request completed" "status":200');

  it('is the pod that is silent just then', () =>
    expect(roots({ ...fellows, ...pod(`${OLD}-x2k4q`, 0, 300, work), ...timeouts })).toMatchObject([
      { culprits: [`${OLD}-x2k4q`] },
    ]));

  it('is the pod whose log begins soon after it refused, where none is silent', () => {
    const logs = { ...fellows, ...pod(`${OLD}-x2k4q`, 325), ...calls('connect ECONNREFUSED', 300, 305) };
    expect(roots(logs)).toMatchObject([{ pattern: 'node-crash', culprits: [`${OLD}-x2k4q`] }]);
  });

  it.each([
    ['all work on', fellows],
    ['all are silent', { ...pod(`${OLD}-x2k4q`, 0, 300, work), ...pod(`${OLD}-b7m9z`, 0, 300, work) }],
  ])('is no single pod where %s', (_, pods) => {
    const told = modelOf({ ...pods, ...timeouts }).input.observations.flatMap(({ subjects }) => subjects);
    expect(told.filter(({ name }) => name.startsWith(OLD))).toEqual([]);
  });
});

describe('the pods of a new release', () => {
  const failing = (fromS: number): string =>
    every(1, fromS, 340, 'error "request failed" "status":500,"error":"KeyError: price"');
  const release = (before: string): Logs => ({
    ...pod(`${OLD}-x2k4q`, 0, 310, before),
    ...pod(`${NEW}-g5h6j`, 300, END_S, failing(303)),
    ...gateway(),
  });

  it('are at fault where they fail requests and those before did not', () =>
    expect(roots(release(''))).toMatchObject([{ pattern: 'faulty-release', culprits: [`${NEW}-g5h6j`] }]));

  it('are not where those before failed as well', () => {
    const before = every(1, 200, 310, 'error "request failed" "status":500,"error":"KeyError: price"');
    expect(diagnoseLogs(release(before)).map(({ pattern }) => pattern)).not.toContain('faulty-release');
  });
});
