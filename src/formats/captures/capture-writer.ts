/**
 * Writes a capture: a folder of files that were fetched from a source such as Loki, with a manifest that
 * lists them. The capture is written in a hidden folder and renamed into place, so that readers see all of it
 * or nothing.
 */

import { createHash, randomBytes } from 'node:crypto';
import { appendFileSync, constants, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { copyFile, open } from 'node:fs/promises';
import { dirname, extname, join } from 'node:path';
import { makePrivateFolder } from '#common/cache/private-folder';
import { MANIFEST_FILE, MAX_CAPTURE_DEPTH, META_FOLDER } from '../files/capture-layout.ts';
import type { Manifest } from '../files/capture-manifest.ts';
import { isIgnoredFolder } from '../files/walk-folder.ts';
import type { CaptureEntry } from './entry.ts';
import { workName } from './retention.ts';

/** The analyses read at most 20,000 files, so two full captures still fit in one call. */
export const MAX_CAPTURE_FILES = 10_000;
/** Keeps a name, with its extension and a hash, below the 255 bytes that file systems allow. */
const MAX_SEGMENT_CHARS = 120;
const RESERVED_ON_WINDOWS = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i;

type CaptureFile = Manifest['files'][number];

export class CaptureWriter {
  /** Where the capture is after `commit`. */
  readonly path: string;
  bytes = 0;
  records = 0;
  readonly #work: string;
  readonly #earlier: string;
  readonly #files = new Map<string, CaptureFile>();
  /** The file names in use, in lower case, since some file systems ignore case. */
  readonly #names = new Set<string>();
  #isContinued = false;

  constructor(folder: string, name: string) {
    const tag = randomBytes(4).toString('hex');
    this.path = join(folder, name);
    this.#work = join(folder, workName('part', tag, name));
    this.#earlier = join(folder, workName('old', tag, name));
    makePrivateFolder(folder);
    mkdirSync(join(this.#work, META_FOLDER), { recursive: true, mode: 0o700 });
  }

  get files(): CaptureFile[] {
    return [...this.#files.values()];
  }

  /** Starts from a copy of the stored capture, which stays as it is until `commit`. Its line numbers stay valid. */
  async continueFrom({ files }: Manifest): Promise<void> {
    this.#isContinued = true;
    for (const { key, records, bytes } of files) {
      // The name is derived again, because the manifest could have been edited.
      const file = this.#fileOf(key);
      await copyFile(join(this.path, file.name), join(this.#work, file.name), constants.COPYFILE_FICLONE);
      this.#count(file, records, bytes);
    }
  }

  /** Appends all entries, or none if they would exceed a limit. Returns the limit that would be exceeded. */
  append(entries: readonly CaptureEntry[], maxBytes: number): 'bytes' | 'files' | undefined {
    const parts = new Map<string, { texts: string[]; records: number }>();
    for (const { file, text, records = 1 } of entries) {
      const key = JSON.stringify(file);
      const part = parts.getOrInsertComputed(key, () => ({ texts: [], records: 0 }));
      part.texts.push(text);
      part.records += records;
    }
    const chunks = Array.from(parts, ([key, { texts, records }]) => ({
      key,
      records,
      data: Buffer.from(`${texts.join('\n')}\n`),
    }));
    if (chunks.reduce((sum, { data }) => sum + data.length, this.bytes) > maxBytes) return 'bytes';
    const added = chunks.filter(({ key }) => !this.#files.has(key)).length;
    if (this.#files.size + added > MAX_CAPTURE_FILES) return 'files';
    for (const { key, records, data } of chunks) {
      const file = this.#fileOf(key);
      appendFileSync(join(this.#work, file.name), data, { mode: 0o600 });
      this.#count(file, records, data.length);
    }
    return undefined;
  }

  async commit(manifest: Manifest): Promise<void> {
    for (const { name } of this.#files.values()) {
      const file = await open(join(this.#work, name), 'r+');
      await file.sync().finally(() => file.close());
    }
    const text = `${JSON.stringify(manifest, null, 2)}\n`;
    writeFileSync(join(this.#work, META_FOLDER, MANIFEST_FILE), text, { mode: 0o600, flush: true });
    if (this.#isContinued) renameSync(this.path, this.#earlier);
    renameSync(this.#work, this.path);
    rmSync(this.#earlier, { recursive: true, force: true });
  }

  /** Removes what was not committed. */
  discard(): void {
    rmSync(this.#work, { recursive: true, force: true });
  }

  #count(file: CaptureFile, records: number, bytes: number): void {
    file.records += records;
    file.bytes += bytes;
    this.records += records;
    this.bytes += bytes;
  }

  #fileOf(key: string): CaptureFile {
    const known = this.#files.get(key);
    if (known !== undefined) return known;
    const segments: string[] = JSON.parse(key);
    let name = segments.slice(-MAX_CAPTURE_DEPTH).map(safeSegment).join('/');
    if (this.#names.has(name.toLowerCase())) {
      const ending = extname(name);
      const hash = createHash('sha256').update(key).digest('hex').slice(0, 8);
      name = `${name.slice(0, name.length - ending.length)}-${hash}${ending}`;
    }
    mkdirSync(dirname(join(this.#work, name)), { recursive: true, mode: 0o700 });
    const file = { name, key, records: 0, bytes: 0 };
    this.#names.add(name.toLowerCase());
    this.#files.set(key, file);
    return file;
  }
}

/** A name that is valid on every platform, is not hidden, and cannot leave its folder or be read as a glob or a flag. */
function safeSegment(segment: string): string {
  const plain = segment.replace(/[^\w.@+=-]|^[.-]|\.$/g, '_') || '_';
  const ending = extname(plain).slice(0, 10);
  const short = plain.length > MAX_SEGMENT_CHARS ? `${plain.slice(0, MAX_SEGMENT_CHARS)}${ending}` : plain;
  return RESERVED_ON_WINDOWS.test(short) || isIgnoredFolder(short) ? `_${short}` : short;
}
