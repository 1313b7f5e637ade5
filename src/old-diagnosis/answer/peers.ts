import type { Signal } from '../../catalog/patterns/names.ts';
import { groupBy } from '../../common/collections.ts';
import { sumBy } from '../../common/counting.ts';
import { contains, type Interval } from '../../common/interval.ts';
import { iso } from '../../common/iso.ts';
import { addressesIn } from '../../system/address.ts';
import type { Episode } from '../episodes/episode.ts';
import type { Lifecycle } from '../lifecycle/lifecycle.ts';
import { type ClusterEvidence, placeOf } from '../records/nodes/evidence.ts';
import { type Observation, recordOf } from '../records/observations/observation.ts';
import type { PeerReport } from './answer-schema.ts';

/** The connection problem for each signal, the most specific first. A record counts for the first that it matches. */
const PROBLEMS: readonly (readonly [signal: Signal, problem: PeerReport['problem']])[] = [
  ['dns-failure', 'dns'],
  ['certificate-rejected', 'tls'],
  ['tls-failure', 'tls'],
  ['no-route', 'no route'],
  ['connection-refused', 'refused'],
  ['connect-unanswered', 'connect timeout'],
  ['read-unanswered', 'read timeout'],
  ['connection-reset', 'reset'],
  ['connection-timeout', 'read timeout'],
];
const SIGNALS = new Set(PROBLEMS.map(([signal]) => signal));
/** An unspecified timeout is a connect timeout if its line matches this. */
const CONNECTING = /\b(?:connect|connecting|dial|dialing)\b|connect(?:ion )?(?:Exception|timeout|timed out)/i;

/**
 * The connection problems per observer and peer: those during `episode`, then the most frequent.
 * Records that name no peer are skipped.
 * Problems reported only during startup come last.
 */
export function peerReports(
  input: ClusterEvidence,
  requested: Interval,
  episode: Episode | undefined,
  lifecycles: readonly Pick<Lifecycle, 'incarnations'>[],
): PeerReport[] {
  const startupEnds = new Map(
    lifecycles.flatMap(({ incarnations }) =>
      [...incarnations].map(([{ name }, [first]]) => [name, first?.startupEndMs]),
    ),
  );
  const observations = input.observations.filter(
    ({ signal, timeMs, untimed }) => (untimed || contains(requested, timeMs)) && SIGNALS.has(signal),
  );
  const records = groupBy(observations, (observation) =>
    observation.head === undefined ? placeOf(observation) : recordOf(observation),
  );
  const reports = [...records.values()].flatMap((matches) => {
    const [signal, problem] =
      PROBLEMS.find(([known]) => matches.some((observation) => observation.signal === known)) ?? [];
    const observation = matches.find((each) => each.signal === signal);
    const to = observation && findPeer(observation);
    if (observation === undefined || to === undefined || problem === undefined) return [];
    const isConnectTimeout = signal === 'connection-timeout' && CONNECTING.test(observation.text);
    return [{ observation, to, problem: isConnectTimeout ? ('connect timeout' as const) : problem }];
  });
  const links = groupBy(
    reports,
    ({ observation, to, problem }) => `${observation.observer.name}\0${to}\0${problem}`,
  );
  return [...links.values()]
    .flatMap(([first, ...later]) => {
      if (first === undefined) return [];
      const all = [first, ...later].map(({ observation }) => observation);
      const times = all.flatMap(({ untimed, timeMs }) => (untimed ? [] : timeMs)).sort((a, b) => a - b);
      const [firstMs, lastMs] = [times[0], times.at(-1)];
      const row: PeerReport = {
        from: first.observation.observer.name,
        to: first.to,
        problem: first.problem,
        count: Math.round(sumBy(all, ({ weight }) => weight)),
        ...(firstMs !== undefined && { time: iso(firstMs) }),
        ...(lastMs !== undefined && lastMs !== firstMs && { last: iso(lastMs) }),
      };
      return [
        {
          row,
          isInEpisode: times.some((ms) =>
            contains({ startMs: episode?.startMs ?? Infinity, endMs: episode?.endMs }, ms),
          ),
          isExpected: all.every(({ observer, timeMs }) => timeMs < (startupEnds.get(observer.name) ?? 0)),
        },
      ];
    })
    .sort(
      (a, b) =>
        Number(b.isInEpisode) - Number(a.isInEpisode) ||
        Number(a.isExpected) - Number(b.isExpected) ||
        b.row.count - a.row.count,
    )
    .map(({ row }) => row);
}

function findPeer({ subjects, inferredSubject, observer, text, head = '' }: Observation): string | undefined {
  const [named] = subjects;
  if (named !== undefined && named !== inferredSubject) return named.name;
  return addressesIn(`${text} ${head}`).find(({ host }) => !observer.hosts.has(host))?.host;
}
