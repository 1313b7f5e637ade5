import { groupBy } from '../../statistics/collections.ts';
import type { BadRequestsFact, BadRouteFact } from '../fact.ts';
import { badRequestsOf } from './bad-requests-of.ts';
import { type RequestTrack, TROUBLES } from './request-track.ts';

type Interval = Pick<BadRequestsFact, 'startMs' | 'endMs'>;

/** A route that is asked for less often in a time says nothing of it. */
const IN_USE = 5;
/** A route with more than this share of bad requests in a time was not well. */
const UNWELL = 0.2;

/**
 * The times in which the requests for single routes of one service went far worse than otherwise; a route that fails wholly may
 * be one request in a hundred. `parts`: the tracks by route, of each piece of the log.
 */
export function badRoutesOf(
  stream: string,
  service: string | undefined,
  parts: readonly ReadonlyMap<string, RequestTrack>[],
): BadRouteFact[] {
  const routes = [
    ...groupBy(
      parts.flatMap((tracks) => [...tracks]),
      ([route]) => route,
    ),
  ].map(([route, own]) => ({
    route,
    tracks: own.map(([, track]) => track),
  }));
  return routes.flatMap(({ route, tracks }) =>
    badRequestsOf(
      stream,
      tracks.map((all) => ({ service, all, servers: new Map() })),
    ).map((fact) => ({
      ...fact,
      kind: 'bad-route' as const,
      route,
      due: dueIn(tracks, fact),
      wellRoutes: routes.filter((other) => other.route !== route && isWell(other.tracks, fact)).length,
    })),
  );
}

/** Whether a route was in use in a time, and had no trouble of any kind then. */
function isWell(tracks: readonly RequestTrack[], time: Interval): boolean {
  const runs = tracks.flatMap((track) => TROUBLES.flatMap((trouble) => track.runsOf(trouble)));
  const bad = runs.reduce((sum, run) => sum + run.bad * shareIn(time, run), 0);
  const due = dueIn(tracks, time);
  return due >= IN_USE && bad <= due * UNWELL;
}

/** The requests of a time, at the mean pace of their tracks. */
function dueIn(tracks: readonly RequestTrack[], time: Interval): number {
  return tracks.reduce(
    (sum, { total, firstMs, lastMs }) => sum + total * shareIn(time, { startMs: firstMs, endMs: lastMs }),
    0,
  );
}

/** Which share of an interval lies in a time. */
function shareIn(time: Interval, { startMs, endMs }: Interval): number {
  return (
    Math.max(0, Math.min(time.endMs, endMs) - Math.max(time.startMs, startMs) + 1) / (endMs - startMs + 1)
  );
}
