/** The manifest of a recording: what ran, how it ended, and whether all of it was saved. */

import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isObject } from '../../common/json.ts';
import { fileContent, type Located, type OpenContent, openContent, readPart } from './content.ts';

export const RECORDING_MANIFEST = 'dsdebug-recording.json';
export const GIT_IGNORE = '.gitignore';
/** Above the longest command line. */
const MAX_MANIFEST_BYTES = 16 * 2 ** 20;

export interface RecordingManifest {
  format: 1;
  /** With secrets masked. Empty if only OTLP was received. */
  command: readonly string[];
  started_at: string;
  ended_at?: string;
  /** As a shell reports it: 128 plus its number for a signal. */
  exit_status?: number;
  /** The signal that killed the command. */
  signal?: string;
  /** False until the recorder has ended without losing anything. */
  complete: boolean;
}

/** What is wrong with a recording, as clauses. */
export interface RecordingState {
  /** Why it may lack a part of the run. */
  gap?: string;
  /** How its command ended, unless it succeeded. It follows an article. */
  failure?: string;
}

/** Whether a file describes a recording or its folder, and so is no input. */
export function isRecordingMetadata(path: string): boolean {
  return [RECORDING_MANIFEST, GIT_IGNORE].includes(basename(path));
}

/**
 * The states of the recordings among the inputs of a call.
 * @param files all that were opened, which includes the manifests in folders and archives
 * @param onDisk the files whose manifest may be beside them without having been passed
 */
export function readRecordings(
  files: readonly Located[],
  onDisk: readonly string[],
  mayRead?: (realPath: string) => boolean,
): RecordingState[] {
  const manifests = new Map<string, Located>();
  for (const folder of new Set(onDisk.map((path) => dirname(path)))) {
    const path = join(folder, RECORDING_MANIFEST);
    if (existsSync(path)) manifests.set(path, { path, content: fileContent(path, mayRead) });
  }
  for (const file of files) if (basename(file.path) === RECORDING_MANIFEST) manifests.set(file.path, file);
  return Array.from(manifests.values(), describe);
}

function describe(file: Located): RecordingState {
  const name = basename(dirname(file.path));
  const manifest = parse(file);
  if (!isObject(manifest) || manifest.format !== 1)
    return { gap: `the manifest in ${name} cannot be read, so the recording may be incomplete` };
  const { complete, ended_at: end, exit_status: status = 0, signal } = manifest;
  const why = end === undefined ? 'its recorder was killed or is still running' : 'some data was not saved';
  const ending = signal === undefined ? `failed with exit status ${status}` : `was killed by ${signal}`;
  return {
    ...(complete !== true && { gap: `the recording in ${name} is incomplete (${why})` }),
    ...(status !== 0 && { failure: `command recorded in ${name} ${ending}` }),
  };
}

/** Undefined if the file cannot be read or is not JSON. */
function parse(file: Located): unknown {
  let content: OpenContent | undefined;
  try {
    content = openContent(file);
    return JSON.parse(readPart(content, 0, Math.min(content.size, MAX_MANIFEST_BYTES)).toString());
  } catch {
    return undefined;
  } finally {
    content?.close();
  }
}
