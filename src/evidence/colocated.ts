import type { SignalExcerpt } from '../scan/excerpt-log.ts';
import { isAuxiliary, isKnownAuxiliary, type ProgramStats } from '../scan/programs.ts';
import type { StreamScan } from '../scan/stream-scan.ts';
import type { Node } from '../topology/node.ts';
import { serverNamed } from '../topology/products.ts';

/** The other servers of a node's machine. */
export interface ColocatedServers {
  /** Their logs: what systemd and the kernel say of the node may stand in any. */
  logs: readonly StreamScan[];
  /** Whose a unit or a process is by its name; undefined where that tells nothing. */
  ownerOf(name: string): 'own' | 'other' | undefined;
}

export const ALONE: ColocatedServers = { logs: [], ownerOf: () => undefined };

/** What runs beside a node on its machine. */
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

/** The programs of a node's machine that are not its service, in whichever of its logs they write. */
export interface Neighbors {
  /** Whether nobody else writes in a log, but the machine's own programs. */
  isNeighborLog(log: StreamScan): boolean;
  /** The name of the neighbour that wrote a record; undefined where it is none's. */
  writerOf(excerpt: SignalExcerpt): string | undefined;
}

const NONE: Neighbors = { isNeighborLog: () => false, writerOf: () => undefined };

/** The neighbours among the logs of a node; unless one of these is of a whole machine, only those that are known by name. */
export function findNeighbors(logs: readonly StreamScan[]): Neighbors {
  const isMachineLog = logs.some(({ programs }) => programs.isHostLog);
  if (!isMachineLog && logs.length < 2) return NONE;
  const folder = sharedFolder(logs);
  const programsByLog = new Map(logs.map((log) => [log, writersIn(log, folder)]));
  const all = [...programsByLog.values()].flat();
  const minor = new Set(all.filter((writer) => (isMachineLog ? isAuxiliary : isKnownAuxiliary)(writer, all)));
  // The console and the launcher of a service say little too; they bear its name. All logs bear the machine's.
  const wordsOf = ({ name }: ProgramStats): string[] =>
    serviceWords(name).filter((word) => !logs.every(({ source }) => source.toLowerCase().includes(word)));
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
      const log = logs.find(({ key }) => key === stream);
      const writer = log?.programs.isTagged
        ? log.programs.statsFor(program)
        : log && programsByLog.get(log)?.[0];
      return isOther(writer) ? writer.name : undefined;
    },
  };
}

function writersIn(
  { programs, source, records, rates, isStatusStream }: StreamScan,
  folder: string,
): ProgramStats[] {
  if (isStatusStream) return [];
  return programs.isTagged
    ? programs.residents
    : [{ name: source.slice(folder.length), records, signals: new Set(rates.keys()) }];
}

/** The folder that holds all logs of a node, with its slash: it names the machine (`kafka1/`), and none of its programs. */
function sharedFolder(logs: readonly StreamScan[]): string {
  const parts = logs[0]?.source.split('/').slice(0, -1) ?? [];
  const folders = parts.map((_, i) => `${parts.slice(0, i + 1).join('/')}/`);
  return folders.findLast((folder) => logs.every(({ source }) => source.startsWith(folder))) ?? '';
}

/** Words in the names of programs and logs that say nothing of which service they are. */
const GENERIC_WORD =
  /^(?:server|service|daemon|java|python|node|bash|main|system|syslog|messages|journal|current|error|access|stdout|stderr|json|start|logs|prod)$/;

/** The words in the name of a program or the path of a log by which a service is known. */
export function serviceWords(name: string): string[] {
  return (name.toLowerCase().match(/[a-z]{4,40}/g) ?? []).filter((word) => !GENERIC_WORD.test(word));
}
