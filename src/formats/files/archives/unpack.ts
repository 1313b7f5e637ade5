/**
 * Unpacks an archive, and the archives inside it, into the spool, a temporary file. The files that come out are called
 * members.
 */
import { posix } from 'node:path';
import type { Located } from '../content.ts';
import { type Inspection, inspectFile } from '../inspect-file.ts';
import { type Spool, SpoolError } from '../spool.ts';
import { leastUnpackedBytes } from '../unpacked-size.ts';
import { isIgnoredFolder } from '../walk-folder.ts';
import { type Member, type MemberProblem, MemberWriter, OutOfTime, UnpackLimits } from './members.ts';
import { unpackStream } from './stream.ts';
import { unpackZip } from './zip.ts';

/** The files of an archive and of the archives in it. */
export interface Unpacked {
  /** Whether the deadline ended the unpacking. */
  isLate?: boolean;
  members: Member[];
  problems: MemberProblem[];
}

export interface UnpackOptions {
  spool: Spool;
  signal: AbortSignal | undefined;
  /** `performance.now()` value past which unpacking stops and gives what it has. */
  deadlineMs: number;
}

interface Unpacking extends Unpacked {
  spool: Spool;
  limits: UnpackLimits;
  isLate: boolean;
}

/** The deepest nesting that is unpacked. For example, a zip of tar files that hold `.xz` logs has three levels. */
const MAX_DEPTH = 4;

/** Archives that were unpacked before, by `Inspection.version`, for as long as an analysis keeps their spool alive. */
const cache = new Map<string, WeakRef<Unpacked>>();
const keptWithSpool = new WeakMap<Spool, Unpacked[]>();

/**
 * Unpacks an archive or compressed file into the spool. One that exceeds a limit gives no members and one problem;
 * a damaged one gives what could be read.
 * @throws the reason of the signal when aborted
 */
export async function unpack(
  file: Located,
  inspection: Inspection,
  options: UnpackOptions,
): Promise<Unpacked> {
  const { spool, signal, deadlineMs } = options;
  const { version } = inspection;
  for (const [key, kept] of cache) if (kept.deref() === undefined) cache.delete(key);
  const known = version === undefined ? undefined : cache.get(version)?.deref();
  if (known !== undefined) return known;

  const start = spool.size;
  const limits = new UnpackLimits(spool, inspection.bytes, signal, deadlineMs);
  const unpacking: Unpacking = { members: [], problems: [], spool, limits, isLate: false };
  try {
    await unpackLevel(file, inspection, '', 1, unpacking);
  } catch (error) {
    spool.truncate(start);
    if (!(error instanceof SpoolError)) throw error;
    return { members: [], problems: [{ name: '', problem: `not read, ${error.message}` }] };
  }
  const unpacked: Unpacked = {
    members: unpacking.members,
    problems: unpacking.problems,
    isLate: unpacking.isLate,
  };
  if (version !== undefined && !unpacking.isLate) {
    const kept = keptWithSpool.get(spool) ?? [];
    kept.push(unpacked);
    keptWithSpool.set(spool, kept);
    cache.set(version, new WeakRef(unpacked));
  }
  return unpacked;
}

async function unpackLevel(
  file: Located,
  { packed, modifiedMs }: Inspection,
  prefix: string,
  depth: number,
  unpacking: Unpacking,
): Promise<void> {
  unpacking.limits.expect(await leastUnpackedBytes(file, unpacking.spool.room));
  const writer = new MemberWriter(unpacking.spool, modifiedMs);
  try {
    if (packed === 'otlp') await (await import('./otlp.ts')).unpackOtlp(file, writer, unpacking.limits);
    else await (packed === 'zip' ? unpackZip : unpackStream)(file, writer, unpacking.limits);
  } catch (error) {
    if (!(error instanceof OutOfTime)) throw error;
    unpacking.isLate = true;
    writer.report('not fully unpacked within the time budget: unpack it yourself and pass the folder');
  }
  const under = (name: string): string => (name === '' ? prefix : posix.join(prefix, name));
  for (const { name, problem } of writer.problems) unpacking.problems.push({ name: under(name), problem });
  for (const { name: memberName, content } of writer.finish()) {
    if (memberName.split('/').some(isIgnoredFolder)) continue;
    const name = under(memberName);
    const member = { path: name || file.path, content };
    const inspection = inspectFile(member);
    if (inspection.packed === undefined) unpacking.members.push({ name, content });
    else if (depth < MAX_DEPTH) await unpackLevel(member, inspection, name, depth + 1, unpacking);
    else
      unpacking.problems.push({
        name,
        problem: `not read, archives are nested more than ${MAX_DEPTH} deep: unpack it first`,
      });
  }
}
