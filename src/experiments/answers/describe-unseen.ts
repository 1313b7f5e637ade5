/** Names the programs and connections that a search could not see, and what to change. The sentences have no full stop. */

import { listFirst } from '#common/shorten';
import type { Unseen, UnseenConnection, UnseenProgram } from '../events/unseen.ts';
import { LANGUAGES } from '../preloads/languages.ts';
import { tapPortFor } from '../system/spec.ts';

const UNSEEN_SHOWN = 4;

export function describeUnseen(unseen: readonly Unseen[]): string[] {
  const programs = unseen.filter((one) => 'variable' in one);
  const connections = unseen.filter((one) => 'port' in one);
  return [
    ...Map.groupBy(programs, (program) => explain(program).join())
      .values()
      .flatMap(describePrograms),
    ...describeAroundTaps(connections.filter(({ tap }) => tap !== undefined)),
    ...describeUntapped(connections.filter(({ tap }) => tap === undefined)),
  ];
}

/** @param programs with the same cause */
function describePrograms(programs: readonly UnseenProgram[]): string[] {
  const names = listFirst([...new Set(programs.map(({ from }) => from))], UNSEEN_SHOWN, String);
  const [reason, advice] = programs[0] ? explain(programs[0]) : [];
  return [`These programs were not seen, since ${reason}: ${names}. ${advice}`];
}

function explain({ variable, cause = 'replaced', detail }: UnseenProgram): [reason: string, advice: string] {
  const { separator, oldest } = LANGUAGES.find((language) => language.variable === variable) ?? {};
  switch (cause) {
    case 'replaced':
      return [
        `their ${variable} was replaced`,
        `Keep its value at the front where a script sets it, as in ${variable}="$${variable}${separator}…"`,
      ];
    case 'removed':
      return [
        `${variable} was removed from their environment`,
        `Let the script or program that starts them pass ${variable} on`,
      ];
    case 'isolated':
      return [
        'Python ran them with -I, -E or -S, and so loaded no preload',
        'Leave that option out of their command line or their #! line',
      ];
    case 'permission':
      return [
        'they ran under --permission',
        'Add --allow-net, and put code that is given with -e or -p in a file',
      ];
    case 'user':
      return ['they ran as another user, who cannot reach dsdebug', 'Run them and dsdebug as the same user'];
    case 'version':
      return [`they ran on ${detail}`, `Run them on ${oldest} or later`];
    case 'go':
      return [
        'Go built them without the gates',
        'Let the script start the `go` that is on its PATH, without -o, and keep the variables that it gets',
      ];
    case 'failed':
      return [`their preload failed with ${detail}`, 'Give taps to the servers that they talk to'];
  }
}

function namesOf(connections: readonly UnseenConnection[]): string {
  return listFirst(connections, UNSEEN_SHOWN, ({ from, port }) => `${from} to port ${port}`);
}

function describeAroundTaps(connections: readonly UnseenConnection[]): string[] {
  const [first] = connections;
  if (first === undefined) return [];
  return [
    `These connections went around a tap: ${namesOf(connections)}. Let ${first.from} connect only to port ${first.tap}. If it is set to, the server has told its driver its own address: for a MongoDB replica set, add directConnection=true to the URL, and let any other server announce the tap's port`,
  ];
}

function describeUntapped(connections: readonly UnseenConnection[]): string[] {
  const [first] = connections;
  if (first === undefined) return [];
  const tap = tapPortFor(first.port);
  return [
    `These connections passed neither a tap nor a preload: ${namesOf(connections)}. To see the first, add --tap server=${tap}:${first.port} and let ${first.from} connect to port ${tap}`,
  ];
}
