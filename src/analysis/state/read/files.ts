/** Finds snapshot files and reads their text. Unlike logs, files with equal content are separate nodes. */

import { isUtf8 } from 'node:buffer';
import { relative, sep } from 'node:path';
import { GroupedWarnings } from '#common/errors';
import type { RunContext } from '#common/run-context';
import { UserError } from '#common/user-error';
import { collectPaths, commonFolder } from '#formats/files/collect-paths';
import type { Located } from '#formats/files/content';
import { InputOpener, streamName } from '#formats/files/open-inputs';
import { readText } from '#formats/files/read-bytes';
import { COMPRESSED, type Dialect, detectDialects, FORMAT_NAMES, isClientError } from './formats.ts';
import { MalformedSnapshot } from './text.ts';

export interface SnapshotFile extends Located, Dialect {
  /** Relative to the root, with forward slashes. */
  name: string;
  bytes: number;
}

export interface SnapshotFiles {
  root: string;
  /** In natural order: `node-2` before `node-10`. */
  files: SnapshotFile[];
  warnings: string[];
  /** The number of files that may be snapshots but cannot be read. */
  unusable: number;
  /** Whether the deadline left files unopened. */
  isLate: boolean;
}

const MAX_FILES = 500;
/** A parsed snapshot takes several times the size of its text. */
const MAX_SNAPSHOT_MIB = 256;
const HEAD_BYTES = 16 * 1024;
/** What redis-cli and mysql print first if their standard error was saved too. */
const PASSWORD_WARNING = /^(?:Warning:|mysql: \[Warning\]) Using a password [^\n]{1,200}\n/;
/** Files that lie beside snapshots in a folder. */
const OTHER_FILE = /\.(?:log|md|rst|html?|sh|py|[cm]?js|ts)$|(?:^|\/)(?:\.(?!env)|README|LICENSE)[^/]*$/i;

/** @throws UserError if a path is missing or not allowed, or if there are too many files */
export async function findSnapshots(paths: readonly string[], context: RunContext): Promise<SnapshotFiles> {
  const { baseFolder, mayRead, signal, deadlineMs = Infinity } = context;
  const problems = new GroupedWarnings();
  const onDisk = paths.filter((path) => streamName(path) === undefined);
  const collected = await collectPaths(onDisk, {
    baseFolder,
    mayRead,
    signal,
    maxFiles: MAX_FILES,
    problems,
  });
  const opener = new InputOpener({ mayRead, signal, deadlineMs, problems });
  if (!collected.isOverLimit)
    for (const candidate of collected.candidates.values()) await opener.addFile(candidate);
  for (const path of new Set(paths)) {
    const stream = streamName(path);
    if (stream === undefined) continue;
    if (mayRead)
      throw new UserError('Standard input and pipes can be read only on the command line. Pass files.');
    await opener.addStream(path, stream);
  }
  if (collected.isOverLimit || opener.texts.length > MAX_FILES)
    throw new UserError(`"paths" selects more than ${MAX_FILES} files. Pass one snapshot for each node.`);

  const candidates = [...collected.candidates.values()].map(({ path }) => path);
  const root = candidates.length > 0 ? commonFolder(candidates) : baseFolder;
  const nameOf = (path: string): string => streamName(path) ?? relative(root, path).replaceAll(sep, '/');
  const texts: (Located & { name: string; bytes: number; head: string })[] = [];
  for (const { path, content, bytes, named } of opener.texts) {
    const name = nameOf(path);
    if (!named && OTHER_FILE.test(name.replace(COMPRESSED, ''))) {
      problems.addSkipped('not a snapshot by its name, skipped unless passed explicitly', path);
      continue;
    }
    const head = (await readUpTo({ path, content }, HEAD_BYTES, context)).text.slice(0, HEAD_BYTES);
    if (bytes === 0) problems.add('not compared: it is empty', path);
    else if (isClientError(head))
      problems.add('not compared: it holds an error message; take the snapshot again', path);
    else texts.push({ path, content, bytes, name, head });
  }
  const dialects = detectDialects(texts);
  const files = texts.flatMap(({ head: _, ...file }, i) => {
    const dialect = dialects[i];
    if (dialect === undefined) problems.add(`not compared: expected ${FORMAT_NAMES}`, file.path);
    return dialect === undefined ? [] : { ...file, ...dialect };
  });
  files.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  const warnings = [...collected.empty, ...problems.lines(nameOf)];
  return { root, files, warnings, unusable: problems.unread, isLate: opener.isLate };
}

/**
 * The entire text of a snapshot.
 * @throws MalformedSnapshot if it cannot be read to its end
 */
export async function readSnapshot(file: SnapshotFile, context: RunContext): Promise<string> {
  const maxBytes = MAX_SNAPSHOT_MIB * 2 ** 20;
  const { text, problem } = await readUpTo(file, maxBytes, context, false);
  if (problem !== undefined) throw new MalformedSnapshot(`it ${problem.split(';')[0]}`);
  if (text.trim() === '' && file.format !== 'reply') throw new MalformedSnapshot('it is empty');
  return text;
}

async function readUpTo(
  file: Located,
  maxBytes: number,
  { signal, deadlineMs }: RunContext,
  takesPart = true,
): Promise<{ text: string; problem: string | undefined }> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  const take = (chunk: Buffer): boolean => {
    chunks.push(Buffer.from(chunk));
    bytes += chunk.length;
    return bytes <= maxBytes;
  };
  const problem = await readText(file, take, { ...(signal && { signal }), deadlineMs });
  if (bytes > maxBytes && !takesPart)
    return {
      text: '',
      problem: `is larger than ${MAX_SNAPSHOT_MIB} MiB: export and compare one part of the state at a time`,
    };
  const text = Buffer.concat(chunks);
  // Different invalid bytes would decode to the same character, and compare as equal.
  const invalid = takesPart || isUtf8(text) ? undefined : 'is not valid UTF-8: save or convert it as UTF-8';
  return { text: text.toString().replace(PASSWORD_WARNING, ''), problem: problem ?? invalid };
}
