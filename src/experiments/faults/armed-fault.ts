/** One fault in one run: it waits for its event, acts, and ends. */

import { type Fault, untilOf } from '#common/fault';
import { iso } from '#common/iso';
import { maskSecrets } from '#common/safety/mask-secrets';
import type { FaultRecord } from '#formats/files/recording-manifest';
import { nowMs } from '../clock.ts';
import type { Event } from '../events/event.ts';
import type { Gate, Journal } from '../events/journal.ts';
import { messageRecordOf, quoteEvent } from '../events/records.ts';
import type { Target } from './action.ts';
import { durationOf, KINDS } from './actions.ts';
import type { Firing } from './firing.ts';
import { type Compile, canMatch, type Matcher } from './matcher.ts';
import { nearestTo } from './nearest.ts';
import { watchUntil } from './until.ts';

/** The system that a fault acts on. */
export interface FaultHost {
  readonly journal: Journal;
  readonly targets: readonly Target[];
}

interface Effect {
  readonly event: Event;
  readonly hit: readonly string[];
  readonly startMs: number;
  endMs?: number;
  until?: Event;
}

export class ArmedFault {
  readonly fault: Fault;
  /** Resolves with its event once the effect has begun. */
  readonly fired: Promise<Event>;
  readonly #host: FaultHost;
  readonly #matchers: { readonly on: Matcher; readonly until: Matcher };
  readonly #firing = Promise.withResolvers<Event>();
  readonly #over = Promise.withResolvers<void>();
  readonly #watching: Disposable;
  #matches = 0;
  /** With `reply`, the request whose answer it waits for. */
  #request: Event | undefined;
  #unreachable: string | undefined;
  #missed: FaultRecord['missed'];
  #effect: Effect | undefined;
  #ended: Promise<void> | undefined;

  /** Begins to count matches at once. */
  constructor(fault: Fault, host: FaultHost, compile: Compile) {
    this.fault = fault;
    this.fired = this.#firing.promise;
    this.#host = host;
    this.#matchers = { on: compile(fault.on), until: compile(untilOf(fault)?.on ?? fault.on) };
    this.#watching = host.journal.watch({ onTurn: (event, gate) => this.#onTurn(event, gate) });
  }

  get firing(): Firing | undefined {
    if (this.#effect === undefined) return undefined;
    const { event, hit, startMs, endMs, until } = this.#effect;
    return { fault: this.fault, event: event.number, hit, startMs, endMs, until: until?.number };
  }

  /** Like `end`, at the word of a test. */
  release(): Promise<void> {
    this.#missed ??= this.#unreachable === undefined ? 'released' : undefined;
    return this.end();
  }

  /** Ends a delay at once, or keeps the fault from firing. It resolves once a killed service is back. */
  async end(): Promise<void> {
    this.#watching[Symbol.dispose]();
    this.#over.resolve();
    await this.#ended;
  }

  /** @param events those of the run, once it is over. They show what a fault that did not fire may have meant. */
  record(events?: readonly Event[]): FaultRecord {
    const given = maskFault(this.fault);
    if (this.#effect === undefined)
      return {
        ...given,
        fired: false,
        ...(this.#unreachable !== undefined && { unreachable: this.#unreachable }),
        ...(this.#missed && { missed: this.#missed }),
        ...(events && { matches: this.#matches, nearest: nearestTo(given.on, events) }),
      };
    const { event, hit, startMs, endMs, until } = this.#effect;
    return {
      ...given,
      fired: true,
      fired_at: iso(Math.floor(startMs)),
      ...(endMs !== undefined && { ended_at: iso(Math.floor(endMs)) }),
      at: quoteEvent(event),
      hit: [...hit],
      message: messageRecordOf(this.#request ?? event),
      ...(until && { until_message: messageRecordOf(until) }),
    };
  }

  #onTurn(event: Event, gate: Gate | undefined): void {
    if (this.#request !== undefined) {
      if (event.request === this.#request) this.#fire(event, gate, this.#request.from);
    } else if (this.#isMatch(event) && ++this.#matches === (this.fault.nth ?? 1)) {
      if (this.fault.reply) this.#request = event;
      else this.#fire(event, gate, event.from);
    }
  }

  #isMatch(event: Event): boolean {
    const isTarget = (name: string): boolean => this.#targetOf(name) !== undefined;
    return canMatch(this.fault, event, isTarget) && this.#matchers.on(event.text);
  }

  #targetOf(sender: string): Target | undefined {
    const { action, target = sender } = this.fault;
    return this.#host.targets.find(
      ({ name, isStarted }) => name === target && (isStarted || KINDS[action].needsTap),
    );
  }

  #fire(event: Event, gate: Gate | undefined, sender: string): void {
    const kind = KINDS[this.fault.action];
    const [over, target] = [this.#over.promise, this.#targetOf(sender)];
    this.#watching[Symbol.dispose]();
    if (kind.hits === 'message') {
      // A message cannot be both held and cut.
      event.action ??= this.fault.action;
      if (event.action !== this.fault.action) this.#missed = 'taken';
      else if (gate) this.#begin(event, [event.from, event.to ?? ''], () => kind.apply(gate, over));
    } else if (target && (kind.needsTap || target.isReachable()))
      this.#begin(event, [target.name], () => kind.apply(target, over));
    else this.#unreachable = target?.name;
  }

  #begin(event: Event, hit: readonly string[], apply: () => Promise<void>): void {
    const effect: Effect = { event, hit, startMs: nowMs() };
    this.#effect = effect;
    this.#ended = this.#last(effect, apply);
    this.#firing.resolve(event);
  }

  async #last(effect: Effect, apply: () => Promise<void>): Promise<void> {
    const [ms, selector] = [durationOf(this.fault), untilOf(this.fault)];
    const onCompleted = (event: Event): void => {
      effect.until ??= event;
      this.#over.resolve();
    };
    using _timer = ms === undefined ? undefined : setTimeout(this.#over.resolve, ms);
    using _waiting =
      selector &&
      this.#host.journal.watch(watchUntil(effect.event, selector, this.#matchers.until, onCompleted));
    await apply();
    effect.endMs = nowMs();
  }
}

function maskFault(fault: Fault): Fault {
  const { on, until } = fault;
  const masked =
    typeof until === 'string' ? maskSecrets(until) : until && { ...until, on: maskSecrets(until.on) };
  return { ...fault, on: maskSecrets(on), ...(masked !== undefined && { until: masked }) };
}
