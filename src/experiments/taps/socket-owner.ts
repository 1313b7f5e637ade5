/**
 * Finds the process that owns a local TCP connection, so that a proxy can name its client. Linux is asked through
 * `/proc`, Windows through `netstat`, and other systems through `lsof`.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { LRUCache } from 'lru-cache';
import { distinct, memoize } from '#common/collections';
import { wordsOf } from '#formats/files/program-name';
import { WITH_ENVIRONMENT } from '../machine/marked-processes.ts';
import { statOf } from '../machine/proc-files.ts';
import { inSystem32, outputOf, sharedReading } from '../machine/programs.ts';
import { readSockets, socketsOf } from '../machine/sockets.ts';
import { listProcesses, type WindowsProcess } from '../machine/windows-processes.ts';

export interface Owner {
  readonly pid: number;
  /** Its process group, or on Windows its ancestors. */
  readonly leaders: readonly number[];
  /** Its program and arguments. */
  readonly command: readonly string[];
  /** Its variables as `ps` shows them, where there is no `/proc` to ask. */
  readonly environment?: string;
}

/** A connection as its owner sees it. */
export interface Ports {
  readonly local: number;
  readonly remote: number;
}

/** On macOS, the folder of `lsof` is not in every `PATH`. */
const LSOF = process.platform === 'darwin' ? '/usr/sbin/lsof' : 'lsof';
const RECENT_OWNERS = 16;
/**
 * How often to read the list of sockets. The kernel lists them in pieces, and skips some if others close meanwhile.
 */
const READINGS = 3;
const KNOWN_MS = 1_000;
/** How long a process id is taken to mean the same process. */
const DESCRIBED_MS = 3_000;

/** Undefined if the process has ended, or belongs to another user. */
export function findOwner(
  ports: Ports,
  platform: NodeJS.Platform = process.platform,
): Promise<Owner | undefined> {
  const find = platform === 'linux' ? fromProc : platform === 'win32' ? fromNetstat : fromLsof;
  return find(ports).catch(() => undefined);
}

/** The processes that opened the last connections are searched first, since they are likely to open the next. */
let recentPids: string[] = [];
/** Reading `/proc` takes milliseconds, so connections that come in a burst share what was read for the first. */
const known = { pids: new Map<string, string>(), untilMs: 0 };

async function fromProc({ local, remote }: Ports): Promise<Owner | undefined> {
  if (performance.now() > known.untilMs)
    Object.assign(known, { pids: new Map(), untilMs: performance.now() + KNOWN_MS });
  let inode: string | undefined;
  for (let left = READINGS; left > 0 && inode === undefined; left--)
    inode = (await inodeOf('tcp', local, remote)) ?? (await inodeOf('tcp6', local, remote));
  // The socket of a process that has closed it has no inode.
  if (inode === undefined || inode === '0') return undefined;
  const hasSocket = (pid: string): boolean => {
    for (const open of socketsOf(pid)) known.pids.set(open, pid);
    return known.pids.has(inode);
  };
  const pid =
    known.pids.get(inode) ??
    recentPids.find(hasSocket) ??
    readdirSync('/proc').filter(Number).findLast(hasSocket);
  if (pid === undefined) return undefined;
  recentPids = distinct([pid], recentPids).slice(0, RECENT_OWNERS);
  const stat = statOf(pid);
  if (stat === undefined) return undefined;
  const command = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0').filter(Boolean);
  // A process that sets its title has its whole command line in one string.
  return {
    pid: Number(pid),
    leaders: [stat.group],
    command: command.length > 1 ? command : wordsOf(command[0]),
  };
}

async function inodeOf(table: 'tcp' | 'tcp6', local: number, remote: number): Promise<string | undefined> {
  const rows = await readSockets(table);
  return rows.findLast(({ localPort, remotePort }) => localPort === local && remotePort === remote)?.inode;
}

/**
 * The output of `lsof` for the connections to a port. Each process has a line with `p` and its id, a line with `g`
 * and its group, and a line with `n` for each connection.
 */
const connectionsTo = memoize((port: number) =>
  sharedReading(() => outputOf(LSOF, ['-nPw', `-iTCP:${port}`, '-Fpgn'])),
);

const described = new LRUCache<number, Promise<Pick<Owner, 'command' | 'environment'>>>({
  max: RECENT_OWNERS,
  ttl: DESCRIBED_MS,
});

async function fromLsof({ local, remote }: Ports): Promise<Owner | undefined> {
  const isOwn = (line: string): boolean => line.includes(`:${local}->`) && line.endsWith(`:${remote}`);
  const lines = (await connectionsTo(remote)())
    ?.split(/\n(?=p)/)
    .map((entry) => entry.split('\n'))
    .find((own) => own.some(isOwn));
  const [pid, group] = ['p', 'g'].map((field) => Number(lines?.find((line) => line[0] === field)?.slice(1)));
  if (!pid || !group) return undefined;
  const description = described.get(pid) ?? describeWithPs(pid);
  described.set(pid, description, { noUpdateTTL: true });
  return { pid, leaders: [group], ...(await description) };
}

async function describeWithPs(pid: number): Promise<Pick<Owner, 'command' | 'environment'>> {
  const column = async (flags: string, name: string): Promise<string> =>
    (await outputOf('ps', [flags, '-o', `${name}=`, '-p', String(pid)]))?.trim() ?? '';
  const [program, line, environment] = await Promise.all([
    column('ww', 'comm'),
    column('ww', 'args'),
    column(WITH_ENVIRONMENT, 'command'),
  ]);
  // On macOS `comm` is the program's path, whose spaces `args` does not tell from those between words.
  const hasPath = program.startsWith('/') && line.startsWith(program);
  return {
    command: hasPath ? [program, ...wordsOf(line.slice(program.length))] : wordsOf(line),
    environment,
  };
}

const readConnections = sharedReading(() => outputOf(inSystem32('netstat.exe'), ['-ano']));
const readProcesses = sharedReading(listProcesses);
let listed = { processes: new Map<number, WindowsProcess>(), untilMs: 0 };

async function fromNetstat(ports: Ports): Promise<Owner | undefined> {
  const pid = pidInNetstat((await readConnections()) ?? '', ports);
  if (pid === undefined) return undefined;
  if (!listed.processes.has(pid) || performance.now() > listed.untilMs)
    listed = { processes: await readProcesses(), untilMs: performance.now() + DESCRIBED_MS };
  return {
    pid,
    leaders: lineageOf(pid, listed.processes),
    command: wordsOf(listed.processes.get(pid)?.line),
  };
}

/**
 * A process and its ancestors. A supposed parent that is younger than its child has only reused the id of the real
 * parent.
 */
export function lineageOf(pid: number, processes: ReadonlyMap<number, WindowsProcess>): number[] {
  const lineage = [pid];
  for (const id of lineage) {
    const { parent = 0, createdMs = 0 } = processes.get(id) ?? {};
    if (parent > 0 && !lineage.includes(parent) && (processes.get(parent)?.createdMs ?? 0) <= createdMs)
      lineage.push(parent);
  }
  return lineage;
}

/** A row is `TCP  127.0.0.1:50712  127.0.0.1:6379  ESTABLISHED  4120`, with the state in the user's language. */
export function pidInNetstat(listing: string, { local, remote }: Ports): number | undefined {
  const row = listing
    .split('\n')
    .map((line) => line.trim().split(/ +/))
    .find(
      ([protocol, from, to]) =>
        protocol === 'TCP' && from?.endsWith(`:${local}`) && to?.endsWith(`:${remote}`),
    );
  return Number(row?.at(-1)) || undefined;
}
