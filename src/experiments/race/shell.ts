/**
 * Runs the shell commands of `dsdebug race`, collects their output, and ends the processes that they leave running.
 */

import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { isWordedAsFailure } from '#catalog/signals/failure-words';
import { withoutSource } from '#catalog/tests/source-lines';
import { MIB } from '#common/quantity';
import { UserError } from '#common/user-error';
import { type ProcessTree, startTree } from '../processes/process-tree.ts';
import { baseEnvironment } from '../system/program.ts';
import type { RaceServices } from './race-services.ts';
import type { RaceSources } from './race-sources.ts';

const MAX_OUTPUT_BYTES = 4 * MIB;
/** The wait for output after a command exits. A process that the command left running may keep the pipe open. */
const LAST_OUTPUT_MS = 100;
const GRACE_MS = 2_000;
const LAST_LINES = 200;

/** A command has ended with a status other than 0. */
export class Exit extends Error {
  readonly status: number;
  /** The line of its output that says why. */
  readonly reason: string;
  /** The end of its output. */
  readonly output: string;

  constructor(status: number, output: string) {
    const lines = withoutSource(output.split('\n').slice(-LAST_LINES)).map((line) => line.trim());
    const reason =
      lines.findLast((line) => /^[\w.]{0,100}(?:[Ee]rror|Exception)\b.{0,40}: /.test(line)) ??
      lines.findLast((line) => isWordedAsFailure(line)) ??
      lines.findLast(Boolean);
    super(`exit ${status}${reason ? `: ${reason}` : ''}`);
    [this.status, this.reason, this.output] = [status, reason ?? '', output];
  }
}

export class Shell {
  readonly #sources: RaceSources;
  readonly #services: RaceServices | undefined;
  readonly #trees: ProcessTree[] = [];

  constructor(sources: RaceSources, services: RaceServices | undefined) {
    this.#sources = sources;
    this.#services = services;
  }

  /**
   * @returns the end of the command's standard output, and whether that is all of it
   * @throws Exit if the command fails
   */
  async run(line: string, role: string): Promise<{ text: string; isWhole: boolean }> {
    const plain = this.#services?.prepare(line, role) ?? { run: line, env: baseEnvironment() };
    const { run, env } = this.#sources.extend(plain) ?? plain;
    const tree = await startTree(run, { env, folder: undefined, stdin: 'ignore', graceMs: GRACE_MS });
    this.#trees.push(tree);
    this.#sources.noteStart(tree.pids);
    const [out, err] = [collect(tree.stdout), collect(tree.stderr)];
    const { exit_status: status } = await tree.exited;
    const ended = Promise.allSettled([finished(tree.stdout), finished(tree.stderr)]);
    await Promise.race([ended, sleep(LAST_OUTPUT_MS, undefined, { ref: false })]);
    if (status !== 0) throw new Exit(status ?? 1, `${out().text}\n${err().text}`);
    return out();
  }

  /** Runs a command that must succeed, such as that of `--setup`. @throws UserError */
  async runStep(line: string, option: string): Promise<void> {
    await this.run(line, option).catch((error) => {
      throw error instanceof Exit ? new UserError(`${option} ended with ${error.message}`) : error;
    });
  }

  /** Ends all that is still running. */
  async stop(): Promise<void> {
    await Promise.all(this.#trees.splice(0).map((tree) => tree.stop()));
  }
}

function collect(stream: Readable): () => { text: string; isWhole: boolean } {
  const chunks: Buffer[] = [];
  let [bytes, isWhole] = [0, true];
  stream.on('data', (chunk: Buffer) => {
    chunks.push(chunk);
    for (bytes += chunk.length; bytes > MAX_OUTPUT_BYTES; isWhole = false)
      bytes -= chunks.shift()?.length ?? 0;
  });
  return () => ({ text: Buffer.concat(chunks).toString(), isWhole });
}
