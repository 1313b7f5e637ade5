/**
 * Starts, resets and stops the services of a system file, such as a database, for the two commands of `dsdebug race`.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Launch } from '../events/source.ts';
import { checkSystem } from '../system/check-system.ts';
import { setUp } from '../system/program.ts';
import { readSystemFile } from '../system/read-system.ts';
import { System } from '../system/system.ts';
import { closeWorkspace, openWorkspace, type Workspace } from '../system/workspace.ts';

export class RaceServices implements AsyncDisposable {
  readonly #workspace: Workspace;
  #system: System | undefined;
  /** After a failed start or reset the logs are kept, since the error message names them. */
  #hasFailed = false;

  /**
   * Reads a system file, ignoring its command, check and faults: the raced commands replace them.
   * @throws UserError if the file is not valid
   */
  static async open(file: string, say: (message: string) => void): Promise<RaceServices> {
    const spec = {
      ...readSystemFile(file),
      command: undefined,
      check: undefined,
      faults: [],
      instrument: false,
    };
    await checkSystem(spec);
    const out = mkdtempSync(join(tmpdir(), 'dsdebug-recording-'));
    return new RaceServices(openWorkspace(spec, { out, isRepeated: false, say }));
  }

  private constructor(workspace: Workspace) {
    this.#workspace = workspace;
  }

  /** Starts the services, anew if they are `fresh`, and runs the `reset`. @throws UserError if any of that fails */
  async beginRun(): Promise<void> {
    this.#hasFailed = true;
    if (this.#system === undefined) await setUp(this.#workspace);
    if (this.#system === undefined || this.#workspace.spec.fresh) {
      await this.#system?.[Symbol.asyncDispose]();
      this.#system = new System(this.#workspace, 'none');
      await this.#system.start();
    }
    await this.#system.reset();
    this.#hasFailed = false;
  }

  prepare(line: string, role: string): Launch | undefined {
    return this.#system?.prepare({ run: line, folder: undefined, env: this.#workspace.spec.env }, role);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const workspace = this.#workspace;
    if (this.#hasFailed) workspace.interruption.send('SIGTERM');
    await this.#system?.[Symbol.asyncDispose]();
    closeWorkspace(workspace, this.#system?.outcome ?? {});
    if (!this.#hasFailed) rmSync(workspace.recording.path, { recursive: true, force: true });
  }
}
