import type { Node } from '../../nodes/node-directory.ts';
import { type Case, observationsAbout, observationsOf } from '../case.ts';
import { CLOCKS_APART_MS } from '../clocks/clocks-apart.ts';
import type { Life } from './lives.ts';
import { recoversAt } from './recovers-at.ts';

const MAX_DOWN_MS = 60_000;
const MAX_STEP_MS = 300_000;
const MOST_MEMBERS = 0.75;

const NEXT_DEPLOY_MS = 30_000;
/** One service takes no more than so much longer than another to start. */
const SLOWER_MS = 15_000;
const PLANNED = 2;
const DEPLOYED = 3;
const QUICK_MS = 5_000;
/** One that is back so soon was most likely restarted on purpose: then one other planned restart is enough. */
const AT_ONCE_MS = 2_500;

/**
 * Lives that a rolling restart ended: the members of a kind (a client of the same software aside) restarted once, one after the other, each back before the
 * next went, none with a cry. Some software says nothing when it is told to stop; the order tells it from crashes.
 */
export function rollingRestarts(input: Case, lives: ReadonlyMap<Node, readonly Life[]>): Set<Life> {
  const families = new Map<string, Restart[][]>();
  for (const [node, own] of lives) {
    const { cluster: family } = node;
    families.set(family, [...(families.get(family) ?? []), restartsOf(input, node, own)]);
  }
  const ended = new Set<Life>();
  for (const members of families.values()) {
    for (const { life } of pairInTurn(input, members.flat())) ended.add(life);
    for (const { life } of underWay(input, members.flat())) ended.add(life);
    if (members.length < 3) continue;
    for (const round of roundsOf(members)) for (const life of round) ended.add(life);
  }
  for (const members of families.values()) {
    const saysGoodbye = members.flat().some(({ life }) => life.ending === 'orderly');
    const others = [...families.values()].filter((own) => own !== members).flat(2);
    for (const restart of saysGoodbye ? [] : members.flat())
      if (
        isAmidDeploys(restart, others) ||
        isAroundMaintenance(input, restart, others) ||
        isWithSidecar(restart, others)
      )
        ended.add(restart.life);
  }
  return new Set([...ended, ...deployedInTurn([...families.values()])]);
}

/** A restart that was under way when the logs begin, and after which a fellow is stopped in order: its goodbye is older than they. */
function underWay({ startMs }: Case, restarts: readonly Restart[]): Restart[] {
  return restarts.filter(
    ({ node, life, downMs, upMs }) =>
      life.startBy === undefined &&
      life.endBy === undefined &&
      downMs - startMs < QUICK_MS &&
      restarts.some(
        (next) =>
          next.node !== node &&
          next.life.ending === 'orderly' &&
          next.downMs >= upMs &&
          next.downMs - upMs < NEXT_DEPLOY_MS,
      ),
  );
}

/** Two instances without a goodbye that each restarted once, one after the other, and were back at once with nothing to mend. */
function pairInTurn(input: Case, restarts: readonly Restart[]): Restart[] {
  const round = restarts.toSorted((a, b) => a.downMs - b.downMs);
  const [first, second, ...more] = round;
  if (!first || !second || more.length > 0 || second.downMs - first.upMs >= NEXT_DEPLOY_MS) return [];
  return isRound(round) &&
    !round.some(({ node, upMs }) => recoversAt(input, node, upMs)) &&
    round.every(({ life, downMs, upMs }) => life.ending === 'unclean' && upMs - downMs < AT_ONCE_MS)
    ? round
    : [];
}

/** Lives of services without a goodbye that went one after the other; only that each is back in seconds tells it from crashes. */
function deployedInTurn(families: readonly Restart[][][]): Set<Life> {
  const ended = new Set<Life>();
  const quick = families
    .filter((members) => members.flat().every(({ life }) => life.ending !== 'orderly'))
    .flat(2)
    .filter(({ downMs, upMs }) => upMs - downMs < QUICK_MS)
    .sort((a, b) => a.downMs - b.downMs);
  for (let i = 0; i + DEPLOYED <= quick.length; i++) {
    const round = quick.slice(i, i + DEPLOYED);
    const isBrisk = round.every(({ downMs }, k) => downMs - (round[k - 1]?.upMs ?? downMs) < NEXT_DEPLOY_MS);
    if (isBrisk && isRound(round)) for (const { life } of round) ended.add(life);
  }
  return ended;
}

/**
 * Whether other services were stopped in an orderly way just before or after a restart, none of them together with it:
 * the services of a system are deployed one after the other, and this one has no word for its end.
 */
function isAmidDeploys({ life, downMs, upMs }: Restart, others: readonly Restart[]): boolean {
  const near = others.filter(
    (other) => other.upMs > downMs - NEXT_DEPLOY_MS && other.downMs < upMs + NEXT_DEPLOY_MS,
  );
  const planned = near.filter((other) => other.life.ending === 'orderly');
  return (
    life.ending === 'unclean' &&
    planned.length === near.length &&
    planned.some((other) => upMs - downMs < other.upMs - other.downMs + SLOWER_MS) &&
    new Set(planned.map(({ node }) => node)).size >= (upMs - life.endMs < AT_ONCE_MS ? 1 : PLANNED) &&
    planned.every((other) => other.upMs <= downMs || other.downMs >= upMs)
  );
}

