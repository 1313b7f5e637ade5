import { elementsOf, membersOf } from '../../common/json.ts';
import { UserError } from '../../common/user-error.ts';
import { ELEMENT } from '../../input/json/visitor.ts';
import { epochToMs } from '../../logs/times/epoch.ts';
import { type JsonFormat, numberOf } from './json.ts';
import type { MetricsFile } from './metrics-file.ts';
import { kindOfName } from './prometheus-text.ts';
import type { Track } from './series-store.ts';
import { unitOfName } from './units.ts';

const MAX_MESSAGE_CHARS = 300;
const MAX_SERVER_WARNINGS = 5;

/** Reads the answers of Prometheus's range and instant queries, also without their `status` and `data` wrappers. */
export class PrometheusAnswer implements JsonFormat {
  readonly #input: MetricsFile;
  #error: string | undefined;
  #labels: Map<string, string> | undefined;
  #isOpen = false;
  #track: Track | undefined;
  /** Times and values, alternating, that precede the labels of their series. */
  #waiting: number[] = [];
  /** The two elements of a scalar result. */
  #scalar: unknown[] = [];

  constructor(input: MetricsFile) {
    this.#input = input;
  }

  enter(place: string, key: string, isArray: boolean): string | undefined {
    if (place === 'values') return undefined;
    if (place === '') return isArray ? 'result' : 'object';
    if (place === 'result') return isArray ? undefined : 'object';
    if (isArray) return key === 'result' || key === 'values' ? key : undefined;
    return key === 'data' ? 'object' : undefined;
  }

  value(place: string, key: string, value: unknown): void {
    if (place === 'values' || key === 'value') this.#addPair(elementsOf(value));
    else if (place === 'result' && key === ELEMENT) this.#addScalar(value);
    else if (key === 'metric') {
      const entries = Object.entries(membersOf(value));
      this.#labels = new Map(
        entries.flatMap(([name, text]) => (typeof text === 'string' && text ? [[name, text]] : [])),
      );
    } else if (key === 'error' && typeof value === 'string') this.#error = value.slice(0, MAX_MESSAGE_CHARS);
    else if (key === 'warnings') {
      for (const warning of elementsOf(value).slice(0, MAX_SERVER_WARNINGS))
        if (typeof warning === 'string')
          this.#input.warn(`Prometheus warned: ${warning.slice(0, MAX_MESSAGE_CHARS)}`);
    } else if (key === 'histograms' || key === 'histogram')
      this.#input.warn('native histograms are not read. Query histogram_quantile() of them instead');
  }

  leave(place: string): void {
    if (place !== 'object') return;
    const waiting = this.#waiting;
    for (let i = 0; this.#labels !== undefined && i < waiting.length; i += 2)
      this.#add(waiting[i] ?? 0, waiting[i + 1] ?? 0);
    this.#waiting = [];
    this.#labels = this.#track = undefined;
    this.#isOpen = false;
  }

  /** @throws UserError if the file held a failed or empty answer and nothing else. */
  end(): void {
    const failure =
      this.#error && `the Prometheus query failed: ${this.#error}. Fix the query and save its answer again`;
    if (!this.#input.hasSeries)
      throw new UserError(
        failure ?? 'the Prometheus answer has no samples. Check the selector and the time range of the query',
      );
    if (failure !== undefined) this.#input.warn(failure);
  }

  #addScalar(element: unknown): void {
    if (this.#scalar.push(element) < 2) return;
    this.#labels = new Map();
    this.#addPair(this.#scalar.splice(0));
  }

  #addPair(pair: readonly unknown[]): void {
    const time = numberOf(pair[0]);
    if (!Number.isFinite(time)) return;
    if (this.#labels !== undefined) this.#add(time, numberOf(pair[1]));
    else if (this.#waiting.length < this.#input.run.store.limits.points)
      this.#waiting.push(time, numberOf(pair[1]));
    else {
      if (!this.#input.run.isPartial)
        this.#input.warn("a long series was cut off, because its 'values' precede its 'metric'");
      this.#input.run.isPartial = true;
    }
  }

  #add(time: number, value: number): void {
    if (!this.#isOpen) this.#open();
    if (this.#track === undefined) return;
    const { store } = this.#input.run;
    store.add(this.#track, Math.round(epochToMs(time) ?? time * 1000), value);
    store.enforceBudget();
  }

  /** Functions and aggregations drop the name of the metric; the file name then stands in for it. */
  #open(): void {
    const labels = this.#labels ?? new Map<string, string>();
    const name = labels.get('__name__');
    labels.delete('__name__');
    this.#isOpen = true;
    this.#track = this.#input.open({
      metric: name ?? this.#input.origin.title,
      labels,
      prefix: '',
      shown: labels,
      kind: kindOfName(name ?? ''),
      unit: unitOfName(name ?? ''),
      clock: 'epoch',
    });
  }
}
