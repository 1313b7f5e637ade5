import { numberShifts } from '../../normal/value-shifts.ts';
import { firstAndLast } from '../excerpt.ts';
import type { LatencyShiftFact, ValueShiftFact } from '../fact.ts';
import type { Column } from './column.ts';

/** A stream is judged without the others, so the test allows for the numeric fields of a typical system. */
const FIELDS_TRIED = 100;
const MAX_FACTS = 4;
const EXCERPTS = 6;

/** Finds intervals in which a field is far outside its usual range, after the stream's start-up. */
export function findFieldShifts(
  stream: string,
  templateId: number,
  { series, role, label }: Column,
  startupEndMs: number,
): (LatencyShiftFact | ValueShiftFact)[] {
  if (series === undefined || (role !== 'duration' && role !== 'number')) return [];
  const points = series.points().filter(({ timeMs }) => timeMs >= startupEndMs);
  const shifts = numberShifts(points, role, FIELDS_TRIED).slice(0, MAX_FACTS);
  return shifts
    .sort((a, b) => a.from - b.from)
    .map(({ before, during, unusual }) => {
      const [startMs, endMs] = [unusual[0]?.timeMs ?? 0, unusual.at(-1)?.timeMs ?? 0];
      const isShifted = (value: number): boolean => Math.abs(value - during) < Math.abs(value - before);
      const excerpts = series.linesBetween(startMs, endMs, EXCERPTS, isShifted);
      const fact = { stream, templateId, field: label, startMs, endMs, excerpts };
      if (role === 'number') return { kind: 'value-shift', ...fact, from: before, to: during };
      return {
        kind: 'latency-shift',
        ...fact,
        contrasts: firstAndLast(
          [series.lineLike(before, 0, startMs), series.lineLike(during, startMs, endMs)],
          stream,
        ),
        usualMs: before,
        shiftedMs: during,
        initialMs: unusual[0]?.value ?? during,
        count: unusual.length,
      };
    });
}
