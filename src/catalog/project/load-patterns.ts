/**
 * Loads a project's own *patterns*: YAML files in `.dsdebug/patterns`, each of which names a failure and the log
 * text that shows it. The files come from a repository and are untrusted, so their number and size are limited. A
 * *problem* here is a reason why a file is not used.
 */

import { createHash } from 'node:crypto';
import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { errorReason } from '#common/errors';
import { type ProjectContext, projectFolders } from '#common/project-folders';
import { quoteLine } from '#common/safety/quote-line';
import { loadCatalog } from '../patterns/load-catalog.ts';
import type { ProjectPattern } from './project-pattern.ts';

export interface ProjectPatterns {
  readonly patterns: readonly ProjectPattern[];
  /** A sentence for each file that is not used. */
  readonly problems: readonly string[];
  /** A sentence for each entry of a pattern's `match` list that is valid, but will hardly ever match. */
  readonly doubts: readonly string[];
  /** The first problems and the first doubts, as warnings for an answer. */
  readonly warnings: readonly string[];
  /** Changes with the content of any file. */
  readonly version: string;
}

const MAX_FILES = 100;
const MAX_FILE_BYTES = 16_384;
const MAX_WARNINGS = 3;

const YAML_FILE = /\.ya?ml$/i;
const WHERE = 'only .yaml files directly in .dsdebug/patterns are read. Move or rename it.';

let latest: ProjectPatterns | undefined;

/** The patterns in `.dsdebug/patterns`, as the files are now. A bad file is a problem, and the others still load. */
export async function loadProjectPatterns(context: ProjectContext): Promise<ProjectPatterns> {
  const problems: string[] = [];
  const files = projectFolders(context, 'patterns').flatMap((folder) => readFolder(folder, problems));
  for (const name of misplacedFiles(context)) problems.push(`.dsdebug/${name}: ${WHERE}`);
  const version = createHash('sha256')
    .update(JSON.stringify([files, problems]))
    .digest('hex');
  if (latest?.version === version) return latest;
  const patterns: ProjectPattern[] = [];
  for (const { file, text } of files) {
    const pattern = await (await import('./project-pattern.ts')).parsePattern(file, text);
    if (typeof pattern === 'string') problems.push(pattern);
    else {
      const { id } = pattern;
      const owner = loadCatalog().patterns.has(id)
        ? 'the catalog'
        : patterns.find((other) => other.id === id)?.file;
      if (owner === undefined) patterns.push(pattern);
      else problems.push(`${file}: id: "${id}" is already used by ${owner}. Choose another id.`);
    }
  }
  const safe = problems.map((problem) => quoteLine(problem, 500));
  const warnings = safe.slice(0, MAX_WARNINGS).map((problem) => `Pattern not used: ${problem}`);
  if (safe.length > MAX_WARNINGS)
    warnings.push('More pattern files are not used; dsdebug doctor lists them.');
  const doubts = patterns.flatMap((pattern) =>
    pattern.doubts.map((doubt) => quoteLine(`Pattern may never match: ${doubt}`, 500)),
  );
  latest = {
    patterns,
    problems: safe,
    doubts,
    warnings: [...warnings, ...doubts.slice(0, MAX_WARNINGS)],
    version,
  };
  return latest;
}

/**
 * The entries of `.dsdebug` that probably belong in `.dsdebug/patterns`: YAML files, and anything named `pattern`.
 */
function misplacedFiles(context: ProjectContext): string[] {
  try {
    return projectFolders(context, '.')
      .flatMap((folder) => readdirSync(folder))
      .filter((name) => YAML_FILE.test(name) || name === 'pattern');
  } catch {
    return [];
  }
}

function readFolder(folder: string, problems: string[]): { file: string; text: string }[] {
  const attempt = <T>(name: string, read: () => T[]): T[] => {
    try {
      return read();
    } catch (error) {
      problems.push(`${name}: ${errorReason(error)}.`);
      return [];
    }
  };
  const entries = attempt(folder, () => readdirSync(folder, { withFileTypes: true })).filter(
    ({ name }) => !name.startsWith('.'),
  );
  const names = entries.map(({ name }) => name).filter((name) => YAML_FILE.test(name));
  for (const entry of entries.slice(0, MAX_FILES))
    if (
      !YAML_FILE.test(entry.name) &&
      (entry.isDirectory() || /\.(?:json|toml|ya?ml\.txt)$/i.test(entry.name))
    )
      problems.push(`.dsdebug/patterns/${entry.name}: ${WHERE}`);
  if (names.sort().length > MAX_FILES)
    problems.push(`${folder}: only the first ${MAX_FILES} of ${names.length} files are read. Remove some.`);
  return names.slice(0, MAX_FILES).flatMap((name) => {
    const [file, path] = [`.dsdebug/patterns/${name}`, join(folder, name)];
    return attempt(file, () => {
      const stats = lstatSync(path);
      if (!stats.isFile())
        throw new Error('not a regular file. Links are not followed, so copy the file here');
      if (stats.size > MAX_FILE_BYTES) throw new Error(`larger than ${MAX_FILE_BYTES} bytes. Shorten it`);
      return [{ file, text: readFileSync(path, 'utf8') }];
    });
  });
}
