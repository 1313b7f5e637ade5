import { observationsOf } from '../case.ts';
import { AWAY, type ClusterModel, type Hypothesis, proofOf } from '../hypothesis.ts';
import type { Life } from '../lives/lives.ts';
import { proofOfStart } from '../plain-proofs.ts';
import { BACK } from '../signal-groups.ts';
import { clock } from '../wording.ts';

/** What comes with a start is seen with the first requests. */
const SOON_MS = 20_000;
/** A banner is seldom the first thing that a process does. */
const BANNER_MS = 2_000;
/** A call to an address that nobody has is given up after half a minute. */
const GIVEN_UP_MS = 35_000;
/** These tell of the start themselves, or come from outside whatever was started. */
const NO_MATTER = new Set([...AWAY, 'node-crash', 'quorum-loss', 'version-skew']);

/** A root cause that begins with a planned restart of its culprit says so: what was changed is the first thing to ask. */
export function afterRestart(model: ClusterModel, fault: Hypothesis): Hypothesis {
  const { lives } = model;
  if (fault.pattern === 'network-partition') return unreachedSinceRestart(model, fault);
  if (NO_MATTER.has(fault.pattern) || fault.background) return fault;
  const start = fault.culprits
    .flatMap((node) => (lives.get(node) ?? []).filter((_, i, all) => stoppedBefore(all[i - 1], fault)))
    .find(({ startMs }) => startMs <= fault.startMs + BANNER_MS && startMs >= fault.startMs - SOON_MS);
  if (start?.startBy === undefined) return afterReload(model, fault);
  return {
    ...fault,
    summary: `${fault.summary} It came with a planned restart of ${start.node.name} at ${clock(start.startMs)}: ask what was changed with it (a release, a setting, a secret).`,
    proofs: [...fault.proofs, ...proofOfStart(start, 3)],
  };
}

/** Who reads its settings anew more often does so by a timer. */
const FEW_RELOADS = 6;

/** The same where its culprit read its settings anew just before, as it seldom does. */
function afterReload({ input, isForming }: ClusterModel, fault: Hypothesis): Hypothesis {
  const [reload] = fault.culprits.flatMap((observer) => {
    const all = observationsOf(input, ['config-reloaded'], { observer });
    const just = all.filter(
      ({ timeMs, untimed }) =>
        !untimed &&
        timeMs <= fault.startMs &&
        timeMs >= fault.startMs - SOON_MS &&
        !isForming(observer, timeMs),
    );
    return all.length > FEW_RELOADS ? [] : just;
  });
  if (reload === undefined) return fault;
  return {
    ...fault,
    summary: `${fault.summary} Just before, at ${clock(reload.timeMs)}, ${reload.observer.name} read its settings anew: ask what was changed.`,
    proofs: [...fault.proofs, proofOf(reload, 4.5)],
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
  const tried = 'the one that the others try (their settings, their caches, the name server)';
  return {
    ...cut,
    summary: `${cut.summary} It came with a restart of ${node.name} at ${clock(start.startMs)}: one that is back at another address looks the same.`,
    firstMove: {
      lasting: `compare the address that ${node.name} has since its restart with ${tried}`,
      over: `see whether ${node.name} came back with another address than ${tried}`,
    },
    proofs: [...cut.proofs, ...proofOfStart(start, 3)],
  };
}

/** One that died when it was cut off already had its old address then. */
function diedSince(life: Life | undefined, sinceMs: number): boolean {
  return life !== undefined && life.ending !== 'orderly' && life.endMs >= sinceMs;
}
