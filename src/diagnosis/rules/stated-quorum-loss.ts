import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf } from '../case.ts';
import { CLOCKS_APART_MS } from '../clocks/clocks-apart.ts';
import { describeLines } from '../describe-lines.ts';
import { isExcerpt } from '../excerpt.ts';
import {
  CALL_TIMEOUT_MS,
  type ClusterModel,
  distinct,
  type Hypothesis,
  isDead,
  listNames,
  overlap,
  proofOf,
} from '../hypothesis.ts';
import { oncePerModel } from '../once-per-model.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import type { Span } from '../span.ts';
import { countOf, troublesOf } from '../stated-fault.ts';
import { quotesUnnamedServer } from '../whose-fault.ts';
import { networkPartition } from './network-partition.ts';
import { processPause } from './process-pause.ts';

const CALM_MS = 60_000;
const BEFORE_MS = 30_000;
/** With the logs of so many members the losses themselves are counted. */
const COUNTED = 3;
/** To know of no leader is ordinary for a moment; after so long nobody can be elected. */
const LEADERLESS = 3;
const LEADERLESS_MS = 10_000;
/** A majority chooses its next leader much sooner: one that comes after so long came with the members that had been missing. */
const LONG_LEADERLESS_MS = 60_000;

/** Members that say themselves that too few are left to decide, where the logs of the others are not given. */
export function statedQuorumLoss(model: ClusterModel): Hypothesis[] {
  const said = observationsOf(model.input, ['quorum-lost', 'leader-lost', 'leader-stepped-down'])
    .filter(
      ({ observer, subjects, timeMs }) =>
        !model.isExcused(observer, timeMs) &&
        ![observer, ...subjects].some((node) => model.isForming(node, timeMs)) &&
        isAlone(model, observer, timeMs),
    )
    .filter((seen) => !isPassedOn(model.input, seen) && !isOutcast(model, seen));
  return troublesOf(said, CALM_MS).flatMap((episode) => lossOf(model, episode) ?? []);
}

const LIKELY = 0.55;

/** Whether it is said by one that was away itself, while a fellow of it ran on and had a majority: one without a log makes that up. */
function isOutcast(model: ClusterModel, { observer, timeMs }: Observation): boolean {
  const { input } = model;
  const away = absencesOf(model).find(
    (one) =>
      one.culprits.every((node) => node === observer) &&
      overlap(one, { startMs: timeMs, endMs: timeMs }, CALL_TIMEOUT_MS),
  );
  if (away === undefined) return false;
  const span = { fromMs: away.startMs, toMs: away.endMs ?? input.endMs };
  return input.nodes.some(
    (fellow) =>
      fellow !== observer &&
      fellow.cluster === observer.cluster &&
      (input.activity.get(fellow)?.count(span.fromMs, span.toMs) ?? 0) > 0 &&
      !isDead(model, fellow, timeMs) &&
      observationsOf(input, ['quorum-lost'], { ...span, observer: fellow }).length === 0,
  );
}

const absencesOf = oncePerModel((model) =>
  [...networkPartition(model), ...processPause(model)].filter(
    ({ strength, culprits }) => strength >= LIKELY && culprits.length === 1,
  ),
);

const PASSED_ON_MS = 2_000;

/** Whether a client only tells what it was just told by a member of a cluster whose logs are there to be counted. */
function isPassedOn(input: Case, { signal, observer, timeMs }: Observation): boolean {
  return observationsOf(input, [signal], { fromMs: timeMs - PASSED_ON_MS, toMs: timeMs }).some(
    ({ observer: { cluster: family } }) =>
      family !== observer.cluster && input.nodes.filter((node) => node.cluster === family).length >= COUNTED,
  );
}

/** Whether the logs of most of its fellows are missing, or end before it lost them, with no death or pause known. */
function isAlone({ input, crashes, pauses, isExcused }: ClusterModel, node: Node, timeMs: number): boolean {
  const members = input.nodes.filter(({ cluster: family }) => family === node.cluster);
  const hasEnded = (member: Node): boolean =>
    (input.activity.get(member)?.lastMs ?? timeMs) < timeMs - CLOCKS_APART_MS &&
    observationsOf(input, UNREACHABLE, { observer: node, fromMs: timeMs - BEFORE_MS }).some(({ subjects }) =>
      subjects.includes(member),
    ) &&
    !isExcused(member, timeMs) &&
    ![...crashes, ...pauses].some((away) => away.node === member);
  return members.length < COUNTED || members.every((member) => member === node || hasEnded(member));
}

/** A leader that steps down because it takes the others for cut off has too few of them. */
function isNamed({ input }: ClusterModel, { signal, observer, timeMs }: Observation): boolean {
  const near = { observer, fromMs: timeMs - 1_000, toMs: timeMs + 1_000 };
  return (
    signal === 'quorum-lost' ||
    (signal === 'leader-stepped-down' && observationsOf(input, ['partition-detected'], near).length > 0)
  );
}

