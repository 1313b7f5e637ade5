import { describe, expect, it } from 'vitest';
import type { Incarnation } from '../../../src/old-diagnosis/lifecycle/incarnations.ts';
import { type Logs, nodeNamed, timelineOf } from '../../synthetic/diagnose-logs.ts';
import { refusedBy, restarted, server, shutdown, start, TRACEBACK, work } from '../../synthetic/restarts.ts';
import { atSecond, every, log4j, mysql } from '../../synthetic/write-log.ts';

function incarnations(logs: Logs, name = 'db1'): readonly Incarnation[] {
  const timeline = timelineOf(logs);
  return timeline.incarnations.get(nodeNamed(timeline, name)) ?? [];
}

const endings = (logs: Logs, name?: string): string[] => incarnations(logs, name).map(({ ending }) => ending);
const PORT_TAKEN = 'ERROR failed to start server: Address already in use';

describe('starts', () => {
  it('finds when each process started, was ready and ended', () => {
    const [first, second] = incarnations({ 'db1.log': restarted(50, 70) });
    expect(first).toMatchObject({ startMs: atSecond(0), readyMs: atSecond(1), endMs: atSecond(49) });
    expect(first?.lastLine?.text).toContain('handled request');
    expect(first?.next).toBe(second);
    expect(second).toMatchObject({ startMs: atSecond(70), readyMs: atSecond(71), next: undefined });
  });

  it('has no start line for a process that was running when its log began', () => {
    const [first, second] = incarnations({ 'db1.log': log4j(work(0, 50), start(70), work(72, 100)) });
    expect(first?.startLine).toBeUndefined();
    expect(second?.startMs).toBe(atSecond(70));
  });

  it('recognizes a start in unknown words by the first lines of the log', () => {
    const opening = (s: number): string =>
      `${s} INFO mill wakes\n${s} INFO stones in place\n${s} INFO sails set`;
    const log = log4j(opening(0), work(1, 50), opening(70), work(71, 100));
    expect(endings({ 'db1.log': log })).toEqual(['abrupt', 'running']);
  });

  it('infers an earlier process from a connection that a peer lost before the log begins', () => {
    const peer = server(150, '50 WARN connection to db1:7000 failed: Connection reset by peer');
    const [first] = incarnations({ 'db1.log': log4j(start(70), work(72, 150)), 'db2.log': peer });
    expect(first).toMatchObject({ ending: 'abrupt', endMs: atSecond(50) });
  });

  it.each<[string, Logs]>([
    ['a gap in the log', { 'db1.log': server(50, work(80, 120)) }],
    [
      'a component that reports being ready',
      { 'db1.log': server(120, '60.5 INFO metrics: ready to accept connections') },
    ],
    [
      'a periodic job whose lines begin the log',
      {
        'db1.log': log4j(
          ...['backup begins', 'files copied', 'backup done'].map((text) =>
            every(20, 0, 120, `INFO ${text}`),
          ),
        ),
      },
    ],
    [
      'a node that starts after its peers',
      { 'db1.log': log4j(start(30), work(32, 90)), 'db2.log': server(90, refusedBy('db1', 2, 30)) },
    ],
  ])('sees no restart in %s', (_, logs) => {
    expect(endings(logs)).toEqual(['running']);
  });
});

describe('endings', () => {
  it.each([
    ['abrupt', 'without a word', restarted(50, 70)],
    ['graceful', 'after a shutdown line', restarted(50, 70, shutdown(50))],
    ['fatal', 'after a panic', restarted(50, 70, '50 ERROR panic: runtime error: index out of range')],
    [
      'graceful',
      'after stopping its components in unknown words',
      restarted(
        50,
        70,
        '50 INFO stopping the mill wheel',
        '50.1 INFO sluice gate stopped',
        '50.2 INFO shutting down grain feed',
      ),
    ],
  ])('is %s %s', (ending, _, log) => {
    expect(endings({ 'db1.log': log })).toEqual([ending, 'running']);
  });

  it('uses line order within a second', () => {
    const log = mysql(start(0), work(2, 50), shutdown(50.1), start(50.6), work(52, 90)).replaceAll(
      'INFO',
      '[Note]',
    );
    expect(endings({ 'db1.log': log })).toEqual(['graceful', 'running']);
  });

  it('ignores a panic that the process survives', () => {
    expect(endings({ 'db1.log': server(120, '50 ERROR panic: runtime error: index out of range') })).toEqual([
      'running',
    ]);
  });
});

