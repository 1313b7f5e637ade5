/**
 * Runs one fault in one run: counts the events that match the fault's selector, applies the action at the nth match,
 * and ends the action after `ms`, at the `until` event, or on release.
 */

import { type Action, untilOf } from '#common/fault';
import { iso } from '#common/iso';
import { maskSecrets } from '#common/safety/mask-secrets';
import { type FaultRecord, settingsOf } from '#formats/files/recording-manifest';
import { nowMs } from '../clock.ts';
import type { Event } from '../events/event.ts';
import type { Gate, Journal } from '../events/journal.ts';
import { messageRecordOf, quoteEvent } from '../events/records.ts';
import type { Partition } from '../taps/partitions.ts';
import type { ServiceTarget, Target } from './action.ts';
import { ACTIONS, durationOf } from './actions.ts';
import type { Firing, PlannedFault } from './firing.ts';
import type { Leader, Leaders } from './leaders.ts';
import { type Compile, canMatch, testOf } from './matcher.ts';
import { nearestTo } from './nearest.ts';
import { recordOfRivals } from './rivals.ts';
import { resolveSides } from './targets.ts';
import { watchUntil } from './until.ts';

/** The system that a fault acts on. */
export interface FaultHost {
  readonly journal: Journal;
  readonly services: readonly ServiceTarget[];
  /** The command's child processes that have a preload. */
  readonly children: readonly Target[];
  /** Undefined unless the system is a cluster. */
  readonly leaders: Leaders | undefined;
  partition(partition: Partition): Disposable;
}

/** Asks whether a hold that must not overlap with other holds may begin. Returns undefined if the hold may not. */
export type TakeTurn = (end: (hasGivenWay: boolean) => void) => Disposable | undefined;

type Victims = Pick<Firing, 'hit' | 'apart' | 'leaders'>;

/** The action that has claimed each event, because a message cannot be both held and cut. */
const claims = new WeakMap<Event, Action>();

export class ArmedFault {
  readonly fault: PlannedFault;
  /** Resolves with the triggering event once the effect has begun. */
  readonly fired: Promise<Event>;
  /** The event that matched `until`, whether or not that event has completed. */
  awaited: Event | undefined;
  readonly #host: FaultHost;
  readonly #takeTurn: TakeTurn | undefined;
  readonly #tests: Readonly<Record<'on' | 'until', (event: Event) => boolean>>;
  readonly #begun = Promise.withResolvers<Event>();
  readonly #over = Promise.withResolvers<void>();
  readonly #watching: Disposable;
  #matches = 0;
  /** With `reply`, the matched request, whose answer the fault waits for. */
  #request: Event | undefined;
  #unreachable: string | undefined;
  #missed: FaultRecord['missed'];
  #firing: Firing | undefined;
  /** The event at which the fault fired, and the event that ended the fault. */
  #event: Event | undefined;
  #endedBy: Event | undefined;
  #ended: Promise<void> | undefined;

