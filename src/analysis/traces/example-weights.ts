/**
 * Divides the count of each stratum of a reduced capture among its fetched spans. A trace with a rare span was likely
 * to be drawn, so all its spans stand for few (Horvitz and Thompson 1952), and failed traces do not distort the rest.
 */

import { sumBy } from '#common/counting';
import type { Request } from '#telemetry/requests/request';
import type { Span } from '#telemetry/spans/span';

type Part = { count: number };

export class ExampleWeights {
  readonly #strata = new Map<string, { total: number; part: Part }[]>();
  /** Each with the counted spans of its trace. */
  readonly #uncounted: { part: Part; counted: Part[] }[] = [];

  /** Takes the spans of a trace, and tells what each stands for. The counts are final after `finish`. */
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
      // Each span is at least itself.
      for (const { total, part } of members)
        part.count = 1 + (Math.max(0, total - members.length) * part.count) / sum;
    }
    for (const { part, counted } of this.#uncounted)
      part.count = sumBy(counted, ({ count }) => count) / counted.length || 1;
  }
}
