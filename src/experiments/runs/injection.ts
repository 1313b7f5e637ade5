/** Arms the faults of one run, collects the run's events meanwhile, and reports what became of each fault. */

import { untilOf } from '#common/fault';
import type { FaultRecord } from '#formats/files/recording-manifest';
import { EventList } from '../events/event-list.ts';
import { listMessages } from '../events/records.ts';
import { ArmedFault, type FaultHost, type TakeTurn } from '../faults/armed-fault.ts';
import type { Firing, PlannedFault } from '../faults/firing.ts';
import { type Compile, isBetween } from '../faults/matcher.ts';
import { QuietHolds } from '../faults/quiet.ts';
import type { ProcessOutcomes } from '../recording/folder.ts';
import { successorOf } from '../verdicts/successor.ts';

/**
 * With more than 12 faults, the manifest omits what overtook each fault, and the nearest events of those that did not
 * fire.
 */
const MAX_DETAILED = 12;

export interface RunHost extends FaultHost {
  beginRun(keepsEvents: boolean): void;
  onArmed(fault: ArmedFault): void;
  /** Keeps the faults as they are now, even if this process is killed. */
  save(faults: readonly FaultRecord[]): void;
}

export class Injection implements AsyncDisposable {
  readonly list = new EventList();
  readonly #system: RunHost;
  readonly #compile: Compile;
  readonly #watching: Disposable | undefined;
  readonly #armed: ArmedFault[] = [];
  #quiet: QuietHolds | undefined;

  constructor(system: RunHost, compile: Compile, keepsEvents: boolean) {
    this.#system = system;
    this.#compile = compile;
    system.beginRun(keepsEvents);
    this.#watching = keepsEvents ? system.journal.watch(this.list) : undefined;
  }

  get firings(): Firing[] {
    return this.#armed.flatMap(({ firing }) => firing ?? []);
  }

  /** Of two holds that last until the system is quiet, the hold that was armed first has priority. */
  arm(fault: PlannedFault): ArmedFault {
    const { quiet_ms: quietMs } = fault;
    const rank = this.#armed.length;
    if (quietMs !== undefined) this.#quiet ??= new QuietHolds(this.#system.journal);
    const takeTurn: TakeTurn | undefined =
      quietMs === undefined ? undefined : (end) => this.#quiet?.begin(rank, quietMs, end);
    const armed = new ArmedFault(fault, this.#system, this.#compile, takeTurn);
    this.#armed.push(armed);
    this.#system.onArmed(armed);
    void armed.fired.then(() => this.#armed.length <= MAX_DETAILED && this.save());
    return armed;
  }

  save(): void {
    if (this.#armed.length > 0) this.#system.save(this.#armed.map((armed) => armed.record()));
  }

  /** A record for each fault. A fault that has not fired lists the most similar events so far. */
  records(): FaultRecord[] {
    const events = this.#armed.length <= MAX_DETAILED ? this.list.events : undefined;
    return this.#armed.map((armed) => armed.record(events));
  }

  /** Lets no further fault fire, ends the delays at once, and waits for the services that were killed. */
  async end(): Promise<Pick<ProcessOutcomes, 'faults' | 'messages' | 'more_messages'>> {
    await this[Symbol.asyncDispose]();
    if (this.#armed.length === 0) return {};
    // The manifest keeps every source line of the steps that faults hit or awaited. They show later whether a fix has
    // only moved such a step, and whether the awaited step still runs.
    const names = this.#armed
      .slice(0, MAX_DETAILED)
      .flatMap((armed) => [armed.record().message?.head ?? armed.fault.on, untilOf(armed.fault)?.on]);
    const listed = listMessages(this.list, ({ meaning }) => names.includes(meaning.head));
    const faults = this.records().map((record) => {
      const sent = listed.messages?.filter((message) => isBetween(record, message)) ?? [];
      const successor = record.matches === 0 ? successorOf({ text: record.on }, sent)?.head : undefined;
      return successor && !successor.includes(record.on) && !record.missed
        ? { ...record, successor }
        : record;
    });
    return { faults, ...listed };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#watching?.[Symbol.dispose]();
    this.#quiet?.[Symbol.dispose]();
    await Promise.all(this.#armed.map((armed) => armed.end()));
  }
}