/** Whether a service went just before several others were stopped in order, all at one time, and came back after them: clients go first. */
function isAroundMaintenance(
  input: Case,
  { life, downMs, upMs }: Restart,
  others: readonly Restart[],
): boolean {
  const within = others.filter(
    (other) => other.life.ending === 'orderly' && other.life.endMs >= downMs && other.upMs <= upMs,
  );
  return (
    life.ending === 'unclean' &&
    new Set(within.map(({ node }) => node)).size >= PLANNED &&
    !areInNeed(input, within, downMs) &&
    within.some((other) => other.life.endMs - downMs < NEXT_DEPLOY_MS) &&
    within.every((one) => within.every((other) => one.life.endMs < other.upMs))
  );
}

/** Whether one that is named after a service (`shop`, `shop-proxy`) was stopped in order and came back with it: they were restarted as one. */
function isWithSidecar({ node, life, downMs, upMs }: Restart, others: readonly Restart[]): boolean {
  return (
    life.ending === 'unclean' &&
    others.some(
      (other) =>
        other.node.name.startsWith(`${node.name}-`) &&
        other.life.ending === 'orderly' &&
        other.life.endMs >= life.endMs - AT_ONCE_MS &&
        other.life.endMs <= downMs + AT_ONCE_MS &&
        Math.abs(other.upMs - upMs) < QUICK_MS,
    )
  );
}

const NEEDS = [
  'connection-refused',
  'connection-timeout',
  'request-timeout',
  'peer-unreachable',
  'upstream-failed',
];

/** Whether some failed to reach something before the first of them was stopped: a supervisor restarts them for what they lost. */
function areInNeed(input: Case, stopped: readonly Restart[], fromMs: number): boolean {
  const toMs = Math.min(...stopped.map(({ life }) => life.endBy?.timeMs ?? life.endMs)) - CLOCKS_APART_MS;
  return stopped.some(
    ({ node }) => observationsOf(input, NEEDS, { observer: node, fromMs, toMs }).length > 0,
  );
}

interface Restart {
  node: Node;
  life: Life;
  downMs: number;
  upMs: number;
  /** A word of its own or of another tells when it went; else that was some time between its last record and its start. */
  isDated: boolean;
}

/** When a node went and came back. One that seldom writes went when others began to miss it, not with its last record. */
function restartsOf(input: Case, node: Node, own: readonly Life[]): Restart[] {
  return own.slice(1).flatMap((next, i) => {
    const life = own[i];
    if (life === undefined) return [];
    const missed = observationsAbout(input, node).find(
      ({ observer, tone, timeMs }) =>
        observer !== node && tone === 'bad' && timeMs >= life.endMs && timeMs <= next.startMs,
    );
    return [
      {
        node,
        life,
        downMs: missed?.timeMs ?? life.endMs,
        upMs: next.startMs,
        isDated: missed !== undefined || life.endBy !== undefined,
      },
    ];
  });
}

/** Rounds in which each member restarts exactly once and no two are away together. */
function roundsOf(members: readonly (readonly Restart[])[]): Life[][] {
  const restarts = datedLikeFellows(members.flat());
  restarts.sort((a, b) => a.downMs - b.downMs);
  const rounds: Restart[][] = [];
  const enough = Math.max(3, Math.ceil(members.length * MOST_MEMBERS));
  for (let size = Math.min(members.length, restarts.length); size >= enough; size--) {
    for (let i = 0; i + size <= restarts.length; i++) {
      const round = restarts.slice(i, i + size);
      if (isRound(round)) rounds.push(round);
    }
  }
  return rounds
    .filter((round) => !rounds.some((other) => isBrisker(other, round)))
    .map((round) => round.filter((restart) => !standsOut(restart, round)).map(({ life }) => life));
}

/** Where all others were back within seconds, so was the one of which nobody tells when it went: it is quiet, not long gone. */
function datedLikeFellows(restarts: readonly Restart[]): Restart[] {
  const slow = restarts.filter(({ downMs, upMs }) => upMs - downMs >= QUICK_MS);
  return restarts.map((one) =>
    slow.length === 1 && slow[0] === one && !one.isDated ? { ...one, downMs: one.upMs - AT_ONCE_MS } : one,
  );
}

/** Whether all others of a round said goodbye: the software has one, and this member died while they were being restarted. */
function standsOut(restart: Restart, round: readonly Restart[]): boolean {
  return round.every((other) => other === restart || other.life.endBy?.signal === 'process-stopping');
}

const BRISKER = 2;

/** Whether a round shares restarts with another and is far sooner over: the rest of that one is a crash before or after it. */
function isBrisker(round: readonly Restart[], other: readonly Restart[]): boolean {
  const lengthMs = (each: readonly Restart[]): number => (each.at(-1)?.upMs ?? 0) - (each[0]?.upMs ?? 0);
  return (
    round.length >= other.length &&
    round.some((restart) => other.includes(restart)) &&
    lengthMs(round) * BRISKER < lengthMs(other)
  );
}

function isRound(round: readonly Restart[]): boolean {
  if (new Set(round.map((restart) => restart.node)).size !== round.length) return false;
  return round.every((restart, i) => {
    const before = round[i - 1];
    const alone = !before || (restart.downMs >= before.upMs && restart.downMs - before.upMs < MAX_STEP_MS);
    const quiet = restart.life.ending === 'unclean' || restart.life.ending === 'orderly';
    return alone && quiet && restart.upMs - restart.downMs < MAX_DOWN_MS;
  });
}
