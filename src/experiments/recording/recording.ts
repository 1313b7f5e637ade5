/**
 * Owns all that an experiment saves: the folders of its runs, the wire log with a line for each message, and copies
 * of the log files that it follows. It also tells the user of problems with saving. Runs that go in parallel each get
 * a branch of the experiment's recording, which is their `trunk`.
 */

import { parse } from 'node:path';
import { errorReason } from '#common/errors';
import { beginLearning, runSecrets } from '../events/run-secrets.ts';
import type { ProcessOutcomes } from './folder.ts';
import { Folders } from './folders.ts';
import { FollowedFile } from './followed-file.ts';
import { type ExportCounts, noExports } from './receiver/receiver.ts';
import { learnCommand, learnSurroundings } from './settings-secrets.ts';
import { WIRE_LOG, WireLog } from './wire-log.ts';

const MAX_PROBLEMS_SHOWN = 20;

export interface RecordingSettings {
  readonly out: string;
  /** Whether each run has a folder of its own. */
  readonly isRepeated: boolean;
  /** The words of the command, for the manifest. */
  readonly command: readonly string[];
  /** Absolute paths of log files. */
  readonly follow: readonly string[];
  /** The names of the logs that the services and their taps write. */
  readonly reserved: readonly string[];
  /** Shows a message to the user. */
  say(message: string): void;
}

export class Recording {
  readonly path: string;
  readonly folders: Folders;
  readonly wireLog: WireLog;
  readonly exports: ExportCounts;
  readonly say: (message: string) => void;
  readonly #command: readonly string[];
  readonly #reserved: readonly string[];
  readonly #problems: Set<string>;
  readonly #taken: Set<string>;
  readonly #followed: FollowedFile[];
  readonly #endLearning: (() => void) | undefined;

  /** @throws UserError if the folder or a followed file cannot be used */
  constructor({ out, isRepeated, command, follow, reserved, say }: RecordingSettings, trunk?: Recording) {
    this.path = out;
    this.say = (message) => say(runSecrets().hide(message));
    this.#command = command;
    this.#taken = new Set(reserved.map((name) => name.toLowerCase()));
    this.#reserved = reserved;
    this.#problems = trunk ? trunk.#problems : new Set();
    this.exports = trunk?.exports ?? noExports();
    this.#endLearning = trunk ? undefined : beginLearning(this);
    try {
      this.folders = new Folders(out, isRepeated, (problem) => this.report(problem), trunk?.folders);
      this.#followed = follow.map(
        (path) => new FollowedFile(path, this.claim(parse(path).name), this.folders),
      );
    } catch (error) {
      this.#endLearning?.();
      throw error;
    }
    this.wireLog = new WireLog(
      (lines) => this.folders.current.append(`${WIRE_LOG}.log`, lines),
      trunk?.wireLog,
    );
    if (trunk) return;
    for (const name of reserved) runSecrets().spare(name);
    learnSurroundings();
    learnCommand(command);
  }

  get hasTelemetry(): boolean {
    const { traces, logs, metrics } = this.exports;
    return traces + logs + metrics > 0;
  }

  /** What the manifest says about the followed files. */
  get outcome(): ProcessOutcomes {
    const missing = this.#followed.flatMap(({ wasFound, path }) => (wasFound ? [] : `${path} never existed`));
    return missing.length > 0 ? { missing } : {};
  }

  /** Reserves the name of a new log. A name that is taken, ignoring case, gets a number: `app`, `app-2`. */
  claim(wanted: string): string {
    let name = wanted;
    for (let number = 2; this.#taken.has(name.toLowerCase()); number++) name = `${wanted}-${number}`;
    this.#taken.add(name.toLowerCase());
    return name;
  }

  /** Writes the first manifest of the current folder. A recording that never gets that far leaves its folder empty. */
  begin(): void {
    this.folders.begin(this.#command);
  }

  /** Saves what is still held back, into the current folder. */
  flush(): void {
    this.wireLog.flush();
    for (const file of this.#followed)
      try {
        file.poll();
      } catch (error) {
        this.folders.current.hasFailedWrite = true;
        this.report(`cannot follow ${file.path}: ${errorReason(error)}. The recording is incomplete.`);
      }
  }

  /** Empties the logs of the services and their proxies in the current folder, after a start that does not count. */
  discardLogs(): void {
    for (const name of this.#reserved) this.folders.current.clear(`${name}.log`);
  }

  /** A recording of one run, for runs that go side by side. It shares the counts and the problems of this one. */
  branch(): Recording {
    return new Recording(
      {
        out: this.path,
        isRepeated: true,
        command: this.#command,
        follow: [],
        reserved: this.#reserved,
        say: this.say,
      },
      this,
    );
  }

  /** Says each problem once. */
  report(problem: string): void {
    if (this.#problems.has(problem) || this.#problems.size >= MAX_PROBLEMS_SHOWN) return;
    this.#problems.add(problem);
    this.say(problem);
  }

  /** @param outcome how the processes ended, for the only run or, with repeats, for the time outside the runs */
  finish(outcome: ProcessOutcomes): void {
    for (const file of this.#followed) file.close();
    this.folders.base.finish({ ...outcome, ...this.outcome });
    for (const folder of this.folders.all) folder.maskKnownSecrets();
    this.folders.tidy();
    this.#endLearning?.();
  }
}
