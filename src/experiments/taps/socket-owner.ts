/** Finds the process at the other end of a connection on this machine. */

import { execFile } from 'node:child_process';
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { promisify } from 'node:util';
import { distinct } from '../../common/collections.ts';

export interface Owner {
  readonly pid: number;
  /** Its process group, or on Windows its ancestors. */
  readonly leaders: readonly number[];
  /** Its program and arguments. */
  readonly command: readonly string[];
}

/** A connection as its owner sees it. */
export interface Ports {
  readonly local: number;
  readonly remote: number;
}

const PROGRAM_LIMITS = { timeout: 5_000, maxBuffer: 16 * 2 ** 20, windowsHide: true };
const RECENT_OWNERS = 16;
const KNOWN_MS = 1_000;
const MAX_ANCESTORS = 32;

/** Undefined if the process has ended, or belongs to another user. */
export async function findOwner(
  ports: Ports,
  platform: NodeJS.Platform = process.platform,
): Promise<Owner | undefined> {
  try {
    if (platform === 'linux') return fromProc(ports);
    return await (platform === 'win32' ? fromNetstat(ports) : fromLsof(ports));
  } catch {
    return undefined;
  }
}

/** Those that opened the last connections are likely to open the next. */
let recentPids: string[] = [];
/** Reading `/proc` takes milliseconds, so connections that come in a burst share what was read for the first. */
const known = { inodes: new Map<string, string>(), pids: new Map<string, string>(), untilMs: 0 };

function fromProc({ local, remote }: Ports): Owner | undefined {
  if (performance.now() > known.untilMs)
    Object.assign(known, { inodes: new Map(), pids: new Map(), untilMs: performance.now() + KNOWN_MS });
  const key = `${local} ${remote}`;
  for (const table of ['tcp', 'tcp6']) if (!known.inodes.has(key)) readInodes(table, remote);
  const inode = known.inodes.get(key);
  // A port may be used again.
  known.inodes.delete(key);
  // The socket of a process that has closed it has no inode.
  if (inode === undefined || inode === '0') return undefined;
  const link = `socket:[${inode}]`;
  const hasSocket = (pid: string): boolean => {
    for (const fd of attempt(() => readdirSync(`/proc/${pid}/fd`)) ?? [])
      known.pids.set(attempt(() => readlinkSync(`/proc/${pid}/fd/${fd}`)) ?? '', pid);
    return known.pids.has(link);
  };
  const pid =
    known.pids.get(link) ??
    recentPids.find(hasSocket) ??
    readdirSync('/proc').filter(Number).findLast(hasSocket);
  if (pid === undefined) return undefined;
  recentPids = distinct([pid], recentPids).slice(0, RECENT_OWNERS);
  const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
  // The fields follow the program's name, which is in parentheses and may hold anything.
  const [, , group] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const command = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0').filter(Boolean);
  // A process that sets its title has it in one piece.
  return {
    pid: Number(pid),
    leaders: [Number(group)],
    command: command.length > 1 ? command : wordsOf(command[0]),
  };
}

/** Learns the inodes of all connections to a port. */
function readInodes(table: string, remote: number): void {
  const end = `:${remote.toString(16).toUpperCase().padStart(4, '0')}`;
  for (const row of attempt(() => readFileSync(`/proc/net/${table}`, 'latin1'))?.split('\n') ?? []) {
    const [, from = '', to, , , , , , , inode = '0'] = row.includes(end) ? row.trim().split(/ +/) : [];
    if (to?.endsWith(end)) known.inodes.set(`${Number.parseInt(from.slice(-4), 16)} ${remote}`, inode);
  }
}

async function fromLsof({ local, remote }: Ports): Promise<Owner | undefined> {
  // Each process has a line with `p` and its id, one with `g` and its group, and one with `n` for each connection.
  const listing = await outputOf('lsof', '-nP', `-iTCP:${local}`, '-Fpgn');
  const isOwn = (line: string): boolean => line.includes(`:${local}->`) && line.endsWith(`:${remote}`);
  const lines = listing
    .split(/\n(?=p)/)
    .map((entry) => entry.split('\n'))
    .find((own) => own.some(isOwn));
  const [pid, group] = ['p', 'g'].map((field) => Number(lines?.find((line) => line[0] === field)?.slice(1)));
  if (!pid || !group) return undefined;
  return { pid, leaders: [group], command: wordsOf(await outputOf('ps', '-o', 'args=', '-p', String(pid))) };
}

/** By its id, the parent and the command line of each process that was seen on Windows. */
let windowsProcesses = new Map<number, { parent: number; line: string }>();

async function fromNetstat(ports: Ports): Promise<Owner | undefined> {
  const pid = pidInNetstat(await outputOf('netstat', '-ano'), ports);
  if (pid === undefined) return undefined;
  if (!windowsProcesses.has(pid)) {
    const script =
      'Get-CimInstance Win32_Process | % { $_.ProcessId, $_.ParentProcessId, $_.CommandLine -join [char]9 }';
    const rows = (await outputOf('powershell', '-NoProfile', '-Command', script)).split('\n');
    windowsProcesses = new Map(
      rows.map((row) => {
        const [id, parent, line = ''] = row.split('\t');
        return [Number(id), { parent: Number(parent), line }];
      }),
    );
  }
  const leaders = [pid];
  for (const id of leaders) {
    const parent = windowsProcesses.get(id)?.parent;
    if (parent && leaders.length < MAX_ANCESTORS) leaders.push(parent);
  }
  return { pid, leaders, command: wordsOf(windowsProcesses.get(pid)?.line) };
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

async function outputOf(program: string, ...args: string[]): Promise<string> {
  return (await promisify(execFile)(program, args, PROGRAM_LIMITS)).stdout;
}

function wordsOf(line: string = ''): string[] {
  return Array.from(line.matchAll(/"([^"]{0,4096})"|\S{1,4096}/g), ([word, quoted]) => quoted ?? word);
}

function attempt<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
