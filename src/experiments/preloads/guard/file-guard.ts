/**
 * Keeps an injected delay from damaging the user's files, as when a test is killed between emptying a file and writing
 * it. In a run with faults, a path that existed before the experiment is copied before a process destroys (empties,
 * replaces, moves or removes) it. If the process then ends during a delay and leaves the path damaged, the copy is put
 * back. A path is whole if it exists, has not been emptied, and is not partly written. A writer is a process that may
 * change files.
 */

import { readdirSync, type Stats } from 'node:fs';
import { join } from 'node:path';
import { errorReason } from '#common/errors';
import { listAndCount } from '#common/shorten';
import { nowMs } from '../../clock.ts';
import { orUndefined } from '../../machine/or-undefined.ts';
import { filesWrittenBy, hasEnded } from '../../machine/process-state.ts';
import type { PreloadedProcess } from '../processes.ts';
import type { ReportOf } from '../protocol.ts';
import { Copies, MAX_COPIES, putBack, statsOf, type TemporaryFolder } from './copies.ts';
import { stepOf, stepOfProgram } from './file-steps.ts';
import { GuardedPath } from './guarded-path.ts';
import type { Originals } from './originals.ts';
import { type DelayState, type Exit, Writer } from './writer.ts';

/** During a delay, the writers' open files are listed every 10 ms. */
const SAMPLE_MS = 10;
const MAX_NAMED = 3;

export interface FollowedProcess extends Pick<PreloadedProcess, 'name' | 'pid' | 'origin' | 'onGone'> {
  readonly start: { readonly folder?: string | undefined };
}

export interface GuardHost {
  readonly originals: Originals;
  readonly delays: DelayState;
  newFolder(): TemporaryFolder;
  /** Returns the name under which a path is shown to the user. */
  nameOf(path: string): string;
  report(sentence: string): void;
}

export class FileGuard implements Disposable {
  readonly #host: GuardHost;
  readonly #copies: Copies;
  readonly #paths = new Map<string, GuardedPath>();
  readonly #everGuarded = new Set<string>();
  readonly #unsaved = new Set<GuardedPath>();
  /** The writers, by process id. */
  readonly #writers = new Map<number, Writer>();
  /** `learning` is for a run without faults, which copies nothing and only shows what the test does to each path. */
  #mode: 'off' | 'learning' | 'saving' = 'off';
  #whileSaving = new DisposableStack();
  /** The time from which processes were being ended because of a delay. Infinity if that has not happened. */
  #cutMs = Infinity;
  #lastWriteMs = 0;

  constructor(host: GuardHost) {
    this.#host = host;
    this.#copies = new Copies(host.newFolder);
  }

  /** When a process last changed a file, or the current time while such a call is under way. */
  get lastWriteMs(): number {
    const isBusy = this.#writers.values().some(({ isGone, calls }) => !isGone && calls.size > 0);
    return isBusy ? nowMs() : this.#lastWriteMs;
  }

  /** Whether this run has emptied, replaced, moved or removed a path that existed before the experiment. */
  get hasChangedFiles(): boolean {
    return this.#paths.size > 0;
  }

  /** Forgets the previous run. */
  beginRun(): void {
    this[Symbol.dispose]();
    this.#mode = 'learning';
  }

