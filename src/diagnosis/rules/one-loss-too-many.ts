import type { Node } from '../../nodes/node-directory.ts';
import { testimonies } from '../absences/witnesses-of-death.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import { electoratesOf } from '../leaders/electorates.ts';
import { TOGETHER_MS } from '../leaders/goes-on.ts';
import type { Life } from '../lives/lives.ts';
import { UNREST } from '../signal-groups.ts';
import { clock } from '../wording.ts';
import { networkPartition } from './network-partition.ts';
import { nodeCrash } from './node-crash.ts';
import { processPause } from './process-pause.ts';
import { quorumLoss } from './quorum-loss.ts';

const LIKELY = 0.55;
/** To be without a leader for a shorter time is ordinary. */
const FAILOVER_MS = 5_000;
/** A leader that is chosen so late came with a member whose return no line tells. */
const SLOW_FAILOVER_MS = 20_000;
/** The end of an absence is told a little after a leader can be chosen again. */
const RETURN_MS = 3_000;

/** A member that was away before another was lost. */
interface Absentee {
  node: Node;
  wasStopped: boolean;
  /** Its goodbye, or the first word of its loss. */
  seen: Observation | undefined;
  fromMs: number;
  toMs: number;
}

/**
 * A cluster that had borne the absence of some members, dead or stopped on purpose, loses one more (or has it stopped)
 * and with it its majority: those who are left find no leader until one of them is back.
 */
export function oneLossTooMany(model: ClusterModel): Hypothesis[] {
  const absentees = absenteesOf(model);
  const electorates = electoratesOf(model).filter(
    (members) => members.length >= 3 && absentees.some(({ node }) => members.includes(node)),
  );
  if (electorates.length === 0) return [];
  const isLikely = ({ strength }: Hypothesis): boolean => strength >= LIKELY;
  const tipping = (losses: readonly Hypothesis[]): Hypothesis[] =>
    losses.flatMap((loss) => electorates.flatMap((members) => tipped(model, loss, members, absentees) ?? []));
  const deaths = nodeCrash(model).filter(({ pattern }) => pattern === 'node-crash');
  const planned = absentees.flatMap((absentee) => stopBesideSurvivor(model, absentee) ?? []);
  const stops = tipping([...deaths, ...processPause(model), ...planned].filter(isLikely));
  const cuts = networkPartition(model).filter((cut) => cut.pattern === 'network-partition' && isLikely(cut));
  // The last one left has lost all others, and seems cut off itself.
  const during = (stop: Hypothesis): Hypothesis[] =>
    cuts.filter((cut) => Math.abs(cut.startMs - stop.startMs) <= TOGETHER_MS);
  const ofSurvivors = (stop: Hypothesis): Hypothesis[] =>
    quorumLoss(model).filter(
      (loss) =>
        overlap(loss, stop, 0) &&
        !loss.culprits.some((node) => stop.culprits.includes(node)) &&
        loss.culprits.every((node) => stop.nodes.includes(node)),
    );
  return [
    ...stops.map((stop) => ({
      ...stop,
      absorbs: [...(stop.absorbs ?? []), ...during(stop), ...ofSurvivors(stop)],
    })),
    ...tipping(cuts.filter((cut) => !stops.some((stop) => during(stop).includes(cut)))),
  ];
}

/** Who stops a whole cluster has stopped the last member within so long, or does so later. */
const LEFT_ALONE_MS = 20_000;

/** A long stop on purpose while a fellow runs on throughout, as a loss: a rolling restart that does not wait. */
function stopBesideSurvivor(
  { input, lives, isExcused }: ClusterModel,
  absentee: Absentee,
): Hypothesis | undefined {
  const { node, wasStopped, seen, fromMs, toMs } = absentee;
  const untilMs = Math.min(toMs, input.endMs);
  const runsOn = (life: Life): boolean =>
    life.node.cluster === node.cluster &&
    life.startMs < fromMs &&
    (life.ending === 'running' || life.endMs > toMs);
  if (!wasStopped || !isExcused(node, fromMs) || untilMs - fromMs < LEFT_ALONE_MS) return undefined;
  if (![...lives.values()].flat().some(runsOn)) return undefined;
  return {
    pattern: 'node-crash',
    culprits: [node],
    nodes: [node],
    startMs: fromMs,
    endMs: Number.isFinite(toMs) ? toMs : undefined,
    title: `${node.name} was stopped`,
    summary: `${node.name} was also shut down gracefully.`,
    proofs: seen ? [proofOf(seen, 5)] : [],
    support: 1,
    strength: LIKELY,
  };
}

