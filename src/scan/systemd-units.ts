import { readUnitMessage, type UnitEvent, type UnitMessage } from '../logs/formats/text/systemd.ts';

const MAX_UNITS = 2_000;
/** The last output of a job may be written down after its end. */
const LATE_MS = 1_000;
/** Who starts a server by hand gives up sooner. */
const BY_TIMER = 3;
/** Not every start is told to end. */
const LONGEST_START_MS = 3_600_000;
/** Behind these systemd says how the job that waited for them went. */
const ENDS = new Set<UnitEvent>(['succeeded', 'failed', 'restarting']);
const OUTCOMES = new Set<UnitEvent>(['finished', 'started', 'unstarted', 'stopped']);

/** The units of one machine, as systemd tells of them: which are services, and which jobs that run and end. */
export class SystemdUnits {
  /** How often each thing was said, by name or description. */
  readonly #said = new Map<string, Map<UnitEvent, number>>();
  readonly #nameByDescription = new Map<string, string>();
  readonly #descriptionByName = new Map<string, string>();
  /** Those that are being started, and until when. */
  readonly #starting = new Map<string, number>();
  #last: UnitMessage | undefined;

  /** Takes in a message of systemd. */
  add(message: string, timeMs: number): void {
    const told = readUnitMessage(message);
    const before = this.#last;
    this.#last = told;
    if (told === undefined || (this.#said.size >= MAX_UNITS && !this.#said.has(told.unit))) return;
    const { unit } = told;
    if (!told.isNamed && before?.isNamed && ENDS.has(before.event) && OUTCOMES.has(told.event))
      this.#learnName(unit, before.unit);
    // Until version 245 a job that had ended well was "started".
    const hasEnded =
      told.event === 'started' && before?.event === 'succeeded' && before.unit === this.nameOf(unit);
    const event = hasEnded ? 'finished' : told.event;
    const said = this.#said.get(unit) ?? new Map<UnitEvent, number>();
    this.#said.set(unit, said.set(event, (said.get(event) ?? 0) + 1));
    if (event === 'starting') this.#starting.set(unit, timeMs + LONGEST_START_MS);
    else if (OUTCOMES.has(event) && this.#starting.has(unit)) this.#starting.set(unit, timeMs + LATE_MS);
  }

  /** The name of a unit that systemd calls by its description, where the log tells it. */
  nameOf(unit: string): string {
    return this.#nameByDescription.get(unit) ?? unit;
  }

  /** The units that are being started at the time of the latest record. */
  startingAt(timeMs: number): string[] {
    for (const [unit, untilMs] of this.#starting) if (untilMs < timeMs) this.#starting.delete(unit);
    return [...this.#starting.keys()];
  }

  /** Whether a unit is seen to do its work and end, or has a timer, or is tried as often as one would. */
  isJob(unit: string): boolean {
    const count = this.#counter(unit);
    const hasTimer = this.#said.has(`${this.nameOf(unit).replace(/\.service$/, '')}.timer`);
    const endsByItself = count('succeeded') > count('stopping') + count('restarting') + 1;
    return (
      hasTimer ||
      this.hasFinished(unit) ||
      endsByItself ||
      (this.onlyFails(unit) && count('unstarted') >= BY_TIMER)
    );
  }

  /** Whether systemd has waited for a unit's command to end. */
  hasFinished(unit: string): boolean {
    return this.#counter(unit)('finished') > 0;
  }

  /** Whether a unit has ended well each time that it ended. */
  alwaysSucceeds(unit: string): boolean {
    const count = this.#counter(unit);
    return count('succeeded') > 0 && count('failed') === 0;
  }

  /** Whether a unit has only ever failed to start, and systemd did not try again: so does a job that fails each time. */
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
    const said = [name, this.#descriptionByName.get(name) ?? ''].map((each) => this.#said.get(each));
    return (event) => said.reduce((sum, counts) => sum + (counts?.get(event) ?? 0), 0);
  }
}
