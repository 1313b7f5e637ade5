import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { type Case, type Observation, observationsAbout } from '../case.ts';
import type { Span } from '../span.ts';
import { episodesOf } from '../stated-fault.ts';

/** What says that no connection came about, or that somebody refused it; one that stands still is connected to. */
const UNCONNECTED = new Set([
  'connect-unanswered',
  'connection-timeout',
  'connection-refused',
  'no-route',
  'peer-unreachable',
]);
const CALLERS = 2;
const TIMES_EACH = 2;
const SAME_TROUBLE_MS = 10_000;
const LEAST_MS = 5_000;
const LONGEST_WAIT_MS = 10_000;
/** Of what callers write meanwhile, so much are complaints of the server: they get nothing else done. */
const ALL_THEY_WRITE = 0.5;

/**
 * Times when all who call a server that seldom writes (a store, a broker) connect, ask, wait in vain and ask again, and
 * get nothing else done: its process stood still. An overloaded one answers some, one that is cut off takes no
 * connection.
 */
export function standstillsOf(input: Case, server: Node): Span[] {
  const told = observationsAbout(input, server).filter(
    ({ observer }) => observer !== server && observer.cluster !== server.cluster,
  );
  const waits = told.filter(({ signal }) => signal === 'request-timeout');
  return episodesOf(waits, SAME_TROUBLE_MS).flatMap((episode) => {
    const callers = groupBy(episode, ({ observer }) => observer);
    const steady = [...callers.values()].filter((own) => own.length >= TIMES_EACH);
    const first = episode[0];
    const last = episode.at(-1);
    if (!first || !last || steady.length < CALLERS || last.timeMs - first.timeMs < LEAST_MS) return [];
    const span = { fromMs: first.timeMs - waitedMs(steady), toMs: last.timeMs };
    const isUnconnected = told.some(
      ({ signal, timeMs }) => UNCONNECTED.has(signal) && timeMs >= span.fromMs && timeMs <= span.toMs,
    );
    const spoke = (input.activity.get(server)?.count(span.fromMs, span.toMs) ?? 1) > 0;
    return isUnconnected || spoke || !doNothingElse(input, callers) ? [] : [span];
  });
}

/** How long the callers wait before they give up: the least time between two complaints of one of them. */
function waitedMs(steady: readonly (readonly Observation[])[]): number {
  let leastMs = LONGEST_WAIT_MS;
  for (const own of steady) {
    const spanMs = (own.at(-1)?.timeMs ?? 0) - (own[0]?.timeMs ?? 0);
    leastMs = Math.min(leastMs, spanMs / (own.length - 1));
  }
  return leastMs;
}

function doNothingElse({ activity }: Case, callers: ReadonlyMap<Node, readonly Observation[]>): boolean {
  let complaints = 0;
  let written = 0;
  for (const [caller, own] of callers) {
    const fromMs = own[0]?.timeMs ?? 0;
    const toMs = own.at(-1)?.timeMs ?? fromMs;
    complaints += own.length;
    written += Math.max(own.length, activity.get(caller)?.count(fromMs, toMs) ?? 0);
  }
  return complaints >= written * ALL_THEY_WRITE;
}
