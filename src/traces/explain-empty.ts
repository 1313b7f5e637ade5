import { counted, countedOf } from '../logs/plural.ts';
import { UserError } from '../logs/user-error.ts';
import { isoOfUs } from './describe-trace.ts';
import type { LoadedTraces } from './load-traces.ts';
import { normalId } from './span.ts';
import type { Survey } from './survey.ts';

const MOST_NAMED = 5;
const MOST_REASONS = 4;

/** The error for input without spans. It lists the supported formats. */
export function nothingFound(loaded: LoadedTraces): UserError {
  if (loaded.unread.length > 0)
    return new UserError(
      `The time budget ran out before any span was read: ${countedOf(loaded.unread.length, loaded.files.length, 'file')} not read completely. Pass fewer paths, or raise DSDEBUG_BUDGET_MS.`,
    );
  const reasons = loaded.warnings.slice(0, MOST_REASONS).map((reason) => reason.slice(0, 200));
  return new UserError(
    `No spans and no records with trace ids in ${counted(loaded.files.length, 'file')}. ` +
      'Supported inputs are OTLP, Jaeger, Zipkin v2 and Tempo JSON, log lines with trace ids (fields: trace_id, traceId, traceparent, ...), and logs with vector clocks (set "parser" for a custom format). ' +
      `For other logs use analyze_logs. ${reasons.join(' ')}`,
  );
}

/** The error for a time range without traces. It gives the range that the input covers. */
export function outsideTime({ outside }: Survey): UserError {
  let from = Number.POSITIVE_INFINITY;
  let to = Number.NEGATIVE_INFINITY;
  for (const { startUs, durationUs } of outside) {
    from = Math.min(from, startUs);
    to = Math.max(to, startUs + durationUs);
  }
  return new UserError(
    `No trace is between "since" and "until". The input has ${counted(outside.length, 'trace')}, from ${isoOfUs(from) ?? 'an unknown time'} to ${isoOfUs(to) ?? 'an unknown time'}. Widen the time range or omit it.`,
  );
}

/** The error for an unknown trace id. It suggests similar ids. */
export function unknownTrace(given: string, loaded: LoadedTraces): UserError {
  const ids = loaded.store.traceIds();
  const wanted = normalId(given);
  const near = nearestIds(wanted, ids);
  const known =
    near.length > 0
      ? `Similar ids: ${near.join(', ')}.`
      : `Example ids: ${ids.slice(0, MOST_NAMED).join(', ')}.`;
  return new UserError(
    `No trace "${given.slice(0, 80)}" in ${loaded.store.sampling > 1 ? `the input (suggestions come from a sample of ${counted(ids.length, 'trace')})` : counted(ids.length, 'trace')}. ${known} Omit "trace_id" to list the most anomalous traces.`,
  );
}

/** Ids that contain each other or agree in at least half of their positions. */
function nearestIds(wanted: string, ids: readonly string[]): string[] {
  const scored: { id: string; score: number }[] = [];
  for (const id of ids) {
    const score = likeness(wanted, normalId(id));
    if (score >= 0.5) scored.push({ id, score });
  }
  return scored
    .sort((a, b) => b.score - a.score)
    .slice(0, MOST_NAMED)
    .map(({ id }) => id);
}

function likeness(a: string, b: string): number {
  if (a === '' || b === '') return 0;
  if (a.length >= 4 && (b.includes(a) || a.includes(b))) return 1;
  const most = Math.min(a.length, b.length);
  let same = 0;
  for (let i = 0; i < most; i++) if (a.charCodeAt(i) === b.charCodeAt(i)) same += 1;
  return same / Math.max(a.length, b.length);
}
