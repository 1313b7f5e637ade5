import { perMinute } from '../../common/format-numbers.ts';
import type { Period } from '../../common/interval.ts';
import { serviceStatus } from '../../requests/status.ts';
import type { RequestSurvey } from '../../requests/survey.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import { shorten } from '../changes/record-text.ts';
import type { Episode } from '../episodes/episode.ts';
import type { Symptom } from '../episodes/symptom.ts';
import type { BuiltEvidence } from '../records/nodes/build-evidence.ts';
import type { ServiceRow } from './answer-schema.ts';

const NAME_CHARS = 80;

/**
 * Traffic, errors and latency of each service: those that were asked about, those of the first episode, then the
 * busiest. Request lines stand in for the spans of a service that has none.
 * @param sampling one in this many traces was kept
 */
export function serviceRows(
  { requests, span }: ChangeList,
  asked: { symptom: Symptom; nodes: readonly string[]; episode: Episode | undefined },
  sampling: number,
  { requests: lines, streamStats }: Pick<BuiltEvidence, 'requests' | 'streamStats'>,
): ServiceRow[] {
  const traced = requests ? rowsOf(requests, span, sampling) : [];
  // Request lines are not used if a log was reduced, because it lacks the requests of whole periods.
  const isReduced = [...streamStats.values()].some(({ thinned }) => thinned.length > 0);
  const logged = (isReduced ? [] : rowsOf(lines.survey, span, 1)).filter(({ service }) =>
    traced.every((row) => row.service !== service),
  );
  const rankOf = (service: string): number =>
    4 * Number(asked.nodes.includes(service)) +
    2 * asked.symptom.nameFit(service) +
    Number(asked.episode?.nodes.includes(service) ?? 0) / 2;
  return [...traced, ...logged]
    .sort((a, b) => rankOf(b.service) - rankOf(a.service))
    .map((row) => ({ ...row, service: shorten(row.service, NAME_CHARS) }));
}

function rowsOf({ requests, span }: RequestSurvey, requested: Period, sampling: number): ServiceRow[] {
  const period = {
    startMs: Math.max(requested.startMs, span.startMs),
    endMs: Math.min(requested.endMs, span.endMs),
  };
  const rounded = (ms: number): number => Number(ms.toPrecision(3));
  return serviceStatus(requests, period).map(
    ({ service, requests: count, failed, rejected, p50Ms, p95Ms, p99Ms }) => ({
      service,
      requests: Math.round(count * sampling),
      per_minute: Number(perMinute(count * sampling, period.endMs - period.startMs)),
      failed: Math.round(failed * sampling),
      ...(rejected > 0 && { rejected: Math.round(rejected * sampling) }),
      ...(p50Ms >= 0 && { p50_ms: rounded(p50Ms), p95_ms: rounded(p95Ms), p99_ms: rounded(p99Ms) }),
    }),
  );
}
