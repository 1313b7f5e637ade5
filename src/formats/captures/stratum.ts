/**
 * Reads and writes the sampling data of a span. A reduced capture is a fetch that stores only a sample of the
 * traces. The source divides its spans into groups, called strata, and a stored span says how many spans its
 * stratum has.
 */

import type { JsonObject } from '#common/json';

/** The member of a span's JSON that holds its `Stratum`. */
const STRATUM_MEMBER = 'dsdebug.stratum';

/**
 * The spans of one kind in one period. The source counted these spans, and drew one at random to fetch its
 * trace.
 */
export interface Stratum {
  /** Equal for spans of one operation, outcome and band of duration, or for rare kinds that were counted together. */
  readonly kind: string;
  /** Tells the periods of a kind apart. */
  readonly part: number;
  /**
   * The number of spans. Zero for a span outside the time window or the selector, which came only with its
   * trace.
   */
  readonly count: number;
  /** The first and last start. */
  readonly startMs: number;
  readonly endMs: number;
  /** False if the trace was fetched for another reason, and so stands only for itself. */
  readonly isDrawn: boolean;
}

/** The stratum of a span. Undefined if the stratum is missing or damaged. */
export function readStratum(span: JsonObject): Stratum | undefined {
  const given = span[STRATUM_MEMBER];
  if (!Array.isArray(given)) return undefined;
  const [kind, part, count, startMs, endMs, isDrawn] = given;
  const isValid = [part, count, startMs, endMs].every(Number.isSafeInteger) && count >= 0 && startMs <= endMs;
  return isValid ? { kind: String(kind), part, count, startMs, endMs, isDrawn: isDrawn === true } : undefined;
}

/** The members that `readStratum` reads. */
export function writeStratum({ kind, part, count, startMs, endMs, isDrawn }: Stratum): JsonObject {
  return { [STRATUM_MEMBER]: [kind, part, count, startMs, endMs, isDrawn] };
}
