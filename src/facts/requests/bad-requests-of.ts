import type { Failure } from '../../logs/requests/served-request.ts';
import { logLikelihoodRatio } from '../../statistics/log-likelihood-ratio.ts';
import { compareExcerpts } from '../excerpt.ts';
import type { BadRequestsFact } from '../fact.ts';
import type { BadRun } from './bad-runs.ts';
import { type RequestTrack, TROUBLES, type Trouble } from './request-track.ts';

/** The requests for one service in one piece of a log: all, and those of each server. */
export interface ServiceTracks {
  service: string | undefined;
  all: RequestTrack;
  servers: Map<string, RequestTrack>;
}

/** A run of one server, or of the service as a whole. */
interface Run extends BadRun {
  server: string | undefined;
}

/** Runs so close are of one trouble. */
const NEAR_MS = 10_000;
/** What chance brings about once in millions of stretches. */
const SURE = 16;
/** Each further run was chosen among many stretches too. */
const CHOSEN = 7;
const TIMES_USUAL = 3;
/** So long before a server is stopped its successor may be in use. */
const ROLLOUT_MS = 600_000;
/** Fewer requests tell nothing of what is usual; then only this much of a log without an answer is told. */
const LEAST_CALM = 20;
const MOSTLY = 0.5;
/** A server with less than this part of the worst one's share of bad requests has its everyday ones. */
const ALIKE = 0.25;
/** A run of less than this part of the longest one's bad requests may be chance; it does not say when a trouble began. */
const SLIGHT = 0.15;

/** The times in which the requests for one service, or for some of its servers, went far worse than otherwise. */
export function badRequestsOf(stream: string, parts: readonly ServiceTracks[]): BadRequestsFact[] {
  return TROUBLES.flatMap((trouble) =>
    together(runsOf(parts, trouble)).flatMap((group) => {
      const { runs, servers, spared } = blame(group, parts);
      const count = sum(runs, ({ bad }) => bad);
      const among = sum(runs, (run) => run.among);
      // Servers of no known service may each do other work, and be slow or fail by nature.
      const isOwn = trouble !== 'unanswered' && parts[0]?.service === undefined && servers.length > 0;
      const tracks = parts.flatMap((part) =>
        isOwn ? servers.flatMap((name) => part.servers.get(name) ?? []) : part.all,
      );
      const otherwise = {
        bad: sum(tracks, (track) => track.badOf(trouble)) - count,
        among: sum(tracks, (track) => track.judgedOf(trouble)) - among,
      };
      if (!standsOut(trouble, { bad: count, among }, otherwise, runs.length)) return [];
      const last = runs.map((run) => run.last).sort(compareExcerpts);
      const first = runs.flatMap((run) => run.excerpts).sort(compareExcerpts);
      return {
        kind: 'bad-requests',
        stream,
        startMs: Math.min(...runs.map(({ startMs }) => startMs)),
        endMs: Math.max(
          ...runs.map((run) => (trouble === 'unanswered' ? takenOutUntil(run, parts) : run.endMs)),
        ),
        excerpts: [...new Set([...first.slice(0, 3), ...last.slice(-1)])],
        trouble: trouble === 'unanswered' ? commonestFailure(runs) : trouble,
        status: runs[0]?.status ?? 0,
        service: parts[0]?.service,
        servers,
        spared,
        count,
        among,
        retried: sum(runs, ({ retried }) => retried),
        usualShare: otherwise.among < LEAST_CALM ? undefined : Math.max(0, otherwise.bad) / otherwise.among,
        usualMs: tracks[0]?.usualMs,
        tookMs: Math.exp(sum(runs, ({ logMs }) => logMs) / count),
      };
    }),
  );
}

function runsOf(parts: readonly ServiceTracks[], trouble: Trouble): Run[] {
  return parts.flatMap(({ all, servers }) =>
    [[undefined, all] as const, ...servers].flatMap(([server, track]) =>
      track.runsOf(trouble).map((run) => ({ ...run, server })),
    ),
  );
}