describe('failed starts', () => {
  it('finds a start that fails after its banner', () => {
    const log = server(50, shutdown(50), '55 INFO Starting server version 3.1.0', `55.5 ${PORT_TAKEN}`);
    expect(endings({ 'db1.log': log })).toEqual(['graceful', 'failed-start']);
  });

  it('counts a start for each repeated exit line', () => {
    const log = restarted(50, 90, shutdown(50), every(8, 55, 75, PORT_TAKEN));
    expect(endings({ 'db1.log': log })).toEqual(['graceful', ...Array(3).fill('failed-start'), 'running']);
  });

  it('counts tracebacks without timestamps', () => {
    const log = server(50) + TRACEBACK.repeat(3) + log4j(start(90), work(92, 120));
    expect(endings({ 'db1.log': log })).toEqual(['fatal', 'fatal', 'fatal', 'running']);
  });

  it('ignores a repeated error of a process that keeps working', () => {
    expect(endings({ 'db1.log': server(120, every(8, 55, 75, PORT_TAKEN)) })).toEqual(['running']);
  });
});

describe('planned restarts without a shutdown line', () => {
  it('recognizes a rolling restart', () => {
    const logs = { 'db1.log': restarted(40, 48), 'db2.log': restarted(60, 68), 'db3.log': restarted(80, 88) };
    for (const name of ['db1', 'db2', 'db3']) expect(endings(logs, name)).toEqual(['graceful', 'running']);
  });

  it('keeps the crash of a node whose peers log their shutdowns', () => {
    const logs = {
      'db1.log': restarted(40, 48, shutdown(40)),
      'db2.log': restarted(60, 68),
      'db3.log': restarted(80, 88, shutdown(80)),
    };
    expect(endings(logs, 'db2')).toEqual(['abrupt', 'running']);
  });

  it('keeps the crashes of nodes that restart together', () => {
    const logs = { 'db1.log': restarted(40, 48), 'db2.log': restarted(40, 48), 'db3.log': restarted(40, 48) };
    expect(endings(logs)).toEqual(['abrupt', 'running']);
  });

  it('recognizes an upgrade', () => {
    const [before, after] = incarnations({ 'db1.log': server(50, start(55, '3.2.0'), work(57, 90)) });
    expect(before?.ending).toBe('graceful');
    expect(after?.newVersion).toEqual({ from: '3.1.0', to: '3.2.0' });
  });
});

describe('pods', () => {
  const OLD = 'shop-7f9c8d6b5-x2k4q';
  const replacedBy = (name: string, version?: string): Logs => ({
    [`${OLD}.log`]: server(50),
    'shop-7f9c8d6b5-b7d2m.log': server(150),
    [`${name}.log`]: log4j(start(70, version), work(72, 150)),
  });

  it('links a lost pod to its replacement', () => {
    const [lost] = incarnations(replacedBy('shop-7f9c8d6b5-t5w8z'), OLD);
    expect(lost).toMatchObject({ ending: 'abrupt', next: { node: { name: 'shop-7f9c8d6b5-t5w8z' } } });
  });

  it('treats a replacement with another template as a release', () => {
    const [old] = incarnations(replacedBy('shop-5d6c7b8f9-t5w8z', '3.2.0'), OLD);
    expect(old).toMatchObject({ ending: 'graceful', next: { newVersion: { from: '3.1.0', to: '3.2.0' } } });
  });
});
