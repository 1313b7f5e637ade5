// The choice of processes to end, on tables with reused ids, which no real system gives on demand.
import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { SCRIPT } from '#experiments/machine/windows-script';
import { lineageOf } from '#experiments/taps/socket-owner';

/** `second` counts from noon UTC. */
type Row = [pid: number, parent: number, second: number | undefined];
const at = (second: number): number => Date.UTC(2020, 0, 8, 12, 0, second);

/** @param onKill gives the processes that start while others are ended */
function run(table: Row[], words: unknown[], onKill: () => Row[] = () => []): string[] {
  let rows = table;
  let printed = '';
  const toWmi = ([pid, parent, second]: Row): Record<string, unknown> => ({
    ProcessId: pid,
    ParentProcessId: parent,
    CreationDate: second === undefined ? null : `202001080700${String(second).padStart(2, '0')}.000000-300`,
    CommandLine: 'node "café.js"\n',
  });
  runInNewContext(SCRIPT, {
    WScript: {
      Arguments: { Item: (i: number) => String(words[i]) },
      Echo: (text: string) => (printed += text),
    },
    ActiveXObject: class {
      ConnectServer = () => ({
        ExecQuery: () => ({
          Count: rows.length,
          ItemIndex: (i: number) => ({
            Properties_: { Item: (name: string) => ({ Value: toWmi(rows[i] as Row)[name] }) },
          }),
        }),
      });
      Run(line: string): void {
        rows = [...rows.filter(([pid]) => !`${line} `.includes(`/PID ${pid} `)), ...onKill()];
      }
    },
  });
  return printed.split('\n');
}

describe('the script that ends process 100, which was started at second 10', () => {
  it.each<[string, Row[], number, number[]]>([
    [
      'ends parents before their children',
      [
        [300, 200, 12],
        [200, 100, 11],
        [100, 4, 10],
        [500, 4, 11],
      ],
      Infinity,
      [100, 200, 300],
    ],
    [
      'ends the orphans of one that has exited',
      [
        [200, 100, 11],
        [300, 200, 30],
      ],
      at(20),
      [200, 300],
    ],
    [
      'spares the child of an earlier process 100',
      [
        [100, 4, 10],
        [200, 100, 5],
      ],
      Infinity,
      [100],
    ],
    [
      'spares the child of an earlier process 200',
      [
        [200, 100, 15],
        [300, 200, 12],
      ],
      at(20),
      [200],
    ],
    [
      'spares a later process 100 and its child',
      [
        [100, 4, 30],
        [200, 100, 11],
        [300, 100, 31],
      ],
      Infinity,
      [200],
    ],
    ['spares the orphan of a later process 100', [[300, 100, 31]], at(20), []],
    [
      'goes by parents if times are not known',
      [
        [100, 4, undefined],
        [200, 100, undefined],
      ],
      Infinity,
      [100, 200],
    ],
    ['spares a process 100 of unknown age once its own has exited', [[100, 4, undefined]], at(20), []],
  ])('%s', (_, table, untilMs, ended) => {
    expect(run(table, ['end', 100, at(9), at(10), untilMs])).toEqual([...ended.map(String), 'done']);
  });

  it('ends a child that was started at the last moment', () => {
    const late: Row[] = [[200, 100, 40]];
    expect(run([[100, 4, 10]], ['end', 100, at(9), at(10), Infinity], () => late.splice(0))).toEqual([
      '100',
      '200',
      'done',
    ]);
  });
});

it('lists each process on one line of ASCII, with its time in UTC', () => {
  expect(run([[100, 4, 10]], ['list'])).toEqual([`100 4 ${at(10)} node%20%22caf%E9.js%22%0A`, 'done']);
});

it('takes no younger process for an ancestor, and ends in a loop of ids', () => {
  const lineage = (...rows: Row[]) =>
    lineageOf(
      300,
      new Map(rows.map(([pid, parent, createdMs = 0]) => [pid, { parent, createdMs, line: '' }])),
    );
  expect(lineage([300, 200, 12], [200, 100, 11])).toEqual([300, 200, 100]);
  expect(lineage([300, 200, 12], [200, 100, 13])).toEqual([300]);
  expect(lineage([300, 200, 0], [200, 300, 0])).toEqual([300, 200]);
});
