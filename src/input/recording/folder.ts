import {
  closeSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  readdirSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { errorCode, errorReason } from '../../common/problems.ts';
import { maskArguments, maskSecrets } from '../../common/safety/mask-secrets.ts';
import { UserError } from '../../common/user-error.ts';
import { GIT_IGNORE, RECORDING_MANIFEST, type RecordingManifest } from '../files/recording-manifest.ts';

/** What git ignores in a folder that the user made, and may later use for other files. */
const OWN_FILES = `/${GIT_IGNORE}\n/${RECORDING_MANIFEST}\n/*.log\n/*.jsonl\n`;

/**
 * The files of a recording. Lines go straight to the operating system, so all that was appended survives if this
 * process is killed.
 */
export class RecordingFolder {
  /** Whether a write has failed. */
  isIncomplete = false;
  readonly #path: string;
  readonly #onProblem: (problem: string) => void;
  readonly #files = new Map<string, { fd: number; bytes: number }>();
  readonly #isNew: boolean;
  #manifest: RecordingManifest | undefined;

  /** Creates the folder if it is missing. @throws UserError if it cannot be used or is not empty */
  constructor(path: string, onProblem: (problem: string) => void) {
    this.#path = path;
    this.#onProblem = onProblem;
    let names: string[];
    try {
      this.#isNew = mkdirSync(path, { recursive: true, mode: 0o700 }) !== undefined;
      names = readdirSync(path);
    } catch (error) {
      const reason = errorCode(error) === 'EEXIST' ? 'it is a file' : errorReason(error);
      throw new UserError(`cannot record into ${path}: ${reason}. Pass a new or empty folder as --out.`);
    }
    if (names.length > 0)
      throw new UserError(
        `${path} is not empty, and two runs in one folder would be analyzed as one. Pass a new or empty folder as --out.`,
      );
  }

  get isEmpty(): boolean {
    return [...this.#files.values()].every(({ bytes }) => bytes === 0);
  }

  /** Hides the folder from git, and marks the recording as incomplete until `finish`. */
  begin(command: readonly string[]): void {
    this.#manifest = {
      format: 1,
      command: maskArguments(command).map((word) => maskSecrets(word)),
      started_at: new Date().toISOString(),
      complete: false,
    };
    this.#write(GIT_IGNORE, this.#isNew ? '*\n' : OWN_FILES);
    this.#write(RECORDING_MANIFEST, `${JSON.stringify(this.#manifest, null, 2)}\n`);
  }

  /** Says how the run ended. A write that is cut short leaves invalid JSON, which also counts as incomplete. */
  finish(end: Pick<RecordingManifest, 'exit_status' | 'signal' | 'complete'>): void {
    const manifest = { ...this.#manifest, ended_at: new Date().toISOString(), ...end };
    this.#write(RECORDING_MANIFEST, `${JSON.stringify(manifest, null, 2)}\n`);
  }

  /** Appends complete lines to a file, all or none. @returns the problem if they were not written */
  append(name: string, lines: string): string | undefined {
    let file = this.#files.get(name);
    try {
      file ??= { fd: openSync(join(this.#path, name), 'wx', 0o600), bytes: 0 };
      this.#files.set(name, file);
      const bytes = Buffer.from(lines);
      for (let done = 0; done < bytes.length; )
        done += writeSync(file.fd, bytes, done, bytes.length - done, file.bytes + done);
      file.bytes += bytes.length;
      return undefined;
    } catch (error) {
      try {
        if (file !== undefined) ftruncateSync(file.fd, file.bytes);
      } catch {
        // The next write starts at the same position, and readers skip a partial last line.
      }
      return this.#fail(name, error);
    }
  }

  close(): void {
    for (const { fd } of this.#files.values()) closeSync(fd);
  }

  #write(name: string, text: string): void {
    try {
      writeFileSync(join(this.#path, name), text, { mode: 0o600 });
    } catch (error) {
      this.#fail(name, error);
    }
  }

  #fail(name: string, error: unknown): string {
    const problem = `cannot write ${name}: ${errorReason(error)}`;
    this.isIncomplete = true;
    this.#onProblem(
      `${problem}. The recording is incomplete: free some space, or pass another folder as --out.`,
    );
    return problem;
  }
}