  /** Begins to count matches at once. */
  constructor(fault: PlannedFault, host: FaultHost, compile: Compile, takeTurn?: TakeTurn) {
    this.#takeTurn = takeTurn;
    this.fault = fault;
    this.fired = this.#begun.promise;
    this.#host = host;
    this.#tests = {
      on: testOf(fault, compile, fault.moved?.at),
      until: testOf(untilOf(fault) ?? {}, compile, fault.moved?.until),
    };
    this.#watching = host.journal.watch({ onTurn: (event, gate) => this.#onTurn(event, gate) });
  }

  get firing(): Firing | undefined {
    return this.#firing;
  }

  /** Like `end`, for a fault that a test releases itself. */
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

  /**
   * Describes the fault for the manifest.
   * @param events all events of the finished run, in which near misses are found for a fault that did not fire
   */
  record(events?: readonly Event[]): FaultRecord {
    const given = maskFault(this.fault);
    const [firing, event, until] = [this.#firing, this.#event, this.#endedBy];
    if (firing === undefined || event === undefined)
      return {
        ...given,
        fired: false,
        ...(this.#unreachable !== undefined && { unreachable: this.#unreachable }),
        ...(this.#missed && { missed: this.#missed }),
        ...(events && {
          matches: this.#matches,
          nearest: nearestTo(settingsOf({ ...given, fired: false }), events),
        }),
      };
    const { hit, apart, leaders, startMs, endMs } = firing;
    return {
      ...given,
      fired: true,
      fired_at: iso(Math.floor(startMs)),
      ...(endMs !== undefined && { ended_at: iso(Math.floor(endMs)) }),
      at: quoteEvent(event),
      hit: [...hit],
      ...(apart && { apart }),
      ...(leaders && { leaders }),
      message: messageRecordOf(this.#request ?? event),
      ...(until && { until_message: messageRecordOf(until) }),
      ...(events && recordOfRivals(firing, events)),
    };
  }

  #onTurn(event: Event, gate: Gate | undefined): void {
    if (this.#request !== undefined) {
      if (event.request === this.#request) this.#fire(event, gate, this.#request.from);
    } else if (this.#isMatch(event)) {
      const isNth = ++this.#matches === (this.fault.nth ?? 1);
      if (!(event.isDueFor?.(this.fault) ?? isNth)) return;
      if (this.fault.reply) this.#request = event;
      else this.#fire(event, gate, event.from);
    }
  }

  #isMatch(event: Event): boolean {
    const isTarget = (name: string): boolean =>
      this.fault.target !== undefined || this.#targetOf(name) !== undefined;
    return canMatch(this.fault, event, isTarget) && this.#tests.on(event);
  }

  #serviceOf(target: string): ServiceTarget | undefined {
    const { needsTap } = ACTIONS[this.fault.action];
    return this.#host.services.find(
      ({ name, origin }) => name === target && (origin === 'service' || needsTap),
    );
  }

  #targetOf(target: string): Target | undefined {
    const children = ACTIONS[this.fault.action].hits === 'process' ? this.#host.children : [];
    return this.#serviceOf(target) ?? children.find(({ name }) => name === target);
  }

  #fire(event: Event, gate: Gate | undefined, sender: string): void {
    const { action } = this.fault;
    const [spec, over] = [ACTIONS[action], this.#over.promise];
    const { target: inside, others, leaders } = this.#sidesAt(event);
    const [name = sender] = inside;
    const hit = <Hit extends Target>(
      target: Hit | undefined,
      apply: (target: Hit) => Promise<void>,
    ): void => {
      if (target && (spec.needsTap || target.isReachable()))
        this.#begin(event, { hit: [target.name], leaders }, () => apply(target));
      else this.#unreachable = target?.name;
    };
    this.#watching[Symbol.dispose]();
    if (event.isUnsafe && !spec.isHarmful) this.#missed = 'unsafe';
    else if (spec.hits === 'links') {
      const outside =
        others ??
        this.#host.services.flatMap((one) =>
          inside.includes(one.name) || one.hasFinished() ? [] : one.name,
        );
      const sides = { inside, outside, hasUnknown: others === undefined };
      if (inside.length === 0 || outside.length === 0) this.#missed = 'one side';
      else
        this.#begin(event, { hit: inside, apart: outside, leaders }, () =>
          spec.apply((how) => this.#host.partition({ ...sides, ...how }), over, this.fault),
        );
    } else if (spec.hits === 'service') hit(this.#serviceOf(name), (service) => spec.apply(service, over));
    else if (spec.hits === 'process') hit(this.#targetOf(name), (target) => spec.apply(target, over));
    else if (claims.getOrInsert(event, action) !== action) this.#missed = 'taken';
    else if (gate)
      this.#begin(
        event,
        { hit: [event.from, event.to ?? event.from] },
        () => spec.apply(gate, over, this.fault),
        gate,
      );
  }

  /**
   * Resolves roles such as `etcd.follower` to replicas. A follower that is not the message's receiver is preferred, so
   * that the request can still succeed.
   */
  #sidesAt(event: Event): ReturnType<typeof resolveSides> & Pick<Firing, 'leaders'> {
    const { leaders } = this.#host;
    const found = new Map<string, Leader & { group: string }>();
    const sides = resolveSides(this.fault, {
      groups: leaders?.groups ?? new Map(),
      leaderOf: (group) =>
        leaders
          ? found.getOrInsertComputed(group, () => ({ group, ...leaders.leaderOf(group, event) })).name
          : group,
      spared: (event.request ?? event).to,
    });
    return { ...sides, leaders: found.size > 0 ? [...found.values()] : undefined };
  }

  #begin(event: Event, victims: Victims, apply: () => Promise<void>, gate?: Gate): void {
    const turn = this.#takeTurn?.((hasGivenWay) => {
      this.#update({ hasGivenWay: this.#firing?.hasGivenWay ?? hasGivenWay });
      this.#over.resolve();
    });
    if (this.#takeTurn && turn === undefined) {
      this.#missed = 'overlapped';
      return;
    }
    this.#event = event;
    this.#firing = {
      fault: this.fault,
      event: event.number,
      ...victims,
      startMs: gate?.onEnd ? event.timeMs : nowMs(),
    };
    gate?.onEnd?.((endMs) => {
      this.#update({ endMs });
      turn?.[Symbol.dispose]();
      this.#over.resolve();
    });
    this.#ended = this.#last(event, apply, turn);
    this.#begun.resolve(event);
  }

  #update(changes: Partial<Firing>): void {
    this.#firing &&= { ...this.#firing, ...changes };
  }

  async #last(held: Event, apply: () => Promise<void>, turn: Disposable | undefined): Promise<void> {
    using _turn = turn;
    const [ms, selector] = [durationOf(this.fault), untilOf(this.fault)];
    const onChosen = (event: Event): void => {
      this.awaited = event;
    };
    const onCompleted = (event: Event): void => {
      if (this.#firing?.endMs !== undefined) return;
      this.#endedBy ??= event;
      this.#update({ until: this.#endedBy.number });
      if (this.fault.whole) return;
      // The next hold may be due before the message of this hold has been delivered.
      turn?.[Symbol.dispose]();
      this.#over.resolve();
    };
    using _timer = ms === undefined ? undefined : setTimeout(this.#over.resolve, ms);
    using _waiting =
      selector &&
      this.#host.journal.watch(watchUntil(held, this.#tests.until, selector.nth ?? 1, onChosen, onCompleted));
    await apply();
    this.#update({ endMs: this.#firing?.endMs ?? nowMs() });
  }
}

function maskFault({ at, ...fault }: PlannedFault): Omit<FaultRecord, 'fired'> {
  const { on = '', until } = fault;
  const masked =
    typeof until === 'string'
      ? maskSecrets(until)
      : until && { ...until, ...(until.on !== undefined && { on: maskSecrets(until.on) }) };
  return {
    ...fault,
    on: maskSecrets(on),
    ...(at !== undefined && { line: at }),
    ...(masked !== undefined && { until: masked }),
  };
}
