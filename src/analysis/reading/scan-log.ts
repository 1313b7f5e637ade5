import type { LogFile } from '../../logs/event.ts';
import type { LogScan } from '../../scan/log-scan.ts';
import type { ProgramRoles, RolesByStream } from '../../scan/programs.ts';
import type { AnalyzeRequest } from '../finding.ts';
import { type FilePass, isLate, type ScanContext, scanFile } from './scan-file.ts';

/** So much of a log mostly shows who stands by in it. */
const TELLING_SHARE = 0.1;
/** A smaller log is read twice sooner than guessed at. */
const LEAST_GUESSED_BYTES = 2 * 2 ** 20;

/**
 * Reads the pieces of one log into one scan, so that a later piece is not taken for a log that begins. It is read once more
 * where its records prove to stand otherwise than one after the other, or to be in other company than was guessed.
 */
export async function scanLog(
  pieces: readonly LogFile[],
  request: AnalyzeRequest,
  context: ScanContext,
  newScan: (companies?: RolesByStream) => LogScan,
): Promise<FilePass[]> {
  const { reads, guess } = await scanGuessing(pieces, request, context, newScan);
  const scan = reads[0]?.scan;
  if (scan === undefined || isLate(context)) return reads;
  const untold = { ...context, onBytes: () => undefined };
  if (reads.some(({ again }) => again !== undefined)) {
    const arranged = reads.map(({ file, again }) => ({ ...file, ...again }));
    return scanLog(arranged, request, untold, newScan);
  }
  if ([...scan.streams].every(([key, { programs }]) => programs.confirms(guess?.get(key)))) return reads;
  const again = await scanPieces(pieces, request, untold, newScan(companiesIn(scan)));
  // All of a log with its bystanders says more than a part without them.
  return isLate(context) ? reads : again;
}

/** Reads a log; where its beginning shows bystanders, it begins anew with these set apart, which spares most second readings. */
async function scanGuessing(
  pieces: readonly LogFile[],
  request: AnalyzeRequest,
  context: ScanContext,
  newScan: (companies?: RolesByStream) => LogScan,
): Promise<{ reads: FilePass[]; guess?: RolesByStream }> {
  const bytes = pieces.reduce((sum, file) => sum + file.bytes, 0);
  const scan = newScan();
  let [doneBytes, toldBytes] = [0, 0];
  const onBytes = (more: number): void => {
    doneBytes += more;
    if (doneBytes > toldBytes) context.onBytes(doneBytes - toldBytes);
    toldBytes = Math.max(toldBytes, doneBytes);
  };
  let guess: RolesByStream | undefined;
  const isEnough = (): boolean => {
    if (bytes >= LEAST_GUESSED_BYTES && doneBytes >= bytes * TELLING_SHARE) guess ??= guessedIn(scan);
    return guess !== undefined && guess.size > 0;
  };
  const reads = await scanPieces(pieces, request, { ...context, onBytes, isEnough }, scan);
  if (guess === undefined || guess.size === 0 || isLate(context)) return { reads };
  doneBytes = 0;
  return { reads: await scanPieces(pieces, request, { ...context, onBytes }, newScan(guess)), guess };
}

async function scanPieces(
  pieces: readonly LogFile[],
  request: AnalyzeRequest,
  context: ScanContext,
  scan: LogScan,
): Promise<FilePass[]> {
  const reads: FilePass[] = [];
  for (const file of pieces) {
    if (isLate(context) || context.isEnough?.() === true) break;
    reads.push(await scanFile(file, request, context, scan));
  }
  return reads;
}

/** A guess at further servers could not be checked: each takes its records with it. */
function guessedIn(scan: LogScan): RolesByStream {
  const companies = companiesIn(scan);
  return [...companies.values()].some(({ extraServers }) => extraServers.size > 0) ? new Map() : companies;
}

function companiesIn({ streams }: LogScan): RolesByStream {
  const companies = new Map<string, ProgramRoles>();
  for (const [key, { programs }] of streams) {
    const company = programs.roles();
    if (company) companies.set(key, company);
  }
  return companies;
}
