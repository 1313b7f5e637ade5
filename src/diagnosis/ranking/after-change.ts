import type { Node } from '../../nodes/node-directory.ts';
import { observationsOf } from '../case.ts';
import { AWAY, type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import type { Life } from '../lives/lives.ts';
import { BANNER_MS, beginsJustBefore } from '../lives/lone-restart.ts';
import { reloadBefore } from '../lives/reload-before.ts';
import { endsWithRollback, type Rollout, rolloutBefore, versionsTold } from '../lives/rollouts.ts';
import { proofOfStart } from '../plain-proofs.ts';
import { goBackMove } from '../services/go-back-move.ts';
import { BACK } from '../signal-groups.ts';
import { clock } from '../wording.ts';

/** A call to an address that nobody has is given up after half a minute. */
const GIVEN_UP_MS = 35_000;
/** These tell of the start themselves, or come from outside whatever was started. */
const NO_MATTER = new Set([...AWAY, 'node-crash', 'quorum-loss']);
/** No change on another node brings these about. */
const OF_ITS_MACHINE = new Set(['disk-full', 'disk-failure', 'slow-disk', 'crash-loop']);

/** These name no cause of their own: the change is the best that is known. */
const OF_ITS_CODE = new Set([
  'latency-spike',
  'throughput-collapse',
  'cascading-failure',
  'memory-leak',
  'version-skew',
]);

/**
 * A root cause that begins with a change says so: what was changed is the first thing to ask. A planned restart or settings
 * read anew count, those of its culprit before those of others.
 */
export function afterChange(model: ClusterModel, fault: Hypothesis): Hypothesis {
  if (fault.pattern === 'network-partition') return unreachedSinceRestart(model, fault);
  if (NO_MATTER.has(fault.pattern) || fault.background || fault.tellsChange) return fault;
  const own = afterOwnRestart(model, fault) ?? afterReload(model, fault, fault.culprits);
  if (own !== undefined || OF_ITS_MACHINE.has(fault.pattern)) return own ?? fault;
  return afterOthersRestart(model, fault) ?? afterReload(model, fault, model.input.nodes) ?? fault;
}

/** What to ask for after a restart. */
export const WHAT_CHANGES = '(release, configuration, secrets)';

function changeMove({ nodes, starts }: Rollout): Hypothesis['firstMove'] {
  const move = `find what changed on ${listNames(nodes)} with the restart at ${clock(starts[0]?.startMs ?? 0)} ${WHAT_CHANGES}: the problem began then`;
  return { lasting: move, over: move };
}

function afterOwnRestart({ lives }: ClusterModel, fault: Hypothesis): Hypothesis | undefined {
  const startAfter = (isChange: (before: Life | undefined, life: Life) => boolean): Life | undefined =>
    fault.culprits
      .flatMap((node) => (lives.get(node) ?? []).filter((life, i, all) => isChange(all[i - 1], life)))
      .find((life) => beginsJustBefore(life, fault.startMs));
  const isOfCode = OF_ITS_CODE.has(fault.pattern);
  const planned = startAfter((before) => stoppedBefore(before, fault));
  const start =
    planned ?? (isOfCode ? startAfter((before, life) => isBackAtOnce(before, life, fault)) : undefined);
  if (start?.startBy === undefined) return undefined;
  return {
    ...fault,
    summary: `${fault.summary} It began with a ${planned ? 'planned ' : ''}restart of ${start.node.name} at ${clock(start.startMs)}${versionsTold([start])}; check what changed ${WHAT_CHANGES}.`,
    ...(isOfCode && !fault.firstMove && { firstMove: changeMove({ nodes: [start.node], starts: [start] }) }),
    proofs: [...fault.proofs, ...proofOfStart(start, 3)],
  };
}

/** Much software has no word for its end; one that is back in a moment, before a fault, was most likely told to. */
function isBackAtOnce(before: Life | undefined, { startMs }: Life, fault: Hypothesis): boolean {
  return before?.ending === 'unclean' && startMs - before.endMs <= BANNER_MS && before.endMs < fault.startMs;
}

/** The advice of its pattern is aimed at the one where it shows, which may be whole: the change is looked at first. */
function afterOthersRestart({ lives }: ClusterModel, fault: Hypothesis): Hypothesis | undefined {
  const rollout = rolloutBefore(lives, fault.startMs);
  const start = rollout?.starts[0];
  if (!rollout || !start || rollout.nodes.some((node) => fault.culprits.includes(node))) return undefined;
  const came = `It began with a planned restart of ${listNames(rollout.nodes)} at ${clock(start.startMs)}${versionsTold(rollout.starts)}, the only one around then`;
  const found = {
    ...fault,
    nodes: distinct(fault.nodes, rollout.nodes),
    summary: `${fault.summary} ${came}. The fault may be there and only surface here.`,
    firstMove: changeMove(rollout),
    proofs: [...fault.proofs, ...proofOfStart(start, 4.5)],
  };
  const lastMs = fault.endMs ?? Math.max(...fault.proofs.map(({ timeMs = 0 }) => timeMs));
  const isTakenBack = endsWithRollback(rollout, lastMs);
  // A database that is restarted is cold, and no other than before.
  const isRelease =
    start.node.kind === undefined && (isTakenBack || rollout.starts.some(({ newVersion }) => newVersion));
  if (!isRelease || (fault.culprits.length > 0 && !OF_ITS_CODE.has(fault.pattern))) return found;
  const who = listNames(rollout.nodes);
  return {
    ...found,
    culprits: rollout.nodes,
    title: `${fault.title} since a release of ${who}`,
    summary: `${fault.summary} ${came}${isTakenBack ? ', and ended with the next one' : ''}. Only timing points to it.`,
    firstMove: goBackMove(who, start.startMs),
  };
}

function afterReload(model: ClusterModel, fault: Hypothesis, nodes: readonly Node[]): Hypothesis | undefined {
  const reloads = nodes.flatMap((node) => reloadBefore(model, node, fault.startMs) ?? []);
  const [first] = reloads.sort((a, b) => a.timeMs - b.timeMs);
  if (first === undefined) return undefined;
  const who = listNames(reloads.map(({ observer }) => observer));
  return {
    ...fault,
    summary: `${fault.summary} Just before, at ${clock(first.timeMs)}, ${who} reloaded ${reloads.length > 1 ? 'their' : 'its'} configuration; check what changed.`,
    proofs: [...fault.proofs, proofOf(first, 4.5)],
  };
}

/** Whether a life was ended in order, and before its node told of the fault: else the restart came of that, not that of it. */
function stoppedBefore(life: Life | undefined, { proofs, startMs }: Hypothesis): boolean {
  if (life?.ending !== 'orderly') return false;
  const { node, endBy } = life;
  return !proofs.some(
    (proof) =>
      proof.node === node &&
      proof.note === undefined &&
      proof.timeMs === startMs &&
      proof.file === endBy?.file &&
      startMs < endBy.timeMs,
  );
}

/** A node that seems cut off from its restart on may only be sought at the wrong place: logs seldom tell a new address. */
function unreachedSinceRestart({ input, lives }: ClusterModel, cut: Hypothesis): Hypothesis {
  const [node, ...others] = cut.culprits;
  if (node === undefined || others.length > 0) return cut;
  const start = lives
    .get(node)
    ?.slice(1)
    .filter((_, i) => !diedSince(lives.get(node)?.[i], cut.startMs))
    .find(({ startMs }) => startMs <= cut.startMs + BANNER_MS && startMs >= cut.startMs - GIVEN_UP_MS);
  if (start?.startBy === undefined) return cut;
  const between = observationsOf(input, BACK, { fromMs: start.startMs, toMs: cut.startMs });
  if (between.some(({ subjects }) => subjects.includes(node))) return cut;
  const tried = 'the one its peers use (their configuration, their caches, DNS)';
  return {
    ...cut,
    summary: `${cut.summary} It began with a restart of ${node.name} at ${clock(start.startMs)}; a node that returns at a new address looks the same.`,
    firstMove: {
      lasting: `compare the address of ${node.name} since its restart with ${tried}`,
      over: `check whether ${node.name} came back at a different address from ${tried}`,
    },
    proofs: [...cut.proofs, ...proofOfStart(start, 3)],
  };
}

/** One that died when it was cut off already had its old address then. */
function diedSince(life: Life | undefined, sinceMs: number): boolean {
  return life !== undefined && life.ending !== 'orderly' && life.endMs >= sinceMs;
}
