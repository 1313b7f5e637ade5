import { serviceStatus } from '../../requests/status.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import { shorten } from '../changes/record-text.ts';
import { perMinute } from '../changes/units.ts';
import type { Episode } from '../episodes/episode.ts';
import type { Symptom } from '../episodes/symptom.ts';
import type { ServiceRow } from '../types.ts';

const NAME_CHARS = 80;

/**
 * Traffic, errors and latency of each service: those that were asked about, those of the first episode, then the
 * busiest.
 * @param sampling one in this many requests was kept
 */
export function serviceRows(
  { requests, span }: ChangeList,
  asked: { symptom: Symptom; nodes: readonly string[]; episode: Episode | undefined },
  sampling: number,
): ServiceRow[] {
  if (requests === undefined) return [];
  const period = {
    startMs: Math.max(span.startMs, requests.span.startMs),
    endMs: Math.min(span.endMs, requests.span.endMs),
  };
  const rankOf = (service: string): number =>
    4 * Number(asked.nodes.includes(service)) +
    2 * asked.symptom.nameFit(service) +
    Number(asked.episode?.nodes.includes(service) ?? 0) / 2;
  const rounded = (ms: number): number => Number(ms.toPrecision(3));
  return serviceStatus(requests.requests, period)
    .sort((a, b) => rankOf(b.service) - rankOf(a.service))
    .map(({ service, requests: count, failed, p50Ms, p95Ms, p99Ms }) => ({
      service: shorten(service, NAME_CHARS),
      requests: count * sampling,
      per_minute: Number(perMinute(count * sampling, period.endMs - period.startMs)),
      failed: failed * sampling,
      ...(p50Ms >= 0 && { p50_ms: rounded(p50Ms), p95_ms: rounded(p95Ms), p99_ms: rounded(p99Ms) }),
    }));
}
