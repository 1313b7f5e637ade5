import { maxBy } from '../../common/collections.ts';
import { duration, perMinute } from '../../common/format-numbers.ts';
import type { Period } from '../../common/interval.ts';
import type { Operation } from '../../requests/request.ts';
import { isServed } from '../../requests/request.ts';
import { serviceStatus, vitalsOf } from '../../requests/status.ts';
import type { RequestSurvey } from '../../requests/survey.ts';
import { before, isSampled } from '../../requests/weights.ts';
import type { ChangeList } from '../changes/find-changes.ts';
import { shorten } from '../changes/shorten-text.ts';
import type { Episode } from '../episodes/episode.ts';
import type { Symptom } from '../episodes/symptom.ts';
import { TIMEOUT_MS } from '../read/time-scales.ts';
import type { BuiltEvidence } from '../records/nodes/build-evidence.ts';
import { NO_ROUTE } from '../records/requests/survey-lines.ts';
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
  built: Pick<BuiltEvidence, 'requests' | 'streamStats'>,
): ServiceRow[] {
  const traced = requests ? rowsOf(requests, span, sampling) : [];

  const logged = (isReduced(built) ? [] : rowsOf(built.requests.survey, span, 1)).filter(({ service }) =>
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
  // The first requests began before the first line, which reports their end.
  const period = {
    startMs: requested.startMs > span.startMs + TIMEOUT_MS ? requested.startMs : span.startMs,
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

/** A symptom names a route or a service if it has about all of its words. */
const NAMED_FIT = 0.5;

/** The figures of the route or else the service that a symptom names: before and during an episode, or else in all. */
export function askedFigures(
  { requests, span }: ChangeList,
  symptom: Symptom,
  episode: Episode | undefined,
  built: Pick<BuiltEvidence, 'requests' | 'streamStats'>,
): string | undefined {
  const served = [requests, isReduced(built) ? undefined : built.requests.survey].flatMap((survey) =>
    [...(survey?.byOperation ?? [])].flatMap(([operation, all]) => {
      const own = all.filter(isServed);
      return own.length > 0 ? { ...operation, survey, own } : [];
    }),
  );
  const routeFit = ({ name }: Operation): number => {
    // A bare HTTP method names no route.
    const path = name.includes('/') ? name.slice(name.indexOf('/')) : name.replace(/^[A-Z]{3,7}$/, '');
    return path.length > 2 && name !== NO_ROUTE ? symptom.nameFit(path) : 0;
  };
  const best = (fitOf: (one: Operation) => number): (typeof served)[number] | undefined =>
    maxBy(
      served.filter((one) => fitOf(one) >= NAMED_FIT),
      (one) => fitOf(one) + Number(one.own.some(({ parent }) => !parent)) / 10 - 0.01 / one.own.length,
    );
  const [route, service] = [best(routeFit), best((one) => symptom.nameFit(one.service))];
  const isOfRoute =
    route !== undefined && (service === undefined || routeFit(route) >= symptom.nameFit(service.service));
  const name = isOfRoute ? route.name : service?.service;
  if (name === undefined) return undefined;
  const own = isOfRoute
    ? route.own
    : served.flatMap((one) => (one.service === name && one.survey === service?.survey ? one.own : []));
  const describe = (period: Period): string => {
    const { requests: count, failed, p95Ms } = vitalsOf(own, period);
    const figures = `${Math.round(failed)} of ${Math.round(count)} failed${p95Ms >= 0 ? `, p95 ${duration(p95Ms)}` : ''}`;
    return count > 0 ? `${isSampled(own) ? 'about ' : ''}${figures}` : 'no requests';
  };
  const startMs = episode?.background ? undefined : episode?.startMs;
  if (startMs === undefined) return `${shorten(name, NAME_CHARS)}: ${describe(span)}.`;
  const endMs = episode?.isOngoing ? span.endMs : Math.max(startMs + TIMEOUT_MS, episode?.endMs ?? 0);
  return `${shorten(name, NAME_CHARS)}: ${describe({ startMs, endMs })} (before: ${describe(before(startMs))}).`;
}

/** Request lines are not used if a log was reduced, because it lacks the requests of whole periods. */
function isReduced({ streamStats }: Pick<BuiltEvidence, 'streamStats'>): boolean {
  return [...streamStats.values()].some(({ thinned }) => thinned.length > 0);
}