/** Whether nobody is elected for a long time; in an excerpt, whether somebody stands for election in vain. */
function isLeaderless({ input }: ClusterModel, episode: readonly Observation[]): boolean {
  const startMs = episode[0]?.timeMs ?? 0;
  const endMs = episode.at(-1)?.timeMs ?? 0;
  const lost = countOf(episode.filter(({ signal }) => signal === 'leader-lost'));
  const span = { fromMs: startMs - BEFORE_MS, toMs: endMs + CALM_MS };
  const chosen = observationsOf(input, ['leader-elected', 'role-primary'], span);
  if (lost > 0 && isCandidateInVain(input, startMs, chosen)) return true;
  if (chosen.length > 0 && chosen.every(({ timeMs }) => timeMs >= endMs))
    return lost >= LEADERLESS && endMs - startMs >= LONG_LEADERLESS_MS;
  if (lost === 0 || chosen.length > 0) return false;
  if (lost >= LEADERLESS && endMs - startMs >= LEADERLESS_MS) return true;
  return isExcerpt(input) && observationsOf(input, ['election-started'], span).length > 0;
}

const TRIES = 5;
const REFUSALS = 2;

/**
 * Whether a member stands for election again and again while the machines of several others refuse it: those are dead. Did
 * they only not answer, it might as well be cut off itself.
 */
function isCandidateInVain(input: Case, startMs: number, chosen: readonly Observation[]): boolean {
  const next = chosen.find(({ timeMs }) => timeMs > startMs);
  const span = { fromMs: startMs - BEFORE_MS, toMs: next?.timeMs ?? input.endMs };
  const tries = observationsOf(input, ['election-started'], span);
  const refused = observationsOf(input, ['connection-refused'], span).flatMap(({ subjects }) => subjects);
  return (
    distinct(tries.map(({ timeMs }) => timeMs)).length >= TRIES &&
    (tries.at(-1)?.timeMs ?? 0) - (tries[0]?.timeMs ?? 0) >= LEADERLESS_MS &&
    distinct(refused).length >= REFUSALS
  );
}

/** Where some members are missed all the time (retired ones that are still voters), those that are missed only now. */
function newlyLost({ input }: ClusterModel, span: Span): Observation[] {
  const near = { fromMs: span.fromMs - CALM_MS, toMs: span.toMs };
  const missed = observationsOf({ observations: input.steady() }, UNREACHABLE, near);
  const usual = new Set(
    missed.filter(({ timeMs }) => timeMs < span.fromMs).flatMap(({ subjects }) => subjects),
  );
  return missed.filter(
    ({ timeMs, subjects }) => timeMs >= span.fromMs && subjects.some((node) => !usual.has(node)),
  );
}

function lossOf(model: ClusterModel, episode: readonly Observation[]): Hypothesis | undefined {
  const first = episode[0];
  const last = episode.at(-1);
  const named = episode.filter((seen) => isNamed(model, seen));
  if (!first || !last || (named.length === 0 && !isLeaderless(model, episode))) return undefined;
  const sayers = distinct(episode.map(({ observer }) => observer));
  const span = { fromMs: first.timeMs - BEFORE_MS, toMs: last.timeMs };
  const told = observationsOf(model.input, UNREACHABLE, span).filter(({ subjects }) => subjects.length > 0);
  const lost = (told.length > 0 ? told : newlyLost(model, span)).filter(({ observer }) =>
    sayers.includes(observer),
  );
  // A client is told that there is no quorum, and not who is missing.
  const away = [...model.crashes, ...model.pauses].filter(
    ({ fromMs, toMs = last.timeMs }) => fromMs <= first.timeMs && toMs >= first.timeMs,
  );
  const stopped = model.input.nodes.filter((node) => model.isExcused(node, first.timeMs));
  const gone = distinct(
    lost.length > 0
      ? lost.flatMap(({ subjects }) => subjects)
      : [...away.map(({ node }) => node), ...stopped],
  ).filter((node) => !sayers.includes(node));
  const count = countOf(episode);
  const said = describeLines(episode, count);
  const loss: Hypothesis = {
    pattern: 'quorum-loss',
    culprits: gone.length > 0 ? gone : sayers,
    nodes: distinct(gone, sayers),
    startMs: first.timeMs,
    endMs: last.timeMs < model.input.endMs - CALM_MS ? last.timeMs : undefined,
    title: `${listNames(sayers)} reported too few members for a quorum`,
    summary: `${said}${gone.length > 0 ? `; ${listNames(gone)} did not respond` : ''}.${gone.some((node) => model.input.nodes.includes(node)) ? '' : ' Logs of the other members were not provided.'}`,
    proofs: [
      ...(named.length > 0 ? named : episode).slice(0, 4).map((seen) => proofOf(seen, 5)),
      ...lost.slice(0, 4).map((seen) => proofOf(seen, 3)),
    ],
    support: count + lost.length,
    strength: Math.min(0.85, (named.length > 0 ? 0.6 : 0.5) + 0.05 * Math.log2(count)),
  };
  const isQuoted = gone.length === 0 && episode.every((seen) => quotesUnnamedServer(model, seen));
  return isQuoted ? ofUnnamedCluster(loss, listNames(sayers), said) : loss;
}

/** The same, told as that of whichever cluster some `clients` were calling: they are no members. */
function ofUnnamedCluster(loss: Hypothesis, clients: string, said: string): Hypothesis {
  const move = `find that cluster in the configuration of ${clients}, list its members, and add their logs: the fault is there`;
  return {
    ...loss,
    culprits: [],
    title: `the cluster behind ${clients} has too few members for a quorum`,
    summary: `${said}. The error comes from a server and does not name the missing members.`,
    firstMove: { lasting: move, over: move },
    undecided: true,
  };
}
