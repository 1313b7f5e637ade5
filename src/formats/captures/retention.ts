/**
 * Lists the stored captures, which are the folders of data fetched from sources such as Loki, and removes
 * those that are too old or exceed the size limit.
 */

import { existsSync, lstatSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { makePrivateFolder, ownFolder } from '#common/cache/private-folder';
import { sumBy } from '#common/counting';
import { errorCode } from '#common/errors';
import { type Manifest, readManifest } from '../files/capture-manifest.ts';
import { type CaptureSettings, captureSettings } from './settings.ts';

/** A folder that a process is writing (`part`), or the earlier state of a capture that it is replacing (`old`). */
const WORK_NAME = /^\.(part|old)-(\d+)-[0-9a-f]+-(.+)$/;

export interface StoredCapture {
  path: string;
  manifest: Manifest;
}

/** The name under which this process works on a capture. `tag` keeps concurrent calls apart. */
export function workName(role: 'part' | 'old', tag: string, capture: string): string {
  return `.${role}-${process.pid}-${tag}-${capture}`;
}

/** The captures in a folder, newest first. */
export function listCaptures(folder: string): StoredCapture[] {
  if (ownFolder(folder) === undefined) return [];
  return readdirSync(folder)
    .flatMap((name) => {
      const manifest = name.startsWith('.') ? undefined : readManifest(join(folder, name));
      return manifest ? { path: join(folder, name), manifest } : [];
    })
    .sort((a, b) => Date.parse(b.manifest.fetched_at) - Date.parse(a.manifest.fetched_at));
}

export function sizeOf({ files }: Manifest): number {
  return sumBy(files, ({ bytes }) => bytes);
}

/** Creates the capture folder, removes what has expired, and returns the folder. */
export function prepareCaptures(): string {
  const settings = captureSettings();
  makePrivateFolder(settings.folder);
  pruneCaptures(settings);
  return settings.folder;
}

/** Keeps the newest captures that fit. Only folders with a manifest, and abandoned work, are removed. */
export function pruneCaptures({ folder, limitBytes, maxAgeMs }: CaptureSettings, nowMs = Date.now()): void {
  if (ownFolder(folder) === undefined) return;
  removeAbandoned(folder, nowMs - maxAgeMs);
  let bytes = 0;
  for (const { path, manifest } of listCaptures(folder)) {
    bytes += sizeOf(manifest);
    if (bytes <= limitBytes && nowMs - Date.parse(manifest.fetched_at) <= maxAgeMs) continue;
    try {
      // Renamed first, so that no reader finds half of it.
      const doomed = join(folder, workName('part', '0', path.slice(folder.length + 1)));
      renameSync(path, doomed);
      rmSync(doomed, { recursive: true, force: true });
    } catch (error) {
      if (errorCode(error) !== 'ENOENT') throw error;
    }
  }
}

function removeAbandoned(folder: string, oldestMs: number): void {
  for (const name of readdirSync(folder)) {
    const [, role, pid, capture = ''] = WORK_NAME.exec(name) ?? [];
    if (role === undefined) continue;
    const path = join(folder, name);
    const changedMs = lstatSync(path, { throwIfNoEntry: false })?.ctimeMs ?? Infinity;
    if (isRunning(Number(pid)) && changedMs > oldestMs) continue;
    // A crash between the two renames of a continued capture leaves only its earlier state.
    if (role === 'old' && !existsSync(join(folder, capture))) renameSync(path, join(folder, capture));
    else rmSync(path, { recursive: true, force: true });
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return errorCode(error) === 'EPERM';
  }
}
