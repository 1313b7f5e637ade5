/**
 * Estimates how many real spans each fetched span stands for, when only a sample of traces was fetched from a backend.
 * A *stratum* is one kind of span in one period, for which the backend gave the true count. That count is divided among
 * the stratum's fetched spans.
 *
 * A trace with a rare span, such as a failure, was more likely to be fetched, so all its spans get a low weight
 * (Horvitz and Thompson 1952). Failed traces then do not distort the other counts.
 */

import { sumBy } from '#common/counting';
import type { Request } from '#telemetry/requests/request';
import type { Span } from '#telemetry/spans/span';

type Part = { count: number };

export class ExampleWeights {
  readonly #strata = new Map<string, { total: number; part: Part }[]>();
  /** The spans whose stratum has no count. Each gets the mean weight of the counted spans of its trace. */
  readonly #uncounted: { part: Part; counted: Part[] }[] = [];

  /**
   * Takes the spans of a trace, and returns a function that gives each span's weight. Weights are final after `finish`.
   */
  add(spans: readonly Span[]): (span: Span) => Request['standsFor'] {
    let oneIn = Infinity;
    for (const { details } of spans) oneIn = Math.min(oneIn, details?.stratum?.count || Infinity);
    const counted: Part[] = [];
    return ({ details }) => {
      if (details?.stratum === undefined) return undefined;
      const { kind, part: period, count, startMs, endMs, isDrawn } = details.stratum;
      const part = { kind, startMs, endMs, count: isDrawn ? oneIn : 1 };
      if (count > 0) this.#strata.getOrInsert(`${kind} ${period} ${count}`, []).push({ total: count, part });
      else this.#uncounted.push({ part, counted });
      if (count > 0) counted.push(part);
      return part;
    };
  }

  finish(): void {
    for (const members of this.#strata.values()) {
      const sum = sumBy(members, ({ part }) => part.count);
      // Each span stands for itself, plus its share of the spans that were not fetched.
      for (const { total, part } of members)
        part.count = 1 + (Math.max(0, total - members.length) * part.count) / sum;
    }
    for (const { part, counted } of this.#uncounted)
      part.count = sumBy(counted, ({ count }) => count) / counted.length || 1;
  }
}
