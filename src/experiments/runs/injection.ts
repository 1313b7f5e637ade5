/** The faults of one run, and the events that it has while they are armed. */

import type { FaultRecord } from '#formats/files/recording-manifest';
import type { Event } from '../events/event.ts';
import { EventList } from '../events/event-list.ts';
import { listMessages } from '../events/records.ts';
import { ArmedFault, type TakeTurn } from '../faults/armed-fault.ts';
import type { Firing, PlannedFault } from '../faults/firing.ts';
import { type Compile, isBetween } from '../faults/matcher.ts';
import { QuietHolds } from '../faults/quiet.ts';
import type { ProcessOutcomes } from '../recording/folder.ts';
import type { System } from '../system/system.ts';
import { successorOf } from '../verdicts/successor.ts';

export class Injection implements AsyncDisposable {
  readonly #system: System;
  readonly #compile: Compile;
  readonly #list = new EventList();
  readonly #watching: Disposable | undefined;
  readonly #armed: ArmedFault[] = [];
  #quiet: QuietHolds | undefined;

  constructor(system: System, compile: Compile, keepsEvents: boolean) {
    this.#system = system;
    this.#compile = compile;
    system.delays.beginRun();
    system.guard?.beginRun();
    this.#watching = keepsEvents ? system.journal.watch(this.#list) : undefined;
  }

  get events(): readonly Event[] {
    return this.#list.events;
  }

  get hasMoreMessages(): boolean {
    return this.#list.hasMoreMessages;
  }

  get firings(): Firing[] {
    return this.#armed.flatMap(({ firing }) => firing ?? []);
  }

  /** Of two holds that last until things are quiet, the one that was armed first has the right of way. */
  arm(fault: PlannedFault): ArmedFault {
    const { quiet_ms: quietMs } = fault;
    const rank = this.#armed.length;
    if (quietMs !== undefined) this.#quiet ??= new QuietHolds(this.#system.journal);
    const takeTurn: TakeTurn | undefined =
      quietMs === undefined ? undefined : (end) => this.#quiet?.begin(rank, quietMs, end);
    const armed = new ArmedFault(fault, this.#system, this.#compile, takeTurn);
    this.#armed.push(armed);
    this.#system.delays.add(armed);
    this.#system.guard?.arm();
    void armed.fired.then(() => this.save());
    return armed;
  }

  /** Writes the faults into the manifest as they are now, so that it has them even if this process is killed. */
  save(): void {
    const faults = this.#armed.map((armed) => armed.record());
    if (faults.length > 0) this.#system.site.recording.folders.current.update({ faults });
  }

  /** Those that have not fired have the nearest events so far. */
  records(): FaultRecord[] {
    return this.#armed.map((armed) => armed.record(this.events));
  }

  /** Lets no further fault fire, ends the delays at once, and waits for the services that were killed. */
  async end(): Promise<Pick<ProcessOutcomes, 'faults' | 'messages' | 'more_messages'>> {
    await this[Symbol.asyncDispose]();
    if (this.#armed.length === 0) return {};
    const listed = listMessages(this.#list);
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
