/**
 * Writes the folder of one recording: the logs and OTLP exports of a run, and a manifest that says what ran, how it
 * ended and whether the files are complete. Secrets that become known during the run are masked in the files
 * afterward.
 */

import {
  closeSync,
  existsSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  renameSync,
  truncateSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { errorCode, errorReason } from '#common/errors';
import { maskArguments, maskSecrets } from '#common/safety/mask-secrets';
import { RECORDING_MANIFEST, type RecordingManifest } from '#formats/files/recording-manifest';
import { runSecrets } from '../events/run-secrets.ts';
import { hideInJson, maskFile } from './mask-file.ts';

const RENAME = { tries: 40, waitMs: 50 };

interface SavedFile {
  /** Undefined once the recording is finished. */
  fd: number | undefined;
  bytes: number;
  /** The version of the known secrets with which the whole file was last masked. */
  maskedAt?: number | undefined;
}

/** What the manifest says about the processes. */
export type ProcessOutcomes = Omit<
  RecordingManifest,
  'format' | 'command' | 'started_at' | 'ended_at' | 'complete'
>;

/**
 * The files of one recording. Lines go straight to the operating system, so all that was appended survives if this
 * process is killed. The folder is created with its first file.
 */
export class RecordingFolder {
  hasFailedWrite = false;
  /**
   * Whether an OTLP export was refused. A retry cannot be told from a new export, so a retry does not clear this
   * flag.
   */
  hasLostExports = false;
  readonly startMs: number = Date.now();
  #path: string;
  readonly #onProblem: (problem: string) => void;
  readonly #files = new Map<string, SavedFile>();
  readonly #secrets = runSecrets();
  #manifest: RecordingManifest | undefined;
  #manifestMaskedAt = 0;

  constructor(path: string, onProblem: (problem: string) => void) {
    this.#path = path;
    this.#onProblem = onProblem;
  }

  get path(): string {
    return this.#path;
  }

  get absolutePath(): string {
    return resolve(this.#path);
  }

  /** Empties a file of this recording. */
  clear(name: string): void {
    const file = this.#files.get(name);
    if (file === undefined) return;
    this.#attempt(name, () => truncateSync(this.#pathOf(name)));
    file.bytes = 0;
  }

  get isEmpty(): boolean {
    return this.#files.values().every(({ bytes }) => bytes === 0);
  }

  /** Marks the recording as incomplete until `finish`. */
  begin(command: readonly string[]): void {
    if (this.#manifest) return;
    this.#writeManifest({
      format: 1,
      command: maskArguments(command).map((word) => maskSecrets(word)),
      started_at: new Date(this.startMs).toISOString(),
      complete: false,
    });
  }

  /** Changes the manifest, if the run has begun. */
  update(outcome: ProcessOutcomes): void {
    if (this.#manifest) this.#writeManifest({ ...this.#manifest, ...outcome });
  }

  /** Says how the run ended, if it began. A write that is cut short leaves invalid JSON, which also counts as incomplete. */
  finish(outcome: ProcessOutcomes): void {
    this.maskKnownSecrets();
    const complete = !this.hasFailedWrite && !this.hasLostExports && outcome.missing === undefined;
    if (this.#manifest)
      this.#writeManifest({ ...this.#manifest, ended_at: new Date().toISOString(), ...outcome, complete });
  }

  /** Masks the secrets that are known by now in all saved files. */
  maskKnownSecrets(): void {
    const { version } = this.#secrets;
    this.#closeFiles();
    for (const [name, file] of this.#files) {
      if (version === 0 || file.maskedAt === version) continue;
      this.#attempt(name, () => {
        const path = join(this.#path, name);
        // A test may have removed its recording.
        if (existsSync(path)) file.bytes = maskFile(path, this.#secrets) ?? file.bytes;
        file.maskedAt = version;
      });
    }
    if (this.#manifest?.ended_at !== undefined && this.#manifestMaskedAt !== version)
      this.#writeManifest(this.#manifest);
  }

  moveTo(path: string): void {
    this.#attempt(path, () => {
      mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
      rename(this.#path, path);
      this.#path = path;
    });
  }

  /** Appends complete lines to a file, all or none. @returns the problem if they were not written */
  append(name: string, lines: string | Buffer): string | undefined {
    const problem = this.#attempt(name, () => this.#append(name, Buffer.from(lines)));
    // An export may arrive after its run is finished.
    if (this.#manifest?.ended_at !== undefined) {
      this.#closeFiles();
      if (problem !== undefined) this.#writeManifest({ ...this.#manifest, complete: false });
    }
    return problem;
  }

  #append(name: string, bytes: Buffer): void {
    const file: SavedFile = this.#files.get(name) ?? { fd: undefined, bytes: 0 };
    file.fd ??= openSync(this.#pathOf(name), this.#files.has(name) ? 'r+' : 'wx', 0o600);
    this.#files.set(name, file);
    try {
      for (let done = 0; done < bytes.length;)
        done += writeSync(file.fd, bytes, done, bytes.length - done, file.bytes + done);
    } catch (error) {
      // If this fails too, the next write starts at the same position, and readers skip a partial last line.
      ftruncateSync(file.fd, file.bytes);
      throw error;
    }
    file.bytes += bytes.length;
    file.maskedAt = undefined;
  }

  #closeFiles(): void {
    for (const file of this.#files.values()) {
      if (file.fd !== undefined) closeSync(file.fd);
      file.fd = undefined;
    }
  }

  #writeManifest(manifest: RecordingManifest): void {
    [this.#manifest, this.#manifestMaskedAt] = [manifest, this.#secrets.version];
    const text = JSON.stringify(manifest, null, 2);
    const hidden = this.#secrets.find(text).length > 0 ? hideInJson(text, this.#secrets) : text;
    this.#attempt(RECORDING_MANIFEST, () =>
      writeFileSync(this.#pathOf(RECORDING_MANIFEST), `${hidden}\n`, { mode: 0o600 }),
    );
  }

  #pathOf(name: string): string {
    mkdirSync(this.#path, { recursive: true, mode: 0o700 });
    return join(this.#path, name);
  }

  /** @returns the problem if the write fails */
  #attempt(name: string, write: () => void): string | undefined {
    try {
      write();
      return undefined;
    } catch (error) {
      const problem = `cannot write ${name}: ${errorReason(error)}`;
      this.hasFailedWrite = true;
      this.#onProblem(
        `${problem}. The recording is incomplete: free some space, or pass another folder as --out.`,
      );
      return problem;
    }
  }
}

/** Windows cannot rename a folder while a program, such as a virus scanner, has one of its files open. */
function rename(from: string, to: string): void {
  for (let left = process.platform === 'win32' ? RENAME.tries : 0; ; left--)
    try {
      renameSync(from, to);
      return;
    } catch (error) {
      if (left === 0 || !['EPERM', 'EBUSY', 'EACCES'].includes(errorCode(error) ?? '')) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RENAME.waitMs);
    }
}
