/**
 * Turns the inputs of a call (files, archives, pipes and pasted text) into one list of readable texts. Archives are
 * unpacked into the spool, a temporary file. Binary and unreadable files are skipped and noted.
 */
import { join } from 'node:path';
import { errorReason, type GroupedWarnings } from '#common/errors';
import { listAndCount } from '#common/shorten';
import { takeTurns } from '#common/take-turns';
import { UserError } from '#common/user-error';
import type { Unpacked } from './archives/unpack.ts';
import { type ArchivePart, type Candidate, isInPart } from './collect-paths.ts';
import { type Content, fileContent } from './content.ts';
import { type Inspection, inspectFile } from './inspect-file.ts';
import { rememberEnds } from './remembered-ends.ts';
import { Spool } from './spool.ts';
import { isPasted, PASTED_NAME, pastedContent, pipeName, readPipe } from './streams.ts';

/** Text found under a path: a file, an archive member, the data of a pipe or pasted text. */
export interface TextFile {
  path: string;
  content: Content;
  bytes: number;
  modifiedMs: number;
  /** Whether the caller named it, rather than a folder, glob or archive that contains it. */
  named: boolean;
  /** The path of the file, pipe or paste that it came from. */
  origin: string;
  /** For a pipe or a paste, the name that stands for `origin` in answers. */
  stream?: string;
}

export interface InputOptions {
  mayRead: ((realPath: string) => boolean) | undefined;
  signal: AbortSignal | undefined;
  /** `performance.now()` value past which no more is unpacked, and no more files are opened. */
  deadlineMs: number;
  problems: GroupedWarnings;
}

type Input = Omit<TextFile, 'bytes' | 'modifiedMs'>;

/** This many files are opened even after the deadline, so that there is something to read. */
const MIN_OPENED = 64;
const MEMBERS_SHOWN = 5;

/** The name in answers of a path that stands for a pipe or pasted text; undefined for a path on disk. */
export function streamName(path: string): string | undefined {
  return isPasted(path) ? PASTED_NAME : pipeName(path);
}

/** Finds the texts in files, pipes and pastes, unpacking archives. What cannot be read is noted in `problems`. */
export class InputOpener {
  readonly texts: TextFile[] = [];
  /** The size of everything that was opened, text or not, by path. */
  readonly sizes = new Map<string, number>();
  /** Whether the deadline left a file unopened or an archive partly unpacked. */
  isLate = false;
  readonly #options: InputOptions;
  readonly #spool = new Spool();
  #opened = 0;

  constructor(options: InputOptions) {
    this.#options = options;
  }

  /** @throws UserError where a path into an archive leads to nothing */
  async addFile({ path, named, parts }: Candidate): Promise<void> {
    const { mayRead, deadlineMs, problems } = this.#options;
    if (this.#opened++ >= MIN_OPENED && performance.now() > deadlineMs) {
      this.isLate = true;
      problems.add('not opened within the time budget: pass fewer files', path);
      return;
    }
    const content = rememberEnds(path, fileContent(path, mayRead));
    await this.#add({ path, origin: path, named, content }, parts);
  }

  /** Adds a pipe or pasted text. @throws UserError where it cannot be read */
  async addStream(path: string, stream: string): Promise<void> {
    if (!isPasted(path) && this.#options.mayRead !== undefined) {
      throw new UserError(
        'Standard input and pipes can be read only on the command line. Pass a file, or pass the lines as "text" to analyze_logs.',
      );
    }
    const content = isPasted(path) ? pastedContent(path) : await readPipe(path, this.#spool);
    await this.#add({ path, origin: path, named: true, content, stream });
  }

  async #add(input: Input, parts?: readonly ArchivePart[]): Promise<void> {
    const { signal, problems } = this.#options;
    await takeTurns();
    signal?.throwIfAborted();
    let inspection: Inspection;
    try {
      inspection = inspectFile(input);
    } catch (error) {
      problems.add(`not read, ${errorReason(error)}`, input.path);
      return;
    }
    const { bytes, modifiedMs, packed, refused, shouldWarn } = inspection;
    this.sizes.set(input.path, bytes);
    if (packed !== undefined) await this.#addArchive(input, inspection, parts);
    else if (parts?.[0] !== undefined)
      throw new UserError(
        `No such file or folder: ${parts[0].given}. ${input.path} is a file, not an archive.`,
      );
    else if (refused === undefined) this.texts.push({ ...input, bytes, modifiedMs });
    else if (input.named || shouldWarn) problems.add(refused, input.path);
    else problems.addQuietly(refused, input.path);
  }

  async #addArchive(archive: Input, inspection: Inspection, parts?: readonly ArchivePart[]): Promise<void> {
    const { signal, deadlineMs, problems } = this.#options;
    // The archive libraries are loaded on demand.
    const { unpack } = await import('./archives/unpack.ts');
    let unpacked: Unpacked;
    try {
      unpacked = await unpack(archive, inspection, { spool: this.#spool, signal, deadlineMs });
    } catch (error) {
      signal?.throwIfAborted();
      problems.add(`not read, ${errorReason(error)}`, archive.path);
      return;
    }
    this.isLate ||= unpacked.isLate === true;
    const pathOf = (name: string): string => (name === '' ? archive.path : join(archive.path, name));
    const isWanted = (name: string): boolean => parts?.some((part) => isInPart(name, part)) ?? true;
    const holdsWanted = (name: string): boolean =>
      name === '' || isWanted(name) || parts?.some(({ inner }) => inner.startsWith(`${name}/`)) === true;
    const damaged = unpacked.problems.filter(({ name }) => holdsWanted(name));
    for (const { name, problem } of damaged) problems.add(problem.replace(/^is /, ''), pathOf(name));
    if (damaged.length === 0) for (const part of parts ?? []) checkPart(part, archive.path, unpacked);
    if (unpacked.members.length === 0) problems.addQuietly('archive without files', archive.path);
    for (const { name, content } of unpacked.members) {
      const named = name === '' ? archive.named : parts?.some(({ inner }) => inner === name) === true;
      if (isWanted(name)) await this.#add({ ...archive, path: pathOf(name), content, named });
    }
  }
}

function checkPart(part: ArchivePart, archive: string, { members }: Unpacked): void {
  if (members.some(({ name }) => isInPart(name, part))) return;
  const shown = listAndCount(members, MEMBERS_SHOWN, ({ name }) => name || 'one compressed file');
  throw new UserError(`No file matches ${part.given}. ${archive} contains: ${shown || 'no files'}.`);
}
