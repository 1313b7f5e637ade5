import type { Node } from '../../nodes/node-directory.ts';
import { lastCall } from '../absences/last-call.ts';
import { type Observation, observationsOf, placesOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import type { Life } from '../lives/lives.ts';
import { proofOfEnd, proofOfStart } from '../plain-proofs.ts';
import { CLOSED } from '../signal-groups.ts';
import { clock } from '../wording.ts';
import { networkPartition } from './network-partition.ts';

const UNANSWERED = ['no-route', 'connect-unanswered', 'connection-timeout', 'peer-unreachable'];
const BEARS_FOR_MS = 60_000;
/** One that ends so soon after its last complaint ends of it. */
const GIVES_UP_MS = 3_000;
/** Without a word of the network, it must have missed its server so often and so long. */
const MISSED = { times: 3, forMs: 5_000 };
/** Fellows that had lost the server too would have said so by then. */
const AROUND_MS = 15_000;
const STRENGTH = 0.7;

/**
 * A worker that gets no answer from its server and ends, as many do to be started anew, while its fellows miss nothing: it was
 * cut off, and its end is only what came of that.
 */
export function cutOffAndEnded(model: ClusterModel): Hypothesis[] {
  return [...model.lives.values()].flatMap((lives) =>
    lives.flatMap((life, i) => {
      const said = lastComplaints(model, life);
      const servers = serversOf(model, said);
      const fellows = contentFellows(model, life, said, servers);
      if (fellows.length === 0) return [];
      const found = cutOff(life, lifeAtPeace(model, lives.slice(i + 1)), said, { servers, fellows });
      const isTold = networkPartition(model).some(
        (loss) => loss.culprits.includes(life.node) && overlap(loss, found, AROUND_MS),
      );
      return isTold ? [] : found;
    }),
  );
}

/** What a process said of one that does not answer, up to its end; nothing where it was refused, or ended long after. */
function lastComplaints({ input }: ClusterModel, { node, ending, startMs, endMs }: Life): Observation[] {
  if (ending === 'running') return [];
  const span = { observer: node, fromMs: Math.max(startMs, endMs - BEARS_FOR_MS), toMs: endMs };
  const said = observationsOf(input, UNANSWERED, span);
  const [first, last] = [said[0], said.at(-1)];
  if (!first || !last || endMs - last.timeMs > GIVES_UP_MS) return [];
  if (observationsOf(input, CLOSED, span).length > 0) return [];
  const isLasting = placesOf(said).size >= MISSED.times && last.timeMs - first.timeMs >= MISSED.forMs;
  const isOfNetwork = ({ signal }: Observation): boolean =>
    signal === 'no-route' || (signal === 'connect-unanswered' && ending === 'panic');
  return isLasting || said.some(isOfNetwork) ? said : [];
}

/** Its fellows, where these worked on and none of them missed anybody. Quiet ones count where its server is seen to run on. */
function contentFellows(
  model: ClusterModel,
  { node, endMs }: Life,
  said: readonly Observation[],
  servers: readonly Node[],
): Node[] {
  const { input, lives } = model;
  const [first] = said;
  if (first === undefined) return [];
  const span = { fromMs: first.timeMs - AROUND_MS, toMs: endMs + AROUND_MS };
  const fellows = input.nodes.filter((other) => other !== node && other.cluster === node.cluster);
  if (said.some(({ subjects }) => subjects.some((other) => fellows.includes(other)))) return [];
  if (observationsOf(input, UNANSWERED, span).some(({ observer }) => fellows.includes(observer))) return [];
  const busy = fellows.filter((other) => input.activity.get(other)?.count(first.timeMs, span.toMs));
  if (busy.length > 0 || !servers.some((server) => outlives(model, server, first, endMs))) return busy;
  return fellows.filter((other) =>
    lives.get(other)?.some(({ startMs, ending }) => startMs < span.fromMs && ending === 'running'),
  );
}

/** Whom a node names in its complaints, or in the calls of which it died about then. */
function serversOf({ input, crashes }: ClusterModel, said: readonly Observation[]): Node[] {
  const last = said.at(-1);
  if (last === undefined) return [];
  const calls = crashes
    .filter((crash) => crash.node === last.observer && Math.abs(crash.fromMs - last.timeMs) <= AROUND_MS)
    .flatMap((crash) => lastCall(input, crash) ?? []);
  return distinct([...said, ...calls].flatMap(({ subjects }) => subjects));
}

/** Whether one process of a server wrote before a complaint and after the end that came of it. */
function outlives({ lives }: ClusterModel, server: Node, first: Observation, endMs: number): boolean {
  return (lives.get(server) ?? []).some((life) => life.startMs < first.timeMs && life.endMs > endMs);
}

/** The life that runs for longer than it takes to miss a server, and misses none. Of a quiet one the other logs tell how long. */
function lifeAtPeace({ input }: ClusterModel, later: readonly Life[]): Life | undefined {
  return later.find(
    ({ node, ending, startMs }) =>
      ending === 'running' &&
      ((input.activity.get(node)?.lastMs ?? 0) >= startMs + MISSED.forMs ||
        input.endMs >= startMs + AROUND_MS) &&
      observationsOf(input, UNANSWERED, { observer: node, fromMs: startMs + MISSED.forMs }).length === 0,
  );
}

function cutOff(
  life: Life,
  back: Life | undefined,
  said: readonly Observation[],
  { servers, fellows }: { servers: readonly Node[]; fellows: readonly Node[] },
): Hypothesis {
  const { node } = life;
  const startMs = said[0]?.timeMs ?? life.endMs;
  return {
    pattern: 'network-partition',
    culprits: [node],
    nodes: [node, ...servers],
    startMs,
    endMs: back && (back.readyMs ?? back.startMs),
    isSeenToEnd: back !== undefined,
    title: `${node.name} was partitioned and exited`,
    summary: `From ${clock(startMs)} on, ${node.name} got no response from ${listNames(servers) || 'its server'}, and its process exited at ${clock(life.endMs)}. ${listNames(fellows)} kept running with no connection errors.`,
    proofs: [
      ...proofOfStart(back, 2),
      ...firstOfEach(said).map((seen) => proofOf(seen, 5)),
      ...proofOfEnd(life, 4),
    ],
    support: said.length,
    strength: STRENGTH,
  };
}
