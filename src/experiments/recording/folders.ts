/**
 * Manages the folder given as `--out`, and routes log lines to the right recording in it. A recording is the logs and
 * telemetry of one run. The folder is one recording, or has one for each run of a repeated command.
 */

import { mkdirSync, readdirSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { partitionPoint } from '#common/binary-search';
import { errorCode, errorReason } from '#common/errors';
import { UserError } from '#common/user-error';
import { GIT_IGNORE, RECORDING_MANIFEST, RUN_FILES, SEARCH_FILE } from '#formats/files/recording-manifest';
import { orUndefined } from '../machine/or-undefined.ts';
import { RecordingFolder } from './folder.ts';

/**
 * The subfolders of a repeated command. `services` has what the services log before the first run and after the last.
 */
export const SUBFOLDERS = {
  failed: 'failed',
  passed: 'passed',
  unfinished: 'unfinished',
  services: 'services',
} as const;

/** In the folder of a search, the subfolder of each resumption has this name and a number. */
export const RESUMED = 'resumed-';

/** Takes the lines of logs. */
export interface Sink {
  /** @param name of the log, without its extension */
  appendLog(name: string, lines: string | Buffer): void;
}

export class Folders implements Sink {
  /** The number of lines saved from output and from followed files. */
  lines = 0;
  /** The only recording or, for a repeated command, the recording of the time outside the runs. */
  readonly base: RecordingFolder;
  readonly #runs: RecordingFolder[] = [];
  readonly #trunk: Folders;
  readonly #path: string;
  readonly #ignored: readonly string[];
  readonly #onProblem: (problem: string) => void;
  #current: RecordingFolder;
  #isHidden = false;
  /** When the last run ended. */
  #endMs = Infinity;

  /**
   * Creates the folder if it is missing. @throws UserError if it cannot be used or is not empty
   * @param trunk for one of several runs in parallel, the `Folders` of the whole experiment
   */
  constructor(path: string, isRepeated: boolean, onProblem: (problem: string) => void, trunk?: Folders) {
    this.#path = path;
    this.#onProblem = onProblem;
    this.#trunk = trunk ?? this;
    if (trunk) {
      this.#ignored = [];
      this.base = new RecordingFolder(
        join(path, SUBFOLDERS.unfinished, `run-${trunk.#runs.length + 1}`),
        onProblem,
      );
      this.#current = this.base;
      trunk.#runs.push(this.base);
      return;
    }
    const own = isRepeated
      ? [...Object.values(SUBFOLDERS), 'plain', 'tried', 'failure-*', `${RESUMED}*`, `${SEARCH_FILE}*`]
      : [RECORDING_MANIFEST, '*.log', '*.jsonl', RUN_FILES];
    // In a folder that the user made, git ignores only the recording's files, since other files may be added later.
    this.#ignored = createEmpty(path) ? ['*'] : [GIT_IGNORE, ...own].map((name) => `/${name}`);
    this.base = new RecordingFolder(isRepeated ? join(path, SUBFOLDERS.services) : path, onProblem);
    this.#current = this.base;
  }

  /** The recording that gets what arrives now. */
  get current(): RecordingFolder {
    return this.#current;
  }

  get all(): readonly RecordingFolder[] {
    return [this.base, ...this.#runs];
  }

  get hasEarlierRuns(): boolean {
    return this.#runs.length > 0;
  }

  /** Writes a `.gitignore` for the recordings, and the first manifest of the current folder. */
  begin(command: readonly string[]): void {
    const trunk = this.#trunk;
    if (!trunk.#isHidden) {
      const root = new RecordingFolder(this.#path, this.#onProblem);
      root.append(GIT_IGNORE, `${trunk.#ignored.join('\n')}\n`);
      root.finish({});
      trunk.#isHidden = true;
    }
    this.current.begin(command);
  }

  appendLog(name: string, lines: string | Buffer): void {
    for (let at = lines.indexOf('\n'); at >= 0; at = lines.indexOf('\n', at + 1)) this.#trunk.lines++;
    this.current.append(`${name}.log`, lines);
  }

  /** Makes a new folder the current one. It is `unfinished` until it is moved. */
  startRun(): RecordingFolder {
    this.#endMs = Infinity;
    this.#current = new RecordingFolder(join(this.#path, SUBFOLDERS.unfinished), this.#onProblem);
    this.#runs.push(this.current);
    return this.current;
  }

  /** Removes the folder `unfinished`, which parallel runs share, if it is empty. */
  tidy(): void {
    orUndefined(() => rmdirSync(join(this.#path, SUBFOLDERS.unfinished)));
  }

  /** What arrives from now on belongs to no run, until the next one starts. */
  endRuns(): void {
    this.#current = this.base;
    this.#endMs = Date.now();
  }

  /** The folder that was current at a time. For a time outside the recording, as of a fake clock, the current one. */
  at(timeMs: number): RecordingFolder {
    if (!(timeMs >= this.base.startMs && timeMs < this.#endMs)) return this.current;
    const runs = this.#runs;
    return runs[partitionPoint(runs.length, (i) => (runs[i]?.startMs ?? 0) <= timeMs) - 1] ?? this.base;
  }
}

/** @returns whether the folder is new @throws UserError if it cannot be used or is not empty */
function createEmpty(path: string): boolean {
  let isNew: boolean;
  let names: string[];
  try {
    isNew = mkdirSync(path, { recursive: true, mode: 0o700 }) !== undefined;
    names = readdirSync(path);
  } catch (error) {
    const reason = errorCode(error) === 'EEXIST' ? 'it is a file' : errorReason(error);
    throw new UserError(`cannot record into ${path}: ${reason}. Pass a new or empty folder as --out.`);
  }
  if (names.length > 0)
    throw new UserError(
      `${path} is not empty, and two runs in one folder would be analyzed as one. Pass a new or empty folder as --out.`,
    );
  return isNew;
}
