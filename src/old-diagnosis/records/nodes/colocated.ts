import { memoize } from '../../../common/collections.ts';
import type { Node } from '../../../system/node.ts';
import { serverNamed } from '../../../system/products.ts';
import { isAuxiliary, isKnownAuxiliary, type ProgramStats, strongestPrograms } from '../pass/programs.ts';
import type { StreamScan } from '../pass/stream-scan.ts';
import type { SignalExcerpt } from '../stores/excerpt-log.ts';

/** The other servers on a node's machine. */
export interface ColocatedServers {
  /** Their logs. Any of them may hold what systemd and the kernel report about the node. */
  logs: readonly StreamScan[];
  /** Which server a unit or process belongs to by its name. Undefined if the name does not show it. */
  ownerOf(name: string): 'own' | 'other' | undefined;
}

export const ALONE: ColocatedServers = { logs: [], ownerOf: () => undefined };

/** Finds the other servers on a node's machine. */
export function colocatedServers(
  node: Node,
  streamsOf: ReadonlyMap<Node, readonly StreamScan[]>,
): ColocatedServers {
  const others = node.colocated?.servers.filter((other) => other !== node);
  if (others === undefined) return ALONE;
  return {
    logs: others.flatMap((other) => streamsOf.get(other) ?? []),
    ownerOf: (name) => {
      const known = serverNamed(name);
      const matches = ({ server }: Node): boolean =>
        known ? server === known : server?.called.test(name) === true;
      return others.some(matches) ? 'other' : matches(node) ? 'own' : undefined;
    },
  };
}

/** The programs in a node's logs that are not its service, such as cron or a metrics agent. */
interface Neighbors {
  /** Whether only neighbors write to a log. */
  isNeighborLog(log: StreamScan): boolean;
  /** The name of the neighbor that wrote a record, if one did. */
  writerOf(excerpt: SignalExcerpt): string | undefined;
}

const NONE: Neighbors = { isNeighborLog: () => false, writerOf: () => undefined };

/** Finds the neighbors in a node's logs. Without a system log of the entire machine, only well-known programs count. */
export function findNeighbors(logs: readonly StreamScan[]): Neighbors {
  const isMachineLog = logs.some(({ programs }) => programs.isHostLog);
  if (!isMachineLog && logs.length < 2) return NONE;
  const folder = sharedFolder(logs);
  const programsByLog = new Map(logs.map((log) => [log, writersIn(log, folder)]));
  const all = [...programsByLog.values()].flat();
  const rivals = strongestPrograms(all);
  const minor = new Set(
    all.filter((writer) => (isMachineLog ? isAuxiliary : isKnownAuxiliary)(writer, rivals)),
  );
  const byKey = new Map(logs.map((log) => [log.key, log]));
  const isInAllPaths = memoize((word: string) =>
    logs.every(({ source }) => source.toLowerCase().includes(word)),
  );
  // A service's console and launcher also log little, but share its name. A word in all paths is the machine's name.
  const wordsOf = ({ name }: ProgramStats): string[] =>
    serviceWords(name).filter((word) => !isInAllPaths(word));
  const words = new Set(all.flatMap((writer) => (minor.has(writer) ? [] : wordsOf(writer))));
  const sharesServiceName = (writer: ProgramStats): boolean =>
    wordsOf(writer).some((word) => words.has(word));
  const isOther = (writer: ProgramStats | undefined): writer is ProgramStats =>
    writer !== undefined && minor.has(writer) && !sharesServiceName(writer);
  return {
    isNeighborLog: (log) => {
      const own = programsByLog.get(log) ?? [];
      return (
        own.length > 0 &&
        own.every((writer) => (log.programs.isHostLog ? minor.has(writer) : isOther(writer)))
      );
    },
    writerOf: ({ stream, program }) => {
      const log = byKey.get(stream);
      const writer = log?.programs.isTagged
        ? log.programs.statsFor(program)
        : log && programsByLog.get(log)?.[0];
      return isOther(writer) ? writer.name : undefined;
    },
  };
}

function writersIn({ programs, source, records, signals }: StreamScan, folder: string): ProgramStats[] {
  return programs.isTagged
    ? programs.applications
    : [{ name: source.slice(folder.length), records, signals: new Set(signals.keys()) }];
}

/** The folder that holds all logs of a node, with a trailing slash. It names the machine (`kafka1/`), not a program. */
function sharedFolder(logs: readonly StreamScan[]): string {
  const parts = logs[0]?.source.split('/').slice(0, -1) ?? [];
  const folders = parts.map((_, i) => `${parts.slice(0, i + 1).join('/')}/`);
  return folders.findLast((folder) => logs.every(({ source }) => source.startsWith(folder))) ?? '';
}

/** Words in program and log names that do not identify a service. */
const GENERIC_WORD =
  /^(?:server|service|daemon|java|python|node|bash|main|system|syslog|messages|journal|current|error|access|stdout|stderr|json|start|logs|prod)$/;

/** The words in a program name or log path that can identify a service. */
export function serviceWords(name: string): string[] {
  return (name.toLowerCase().match(/[a-z]{4,40}/g) ?? []).filter((word) => !GENERIC_WORD.test(word));
}
