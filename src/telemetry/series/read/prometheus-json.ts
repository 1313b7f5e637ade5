/**
 * Reads saved answers of the Prometheus HTTP API (range and instant queries) into the series store. json.ts feeds
 * the file to `PrometheusAnswer`.
 */

import { elementsOf, membersOf } from '#common/json';
import { UserError } from '#common/user-error';
import { epochToMs } from '#formats/logs/times/epoch';
import { type JsonFormat, numberOf } from './json.ts';
import type { MetricsFile } from './metrics-file.ts';
import { kindOfName } from './prometheus-text.ts';
import { unitOfName } from './units.ts';

const MAX_MESSAGE_CHARS = 300;
const MAX_SERVER_WARNINGS = 5;

/** Reads one file of answers. The `status` and `data` wrappers may be missing. */
export class PrometheusAnswer implements JsonFormat {
  readonly #input: MetricsFile;
  #error: string | undefined;
  /**
   * The labels of the current series, and its samples as time, value, time, value. The file may give either first.
   */
  #labels: Map<string, string> | undefined;
  #samples: number[] = [];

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
    if (place === 'values' || key === 'value') {
      const [time, sample] = elementsOf(value);
      if (this.#samples.length < 2 * this.#input.load.store.limits.points)
        this.#samples.push(numberOf(time), numberOf(sample));
      else this.#input.lack('a series has too many points and was cut off. Query it with a larger step');
    } else if (place === 'result') {
      // A scalar result is a time and a value without labels.
      this.#labels = new Map();
      this.#samples.push(numberOf(value));
    } else if (key === 'metric') {
      const entries = Object.entries(membersOf(value));
      this.#labels = new Map(
        entries.flatMap(([name, text]) => (typeof text === 'string' && text ? [[name, text]] : [])),
      );
    } else if (key === 'error' && typeof value === 'string') this.#error = value.slice(0, MAX_MESSAGE_CHARS);
    else if (key === 'warnings') {
      for (const warning of elementsOf(value).slice(0, MAX_SERVER_WARNINGS))
        this.#input.warn(`Prometheus warned: ${String(warning).slice(0, MAX_MESSAGE_CHARS)}`);
    } else if (key === 'histograms' || key === 'histogram')
      this.#input.warn('native histograms are not read. Query histogram_quantile() of them instead');
  }

  leave(place: string): void {
    if (place !== 'object') return;
    if (this.#labels !== undefined && this.#samples.length > 1) this.#addSeries(this.#labels, this.#samples);
    this.#labels = undefined;
    this.#samples = [];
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

  /** PromQL functions and aggregations drop the name of the metric. The series is then named after the file. */
  #addSeries(labels: Map<string, string>, samples: readonly number[]): void {
    const name = labels.get('__name__') ?? '';
    labels.delete('__name__');
    const track = this.#input.open({
      metric: name || this.#input.origin.title,
      labels,
      prefix: '',
      shown: labels,
      kind: kindOfName(name),
      unit: unitOfName(name),
      clock: 'epoch',
    });
    const { store } = this.#input.load;
    for (let i = 0; track !== undefined && i + 1 < samples.length; i += 2) {
      const time = samples[i] ?? Number.NaN;
      if (Number.isFinite(time))
        store.add(track, Math.round(epochToMs(time) ?? time * 1000), samples[i + 1] ?? Number.NaN);
    }
    store.enforceBudget();
  }
}