function absenteesOf(model: ClusterModel): Absentee[] {
  const dead = model.crashes.map((crash) => {
    const [seen] = testimonies(model, crash);
    const { node, fromMs, toMs = Number.POSITIVE_INFINITY } = crash;
    return { node, wasStopped: false, seen, fromMs: seen?.timeMs ?? fromMs, toMs };
  });
  const stopped = [...model.lives.values()].flatMap((own) =>
    own.flatMap(({ node, ending, endBy, endMs }, i) => {
      const toMs = own[i + 1]?.startMs ?? Number.POSITIVE_INFINITY;
      return ending === 'orderly' ? { node, wasStopped: true, seen: endBy, fromMs: endMs, toMs } : [];
    }),
  );
  return [...dead, ...stopped];
}

function tipped(
  { input }: ClusterModel,
  loss: Hypothesis,
  members: readonly Node[],
  absentees: readonly Absentee[],
): Hypothesis | undefined {
  const { startMs } = loss;
  const lost = loss.culprits.filter((node) => members.includes(node));
  // Deaths of one moment are counted as such.
  const away = absentees.filter(
    ({ node, wasStopped, fromMs, toMs }) =>
      members.includes(node) &&
      !lost.includes(node) &&
      fromMs < startMs - (wasStopped ? 0 : TOGETHER_MS) &&
      toMs > startMs + FAILOVER_MS,
  );
  const absent = distinct(away.map(({ node }) => node));
  const isTipped = absent.length < members.length / 2 && absent.length + lost.length >= members.length / 2;
  if (absent.length === 0 || !isTipped) return undefined;
  const backMs = Math.min(loss.endMs ?? Number.POSITIVE_INFINITY, ...away.map(({ toMs }) => toMs));
  const { unrest, endMs } = withoutLeader(input, members, startMs, backMs) ?? {};
  if (unrest === undefined) return undefined;
  const stopped = away.flatMap(({ node, wasStopped }) => (wasStopped ? node : []));
  const named = unrest.filter(({ signal }) => signal === 'quorum-lost');
  return {
    pattern: 'quorum-loss',
    culprits: [...lost, ...absent],
    nodes: distinct(loss.nodes, members),
    startMs,
    endMs,
    title: `quorum lost: ${loss.title} while ${listNames(absent)} ${absent.length > 1 ? 'were' : 'was'} unavailable`,
    summary: `From ${clock(startMs)} on, too few of the ${members.length} members remained for a quorum. ${away.map(tell).join(' ')} Then ${loss.summary.replace(/^From /, 'from ')}`,
    ...(stopped.length > 0 && {
      firstMove: {
        lasting: `start ${listNames(stopped)} again, and restart no other member until catch-up is complete`,
        over: `do not stop a member until the others have caught up: ${listNames(stopped)} had been stopped deliberately`,
      },
    }),
    proofs: [
      ...[...named.slice(0, 2), ...unrest.slice(0, 2)].map((seen) => proofOf(seen, 5)),
      ...away.flatMap(({ seen }) => (seen ? proofOf(seen, 5) : [])),
      ...loss.proofs,
    ],
    absorbs: [loss],
    // The earlier absence alone did no harm.
    standsAlone: true,
    support: unrest.length + loss.support,
    strength: named.length > 0 ? 0.98 : 0.9,
  };
}

/** What members say while they find no leader, and when that ends; undefined where they say nothing, or have one soon. */
function withoutLeader(
  input: Case,
  members: readonly Node[],
  startMs: number,
  backMs: number,
): { unrest: Observation[]; endMs: number | undefined } | undefined {
  const said = (signals: readonly string[], toMs: number): Observation[] =>
    observationsOf(input, signals, { fromMs: startMs - 1_000, toMs }).filter(({ observer }) =>
      members.includes(observer),
    );
  const untilMs = Math.min(backMs - RETURN_MS, input.endMs);
  // A member that is stopped may still vote for its successor, who then finds itself alone.
  const aloneMs = said(['quorum-lost'], untilMs).at(-1)?.timeMs ?? 0;
  const chosenMs = said(['leader-elected', 'role-primary'], untilMs).find(
    ({ timeMs }) => timeMs > aloneMs,
  )?.timeMs;
  const unrest = said(UNREST, chosenMs ?? untilMs);
  const isLong =
    chosenMs === undefined ? untilMs - startMs >= FAILOVER_MS : chosenMs - startMs >= SLOW_FAILOVER_MS;
  if (unrest.length === 0 || !isLong) return undefined;
  return { unrest, endMs: chosenMs ?? (Number.isFinite(backMs) ? backMs : undefined) };
}

function tell({ node, wasStopped, fromMs }: Absentee): string {
  return `${node.name} had ${wasStopped ? 'been shut down gracefully at' : 'been unavailable since'} ${clock(fromMs)}.`;
}
