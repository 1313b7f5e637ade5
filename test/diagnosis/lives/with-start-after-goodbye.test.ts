import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from '../diagnose-logs.ts';
import { every, redis, service } from '../write-log.ts';

const start = (s: number): string =>
  `${s} C # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n${s + 0.1} M * Ready to accept connections`;
const work = (from: number, to: number): string =>
  every(5, from, to, 'M * Background saving started by pid #');
const GOODBYE = '60 M # User requested shutdown...\n60.1 M # Redis is now ready to exit, bye bye...';
const PORT = 'M # Could not create server TCP listening socket 10.0.0.1:6379: bind: Address already in use';

/** A server that is stopped at 60 s and serves again from `backS`; `between` stands in its log meanwhile. */
function stopped(between: string, backS = 120): Logs {
  const log = [
    redis(1)(start(0), work(1, 59), GOODBYE),
    between,
    redis(9)(start(backS), work(backS + 1, 200)),
  ];
  return {
    'cache1.log': log.flatMap((part) => part.trim() || []).join('\n'),
    'cache2.log': redis(2)(start(0), work(1, 200)),
  };
}

describe('a node that is stopped in order', () => {
  it('has failed to start where a line without a time says so before its next banner', () => {
    const [first] = diagnoseLogs(stopped('*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***'));
    expect(first).toMatchObject({
      pattern: 'node-crash',
      title: 'cache1 failed to start: its configuration is invalid',
      severity: 'critical',
    });
    expect(first?.evidence[0]?.text).toContain('FATAL CONFIG FILE ERROR');
    expect(first?.recommendations?.[0]).toContain('the fix on cache1 was also made in the source');
  });

  it('is told first why each of its starts fails', () => {
    const tries = [65, 75, 85, 95].map((s, i) =>
      redis(3 + i)(`${s} C # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n${s + 0.05} ${PORT}`).trim(),
    );
    const [first] = diagnoseLogs(stopped(tries.join('\n')));
    expect(first?.pattern).toBe('crash-loop');
    expect(first?.evidence[0]?.text).toContain('Address already in use');
  });

  it('is no finding where nothing is said meanwhile', () => expect(diagnoseLogs(stopped(''))).toEqual([]));

  it('is no finding where the next try, a moment later, succeeds', () =>
    expect(diagnoseLogs(stopped(redis(3)(`61 ${PORT}`), 63)).map(({ title }) => title)).toEqual([]));
});

describe('an error in unknown words after a goodbye', () => {
  const logs = (errorS: number, more = ''): Logs => ({
    'shop.log': service('shop')(
      '0 info "starting server"',
      every(1, 1, 59, 'info "order stored"'),
      '60 info "received SIGTERM, shutting down"',
      `${errorS} error "the colour scheme makes no sense"`,
      more,
      '120 info "starting server"',
      every(1, 121, 200, 'info "order stored"'),
    ),
  });

  const AGAIN = '74 error "the colour scheme makes no sense"';

  it('is a start that failed where a silence lies between and it comes again', () =>
    expect(diagnoseLogs(logs(64, AGAIN))[0]?.title).toBe('shop failed to start'));

  it('is of a slow stop where it comes once', () => expect(diagnoseLogs(logs(64))).toEqual([]));

  it('is of a process that runs where its work goes on', () => {
    const titles = diagnoseLogs(logs(64, `${AGAIN}\n${every(1, 75, 100, 'info "order stored"')}`)).map(
      ({ title }) => title,
    );
    expect(titles).not.toContain('shop failed to start');
  });

  it('is of the stop where it follows at once', () => expect(diagnoseLogs(logs(60.2))).toEqual([]));
});

describe('a log without times', () => {
  const logs = (line: string): Logs => ({ 'store.log': `INFO: Exiting on signal\n${`${line}\n`.repeat(4)}` });

  it('tells of a crash loop where it says time and again that the server cannot start', () =>
    expect(diagnoseLogs(logs('FATAL Unable to start the server: port in use'))[0]?.pattern).toBe(
      'crash-loop',
    ));

  it('does not where a part of it cannot start', () =>
    expect(diagnoseLogs(logs('WARN Unable to start the scanner: busy'))).toEqual([]));
});
