/**
 * Records the steps of one run of a race, and holds those of an operation that has reached its stop. A step is a
 * request or call that touches data, and a stop is the place at which a schedule pauses an operation. The journal
 * reports each event when it arrives, when it is next to be delivered (its turn, at which a gate can hold it), and
 * when it departs. An event that `isUnsafe`, such as a synchronous call in this thread, cannot be held.
 */

import { performance } from 'node:perf_hooks';
import { setTimeout } from 'node:timers';
import { awaitsReply, type Event, isUnasked } from '../events/event.ts';
import type { Fate, Gate, Watcher } from '../events/journal.ts';
import { KINDS } from '../events/kinds.ts';
import { News } from '../events/news.ts';
import type { Entry, Profile, Step } from './pair-run.ts';
import { AMID, type Stop } from './schedule.ts';

/** The name of an operation, or undefined for the background: the work that belongs to neither operation. */
type Who = string | undefined;

export interface ArmedStop {
  readonly isReached: boolean;
  /** The operation that is stopped now. On a shared connection this can change; see `#pushThrough`. */
  readonly who: Who;
  /** Delays all later replies on each connection on which a reply is being held. */
  slowDown(ms: number): void;
  release(): void;
}

interface Hold {
  who: Who;
  after: number;
  isReached: boolean;
  onReached(): void;
  /** The held events, each with the function that releases it. */
  readonly events: Map<Event, () => void>;
}

/** What is known of an operation, or of the background, so far. */
interface Activity extends Record<keyof Profile, number> {
  lastMs: number;
}

export class Traffic implements Watcher {
  /** In the order in which they were asked for. */
  readonly steps: Step[] = [];
  readonly entries: Entry[] = [];
  readonly #whoOf: (event: Event) => Who;
  readonly #byEvent = new Map<Event, Step>();
  readonly #activities = new Map<Who, Activity>();
  readonly #news = new Map<Who, News>();
  readonly #holds = new Set<Hold>();
  /** The requests that were delivered and have no reply, each with its time. */
  readonly #unanswered = new Map<Event, number>();
  /**
   * For each operation and direction of a connection, the number of its last event while it was not stopped. Earlier
   * events of the other operation must not be held, since they would block that event.
   */
  readonly #pushed = new Map<Who, Map<string, number>>();
  readonly #slow = new Map<string, number>();
  #burst = 0;

  constructor(whoOf: (event: Event) => Who) {
    this.#whoOf = whoOf;
  }

  activityOf(who: Who): Readonly<Activity> {
    return this.#activityOf(who);
  }