/** The runs that share their time with a longer one, in groups around the longest. */
function together(runs: readonly Run[]): Run[][] {
  const groups: { most: number; startMs: number; endMs: number; runs: Run[] }[] = [];
  for (const run of runs.toSorted((a, b) => b.bad - a.bad)) {
    const { bad, startMs, endMs } = run;
    const group = groups.find((each) => startMs <= each.endMs + NEAR_MS && endMs >= each.startMs - NEAR_MS);
    if (group === undefined) groups.push({ most: bad, startMs, endMs, runs: [run] });
    else if (bad >= group.most * SLIGHT || (startMs >= group.startMs && endMs <= group.endMs))
      group.runs.push(run);
  }
  return groups.map((group) => group.runs);
}

/** Whose trouble it is: that of some servers where others of their service were in use and well, else that of all. */
function blame(
  group: readonly Run[],
  parts: readonly ServiceTracks[],
): { runs: Run[]; servers: string[]; spared: string[] } {
  const ofAll = group.filter(({ server }) => server === undefined);
  const ofServers = group.filter(({ server }) => server !== undefined);
  const [longest] = ofServers;
  if (longest === undefined) return { runs: ofAll, servers: [], spared: [] };
  const runs = ofServers.filter(
    ({ bad, among }) => bad / among >= (longest.bad / longest.among) * ALIKE && bad >= longest.bad * SLIGHT,
  );
  const servers = [...new Set(runs.flatMap(({ server }) => server ?? []))].sort();
  const inUse = parts.flatMap((part) =>
    [...part.servers].flatMap(([server, { firstMs, lastMs }]) =>
      firstMs < longest.endMs && lastMs > longest.startMs ? server : [],
    ),
  );
  const isOfSome = sum(runs, ({ bad }) => bad) >= sum(ofAll, ({ bad }) => bad) * MOSTLY;
  if (!isOfSome) return { runs: ofAll, servers: parts[0]?.service === undefined ? [] : servers, spared: [] };
  const spared = [...new Set(inUse)].filter((server) => !servers.includes(server)).sort();
  return { runs: spared.length > 0 || ofAll.length === 0 ? runs : ofAll, servers, spared };
}

/** A server that would have got so many requests, and got none, was taken out. */
const MISSED = 10;

/**
 * When a server that stopped answering was in use again, where its proxy sent it nothing meanwhile. One that never is and
 * has a successor was replaced, as in a deployment.
 */
function takenOutUntil({ server, endMs, backMs, bad, among }: Run, parts: readonly ServiceTracks[]): number {
  const own = parts.flatMap(({ servers }) => (server === undefined ? [] : (servers.get(server) ?? [])));
  const track = own.find(({ firstMs, lastMs }) => firstMs < endMs && lastMs >= endMs);
  const part = parts.find(({ servers }) => server !== undefined && servers.get(server) === track);
  if (track === undefined || part === undefined || bad < among * MOSTLY) return endMs;
  const isReplaced = [...part.servers.values()].some(
    ({ firstMs }) => firstMs > endMs - ROLLOUT_MS && firstMs > track.firstMs + NEAR_MS,
  );
  const untilMs = backMs ?? (isReplaced ? endMs : part.all.lastMs);
  const perMs = track.total / (track.lastMs - track.firstMs);
  return (untilMs - endMs) * perMs >= MISSED ? untilMs : endMs;
}

type Share = Pick<BadRun, 'bad' | 'among'>;

function standsOut(trouble: Trouble, then: Share, otherwise: Share, runs: number): boolean {
  const share = then.bad / then.among;
  if (otherwise.among < LEAST_CALM) return trouble === 'unanswered' && share >= MOSTLY && then.bad >= 10;
  const bad = Math.min(otherwise.among, Math.max(0, otherwise.bad));
  return (
    share >= Math.min((bad / otherwise.among) * TIMES_USUAL, (1 + bad / otherwise.among) / 2) &&
    logLikelihoodRatio(then.bad, then.among, bad, otherwise.among) >= SURE + (runs - 1) * CHOSEN
  );
}

/** Of failures as common, the first tells more: when servers refuse, none is healthy soon after. */
const FAILURES: readonly Failure[] = ['refused', 'unreachable', 'timeout', 'overflow'];

function commonestFailure(runs: readonly Run[]): Failure {
  const countOf = (failure: Failure): number => sum(runs, ({ failures }) => failures[failure] ?? 0);
  const [most = 'refused'] = FAILURES.toSorted((a, b) => countOf(b) - countOf(a));
  return countOf(most) > 0 ? most : 'none-healthy';
}

function sum<T>(items: readonly T[], of: (item: T) => number): number {
  return items.reduce((all, item) => all + of(item), 0);
}
