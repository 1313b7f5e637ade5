import type { Node } from '../../nodes/node-directory.ts';
import { type Observation, observationsOf } from '../case.ts';
import { type ClusterModel, type Hypothesis, proofOf } from '../hypothesis.ts';
import type { Life } from '../lives/lives.ts';
import { proofOfStart } from '../plain-proofs.ts';
import { UNREACHABLE } from '../signal-groups.ts';
import { clock } from '../wording.ts';
import type { Reign } from './leadership.ts';

const FOLLOWS = ['role-replica'];
const YIELDS = ['role-replica', 'leader-stepped-down', 'leadership-transferred', 'process-stopping'];
const SETTLED_MS = 5_000;
/** A handover may take so long; an old leader who writes on after it without a word of yielding is none. */
const HANDOVER_MS = 15_000;

/**
 * A leader of whose office the logs tell nothing, since it held it from the start, and who goes on holding it, or takes
 * it again on coming back, after another was promoted. It is the one member that never says it follows anybody, though
 * its fellows do.
 */
export function unseatedLeaders(model: ClusterModel): Hypothesis[] {
  const { reigns } = model.leadership;
  return reigns.flatMap((reign, i) => {
    const isFirst = !reigns
      .slice(0, i)
      .some(({ leader }) => leader !== reign.leader && leader.cluster === reign.leader.cluster);
    const promoted = reign.seen.find(({ signal }) => signal === 'role-primary');
    // Who wins a term was elected, and has unseated all before it.
    if (!isFirst || promoted === undefined || reign.term !== undefined) return [];
    if (model.isForming(reign.leader, reign.startMs) || !followedBefore(model, reign)) return [];
    const old = soleUnfollowing(model, reign.leader);
    if (old === undefined) return [];
    const again = lifeAfter(model, old, reign.startMs);
    if (again !== undefined) return [hypothesisOf(model, reign, promoted, old, again)];
    if (!staysInOffice(model, old, reign.startMs)) return [];
    const wroteOn = (model.input.activity.get(old)?.lastMs ?? 0) >= reign.startMs + HANDOVER_MS;
    if (wroteOn) return besideEachOther(reign, promoted, old);
    return isMissedByNone(model, old, reign.startMs) ? besideQuietOne(model, reign, promoted, old) : [];
  });
}

/** Whether an old leader neither yields nor was ever away, about and after the promotion of another. */
function staysInOffice({ input, crashes, pauses }: ClusterModel, old: Node, promotedMs: number): boolean {
  const since = { observer: old, fromMs: promotedMs - HANDOVER_MS };
  return (
    ![...crashes, ...pauses].some(({ node }) => node === old) &&
    observationsOf(input, YIELDS, since).length === 0
  );
}

/** Whether the logs go on long after a promotion and nobody misses the old leader: one that is quiet is there all the same. */
function isMissedByNone({ input }: ClusterModel, old: Node, promotedMs: number): boolean {
  return (
    input.endMs >= promotedMs + HANDOVER_MS &&
    !observationsOf(input, UNREACHABLE).some(
      ({ subjects }) => subjects.length === 0 || subjects.includes(old),
    )
  );
}

function besideEachOther(reign: Reign, promoted: Observation, old: Node): Hypothesis {
  const { leader, startMs, seen } = reign;
  return {
    pattern: 'split-brain',
    culprits: [leader],
    nodes: [leader, old],
    startMs,
    endMs: undefined,
    title: `${leader.name} was promoted while ${old.name} remained leader`,
    summary: `${leader.name} was promoted at ${clock(startMs)}. ${old.name} kept logging and never reported stepping down or following another node, so both act as leader.`,
    proofs: [promoted, ...seen.filter((other) => other !== promoted)]
      .slice(0, 4)
      .map((one) => proofOf(one, 5)),
    support: seen.length,
    standsAlone: true,
    strength: 0.8,
  };
}

