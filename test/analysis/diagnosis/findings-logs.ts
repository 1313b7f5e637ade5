/** The logs of a small cluster, for the tests of findings. */

import { logOf } from './diagnose-files.ts';

export type Lines = Record<number, string | string[]>;

export const START = ['INFO server starting', 'INFO server is ready'];
export const STOP = 'INFO received SIGTERM, shutting down';

export const refused = (peer: string) => `ERROR dial tcp ${peer}:7000: connect: connection refused`;
export const noRoute = (peer: string) => `WARN dial tcp ${peer}:7000: connect: no route to host`;
export const leads = (term: number) => `INFO became leader at term ${term}`;

let logs = 0;

/** A node that starts, and then logs once a second, except from `down[0]` to before `down[1]`. */
export function node(lines: Lines = {}, [from, to]: [number, number] = [0, 0], seconds = 300): string {
  // Equal files would be taken for copies of one.
  const first = 1000 * logs++;
  const all: Lines = { 0: START, ...lines };
  return logOf(
    seconds,
    (second) => all[second] ?? ((second < from || second >= to) && `INFO applied entry ${first + second}`),
  );
}

/** The same lines in each second from `from` to `to`. */
export function during(from: number, to: number, lines: string | string[]): Lines {
  return Object.fromEntries(Array.from({ length: to - from + 1 }, (_, i) => [from + i, lines]));
}

/** db3 and its two peers lose each other. */
export function cutOff(from = 100, to = 130): Record<string, string> {
  return {
    'db1.log': node(during(from, to, noRoute('db3'))),
    'db2.log': node(during(from, to, noRoute('db3'))),
    'db3.log': node(during(from, to, [noRoute('db1'), noRoute('db2')])),
  };
}

/** db3 is down for 20 seconds, and its peers are refused. */
export const CRASH = {
  'db1.log': node(during(100, 119, refused('db3'))),
  'db2.log': node(during(100, 119, refused('db3'))),
  'db3.log': node({ 120: START }, [100, 120]),
};
