import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from './diagnose-logs.ts';
import { app } from './everyday-logs.ts';
import { every, hashicorp, redis } from './write-log.ts';

// Workers in Python that log no level, and end with the first call to their Redis that fails.

const NO_ANSWER = 'redis.exceptions.TimeoutError: Timeout connecting to server';
const HUNG_UP = 'redis.exceptions.ConnectionError: Connection closed by server.';

const life = (fromS: number, toS: number): string =>
  hashicorp(`${fromS} Worker for 1 functions: print_card`, every(1, fromS + 1, toS, 'card # printed'));

/** One whose last record, at second 59, is followed by a trace, and that writes its first line again at 95. */
const dying = (error: string): string => `${life(0, 60)}Traceback (most recent call last):
  File "/srv/worker.py", line 8, in <module>
    main()
  File "/srv/redis/connection.py", line 243, in connect
    raise ${error.split('.')[2]?.replace(/: (.*)/, '("$1")')}
${error}
${life(95, 130)}`;

const up = (s: number): string =>
  `${s} C # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n${s + 0.1} M * Ready to accept connections`;

function told(logs: Logs): string[] {
  const well = { 'press1.log': life(0, 130), 'press2.log': life(0, 130), 'press3.log': life(0, 130) };
  return diagnoseLogs({ 'queue.log': redis(7)(up(0)), ...well, ...logs })
    .filter(({ role }) => role === 'root-cause')
    .map(({ pattern, culprits }) => `${pattern} ${culprits}`);
}

describe('a trace of the main program behind an everyday record', () => {
  const error = 'cards.errors.ValueError: invalid literal for int()';

  it('is a crash where a silence and the first line of the log follow', () => {
    expect(told({ 'press1.log': dying(error) })).toEqual(['node-crash press1']);
  });

  it('is none where the work goes on', () => {
    const goesOn = dying(error).replace(life(95, 130), hashicorp(every(1, 60, 130, 'card # printed')));
    expect(told({ 'press1.log': goesOn })).toEqual([]);
  });
});

describe('a worker that dies of a connection which gets no answer', () => {
  it('was cut off where its fellows work on', () => {
    expect(told({ 'press1.log': dying(NO_ANSWER) })).toEqual(['network-partition press1']);
  });

  it('shows its quiet server to be out of reach where they die too', () => {
    const logs = { 'press1.log': dying(NO_ANSWER), 'press2.log': dying(NO_ANSWER) };
    expect(told(logs)).toEqual(['network-partition queue']);
    const [found] = diagnoseLogs({ ...logs, 'queue.log': redis(7)(up(0)) });
    expect(found?.recommendations?.[0]).toContain('metrics of queue for whether it was paused');
  });

  it('shows so too where that server had crashed once before, and ends as they run again', () => {
    const queue = redis(7)(up(0), every(1, 1, 10, 'M * DB saved on disk')) + redis(9)(up(25));
    const logs = { 'press1.log': dying(NO_ANSWER), 'press2.log': dying(NO_ANSWER), 'queue.log': queue };
    const found = diagnoseLogs(logs).find(({ pattern }) => pattern === 'network-partition');
    expect(found).toMatchObject({ culprits: ['queue'], end: expect.stringContaining('10:01:35') });
    expect(found?.end_unconfirmed).toBeFalsy();
  });

  it('does not where the server writes meanwhile; nor are the dead a lost quorum', () => {
    const busy = redis(7)(up(0), every(1, 1, 130, 'M * Background saving terminated with success'));
    const logs = { 'press1.log': dying(NO_ANSWER), 'press2.log': dying(NO_ANSWER), 'queue.log': busy };
    expect(told(logs)).toEqual(['node-crash press1', 'node-crash press2']);
  });
});

describe('a worker that dies as its server hangs up', () => {
  const again = (s: number): string =>
    redis(7)(up(0), every(1, 1, s, 'M * DB saved on disk')) + redis(9)(up(s + 30));

  it('follows from the crash of that server', () => {
    expect(told({ 'press1.log': dying(HUNG_UP), 'queue.log': again(60) })).toEqual(['node-crash queue']);
  });

  it('does not follow from one that came later', () => {
    expect(told({ 'press1.log': dying(HUNG_UP), 'queue.log': again(99) })).toContain('node-crash press1');
  });
});

describe('requests that time out and do not say at whom', () => {
  const waits = every(1, 64, 90, 'error "enqueue failed: request timed out"');
  const first = (...more: string[]): string | undefined =>
    diagnoseLogs({ 'shop.log': app('shop', waits, ...more) })[0]?.pattern;

  it('tell of a cut where they begin with connections that get no answer', () => {
    expect(first(every(1, 60, 64, 'error "Timeout connecting to server"'))).toBe('network-partition');
  });

  it('tell of slowness alone otherwise', () => expect(first()).toBe('latency-spike'));
});