/** An old leader that writes nothing may as well be gone: whether it serves is asked before anything is stopped. */
function besideQuietOne({ input }: ClusterModel, reign: Reign, promoted: Observation, old: Node): Hypothesis {
  const both = besideEachOther(reign, promoted, old);
  const ready = observationsOf(input, ['process-ready'], { observer: old }).slice(-1);
  return {
    ...both,
    title: `${reign.leader.name} was promoted, and ${old.name} may also still be leader`,
    summary: `${reign.leader.name} was promoted at ${clock(reign.startMs)}. ${old.name} was the previous leader, and no line shows that it stepped down or failed. These logs do not show whether it still accepts writes.`,
    firstMove: {
      lasting: `check the role of ${old.name}: this is a split brain only if it still accepts writes`,
    },
    proofs: [...both.proofs, ...ready.map((seen) => ({ ...proofOf(seen, 4), note: 'never revoked' }))],
    strength: 0.6,
  };
}

/** Whether the new leader says that it followed another before. */
function followedBefore({ input }: ClusterModel, { leader, startMs }: Reign): boolean {
  return observationsOf(input, FOLLOWS, { observer: leader, toMs: startMs }).length > 0;
}

/** The only member of a leader's software that never says it follows anybody. */
function soleUnfollowing({ input }: ClusterModel, leader: Node): Node | undefined {
  const [only, ...more] = input.nodes.filter(
    (node) =>
      node !== leader &&
      node.cluster === leader.cluster &&
      observationsOf(input, FOLLOWS, { observer: node }).length === 0,
  );
  return more.length === 0 ? only : undefined;
}

/** The life in which an old leader serves again after it had died, with a new one in office; it does not yield. */
function lifeAfter(
  model: ClusterModel,
  old: Node,
  promotedMs: number,
): (Life & { readyMs: number }) | undefined {
  const died = model.crashes.some(({ node, fromMs }) => node === old && fromMs < promotedMs);
  const life = (model.lives.get(old) ?? []).find(({ startBy, startMs }) => startBy && startMs > promotedMs);
  if (!died || life?.readyMs === undefined || life.ending !== 'running') return undefined;
  const { readyMs } = life;
  const span = { observer: old, fromMs: life.startMs, toMs: model.input.endMs };
  const isSettled = model.input.endMs - readyMs >= SETTLED_MS || tellsRoleFirst(model, old);
  return isSettled && observationsOf(model.input, YIELDS, span).length === 0
    ? { ...life, readyMs }
    : undefined;
}

/** Whether fellows say whom they follow before they say that they are ready: then one that is ready follows nobody. */
function tellsRoleFirst({ input }: ClusterModel, old: Node): boolean {
  return observationsOf(input, FOLLOWS).some(
    ({ observer, timeMs }) =>
      observer !== old &&
      observer.cluster === old.cluster &&
      observationsOf(input, ['process-ready'], { observer, fromMs: timeMs, toMs: timeMs + SETTLED_MS })
        .length > 0,
  );
}

function hypothesisOf(
  { input }: ClusterModel,
  reign: Reign,
  promoted: Observation,
  old: Node,
  again: Life & { readyMs: number },
): Hypothesis {
  const ready = observationsOf(input, ['process-ready'], { observer: old, fromMs: again.startMs });
  return {
    pattern: 'split-brain',
    culprits: [old],
    nodes: [old, reign.leader],
    startMs: again.readyMs,
    endMs: undefined,
    title: `${old.name} came back as leader alongside its replacement ${reign.leader.name}`,
    summary: `${reign.leader.name} was promoted at ${clock(reign.startMs)} while ${old.name} was down. ${old.name} has been serving again since ${clock(again.readyMs)} and, unlike its peers, does not report following another node, so both act as leader.`,
    proofs: [
      proofOf(promoted, 5),
      ...proofOfStart(again, 4),
      ...ready.slice(-1).map((seen) => proofOf(seen, 5)),
    ],
    support: reign.seen.length + ready.length,
    standsAlone: true,
    strength: 0.8,
  };
}
