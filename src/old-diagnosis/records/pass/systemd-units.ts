import { sumBy } from '../../../common/counting.ts';
import { readUnitMessage, type UnitEvent, type UnitMessage } from '../../../logs/formats/text/systemd.ts';

const MAX_UNITS = 2_000;
/** A unit counts as starting for this long after its outcome, because a job's last output may be logged late. */
const LATE_OUTPUT_MS = 1_000;
/** This many failed starts suggest a timer. A person who starts a server by hand gives up sooner. */
const MIN_TIMER_ATTEMPTS = 3;
/** The longest that a unit counts as starting if its outcome is never logged. */
const MAX_START_MS = 3_600_000;
/** After these events, systemd logs the outcome of the job that waited for the unit. */
const ENDS = new Set<UnitEvent>(['succeeded', 'failed', 'restarting']);
const OUTCOMES = new Set<UnitEvent>(['finished', 'started', 'unstarted', 'stopped']);

/** Tracks the systemd units of one host, to distinguish services from jobs that run and exit. */
export class SystemdUnits {
  /** The count of each event, by unit name or description. */
  readonly #eventCounts = new Map<string, Map<UnitEvent, number>>();
  readonly #nameByDescription = new Map<string, string>();
  readonly #descriptionByName = new Map<string, string>();
  /** The units that are starting, each with the time until which that holds. */
  readonly #starting = new Map<string, number>();
  #last: UnitMessage | undefined;

  /** Adds a message from systemd. */
  add(message: string, timeMs: number): void {
    const parsed = readUnitMessage(message);
    const previous = this.#last;
    this.#last = parsed;
    if (parsed === undefined || (this.#eventCounts.size >= MAX_UNITS && !this.#eventCounts.has(parsed.unit)))
      return;
    const { unit } = parsed;
    if (!parsed.isNamed && previous?.isNamed && ENDS.has(previous.event) && OUTCOMES.has(parsed.event))
      this.#learnName(unit, previous.unit);
    // Before version 245, systemd logged a successful job as "started".
    const hasEnded =
      parsed.event === 'started' && previous?.event === 'succeeded' && previous.unit === this.nameOf(unit);
    const event = hasEnded ? 'finished' : parsed.event;
    const eventCounts = this.#eventCounts.get(unit) ?? new Map<UnitEvent, number>();
    this.#eventCounts.set(unit, eventCounts.set(event, (eventCounts.get(event) ?? 0) + 1));
    if (event === 'starting') this.#starting.set(unit, timeMs + MAX_START_MS);
    else if (OUTCOMES.has(event) && this.#starting.has(unit))
      this.#starting.set(unit, timeMs + LATE_OUTPUT_MS);
  }

  /** Resolves a unit's description to its name, if the log shows it. */
  nameOf(unit: string): string {
    return this.#nameByDescription.get(unit) ?? unit;
  }

  /** The units that are starting at the time of the latest record. */
  startingAt(timeMs: number): string[] {
    for (const [unit, untilMs] of this.#starting) if (untilMs < timeMs) this.#starting.delete(unit);
    return [...this.#starting.keys()];
  }

  /** Whether a unit has a timer, runs to completion, or is retried as often as a timer would. */
  isJob(unit: string): boolean {
    const count = this.#counter(unit);
    const hasTimer = this.#eventCounts.has(`${this.nameOf(unit).replace(/\.service$/, '')}.timer`);
    const endsByItself = count('succeeded') > count('stopping') + count('restarting') + 1;
    return (
      hasTimer ||
      this.hasFinished(unit) ||
      endsByItself ||
      (this.onlyFails(unit) && count('unstarted') >= MIN_TIMER_ATTEMPTS)
    );
  }

  /** Whether systemd waited for a unit's command to finish. */
  hasFinished(unit: string): boolean {
    return this.#counter(unit)('finished') > 0;
  }

  /** Whether a unit has exited at least once, and never with a failure. */
  alwaysSucceeds(unit: string): boolean {
    const count = this.#counter(unit);
    return count('succeeded') > 0 && count('failed') === 0;
  }

  /** Whether every start of a unit failed and systemd never restarted it. A job that always fails looks like this. */
  onlyFails(unit: string): boolean {
    const count = this.#counter(unit);
    return count('unstarted') > 0 && count('started') + count('stopping') + count('restarting') === 0;
  }

  #learnName(description: string, name: string): void {
    if (this.#nameByDescription.has(description)) return;
    this.#nameByDescription.set(description, name);
    this.#descriptionByName.set(name, description);
  }

  #counter(unit: string): (event: UnitEvent) => number {
    const name = this.nameOf(unit);
    const eventCounts = [name, this.#descriptionByName.get(name) ?? ''].map((each) =>
      this.#eventCounts.get(each),
    );
    return (event) => sumBy(eventCounts, (counts) => counts?.get(event) ?? 0);
  }
}
