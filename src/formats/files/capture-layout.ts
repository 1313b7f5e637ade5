/** How a capture, the folder that a fetch writes, is recognized among the inputs of a call. */

import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** The folder in a capture that holds what is not telemetry. Its files are not read as input. */
export const META_FOLDER = '_capture';
export const MANIFEST_FILE = 'manifest.json';
/** The most path segments of a file in a capture. */
export const MAX_CAPTURE_DEPTH = 8;

/** The captures that the files on disk belong to. */
export function findCaptureFolders(paths: readonly string[]): string[] {
  const folders = new Set<string>();
  let level = new Set(paths);
  for (let depth = 0; depth < MAX_CAPTURE_DEPTH; depth++) {
    level = new Set(Array.from(level, dirname));
    for (const folder of level) folders.add(folder);
  }
  return [...folders].filter((folder) => existsSync(join(folder, META_FOLDER, MANIFEST_FILE)));
}

/** Whether a path is the manifest of a capture or the counts of a reduced one. */
export function isCaptureMetadata(path: string): boolean {
  return basename(dirname(path)) === META_FOLDER && /\.jsonl?$/.test(path);
}

/** The first member of a captured span. Its line is a log record too, but an analysis reads it only as a span. */
export const SPAN_MARK = { signal: 'span' };

export function isCapturedSpans(head: string): boolean {
  return head.startsWith(JSON.stringify(SPAN_MARK).slice(0, -1));
}
