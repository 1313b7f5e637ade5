// The command line of a scorer, and the labelled cases that it names.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { exitWithUsage } from './server.mjs';

const SHARED_OPTIONS = { json: { type: 'boolean' }, only: { type: 'string', default: '' } };

/** Reads `PROJECT_DIR FOLDER... [--json] [--only TEXT]` and the scorer's own `options`. */
export function readArguments(usage, options = {}) {
  try {
    const { values, positionals } = parseArgs({
      options: { ...SHARED_OPTIONS, ...options },
      allowPositionals: true,
    });
    const [projectDir, ...folders] = positionals.map((path) => resolve(path));
    if (folders.length > 0) return { ...values, projectDir, folders };
  } catch (error) {
    process.stderr.write(`${error.message}\n`);
  }
  return exitWithUsage(`${usage} [--json] [--only TEXT]`);
}

/** The subfolders of `folders` that have a `truth.json`, and `only` in their name. */
export function readCases(folders, only = '') {
  return folders.flatMap((parent) =>
    readdirSync(parent)
      .filter((name) => name.includes(only) && existsSync(join(parent, name, 'truth.json')))
      .toSorted()
      .map((name) => ({
        name,
        folder: join(parent, name),
        truth: JSON.parse(readFileSync(join(parent, name, 'truth.json'), 'utf8')),
      })),
  );
}
