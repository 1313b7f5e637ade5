/**
 * Turns the log records of one Go test binary into events, and releases its waiting goroutines. The records come from
 * the gate, dsdebug's code inside Go's standard library (see `protocol.ts`). A step is an operation such as a channel
 * send, and a stop is a step at which a goroutine waits. A sign is an empty file that the gate looks for. The guard
 * restores files that a delay has left damaged.
 */

import { writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { Actor, Event, EventFacts } from '../../events/event.ts';
import type { Gate, Journal } from '../../events/journal.ts';
import { AFTER, GO_KINDS } from '../../events/kinds.ts';
import { type Meaning, meaningOfChore } from '../../events/meaning.ts';
import type { PlannedFault } from '../../faults/firing.ts';
import { hasEnded } from '../../machine/process-state.ts';
import type { FileGuard } from '../guard/file-guard.ts';
import { stepOfProgram } from '../guard/file-steps.ts';
import { guardProcess, type ProcessGuard } from '../guard/process-guard.ts';
import type { PathNames } from '../paths.ts';
import { GOROUTINE_START, STEPS, type Subject } from './hooks.ts';
import { isCountedByGate } from './plan.ts';
import type { LogRecord } from './protocol.ts';

/** The gate packs a socket's two ports into one number: local * PORTS + remote. */
const PORTS = 2 ** 16;
const IN_LIBRARY = /\/(?:pkg\/mod|vendor)\/(?!.*\/vendor\/)/;

export interface BinaryHost {
  readonly journal: Journal;
  readonly paths: PathNames;
  readonly guard: FileGuard;
  /** The folder in which the gate looks for signs. */
  readonly signs: string;
  /** The faults of the gate's plan, to which its records refer by index. */
  readonly faults: readonly PlannedFault[];
  /** Whether a tap or the receiver of telemetry has this port. */
  isOurs(port: number): boolean;
}

export class TestBinary {
  readonly name: string;
  readonly #id: string;
  readonly #host: BinaryHost;
  readonly #actors = new Map<number, Actor>();
  /** The test of each goroutine. A goroutine that no test has started belongs to the latest test. */
  readonly #tests = new Map<number, EventFacts['test']>();
  #latestTest: EventFacts['test'];
  readonly #failed = new Set<string | undefined>();
  /** Caches the short name of each source line. */
  readonly #lines = new Map<string, string>();
  /** By the number of a stop, what to do when its goroutine continues. */
  readonly #stops = new Map<string, (endMs?: number) => void>();
  /** The call with which each goroutine is destroying a file. */
  readonly #calls = new Map<number, number>();
  #pid: number | undefined;
  #folder = '/';
  #wasHeld = false;
  #hasEnded = false;
  #guard: ProcessGuard | undefined;
  #onGone: (() => void) | undefined;

  constructor({ process: id, fields: [path = ''] }: LogRecord, host: BinaryHost) {
    this.name = basename(path, '.test');
    this.#id = id;
    this.#host = host;
  }

  get isRunning(): boolean {
    return this.#pid !== undefined && !hasEnded(this.#pid);
  }

  hear(record: LogRecord): void {
    const { type, goroutine, timeMs, fields } = record;
    const [first = '', second = '', ...others] = fields;
    if (type === 'step') this.#step(record);
    else if (type === 'resume') this.#stops.get(first)?.(timeMs);
    else if (type === 'test' && first !== '') {
      this.#latestTest = { runner: 'go test', name: first.split('/', 1)[0] ?? '' };
      this.#tests.set(goroutine, this.#latestTest);
    } else if (type === 'failure') {
      this.#failed.add(first.split('/', 1)[0]);
      const facts = {
        kind: GO_KINDS.failure,
        actor: this.#actorOf(goroutine),
        from: this.name,
        words: `${first} fails`,
      };
      this.#host.journal.arrive({ ...facts, decode: meaningOfChore }, timeMs);
    } else if (type === 'end') this.#hasEnded = true;
    else if (type === 'pid') this.#identify(Number(first), second);
    else if (type === 'destroy' && second === 'start') {
      const [folder, words = ''] = others;
      const { destroys = [] } = stepOfProgram({ argv: words.split('\x1f').slice(0, -1) }, () => folder) ?? {};
      for (const path of destroys) {
        this.#guard?.hear({ type: 'file', call: 0, operation: 'remove', paths: [path] });
        this.#guard?.begin(0);
        this.#guard?.end(0, '', undefined);
      }
      this.sign(first);
    } else if (type === 'destroy') {
      const [call, paths] = [Number(first), others.filter(Boolean).map((path) => resolve(path))];
      this.#guard?.hear({ type: 'file', call, operation: second, paths });
      this.#guard?.begin(call);
      this.#calls.set(goroutine, call);
      this.sign(first);
    } else if (type === 'destroyed') this.#guard?.end(this.#calls.get(goroutine) ?? 0, '', undefined);
  }

  /** Tells the gate something: the number of a stop that is over, or `hang`. */
  sign(name: string): void {
    writeFileSync(join(this.#host.signs, `${this.#id}-${name}`), '');
  }

  /** Ends the stops whose end the gate has not reported. */
  close(): void {
    for (const end of this.#stops.values()) end();
    // A panic or a time-out skips the deferred calls of the other goroutines.
    if (this.#wasHeld && !this.#hasEnded && !this.isRunning) this.#guard?.noteCrash();
  }

  #identify(pid: number, folder: string): void {
    [this.#pid, this.#folder] = [pid, folder];
    const onGone = (call: () => void): void => {
      this.#onGone = call;
    };
    this.#guard = guardProcess(this.#host.guard, {
      name: this.name,
      pid,
      origin: 'command',
      start: { folder },
      onGone,
    });
  }

  #step({ goroutine, parent, timeMs, fields }: LogRecord): void {
    const [name = '', line = '', via = '', nth, stop = '0', index = '', detail = '', ...objects] = fields;
    const { journal, faults, isOurs } = this.#host;
    const { subject = 'object', access = 'write' } = STEPS.get(name) ?? {};
    // A tap reports the messages of its connections.
    if (subject === 'socket' && isOurs(Number(objects[0]) % PORTS)) {
      if (stop !== '0') this.sign(stop);
      return;
    }
    const test = this.#tests.getOrInsertComputed(
      goroutine,
      () => this.#tests.get(parent) ?? this.#latestTest,
    );
    const { words, places } = this.#subjectOf(
      subject,
      detail,
      objects.filter((object) => object !== '0'),
    );
    // What follows a failure cannot have raced to cause it.
    const meaning: Meaning = {
      access: this.#failed.has(test?.name) ? 'none' : access,
      keys: [],
      places,
      head: name,
      form: name,
    };
    const due = index === '' ? undefined : faults[Number(index)];
    const facts: EventFacts = {
      kind: name.startsWith(AFTER) ? GO_KINDS.after : subject === 'object' ? GO_KINDS.before : GO_KINDS.io,
      // The goroutine that is about to start has no number yet.
      actor: name === GOROUTINE_START ? this.#newActor() : this.#actorOf(goroutine),
      from: this.name,
      to: 'runtime',
      words: words ? `${name} ${words}` : name,
      decode: () => meaning,
      site: this.#nameOf(line),
      ...(via && { libraries: [this.#nameOf(via)] }),
      isInLibrary: IN_LIBRARY.test(line) || line.includes('@v'),
      test,
      nth: Number(nth),
      ...(subject === 'timer' && { timerMs: Number(detail) / 1_000 }),
      isUnsafe: this.#guard?.isUnsafe(),
      isDueFor: (fault) => (isCountedByGate(fault) ? fault === due : undefined),
    };
    const event = journal.arrive(facts, timeMs);
    if (stop === '0') {
      journal.turn(event, undefined);
      journal.depart(event, undefined, timeMs);
    } else this.#wait(event, stop);
  }

  /**
   * Offers a stop to the faults, and releases it at once if none holds it. The gate waits at most for the fault's
   * duration, and reports when it continues.
   */
  #wait(event: Event, stop: string): void {
    const { journal } = this.#host;
    let [isHeld, onEnd]: [boolean, ((endMs: number) => void) | undefined] = [false, undefined];
    const endHold = this.#guard?.hold();
    this.#stops.set(stop, (endMs) => {
      this.#stops.delete(stop);
      if (endMs !== undefined) {
        onEnd?.(endMs);
        endHold?.();
      }
      journal.depart(event, isHeld ? 'held' : undefined, endMs);
    });
    const release = (): void => {
      if (!this.#stops.has(stop)) return;
      if (this.isRunning) this.sign(stop);
      else this.#onGone?.();
    };
    const gate: Gate = {
      hold() {
        isHeld = true;
        return release;
      },
      onEnd(call) {
        onEnd = call;
      },
      // A step can only be held, and not cut.
      cut() {},
      beginOutage: () => () => {},
    };
    journal.turn(event, gate);
    this.#wasHeld ||= isHeld;
    if (!isHeld) release();
  }

  /** Describes what a step acts on. Two steps can race if they share one of their `places`. */
  #subjectOf(
    subject: Subject,
    detail: string,
    objects: readonly string[],
  ): { words: string; places: string[] } {
    if (subject === 'file') {
      const path = resolve(this.#folder, detail);
      return { words: this.#host.paths.nameOf(path), places: [path] };
    }
    if (subject === 'request')
      return { words: detail.trim(), places: [`request ${detail.slice(detail.indexOf(' '))}`] };
    if (subject !== 'socket' || objects[0] === undefined)
      return {
        words: subject === 'timer' ? `${Math.round(Number(detail) / 100) / 10} ms` : detail,
        places: objects.map((object) => `${this.#id} ${object}`),
      };
    const [local, remote] = [Math.floor(Number(objects[0]) / PORTS), Number(objects[0]) % PORTS];
    return {
      words: remote === 0 ? `at port ${local}` : `with port ${remote}`,
      places: [`ports ${Math.min(local, remote)} ${Math.max(local, remote)}`],
    };
  }

  #actorOf(goroutine: number): Actor {
    return this.#actors.getOrInsertComputed(goroutine, () => this.#newActor());
  }

  /** An actor gets a new number, since two binaries may have the same name and number their goroutines alike. */
  #newActor(): Actor {
    const number = this.#host.journal.newNumber();
    return { process: this.name, number, thread: number };
  }

  #nameOf(line: string): string {
    return this.#lines.getOrInsertComputed(line, () => {
      const start = IN_LIBRARY.exec(line);
      return start
        ? line.slice(start.index + start[0].length)
        : line.startsWith('/')
          ? this.#host.paths.siteOf(line)
          : line;
    });
  }
}
