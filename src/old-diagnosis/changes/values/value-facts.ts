/** What the values of a field show, in the form in which the detectors read it. */

import { excerptOf, firstAndLast } from '../../read/excerpt.ts';
import type { FactBase } from '../../read/fact.ts';
import { type Column, labelOf, type Table } from './columns.ts';

export type ValueFact = LatencyShiftFact | ValueShiftFact | GrowthFact | NoProgressFact | HotKeyFact;

interface ValueFactBase extends FactBase {
  templateId: number;
  field: string;
}

/** A duration field of a template is far above its usual value for a while. */
interface LatencyShiftFact extends ValueFactBase {
  kind: 'latency-shift';
  /** The usual median. */
  usualMs: number;
  /** The median within the interval. */
  shiftedMs: number;
  /** The number of slow records in the interval. */
  count: number;
}

/** A numeric field leaves its normal range for a while. */
interface ValueShiftFact extends ValueFactBase {
  kind: 'value-shift';
  /** The usual median and the median during the shift. */
  from: number;
  to: number;
}

/** A gauge, such as memory, a queue or open handles, grows steadily. */
export interface GrowthFact extends ValueFactBase {
  kind: 'growth';
  from: number;
  to: number;
  perMinute: number;
  /** Whether the values have a size unit. If so, the amounts are in bytes. */
  inBytes: boolean;
  /** The share of all movement that was upward, 0.5 to 1. */
  monotone: number;
  /** It dropped sharply afterward, as after a restart or garbage collection. */
  fellBack: boolean;
}

/** One counter of a template grows while another, which counts completed work, is stalled. */
export interface NoProgressFact extends ValueFactBase {
  kind: 'no-progress';
  /** The counter that is stalled. `field` is the one that grows. */
  stuck: string;
  /** The increase of the growing counter during the stall. */
  grownBy: number;
}

/** One value of a key field takes most of a template's records for a while. */
export interface HotKeyFact extends ValueFactBase {
  kind: 'hot-key';
  value: string;
  /** Its share of the records outside the interval and within it. */
  usualShare: number;
  share: number;
  count: number;
}

const MAX_EXCERPTS = 6;

/** The place and the lines of a fact that some values of a column show. The first and the last are its contrast. */
export function factOf(
  { node, templateId, records }: Table,
  { field, rows, timeAt }: Column,
  positions: readonly number[],
): Required<ValueFactBase> {
  const quoted = Math.min(MAX_EXCERPTS, positions.length);
  const excerpts = Array.from({ length: quoted }, (_, i) => {
    const at = positions[Math.round((i * (positions.length - 1)) / Math.max(1, quoted - 1))] ?? 0;
    const { file, event } = records.record(rows[at] ?? 0);
    return excerptOf(file, event);
  });
  return {
    stream: node.name,
    templateId,
    field: labelOf(field),
    startMs: timeAt(positions[0] ?? -1) ?? 0,
    endMs: timeAt(positions.at(-1) ?? -1) ?? 0,
    excerpts,
    contrasts: firstAndLast(excerpts, node.name),
  };
}
