import type { Anomaly } from './check.ts';
import type { Operation } from './operation.ts';

/** Examples kept for each anomaly type. Further occurrences are only counted. */
const TOLD = 3;

/** Counts anomalies by type and keeps the first examples of each. */
export class AnomalyList {
  readonly #byType = new Map<string, Anomaly[]>();
  readonly #counts = new Map<string, number>();

  /** @param summarize called only for the examples that are kept */
  add(type: string, operations: readonly Operation[], tell: () => string): void {
    const kept = this.#byType.get(type) ?? [];
    this.#byType.set(type, kept);
    this.#counts.set(type, (this.#counts.get(type) ?? 0) + 1);
    if (kept.length < TOLD) kept.push({ type, summary: tell(), operations });
  }

  get types(): string[] {
    return [...this.#byType.keys()];
  }

  /** The examples of the selected types. The first example of each type carries the total count. */
  select(isWanted: (type: string) => boolean): Anomaly[] {
    return [...this.#byType].flatMap(([type, [first, ...others]]) => {
      if (first === undefined || !isWanted(type)) return [];
      const count = this.#counts.get(type) ?? 1;
      return [count > 1 ? { ...first, count } : first, ...others];
    });
  }
}
