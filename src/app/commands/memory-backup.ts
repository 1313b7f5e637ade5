/**
 * `dsdebug memory export` and `import`: back up and restore the *memories*, the stored results of past
 * investigations. An export refuses to replace a backup that holds something it lacks. A database is *set aside*
 * when it is found damaged and renamed.
 */

import {
  type BigIntStats,
  closeSync,
  createReadStream,
  existsSync,
  fstatSync,
  fsyncSync,
  lstatSync,
  openSync,
  readlinkSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import { errorMessage } from '#common/errors';
import { counted } from '#common/plural';
import { replaceFile, writeAll } from '#common/safety/output-file';
import { sanitize } from '#common/safety/safe-output';
import { UserError } from '#common/user-error';
import { hasUtf16Line, Utf8Converter } from '#formats/files/encoding';
import { type ExportResult, exportMemories, importMemories } from '#memory/backup';
import { storeLocation } from '#memory/store/location';
import { isSqliteFile } from '#memory/store/open';
import { filesSetAside, isSetAside, salvageAdvice } from '#memory/store/set-aside';
import type { CommandSpec, Terminal } from './define-command.ts';
import { JSON_OPTION } from './tool-command.ts';

export const exportCommand: CommandSpec = {
  name: 'export',
  summary: 'Write all memories as JSON lines to a file or standard output',
  usage: '[FILE]',
  operands: '[FILE]',
  options: {},
  run: ({ positionals: [path = '-'] }, terminal) => exportToFile(path, terminal),
};

export const importCommand: CommandSpec = {
  name: 'import',
  summary: 'Merge an export into the memory; - is standard input',
  usage: 'FILE [--json]',
  operands: '<FILE>',
  options: { json: JSON_OPTION },
  run: ({ positionals: [path = '-'], flag }, terminal) => importFromFile(path, terminal, flag('json')),
};

const STDOUT = 1;
const DATABASE_SUFFIXES = ['', '-wal', '-shm', '-journal'];

/**
 * Writes all memories as JSON lines to a file, or to stdout for `-`. Returns the exit status. Throws a `UserError`, and
 * leaves an existing file as it was, unless the export is complete and on disk.
 */
async function exportToFile(path: string, terminal: Terminal): Promise<number> {
  const { path: database } = storeLocation();
  const name = path === '-' ? 'standard output' : path;
  try {
    const result = await writeExport(path, name, database);
    if (result.damage !== undefined) {
      terminal.err(
        `dsdebug: The export is partial: ${counted(result.count, 'memory was', 'memories were')} saved from the damaged file ${database} (${result.damage}). Do not overwrite a backup with it; use dsdebug memory import to merge the two.\n`,
      );
      // A partial export is the expected result for a database that was set aside. For any other database, the
      // backup script must fail.
      return isSetAside(database) ? 0 : 2;
    }
    if (path !== '-') terminal.err(`${counted(result.count, 'memory')} written to ${path}\n`);
    return 0;
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error;
    throw new UserError(
      `cannot write the export to ${name} (${error.message}); no backup was made. Expected a writable destination with enough free space; fix that or export to another file.`,
    );
  }
}

async function writeExport(path: string, name: string, database: string): Promise<ExportResult> {
  const stdout = fstatSync(STDOUT, { bigint: true });
  const target = path === '-' ? stdout : statIfExists(path);
  const isStdout = isSameFile(target, stdout);
  const file = isStdout || (target !== undefined && !target.isFile()) ? undefined : followLinks(path);
  const isDatabase = databaseFiles(database).some(
    (candidate) => candidate === file || isSameFile(target, statIfExists(candidate)),
  );
  if (isDatabase || (file !== undefined && target !== undefined && isSqliteFile(file))) {
    throw new UserError(
      `${name} is ${isDatabase ? 'part of the memory database' : 'a SQLite database'}; nothing was written. Export to another file, such as memory.jsonl.`,
    );
  }
  if (file !== undefined) {
    return replaceFile(file, async (fd) => {
      const result = await exportMemories((text) => writeAll(fd, text), target && textLines(file));
      refuseLoss(result, file, database);
      return result;
    });
  }
  // Standard output, a device or a named pipe cannot be replaced.
  const fd = isStdout ? STDOUT : openSync(path, 'w');
  try {
    const result = await exportMemories((text) => writeAll(fd, text));
    if (target?.isFile()) fsyncSync(fd);
    return result;
  } finally {
    if (!isStdout) closeSync(fd);
  }
}

/**
 * Throws if the export must not replace `file`: the export is partial, or the file holds something that the export
 * lacks.
 */
function refuseLoss({ damage, loss }: ExportResult, file: string, database: string): void {
  const exists = existsSync(file);
  if (damage !== undefined && (exists || !isSetAside(database))) {
    throw new UserError(
      `The memory at ${database} is damaged (${damage}); ${file} was ${exists ? 'left unchanged' : 'not written'}. ${salvageAdvice(database)}`,
    );
  }
  if (loss === undefined) return;
  const [setAside] = filesSetAside(database);
  const cause = setAside === undefined ? '' : ` A damaged database was set aside as ${setAside}.`;
  throw new UserError(
    `${file} was left unchanged, because it has ${loss}, or export to another file.${cause}`,
  );
}

/** The real paths of a database and of the files that SQLite keeps beside it, whether they exist or not. */
function databaseFiles(database: string): string[] {
  const real = existsSync(database) ? realpathSync(database) : database;
  return DATABASE_SUFFIXES.map((suffix) => real + suffix);
}

/** The real path that writing to `path` reaches, also through a link to a file that does not exist yet. */
function followLinks(path: string): string {
  const real = join(realpathSync.native(dirname(path)), basename(path));
  const isLink = lstatSync(real, { throwIfNoEntry: false })?.isSymbolicLink();
  return isLink ? followLinks(resolve(dirname(real), readlinkSync(real))) : real;
}

function statIfExists(path: string): BigIntStats | undefined {
  return statSync(path, { bigint: true, throwIfNoEntry: false });
}

function isSameFile(a: BigIntStats | undefined, b: BigIntStats | undefined): boolean {
  return a !== undefined && b !== undefined && a.dev === b.dev && a.ino === b.ino;
}

/** Imports an export from a file or stdin. Returns exit status 2 if a line was skipped. */
async function importFromFile(path: string, terminal: Terminal, json: boolean): Promise<number> {
  const { added, updated, unchanged, reasons, skipped, warnings } = await importMemories(textLines(path));
  if (json) {
    const answer = { added, updated, unchanged, left_out: skipped, faults: reasons, warnings };
    terminal.out(`${JSON.stringify(sanitize(answer))}\n`);
  } else terminal.out(`${added} added, ${updated} updated, ${unchanged} unchanged, ${skipped} skipped\n`);
  for (const warning of [...reasons, ...warnings]) terminal.err(`dsdebug: ${warning}\n`);
  return skipped > 0 ? 2 : 0;
}

/** Lines are truncated at about this length. A memory's line holds every former version of its content. */
const MAX_LINE_CHARS = 250_000_000;

/**
 * The lines of a UTF-8 or UTF-16 file, or of stdin for `-`, without byte order marks. Throws a `UserError` where it
 * cannot be read.
 */
export async function* textLines(path: string): AsyncGenerator<string> {
  const decoder = new StringDecoder('utf8');
  let line = '';
  try {
    for await (const chunk of asUtf8(path === '-' ? process.stdin : createReadStream(path))) {
      const [continued = '', ...started] = decoder.write(chunk).split('\n');
      if (line.length < MAX_LINE_CHARS) line += continued;
      for (const next of started) {
        yield stripBom(line);
        line = next;
      }
    }
  } catch (error) {
    throw new UserError(`cannot read ${path}: ${errorMessage(error)}`);
  }
  if (line !== '') yield stripBom(line);
}

async function* asUtf8(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const converter = new Utf8Converter();
  for await (const chunk of chunks) {
    const text = converter.push(chunk);
    if (converter.problem !== undefined) throw new Error(`it ${converter.problem}`);
    if (hasUtf16Line(text)) throw new Error('it has UTF-16 without a byte order mark; convert it to UTF-8');
    yield text;
  }
  yield converter.end();
}

/** Concatenated files have a byte order mark at the start of each. */
function stripBom(line: string): string {
  return line.startsWith('\uFEFF') ? line.slice(1) : line;
}
