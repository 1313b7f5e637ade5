import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { compareStateOutput } from '#analysis/state/answer-schema';
import { compareState } from '#index';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

/** Writes files into a temporary folder. Anything but text and bytes is written as JSON. */
export function writeFiles(files) {
  const folder = temporaryFolder();
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    const isRaw = typeof content === 'string' || Buffer.isBuffer(content);
    writeFileSync(join(folder, name), isRaw ? content : JSON.stringify(content));
  }
  return folder;
}

/** Compares files by name and content, and checks the answer against the tool's schema. */
export async function compareFiles(files, args = {}, options = {}) {
  const answer = await compareState({ paths: ['.'], ...args }, { baseFolder: writeFiles(files), ...options });
  compareStateOutput.strict().parse(answer);
  return answer;
}

/** Compares JSON snapshots of the nodes a, b, c and so on. */
export function compare(snapshots, args = {}) {
  const files = snapshots.map((snapshot, i) => [`${String.fromCharCode(97 + i)}.json`, snapshot]);
  return compareFiles(Object.fromEntries(files), args);
}

/** Each difference as `path relation nodes-that-are-behind`. */
export function outline({ differences = [] }) {
  return differences.map(({ path, relation, behind = [] }) => [path, relation, ...behind].join(' '));
}
