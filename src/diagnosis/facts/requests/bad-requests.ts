import { groupBy } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { logLikelihoodRatio } from '../../../common/statistics/significance.ts';
import type { Failure } from '../../../logs/requests/served-request.ts';
import { compareExcerpts } from '../excerpt.ts';
import type { BadRequestsFact, BadRouteFact } from '../fact.ts';
import { type BadRun, PROBLEMS, type Problem, type RequestTrack } from './request-track.ts';

/** The requests for one service in one chunk of a log, in total and by server. */
export interface ServiceTracks {
  service: string | undefined;
  all: RequestTrack;
  servers: Map<string, RequestTrack>;
}

/** A run of one server, or of the entire service. */
interface Run extends BadRun {
  server: string | undefined;
}

/** Runs this close belong to the same incident. */
const NEAR_MS = 10_000;
/** A log-likelihood ratio that occurs by chance once in millions of runs. */
const MIN_LOG_RATIO = 16;
/** Each additional run raises the threshold, because it too was selected from many. */
const LOG_RATIO_PER_RUN = 7;
const TIMES_USUAL = 3;
/** A replacement server can be in use this long before the old one stops. */
const ROLLOUT_MS = 600_000;
/** With fewer requests there is no baseline. Then only a run with mostly unanswered requests is reported. */
const MIN_BASELINE_REQUESTS = 20;
const MAJORITY = 0.5;
/** A server below this fraction of the worst server's bad share has only background errors. */
const MIN_RATE_SHARE = 0.25;
/**
 * A run below this fraction of the largest run's bad requests may be chance, so it does not set the incident's
 * start.
 */
const MIN_RUN_SHARE = 0.15;

/** Finds intervals in which a service, or some of its servers, had far more bad requests than at baseline. */
export function findBadRequests(stream: string, parts: readonly ServiceTracks[]): BadRequestsFact[] {
  return PROBLEMS.flatMap((problem) =>
    groupRuns(runsOf(parts, problem)).flatMap((group) => {
      const { runs, servers, healthyServers } = blame(group, parts);
      const count = sumBy(runs, ({ bad }) => bad);
      const among = sumBy(runs, (run) => run.among);
      // Servers without a known service may do different work, so each is compared with its own baseline.
      const isOwn = problem !== 'unanswered' && parts[0]?.service === undefined && servers.length > 0;
      const tracks = parts.flatMap((part) =>
        isOwn ? servers.flatMap((name) => part.servers.get(name) ?? []) : part.all,
      );
      const baseline = {
        bad: sumBy(tracks, (track) => track.badCount(problem)) - count,
        among: sumBy(tracks, (track) => track.judgedCount(problem)) - among,
      };
      if (!standsOut(problem, { bad: count, among }, baseline, runs.length)) return [];
      const last = runs.map((run) => run.last).sort(compareExcerpts);
      const first = runs.flatMap((run) => run.excerpts).sort(compareExcerpts);
      return {
        kind: 'bad-requests',
        stream,
        startMs: Math.min(...runs.map(({ startMs }) => startMs)),
        endMs: Math.max(
          ...runs.map((run) => (problem === 'unanswered' ? ejectedUntil(run, parts) : run.endMs)),
        ),
        excerpts: [...new Set([...first.slice(0, 3), ...last.slice(-1)])],
        problem: problem === 'unanswered' ? commonestFailure(runs) : problem,
        status: runs[0]?.status ?? 0,
        service: parts[0]?.service,
        servers,
        healthyServers,
        count,
        among,
        retried: sumBy(runs, ({ retried }) => retried),
        usualShare:
          baseline.among < MIN_BASELINE_REQUESTS ? undefined : Math.max(0, baseline.bad) / baseline.among,
        usualMs: tracks[0]?.usualMs,
        tookMs: Math.exp(sumBy(runs, ({ logMs }) => logMs) / count),
      };
    }),
  );
}

function runsOf(parts: readonly ServiceTracks[], problem: Problem): Run[] {
  return parts.flatMap(({ all, servers }) =>
    [[undefined, all] as const, ...servers].flatMap(([server, track]) =>
      track.runsOf(problem).map((run) => ({ ...run, server })),
    ),
  );
}

/** Groups overlapping runs around the largest ones. */
function groupRuns(runs: readonly Run[]): Run[][] {
  const groups: { max: number; startMs: number; endMs: number; runs: Run[] }[] = [];
  for (const run of runs.toSorted((a, b) => b.bad - a.bad)) {
    const { bad, startMs, endMs } = run;
    const group = groups.find((each) => startMs <= each.endMs + NEAR_MS && endMs >= each.startMs - NEAR_MS);
    if (group === undefined) groups.push({ max: bad, startMs, endMs, runs: [run] });
    else if (bad >= group.max * MIN_RUN_SHARE || (startMs >= group.startMs && endMs <= group.endMs))
      group.runs.push(run);
  }
  return groups.map((group) => group.runs);
}

/**
 * Attributes a group of runs to specific servers if others of the service were in use and healthy, or else to the
 * entire service.
 */