  /** Notes that an operation is active now, and updates its longest silence. */
  touch(who: Who): void {
    const [activity, timeMs] = [this.#activityOf(who), performance.now()];
    if (activity.lastMs > 0) activity.silenceMs = Math.max(activity.silenceMs, timeMs - activity.lastMs);
    activity.lastMs = timeMs;
  }

  /** The requests without a reply, each with its operation and the time at which it left. */
  unanswered(): IteratorObject<{ who: Who; event: Event; sentMs: number }> {
    return this.#unanswered.entries().map(([event, sentMs]) => ({ who: this.#whoOf(event), event, sentMs }));
  }

  /**
   * Arms a stop. Once it is reached, all requests of its operation wait. In the background, only the step at the stop
   * waits.
   */
  stopAt(stop: Stop, onReached: () => void): ArmedStop {
    const hold: Hold = { ...stop, isReached: false, onReached, events: new Map() };
    this.#holds.add(hold);
    return {
      get isReached() {
        return hold.isReached;
      },
      get who() {
        return hold.who;
      },
      slowDown: (ms) => {
        for (const held of hold.events.keys())
          if (held.request && held.kind === KINDS.message) this.#slow.set(wayOf(held), ms);
      },
      release: () => {
        if (!this.#holds.delete(hold)) return;
        this.touch(hold.who);
        for (const goOn of hold.events.values()) goOn();
      },
    };
  }

  onArrival(event: Event): void {
    const { request, kind, isFromServer, meaning } = event;
    const who = this.#whoOf(request ?? event);
    const isNews = this.#news.getOrInsertComputed(who, () => new News()).add(event);
    // The background may poll forever, so only its events that differ from earlier ones count as activity.
    if (who !== undefined || isNews) this.touch(who);
    const [activity, asked] = [this.#activityOf(who), request && this.#byEvent.get(request)];
    if (request) this.#unanswered.delete(request);
    if (asked) {
      asked.reply = event;
      if (!isNews) activity.repeats++;
    } else if (isUnasked(event) && !isFromServer && meaning.access !== 'none') {
      const step = { who, index: activity.steps++, event, burst: this.#burst };
      this.steps.push(step);
      this.#byEvent.set(event, step);
      if (event.isUnsafe) queueMicrotask(() => this.#burst++);
    }
    const isStopped = this.#holds.values().some((hold) => hold.isReached && hold.who === who);
    if (kind === KINDS.message && who !== undefined && !isStopped) this.#pushThrough(event, who);
  }

  onTurn(event: Event, gate: Gate | undefined): void {
    const delayMs = this.#slow.get(wayOf(event));
    if (delayMs !== undefined && gate && !event.isUnsafe) setTimeout(gate.hold(), delayMs);
    const step = this.#byEvent.get(event.request ?? event);
    const hold = step && this.#holds.values().find(({ who }) => who === step.who);
    if (step === undefined || hold === undefined) return;
    const canWait = gate !== undefined && !event.isUnsafe;
    // After a synchronous call, the other operation starts as soon as anything else can run.
    const isTorn = canWait && event.doFirstHalf !== undefined && hold.after === step.index + AMID.file;
    const place =
      step.index + (isTorn ? AMID.file : event.request === undefined ? 0 : canWait ? AMID.reply : 1);
    const isStop = !hold.isReached && place === hold.after && (canWait || event.request !== undefined);
    if (isStop) {
      hold.isReached = true;
      queueMicrotask(hold.onReached);
    }
    const waits = isStop || (hold.isReached && hold.who !== undefined && event.request === undefined);
    const isPushed = this.#pushed
      .entries()
      .some(([who, last]) => who !== step.who && (last.get(wayOf(event)) ?? 0) > event.number);
    if (waits && canWait && !isPushed) hold.events.set(event, gate.hold());
    if (!isTorn) return;
    event.doFirstHalf?.();
    this.entries.push({ what: 'empties', who: step.who, step });
  }

  onDeparture(event: Event, fate: Fate | undefined): void {
    const step = this.#byEvent.get(event.request ?? event);
    if (awaitsReply(event) && !event.isFromServer) this.#unanswered.set(event, performance.now());
    if (step?.event === event) this.entries.push({ what: 'step', who: step.who, step });
    else if (step && fate === 'held' && this.entries.at(-1)?.step !== step)
      this.entries.push({ what: 'late reply', who: step.who, step });
  }

  /**
   * Bytes keep their order, so a message of the running operation releases the held messages ahead of it on the same
   * connection. If the message is a reply, the stop moves to that reply instead. The two operations then alternate,
   * however long each pauses between its steps.
   */
  #pushThrough(event: Event, who: string): void {
    const [way, step] = [wayOf(event), event.request && this.#byEvent.get(event.request)];
    this.#pushed.getOrInsert(who, new Map()).set(way, event.number);
    for (const hold of this.#holds) {
      const ahead = [...hold.events.keys()].filter((held) => wayOf(held) === way);
      const turns =
        step && ahead.length > 0 && hold.who !== undefined && this.#holds.size === 1 && !event.isUnsafe;
      if (turns) {
        this.touch(hold.who);
        Object.assign(hold, { who, after: step.index + AMID.reply, isReached: false });
      }
      for (const held of turns ? [...hold.events.keys()] : ahead) {
        const goOn = hold.events.get(held);
        hold.events.delete(held);
        goOn?.();
      }
    }
  }

  #activityOf(who: Who): Activity {
    return this.#activities.getOrInsertComputed(who, () => ({
      lastMs: 0,
      silenceMs: 0,
      steps: 0,
      repeats: 0,
    }));
  }
}

function wayOf({ actor, isFromServer }: Event): string {
  return `${actor.number} ${isFromServer === true}`;
}
