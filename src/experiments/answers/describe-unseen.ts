/** Names the programs and connections that a search could not see, and what to change. The sentences have no full stop. */

import { listFirst } from '#common/shorten';
import type { Unseen } from '../events/unseen.ts';
import { tapPortFor } from '../system/spec.ts';

const UNSEEN_SHOWN = 4;

export function describeUnseen(unseen: readonly Unseen[]): string[] {
  const programs = unseen.filter((one) => 'variable' in one);
  return [
    ...describeLost(programs.filter(({ isForbidden }) => !isForbidden)),
    ...describeForbidden(programs.filter(({ isForbidden }) => isForbidden)),
    ...describeConnections(unseen.filter((one) => 'port' in one)),
  ];
}

function describeLost(programs: readonly { from: string; variable: string }[]): string[] {
  return Array.from(
    Map.groupBy(programs, ({ variable }) => variable),
    ([variable, some]) => {
      const separator = variable === 'PYTHONPATH' ? ':' : ' ';
      return `These programs were not seen, since their ${variable} was replaced: ${listFirst(some, UNSEEN_SHOWN, ({ from }) => from)}. Keep its value at the front where a script sets it, as in ${variable}="$${variable}${separator}…"`;
    },
  );
}

function describeForbidden(programs: readonly { from: string }[]): string[] {
  if (programs.length === 0) return [];
  const names = listFirst(programs, UNSEEN_SHOWN, ({ from }) => from);
  return [
    `These programs were not seen, since they ran under --permission: ${names}. Add --allow-net, and put code that is given with -e or -p in a file`,
  ];
}

function describeConnections(unseen: readonly { from: string; port: number }[]): string[] {
  const [first] = unseen;
  if (first === undefined) return [];
  const names = listFirst(unseen, UNSEEN_SHOWN, ({ from, port }) => `${from} to port ${port}`);
  const tap = tapPortFor(first.port);
  return [
    `These connections passed neither a tap nor a preload: ${names}. To see the first, add --tap server=${tap}:${first.port} and let ${first.from} connect to port ${tap}`,
  ];
}