function blame(
  group: readonly Run[],
  parts: readonly ServiceTracks[],
): { runs: Run[]; servers: string[]; healthyServers: string[] } {
  const serviceRuns = group.filter(({ server }) => server === undefined);
  const serverRuns = group.filter(({ server }) => server !== undefined);
  const [longest] = serverRuns;
  if (longest === undefined) return { runs: serviceRuns, servers: [], healthyServers: [] };
  const runs = serverRuns.filter(
    ({ bad, among }) =>
      bad / among >= (longest.bad / longest.among) * MIN_RATE_SHARE && bad >= longest.bad * MIN_RUN_SHARE,
  );
  const servers = [...new Set(runs.flatMap(({ server }) => server ?? []))].sort();
  const inUse = parts.flatMap((part) =>
    [...part.servers].flatMap(([server, { firstMs, lastMs }]) =>
      firstMs < longest.endMs && lastMs > longest.startMs ? server : [],
    ),
  );
  const isServerSpecific = sumBy(runs, ({ bad }) => bad) >= sumBy(serviceRuns, ({ bad }) => bad) * MAJORITY;
  if (!isServerSpecific)
    return { runs: serviceRuns, servers: parts[0]?.service === undefined ? [] : servers, healthyServers: [] };
  const healthyServers = [...new Set(inUse)].filter((server) => !servers.includes(server)).sort();
  return {
    runs: healthyServers.length > 0 || serviceRuns.length === 0 ? runs : serviceRuns,
    servers,
    healthyServers,
  };
}

/** A server that got no requests when this many were expected was ejected from the pool. */
const MIN_SKIPPED_REQUESTS = 10;

/**
 * When a server that stopped responding was back in use, if its proxy ejected it in between. One that never returns
 * and has a successor was replaced, as in a deployment.
 */
function ejectedUntil({ server, endMs, backMs, bad, among }: Run, parts: readonly ServiceTracks[]): number {
  const own = parts.flatMap(({ servers }) => (server === undefined ? [] : (servers.get(server) ?? [])));
  const track = own.find(({ firstMs, lastMs }) => firstMs < endMs && lastMs >= endMs);
  const part = parts.find(({ servers }) => server !== undefined && servers.get(server) === track);
  if (track === undefined || part === undefined || bad < among * MAJORITY) return endMs;
  const isReplaced = [...part.servers.values()].some(
    ({ firstMs }) => firstMs > endMs - ROLLOUT_MS && firstMs > track.firstMs + NEAR_MS,
  );
  const untilMs = backMs ?? (isReplaced ? endMs : part.all.lastMs);
  const perMs = track.total / (track.lastMs - track.firstMs);
  return (untilMs - endMs) * perMs >= MIN_SKIPPED_REQUESTS ? untilMs : endMs;
}

type Share = Pick<BadRun, 'bad' | 'among'>;

function standsOut(problem: Problem, then: Share, baseline: Share, runs: number): boolean {
  const share = then.bad / then.among;
  if (baseline.among < MIN_BASELINE_REQUESTS)
    return problem === 'unanswered' && share >= MAJORITY && then.bad >= 10;
  const bad = Math.min(baseline.among, Math.max(0, baseline.bad));
  return (
    share >= Math.min((bad / baseline.among) * TIMES_USUAL, (1 + bad / baseline.among) / 2) &&
    logLikelihoodRatio(then.bad, then.among, bad, baseline.among) >=
      MIN_LOG_RATIO + (runs - 1) * LOG_RATIO_PER_RUN
  );
}

/**
 * The earlier failure wins a tie because it is more specific. `none-healthy` is only the fallback, since it soon
 * follows any of these.
 */
const FAILURES: readonly Failure[] = ['refused', 'unreachable', 'timeout', 'overflow'];

function commonestFailure(runs: readonly Run[]): Failure {
  const countOf = (failure: Failure): number => sumBy(runs, ({ failures }) => failures[failure] ?? 0);
  const [max = 'refused'] = FAILURES.toSorted((a, b) => countOf(b) - countOf(a));
  return countOf(max) > 0 ? max : 'none-healthy';
}

type Interval = Pick<BadRequestsFact, 'startMs' | 'endMs'>;

/** A route with fewer expected requests in an interval cannot be judged. */
const MIN_REQUESTS = 5;
/** A route with a higher share of bad requests is not healthy. */
const MAX_BAD_SHARE = 0.2;

/**
 * Finds intervals in which single routes had far more bad requests than at baseline. A route that fails completely
 * may be only 1% of its service's traffic.
 * @param parts the tracks by route, for each chunk of the log
 */
export function findBadRoutes(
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
    findBadRequests(
      stream,
      tracks.map((all) => ({ service, all, servers: new Map() })),
    ).map((fact) => ({
      ...fact,
      kind: 'bad-route' as const,
      route,
      expected: expectedIn(tracks, fact),
      healthyRoutes: routes.filter((other) => other.route !== route && isHealthy(other.tracks, fact)).length,
    })),
  );
}

/** Whether a route was in use during an interval and had few problems of any type. */
function isHealthy(tracks: readonly RequestTrack[], time: Interval): boolean {
  const runs = tracks.flatMap((track) => PROBLEMS.flatMap((problem) => track.runsOf(problem)));
  const bad = sumBy(runs, (run) => run.bad * shareIn(time, run));
  const expected = expectedIn(tracks, time);
  return expected >= MIN_REQUESTS && bad <= expected * MAX_BAD_SHARE;
}

/** The number of requests that the tracks' mean rates predict for an interval. */
function expectedIn(tracks: readonly RequestTrack[], time: Interval): number {
  return sumBy(
    tracks,
    ({ total, firstMs, lastMs }) => total * shareIn(time, { startMs: firstMs, endMs: lastMs }),
  );
}

/** The share of an interval that overlaps `time`. */
function shareIn(time: Interval, { startMs, endMs }: Interval): number {
  return (
    Math.max(0, Math.min(time.endMs, endMs) - Math.max(time.startMs, startMs) + 1) / (endMs - startMs + 1)
  );
}
