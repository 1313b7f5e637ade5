import { describe, expect, it } from 'vitest';
import { livesOf } from '../../src/diagnosis/lives/lives.ts';
import { caseOf, diagnoseLogs, type Logs, nodeNamed } from './diagnose-logs.ts';
import { every, redis, service } from './write-log.ts';

const db1 = service('db1');
const start = (s: number): string => `
  ${s} info "limits are off"
  ${s + 0.3} info "settings read" "file":"db.conf"
  ${s + 0.6} info "service starting" "version":"1.4"
  ${s + 0.9} info "listening" "port":8080`;
const job = (from: number, to: number): string => every(1, from, to, 'info "job done" "n":#');
const saves = (from: number, to: number): string => every(2, from, to, 'M * DB saved on disk, key #');
const caller = (lostS?: number): string =>
  service('web')(
    every(1, 0, 90, 'info "page sent" "n":#'),
    lostS === undefined ? '' : `${lostS} error "call failed: read ECONNRESET" "peer":"db1"`,
  );

/** Seconds at which the lives of `db1` began and ended, and how. */
function livesOfFirst(logs: Logs): [number, number, string][] {
  const input = caseOf(logs);
  const second = (ms: number): number => Math.round((ms - input.startMs) / 1_000);
  return livesOf(input, nodeNamed(input, 'db1')).map((life) => [
    second(life.startMs),
    second(life.endMs),
    life.ending,
  ]);
}

describe('logs whose beginning is missing', () => {
  it('and that begin with a start are those of a process that ran before, where others had just lost it', () => {
    const logs = { 'db1.log': db1(start(40), job(42, 91)), 'web.log': caller(20.5) };
    expect(livesOfFirst(logs)).toEqual([
      [0, 21, 'unclean'],
      [41, 90, 'running'],
    ]);
    expect(diagnoseLogs(logs)[0]).toMatchObject({ pattern: 'node-crash', culprits: ['db1'] });
  });

  it('and that begin with a start are those of a new process, where nobody had it before', () => {
    const logs = { 'db1.log': db1(start(40), job(42, 91)), 'web.log': caller() };
    expect(livesOfFirst(logs)).toEqual([[41, 90, 'running']]);
    expect(diagnoseLogs(logs)).toEqual([]);
  });

  it('show a start behind the lines that lead up to it, where others lost the node in the silence before', () => {
    const logs = { 'db1.log': db1(job(1, 21), start(40), job(42, 91)), 'web.log': caller(20.5) };
    const [before, after, ...others] = livesOfFirst(logs);
    expect([before?.[1], before?.[2], after?.[2], others.length]).toEqual([20, 'unclean', 'running', 0]);
    expect(after?.[0]).toBe(40);
  });

  it('do not begin anew with an election that they also began with', () => {
    const election = (s: number): string => `
      ${s} X # +new-epoch 7
      ${s + 0.1} X # +vote-for-leader 5b9f4a8571f457bd981f249fc56acd74825d7aa9 7
      ${s + 0.2} X # +elected-leader master mymaster 10.0.0.1 6379`;
    const logs = { 'db1.log': redis(9)(election(0), election(60)), 'web.log': caller() };
    expect(livesOfFirst(logs)).toHaveLength(1);
  });
});

describe('logs that end while the fault lasts', () => {
  const store = (lostS: number, words: string, name = 'a'): string =>
    service(name)(
      every(1, 0, 90, 'info "page sent" "n":#'),
      every(3, lostS, 90, `error "call failed: ${words}" "peer":"db1"`),
    );

  it('tell of a death where others find the sockets of a silent node closed', () => {
    const found = diagnoseLogs({
      'db1.log': db1(start(0), every(9, 2, 50, 'info "job done" "n":#')),
      'a.log': store(50, 'connect ECONNREFUSED'),
      'b.log': store(51, 'read ECONNRESET', 'b'),
    });
    expect(found[0]).toMatchObject({ pattern: 'node-crash', culprits: ['db1'] });
  });

  it('tell of no death where a silent node does not answer, nor where one connection alone was reset', () => {
    const quiet = db1(start(0), every(9, 2, 50, 'info "job done" "n":#'));
    const slow = diagnoseLogs({ 'db1.log': quiet, 'a.log': store(50, 'connect ETIMEDOUT') });
    expect(slow.map(({ pattern }) => pattern)).not.toContain('node-crash');
    expect(diagnoseLogs({ 'db1.log': quiet, 'web.log': caller(60) })).toEqual([]);
  });

  it('tell of two leaders only where the first one still writes', () => {
    const logsWith = (words: string): Logs => ({
      'db1.log': redis(7)('0 M * Server initialized', '2 M * MASTER MODE enabled', words),
      'db2.log': redis(8)(
        '0 S * Server initialized',
        saves(2, 90),
        '50 S # Connection with master db1:6379 lost.',
        '56 M * MASTER MODE enabled',
      ),
    });
    const patterns = (logs: Logs): string[] => diagnoseLogs(logs).map(({ pattern }) => pattern);
    expect(patterns(logsWith('80 M * DB saved on disk'))).toContain('split-brain');
    expect(patterns(logsWith('20 M * DB saved on disk'))).not.toContain('split-brain');
  });
});

it('takes a stop and a start amid unbroken work for those of a part', () => {
  const log = db1(
    every(0.1, 0, 90, 'info "job done" "n":#'),
    '40 info "shutting down"',
    '55 info "service starting"',
  );
  expect(livesOfFirst({ 'db1.log': log })).toHaveLength(1);
});
