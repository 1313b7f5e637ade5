import { groupBy } from '../../statistics/group-by.ts';
import type { BadRequestsFact, BadRouteFact } from '../fact.ts';
import { badRequestsOf } from './bad-requests-of.ts';
import { type RequestTrack, TROUBLES } from './request-track.ts';

/** A route that is asked for less often in a time says nothing of it. */
const IN_USE = 5;
/** A route with more than this share of bad requests in a time was not well. */
const UNWELL = 0.2;

/**
 * The times in which the requests for single routes of one service went far worse than otherwise; a route that fails wholly may
 * be one request in a hundred. `parts`: the tracks by route, of each piece of the log.
 */
export function badRoutesOf(
  speaker: string,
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
      speaker,
      tracks.map((all) => ({ service, all, servers: new Map() })),
    ).map((fact) => ({
      ...fact,
      kind: 'bad-route' as const,
      route,
      wellRoutes: routes.filter((other) => other.route !== route && isWell(other.tracks, fact)).length,
    })),
  );
}

/** Whether a route was in use in a time, at its mean pace, and had no trouble of any kind then. */
function isWell(tracks: readonly RequestTrack[], { startMs, endMs }: BadRequestsFact): boolean {
  const within = (count: number, fromMs: number, toMs: number): number =>
    (count * Math.max(0, Math.min(endMs, toMs) - Math.max(startMs, fromMs) + 1)) / (toMs - fromMs + 1);
  let [all, bad] = [0, 0];
  for (const track of tracks) {
    all += within(track.total, track.firstMs, track.lastMs);
    for (const run of TROUBLES.flatMap((trouble) => track.runsOf(trouble)))
      bad += within(run.bad, run.startMs, run.endMs);
  }
  return all >= IN_USE && bad <= all * UNWELL;
}
