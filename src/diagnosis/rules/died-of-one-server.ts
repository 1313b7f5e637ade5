import type { Node } from '../../nodes/node-directory.ts';
import { groupBy } from '../../statistics/group-by.ts';
import { lastCall } from '../absences/last-call.ts';
import type { Observation } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import { recordBefore } from '../plain-proofs.ts';
import { episodesOf } from '../stated-fault.ts';
import { tellApartMove } from '../tell-apart-move.ts';
import { clock } from '../wording.ts';
import { networkPartition } from './network-partition.ts';

const CALLERS = 2;
/** What dies at once is started anew ever later. */
const CALM_MS = 310_000;
/** A call is given up so long after its server fell silent. */
const AROUND_MS = 2_000;
const STRENGTH = 0.8;
/** Where those who live on tell so surely of the server, their word stands. */
const TOLD = 0.6;

/**
 * Several processes die of calls to one server that has no log here, or no word of it in its log: it is that server which
 * is gone, however much louder their crashes are.
 */
export function diedOfOneServer(model: ClusterModel): Hypothesis[] {
  const calls = model.crashes
    .flatMap((crash) => lastCall(model.input, crash) ?? [])
    .sort((a, b) => a.timeMs - b.timeMs);
  const isTold = (found: Hypothesis): boolean =>
    networkPartition(model).some(
      (loss) => loss.strength >= TOLD && loss.culprits[0] === found.culprits[0] && overlap(loss, found, 0),
    );
  return [...groupBy(calls, ({ subjects }) => subjects[0])]
    .flatMap(([server, own]) =>
      server ? episodesOf(own, CALM_MS).flatMap((episode) => gone(model, server, episode)) : [],
    )
    .filter((found) => !isTold(found));
}

function gone(model: ClusterModel, server: Node, calls: readonly Observation[]): Hypothesis[] {
  const callers = distinct(calls.map(({ observer }) => observer));
  const [first, last] = [calls[0], calls.at(-1)];
  if (!first || !last || callers.length < CALLERS) return [];
  const hasLog = server.streams.length > 0;
  if (hasLog && isAccountedFor(model, server, first.timeMs - AROUND_MS, last.timeMs)) return [];
  const isRefused = calls.some(({ signal }) => signal === 'connection-refused');
  const endMs = model.crashes.findLast(
    ({ node, fromMs }) => node === last.observer && fromMs <= last.timeMs + 1_000,
  )?.toMs;
  const runsAgain = model.lives.get(last.observer)?.at(-1)?.ending === 'running';
  return [
    {
      pattern: isRefused ? 'node-crash' : 'network-partition',
      culprits: [server],
      nodes: [server, ...callers],
      startMs: first.timeMs,
      endMs: runsAgain ? endMs : undefined,
      isSeenToEnd: runsAgain,
      title: `${server.name} ${isRefused ? 'was down' : 'did not respond'}, which crashed its callers`,
      summary: `From ${clock(first.timeMs)} on, ${listNames(callers)} each exited when a call to ${server.name} ${isRefused ? 'was refused' : 'got no response'}. Its own log ${hasLog ? 'has no lines from that period' : 'was not provided'}.`,
      undecided: !isRefused,
      firstMove: isRefused ? undefined : tellApartMove(server.name),
      proofs: [...firstOfEach(calls).map((seen) => proofOf(seen, 5)), ...recordBefore(first)],
      support: calls.length,
      strength: STRENGTH,
    },
  ];
}

/** Whether a server wrote in a time, or is known to have been dead or paused in it. */
function isAccountedFor(
  { input, crashes, pauses }: ClusterModel,
  server: Node,
  fromMs: number,
  toMs: number,
): boolean {
  return (
    input.activity.get(server)?.count(fromMs, toMs) !== 0 ||
    [...crashes, ...pauses].some(
      (away) => away.node === server && away.fromMs <= toMs && (away.toMs ?? toMs) >= fromMs,
    )
  );
}