  /** Notes that the run has faults. */
  arm(): void {
    if (this.#mode !== 'learning') return;
    this[Symbol.dispose]();
    this.#mode = 'saving';
    this.#whileSaving.use(setInterval(() => this.#sample(), SAMPLE_MS).unref());
    // A server may exit amid a run. The copies are removed by a later listener.
    const repair = (): void => this.endRun();
    process.prependListener('exit', repair);
    this.#whileSaving.defer(() => process.off('exit', repair));
  }

  /** Called before the delays that outlast the command are ended. */
  endCommand(exit: Exit): void {
    for (const writer of this.#writers.values()) {
      if (writer.isCommand) writer.exit ??= exit;
      writer.isUnheard = writer.isDelayed(this.#host.delays);
    }
    this.#noteEnded();
  }

  /** Restores what delays have damaged. This may be called again, once the services have stopped too. */
  endRun(): void {
    this.#noteEnded();
    if (this.#mode === 'learning')
      for (const { path, habit } of this.#paths.values()) this.#host.originals.noteHabit(path, habit);
    this.#mode = 'off';
    this.#repair();
  }

  [Symbol.dispose](): void {
    this.#whileSaving.dispose();
    this.#whileSaving = new DisposableStack();
    this.#copies[Symbol.dispose]();
    this.#paths.clear();
    this.#everGuarded.clear();
    this.#unsaved.clear();
    for (const [pid, { isGone }] of this.#writers) if (isGone) this.#writers.delete(pid);
    this.#cutMs = Infinity;
  }

  follow(speaker: FollowedProcess): Writer {
    const writer = new Writer(speaker.name, speaker.pid, speaker.origin === 'command', speaker.start.folder);
    this.#writers.set(speaker.pid, writer);
    speaker.onGone(() => this.#noteEnd(writer));
    return writer;
  }

  /** Notes that signals follow a delay, so that a process which ends from now on may have been cut short. */
  noteSignal(): void {
    this.#cutMs = Math.min(this.#cutMs, nowMs());
  }

  noteExit(pid: number, exit: Exit | undefined): void {
    const writer = this.#writers.get(pid);
    if (writer) writer.exit = exit;
  }

  /** Notes a call that may still be held. */
  noteCall(writer: Writer, report: ReportOf<'file' | 'run'>): void {
    const step = report.type === 'file' ? stepOf(report) : stepOfProgram(report, () => writer.workingFolder);
    if (step === undefined) return;
    writer.calls.set(report.call, { step, hasBegun: false });
    this.#paths.get(step.target ?? '')?.writers.add(writer);
  }

  /** Saves what a call is about to destroy. */
  beginCall(writer: Writer, number: number): void {
    const call = writer.calls.get(number);
    if (call === undefined || writer.isGone) return;
    const { destroys, source, target = '' } = call.step;
    const destroyed = this.#mode === 'off' ? [] : destroys.flatMap((path) => this.#guardTree(path));
    for (const guarded of [...destroyed, this.#paths.get(target)]) {
      if (guarded === undefined) continue;
      if (guarded.lastWriter !== writer) guarded.isOpen = undefined;
      guarded.writers.add(writer);
      guarded.lastWriter = writer;
      if (guarded.path === source) guarded.movedTo = target;
    }
    call.hasBegun = true;
    this.#releaseIfUnsafe(writer);
  }

  endCall(writer: Writer, number: number): void {
    if (writer.calls.delete(number)) this.#lastWriteMs = nowMs();
  }

  /** Notes that an operation is held. @returns what to call when it goes on */
  hold(writer: Writer): () => void {
    writer.held++;
    this.#sampleOf(writer);
    return () => {
      writer.held--;
      // The writer may close its files and end before the next sample.
      if (!writer.isGone) for (const guarded of this.#leftBy(writer)) guarded.isOpen = undefined;
    };
  }

  /** Whether a process has destroyed a path that could not be saved, and that is not whole again. */
  isUnsafe(writer: Writer): boolean {
    for (const guarded of this.#unsaved) {
      if (!guarded.writers.has(writer)) continue;
      const isDue = writer.calls
        .values()
        .some(({ step, hasBegun }) => hasBegun && step.destroys.includes(guarded.path));
      if (isDue || !guarded.isWhole(this.#cutMs)) return true;
      this.#forget(guarded);
    }
    return false;
  }

  /** The socket of a process is seen to close only some turns of the event loop after its end. */
  #noteEnded(): void {
    if (this.#paths.size === 0) return;
    for (const writer of this.#writers.values())
      if (!writer.isGone && hasEnded(writer.pid)) this.#noteEnd(writer);
  }

  #noteEnd(writer: Writer): void {
    if (writer.isGone) return;
    if (writer.noteEnd(this.#host.delays)) this.noteSignal();
    for (const guarded of this.#leftBy(writer)) guarded.noteLeft();
  }

  /**
   * Guards a path and each entry below it. If the entries exceed `MAX_COPIES`, only the root is guarded, without a
   * copy.
   */
  #guardTree(root: string): GuardedPath[] {
    const [known, fresh]: [GuardedPath[], [string, Stats][]] = [[], []];
    const paths = [root];
    for (const path of paths) {
      const stats = statsOf(path);
      const { originals } = this.#host;
      const isSpared = this.#mode === 'saving' && originals.habitOf(path) === 'cleared';
      if (!originals.has(path, stats) || isSpared) continue;
      const guarded = this.#stillGuarded(path);
      if (guarded) known.push(guarded);
      else if (stats) fresh.push([path, stats]);
      if (fresh.length > MAX_COPIES.entries) break;
      if (stats?.isDirectory() && !guarded?.isUnsaved)
        for (const name of orUndefined(() => readdirSync(path)) ?? []) paths.push(join(path, name));
    }
    if (this.#copies.fits(fresh.map(([, stats]) => stats)))
      return [...known, ...fresh.map(([path, stats]) => this.#guard(path, stats, true))];
    const stats = statsOf(root);
    return stats ? [...known, this.#guard(root, stats, false)] : known;
  }

  /** A path that has become whole again is saved anew, so that a completed write is never undone. */
  #stillGuarded(path: string): GuardedPath | undefined {
    const guarded = this.#paths.get(path);
    if (guarded === undefined || !guarded.isWhole(this.#cutMs)) return guarded;
    if (this.#mode === 'learning') guarded.hadStandIn ||= guarded.differs;
    if (this.#mode === 'learning' || (this.#host.originals.habitOf(path) === 'borrowed' && guarded.differs))
      return guarded;
    this.#forget(guarded);
    return undefined;
  }

  #guard(path: string, stats: Stats, hasRoom: boolean): GuardedPath {
    const isCompared = this.#mode === 'learning' || this.#host.originals.habitOf(path) === 'borrowed';
    const guarded = new GuardedPath(path, stats, isCompared);
    this.#paths.set(path, guarded);
    guarded.isFirstCopy = this.#everGuarded.size < this.#everGuarded.add(path).size;
    if (hasRoom && this.#mode === 'saving') guarded.copy = this.#copies.save(path, stats);
    // A run without faults copies nothing, but counts the space, so that a search learns where a hold is unsafe.
    else if (hasRoom) this.#copies.reserve(stats);
    guarded.isUnsaved = this.#mode === 'saving' ? guarded.copy === undefined : !hasRoom;
    if (guarded.isUnsaved) this.#unsaved.add(guarded);
    return guarded;
  }

  #forget(guarded: GuardedPath): void {
    if (guarded.copy) this.#copies.discard(guarded.copy);
    if (this.#paths.get(guarded.path) === guarded) this.#paths.delete(guarded.path);
    this.#unsaved.delete(guarded);
  }

  #leftBy(writer: Writer): GuardedPath[] {
    return [...this.#paths.values().filter(({ lastWriter }) => lastWriter === writer)];
  }

  #sample(): void {
    if (this.#paths.size === 0 || !this.#host.delays.areRecent) return;
    for (const writer of this.#writers.values()) {
      if (writer.isGone) continue;
      // A signal that comes during a pause ends the process only once it continues.
      writer.isUnheard ||= this.#host.delays.isPaused(writer.name);
      this.#sampleOf(writer);
      this.#releaseIfUnsafe(writer);
    }
  }

  /**
   * Notes which guarded files a writer has open. Where the system cannot list them, a held write marks a file as open.
   */
  #sampleOf(writer: Writer): void {
    const paths = this.#leftBy(writer);
    const open = paths.length > 0 ? filesWrittenBy(writer.pid) : undefined;
    const isWaiting = (path: string): boolean =>
      writer.calls
        .values()
        .some(({ step }) => step.fills && step.destroys.length === 0 && step.target === path);
    for (const guarded of paths)
      guarded.isOpen = open ? open.has(guarded.path) : guarded.isOpen || isWaiting(guarded.path);
  }

  /**
   * Ends the delays if a delayed writer has destroyed a path that has no copy. The delay may have begun before the
   * writer did so, or at an event of another process.
   */
  #releaseIfUnsafe(writer: Writer): void {
    const { delays } = this.#host;
    if (this.#unsaved.size > 0 && writer.isDelayed(delays) && this.isUnsafe(writer)) delays.release();
  }

  #repair(): void {
    const { originals, nameOf, report } = this.#host;
    const names: string[] = [];
    // A folder comes before what is in it.
    for (const guarded of [...this.#paths.values()].sort((a, b) => a.path.length - b.path.length)) {
      const { path, copy, movedTo, isUnsaved } = guarded;
      if (!(copy || isUnsaved) || !guarded.isDamaged(originals.habitOf(path), this.#cutMs)) continue;
      try {
        if (copy === undefined) throw new Error('it could not be saved');
        putBack(path, copy, movedTo);
        const name = nameOf(path);
        if (!names.some((folder) => name.startsWith(`${folder}/`))) names.push(name);
      } catch (error) {
        report(`${DAMAGE} ${nameOf(path)} ${STATES}, and it cannot be put back: ${errorReason(error)}.`);
      }
      this.#forget(guarded);
    }
    if (names.length === 0) return;
    const listed = listAndCount(names.toSorted(), MAX_NAMED);
    report(`${DAMAGE} ${listed} ${STATES}, so ${names.length > 1 ? 'they were' : 'it was'} put back.`);
  }
}

const DAMAGE = 'a process ended during or after a delay and left';
const STATES = 'missing, empty or unfinished';
