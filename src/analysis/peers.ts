import type { DigestInput } from '../changes/change.ts';
import { type ClusterEvidence, placeOf } from '../evidence/evidence.ts';
import { type Observation, recordOf } from '../evidence/observation.ts';
import { groupBy } from '../statistics/collections.ts';
import { addressesIn } from '../topology/address.ts';
import { iso } from './iso.ts';
import type { PeerReport } from './types.ts';

/** The connection problem that a signal stands for. Of several in one record the first here is the most specific. */
const PROBLEMS: readonly (readonly [signal: string, problem: PeerReport['problem']])[] = [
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
/** A timeout that the catalogue does not place is one of connecting where its line says so. */
const CONNECTING = /\b(?:connect|connecting|dial|dialing)\b|connect(?:ion )?(?:Exception|timeout|timed out)/i;

/**
 * Who reported which connection problem about whom, the most reported first. Records that name no peer are left out, and
 * those written while a node was starting or stopping as planned come last.
 */
export function peersOf(input: ClusterEvidence, phaseOf: DigestInput['phaseOf']): PeerReport[] {
  const observations = input.observations.filter(
    ({ signal, match }) => match === 'phrase' && SIGNALS.has(signal),
  );
  const records = groupBy(observations, (seen) => (seen.head === undefined ? placeOf(seen) : recordOf(seen)));
  const reports = [...records.values()].flatMap((stated) => {
    const [signal, problem] = PROBLEMS.find(([known]) => stated.some((seen) => seen.signal === known)) ?? [];
    const seen = stated.find((each) => each.signal === signal);
    const to = seen && peerIn(seen);
    if (seen === undefined || to === undefined || problem === undefined) return [];
    const isOfConnecting = signal === 'connection-timeout' && CONNECTING.test(seen.text);
    return [{ seen, to, problem: isOfConnecting ? ('connect timeout' as const) : problem }];
  });
  const links = groupBy(reports, ({ seen, to, problem }) => `${seen.observer.name}\0${to}\0${problem}`);
  return [...links.values()]
    .flatMap(([first, ...later]) => {
      if (first === undefined) return [];
      const all = [first, ...later].map(({ seen }) => seen);
      const times = all.flatMap(({ untimed, timeMs }) => (untimed ? [] : timeMs)).sort((a, b) => a - b);
      const [firstMs, lastMs] = [times[0], times.at(-1)];
      const row: PeerReport = {
        from: first.seen.observer.name,
        to: first.to,
        problem: first.problem,
        count: Math.round(all.reduce((sum, { weight }) => sum + weight, 0)),
        ...(firstMs !== undefined && { time: iso(firstMs) }),
        ...(lastMs !== undefined && lastMs !== firstMs && { last: iso(lastMs) }),
      };
      return [
        {
          row,
          isExpected: all.every(({ observer, timeMs }) => phaseOf(observer.name, timeMs) !== 'running'),
        },
      ];
    })
    .sort((a, b) => Number(a.isExpected) - Number(b.isExpected) || b.row.count - a.row.count)
    .map(({ row }) => row);
}

function peerIn({ subjects, inferredSubject, observer, text, head = '' }: Observation): string | undefined {
  const [named] = subjects;
  if (named !== undefined && named !== inferredSubject) return named.name;
  return addressesIn(`${text} ${head}`).find(({ host }) => !observer.hosts.has(host))?.host;
}
