/** What bad request lines show. A proxy's line counts against the server or service that it names. */

import { groupBy, maxBy } from '../../../../common/collections.ts';
import { lengthOf, type Period } from '../../../../common/interval.ts';
import { countOf, isSampled, largestFirst, medianOf, unitOf } from '../../../../requests/weights.ts';
import { QUIET_GAP_MS, SUSTAINED_MS, TIMEOUT_MS } from '../../../read/time-scales.ts';
import { harmOfDelay, NOTICEABLE_MS, type Sighting } from '../../../records/requests/sighting.ts';
import { NO_ROUTE } from '../../../records/requests/survey-lines.ts';
import {
  examplesOf,
  type Lines,
  periodOf,
  type WrittenFault,
  within,
} from '../../../records/requests/written-faults.ts';
import { upstreamsOf } from '../dependencies.ts';
import { loadFactor, type Surroundings } from '../periods.ts';

/** The count and share of bad requests from which a service suffers as a whole, and those for one route alone. */
const LEAST = {
  unanswered: { count: 0, share: 0.04 },
  error: { count: 10, share: 0.04 },
  slow: { count: 0, share: 0.4 },
  rejected: { count: 20, share: 0.7 },
  route: { count: 15, share: 0.5 },
};
/** Rejections are ignored above this many times the normal load, which suggests a crawler or password guessing. */
const SURGE_FACTOR = 2;
/** A server that got no requests when this many were expected was ejected from the pool. */
const MIN_MISSED = 10;

/** Undefined if the fault is too small or too short to be more than a hiccup or a restart. */
export function badRequestLines(system: Surroundings, written: WrittenFault): Sighting | undefined {
  const { node, problem: kind, fault, usualMs, service, servers, healthyServers } = written;
  const outcome = kind === 'error' || kind === 'slow' || kind === 'rejected' ? kind : 'unanswered';
  const name = largestFirst(written.bad, ({ operation }) => operation.name)[0]?.[0];
  const route = name === NO_ROUTE ? undefined : name;
  const isOfRoute = countOf(written.bad) < countOf(within(written, written.all)) * LEAST[outcome].share;
  const [bad = [], all = []] = [written.bad, written.all].map((lines) =>
    lines.filter(({ operation }) => !isOfRoute || operation.name === route),
  );
  const [count, among] = [countOf(bad), countOf(within(written, all))];
  // The requests of a route beyond their expected number may be one client's retries.
  const usual = isOfRoute ? Math.min(among, expectedIn(written, all)) : among;
  const least = LEAST[isOfRoute ? 'route' : outcome];
  if (bad.length === 0 || count - (among - usual) < Math.max(least.count, usual * least.share))
    return undefined;

  const times = { before: Math.max(1, usualMs), during: medianOf(bad, ({ durationMs }) => durationMs) };
  const lastMs = maxBy(bad, ({ loggedMs }) => loggedMs)?.loggedMs ?? written.endMs;
  const isDown = outcome === 'unanswered' && 2 * count >= among;
  const firstMs = maxBy(bad, ({ loggedMs }) => -loggedMs)?.loggedMs ?? written.startMs;
  const period = { startMs: written.startMs, endMs: Math.max(lastMs, isDown ? ejectedUntil(written) : 0) };
  const isMild = kind === 'rejected' || (kind === 'slow' && times.during < NOTICEABLE_MS);
  const hurt = kind === 'slow' ? harmOfDelay(times) : kind === 'rejected' ? 0.5 : 1;
  const isNoise =
    kind === 'rejected' && (isOfRoute || (loadFactor(system, node, period) ?? Infinity) > SURGE_FACTOR);
  if (hurt === 0 || isNoise || lengthOf(period) < (isMild ? QUIET_GAP_MS : SUSTAINED_MS)) return undefined;

  const isForwarded = service !== undefined || servers.length > 0 || outcome === 'unanswered';
  const { status = 0, error } = largestFirst(bad, (one) => one.error)[0]?.[1][0] ?? {};
  return {
    ...period,
    loggedFromMs: firstMs,
    kind,
    harm: hurt * (count / among) ** (1 / 4),
    times: usualMs >= 0 && outcome !== 'unanswered' ? times : undefined,
    fault,
    nodes: isForwarded ? upstreamsOf(system, written) : [node],
    writers: [node],
    count,
    excerpts: examplesOf(bad),
    requests: {
      among,
      status,
      error,
      isForwarded,
      route,
      isOfRoute,
      healthyServers,
      isCountEstimated: isSampled(bad),
      isAmongEstimated: isSampled(within(written, all)),
    },
  };
}

/** The number of requests that the mean rate of some lines predicts for a period. */
function expectedIn(period: Period, lines: Lines): number {
  return (countOf(lines) * (lengthOf(period) + 1)) / (lengthOf(periodOf(lines)) + 1);
}

/** When some servers were back in use, if their proxy ejected them. One that got a successor was replaced instead. */
function ejectedUntil({ all, logged, endMs }: WrittenFault): number {
  const isReplaced = [...groupBy(logged, ({ upstream }) => upstream)].some(
    ([server, own]) => server !== undefined && periodOf(own).startMs > periodOf(all).startMs + TIMEOUT_MS,
  );
  const untilMs =
    all.find(({ timeMs }) => timeMs > endMs)?.timeMs ?? (isReplaced ? endMs : periodOf(logged).endMs);
  return expectedIn({ startMs: endMs, endMs: untilMs }, all) >= MIN_MISSED * unitOf(all) ? untilMs : endMs;
}
