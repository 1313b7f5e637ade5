/** Fires each fault of one run when its message or line comes. */

import { setTimeout as sleep } from 'node:timers/promises';
import { type Fault, hitsProcess } from '#common/fault';
import { maskSecrets } from '#common/safety/mask-secrets';
import { quoteLine } from '#common/safety/quote-line';
import type { FaultRecord } from '#formats/files/recording-manifest';
import type { Passage } from '../taps/passage.ts';
import { matcherOf } from './check.ts';
import { cut } from './cut.ts';
import { hold } from './hold.ts';
import { isolate } from './isolate.ts';
import { kill } from './kill.ts';
import { SeenTexts } from './nearest.ts';
import { pause } from './pause.ts';
import type { Target } from './target.ts';

const ON_MESSAGE = { hold, cut };
const ON_PROCESS = { pause, isolate, kill };

interface Armed {
  readonly fault: Fault;
  readonly test: (text: string) => boolean;
  matches: number;
  /** With `reply`, the request whose answer it waits for. */
  request?: Passage;
  firing?: Pick<FaultRecord, 'fired_at' | 'ended_at' | 'at' | 'hit'>;
}

export class Injector {
  readonly #armed: readonly Armed[];
  readonly #targets: readonly Target[];
  readonly #onFire: () => void;
  readonly #seen = new SeenTexts();
  readonly #effects: Promise<void>[] = [];
  readonly #over = new AbortController();

  /** @param onFire is called once an effect has begun @throws UserError if a fault has a bad regular expression */
  static async arm(
    faults: readonly Fault[],
    targets: readonly Target[],
    onFire: () => void,
  ): Promise<Injector> {
    const armed = faults.map(async (fault) => ({ fault, test: await matcherOf(fault), matches: 0 }));
    return new Injector(await Promise.all(armed), targets, onFire);
  }

  private constructor(armed: readonly Armed[], targets: readonly Target[], onFire: () => void) {
    this.#onFire = onFire;
    this.#armed = armed;
    this.#targets = targets;
  }

  onMessage(passage: Passage): void {
    const waiting = this.#waiting();
    if (waiting.length === 0) return;
    const { direction, route, text, request } = passage;
    const { from, to } = direction;
    this.#seen.add(route, text);
    for (const armed of waiting) {
      const { fault } = armed;
      if (armed.request !== undefined) {
        if (armed.request === request) this.#fire(armed, to, `${route}: ${text}`, passage);
      } else if ((fault.from ?? from) === from && (fault.to ?? to) === to && this.#isDue(armed, from, text)) {
        if (fault.reply) armed.request = passage;
        else this.#fire(armed, from, `${route}: ${text}`, passage);
      }
    }
  }

  onLine(writer: string, line: string): void {
    const waiting = this.#waiting().filter(
      ({ fault }) => hitsProcess(fault.action) && !fault.reply && fault.to === undefined,
    );
    if (waiting.length === 0) return;
    const text = maskSecrets(line);
    this.#seen.add(writer, text);
    for (const armed of waiting)
      if ((armed.fault.from ?? writer) === writer && this.#isDue(armed, writer, text))
        this.#fire(armed, writer, `${writer}: ${text}`, undefined);
  }

  /** Lets no further fault fire, ends the delays at once, and waits for the services that were killed. */
  async end(): Promise<FaultRecord[]> {
    this.#over.abort();
    await Promise.all(this.#effects);
    return this.records().map((record, i) =>
      record.fired
        ? record
        : {
            ...record,
            matches: this.#armed[i]?.matches ?? 0,
            nearest: this.#seen.nearest(record.on).map((line) => quoteLine(line)),
          },
    );
  }

  /** The faults as they are now. */
  records(): FaultRecord[] {
    return this.#armed.map(({ fault, firing }) => ({
      ...fault,
      on: maskSecrets(fault.on),
      fired: firing !== undefined,
      ...firing,
    }));
  }

  #waiting(): Armed[] {
    return this.#over.signal.aborted ? [] : this.#armed.filter(({ firing }) => firing === undefined);
  }

  /** Counts a match. What only the command's own processes send is none for a fault that would hit its sender. */
  #isDue(armed: Armed, sender: string, text: string): boolean {
    const { action, nth = 1 } = armed.fault;
    if (hitsProcess(action) && this.#targetOf(armed.fault, sender) === undefined) return false;
    return armed.test(text) && ++armed.matches === nth;
  }

  #targetOf({ action, target }: Fault, sender: string): Target | undefined {
    return this.#targets.find(
      ({ name, isRunning }) => name === (target ?? sender) && (isRunning || action === 'isolate'),
    );
  }

  /** The effect begins before this returns, and so before the message is delivered. */
  #fire(armed: Armed, sender: string, at: string, passage: Passage | undefined): void {
    const { action, ms } = armed.fault;
    const duration = (): Promise<void> => sleep(ms, undefined, { signal: this.#over.signal }).catch(() => {});
    const begin = (hit: string[], effect: () => Promise<void>): void => {
      const firedAt = new Date().toISOString();
      const over = effect().then(() => {
        armed.firing = { ...armed.firing, ended_at: new Date().toISOString() };
      });
      this.#effects.push(over);
      armed.firing = { fired_at: firedAt, at: quoteLine(at), hit };
      this.#onFire();
    };
    if (hitsProcess(action)) {
      const target = this.#targetOf(armed.fault, sender);
      if (target) begin([target.name], () => ON_PROCESS[action](target, duration));
    } else if (passage) {
      const { direction } = passage;
      begin([direction.from, direction.to], () => ON_MESSAGE[action](direction, duration));
    }
  }
}
