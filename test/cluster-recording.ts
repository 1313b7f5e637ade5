import { timeAt } from './analysis/diagnosis/diagnose-files.ts';

const NODES = ['db1', 'db2', 'db3'];
export type Line = [second: number, text: string];

const PARTITION = {
  action: 'partition',
  on: 'PUT /jobs/8',
  ms: 6000,
  target: 'db.leader',
  fired: true,
  fired_at: timeAt(8),
  ended_at: timeAt(14),
  at: 'test -> db1 #7: PUT /jobs/8 HTTP/1.1',
  hit: ['db1'],
  apart: ['db2', 'db3'],
  leaders: [{ group: 'db', name: 'db1', why: 'as it logged' }],
};

interface Options {
  /** Cuts db1 off from second 8 to 14, with these changes. */
  partition?: object;
  /** Further lines, by the name of their log. */
  lines?: Record<string, Line[]>;
  manifest?: object;
}

/** The files of a recording of 30 s. db1 pings its peers twice a second, and alone accepts the command's writes. */
export function clusterRecording({ partition, lines = {}, manifest }: Options = {}): Record<string, string> {
  const pings = Array.from({ length: 56 }, (_, i) => 1.25 + i / 2).flatMap((sent) =>
    ['db2', 'db3'].flatMap((peer, i): Line[] => {
      const heldMs = partition && sent > 8 && sent < 14 ? (14 - sent) * 1000 : 0;
      const at = sent + heldMs / 1000;
      return [
        [at, `db1 -> ${peer} #${i + 1}: PING ${sent * 4}${heldMs ? ` (held ${heldMs} ms)` : ''}`],
        [at + 0.002, `${peer} -> db1 #${i + 1}: PONG (answered in ${heldMs + 2} ms: PING)`],
      ];
    }),
  );
  const writes = Array.from({ length: 26 }, (_, i) => i + 2).flatMap((second) =>
    NODES.flatMap((node, i): Line[] => {
      const reply = i === 0 ? '200 OK (answered' : '409 Conflict (rejected';
      return [
        [second, `test -> ${node} #${7 + i}: PUT /jobs/${second} HTTP/1.1`],
        [second + 0.003, `${node} -> test #${7 + i}: HTTP/1.1 ${reply} in 3 ms: PUT /jobs/${second})`],
      ];
    }),
  );
  const logs: Record<string, Line[]> = {
    wire: [...pings, ...writes],
    db1: [
      [0.1, 'INFO db1 listening'],
      [0.5, 'INFO became leader'],
    ],
    db2: [[0.1, 'INFO db2 listening'], ...(partition ? [[10, 'INFO became leader'] satisfies Line] : [])],
    db3: [[0.1, 'INFO db3 listening']],
  };
  const files = Object.entries(logs).map(([name, own]) => [
    `${name}.log`,
    [...own, ...(lines[name] ?? [])]
      .sort(([a], [b]) => a - b)
      .map(([second, text]) => `${timeAt(second)} ${text}\n`)
      .join(''),
  ]);
  return {
    ...Object.fromEntries(files),
    'dsdebug-recording.json': JSON.stringify({
      format: 1,
      command: ['node test.mjs'],
      command_log: 'test.log',
      started_at: timeAt(0),
      command_started_at: timeAt(1),
      command_ended_at: timeAt(29),
      stopping_at: timeAt(29),
      ended_at: timeAt(30),
      exit_status: 0,
      services: NODES.map((name) => ({
        name,
        group: 'db',
        command: 'db',
        stopped: true,
        ended_at: timeAt(29.5),
      })),
      faults: partition ? [{ ...PARTITION, ...partition }] : [],
      complete: true,
      ...manifest,
    }),
  };
}
