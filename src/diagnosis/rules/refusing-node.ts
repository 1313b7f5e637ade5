import { refusalsOfLiving } from '../absences/refusals-of-living.ts';
import { type Observation, observationsOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import type { Life } from '../lives/lives.ts';
import { clock } from '../wording.ts';
import { networkPartition } from './network-partition.ts';
import { nodeCrash } from './node-crash.ts';

/** Callers try again so soon. */
const WITH_START_MS = 15_000;
const LOOPBACK = /(?<![\w.:])(?:127\.0\.0\.1|localhost)(?![\w.])/;

/**
 * A process that runs while its machine refuses all who call it: since its start, and it listens elsewhere; or since some
 * later moment, and a firewall rejects them.
 */
export function refusingNode(model: ClusterModel): Hypothesis[] {
  const all = refusing(model);
  // Where two refuse each other, the links between them tell which side is cut off.
  const found = all.filter((one) => !all.some((other) => other !== one && areBetweenSame(one, other)));
  const guises =
    found.length > 0
      ? [...networkPartition(model), ...nodeCrash(model).filter(({ endMs }) => endMs === undefined)]
      : [];
  return found.map((one) => ({
    ...one,
    absorbs: guises.filter(
      (loss) =>
        overlap(one, loss, 0) && loss.nodes.every((node) => one.nodes.includes(node)) && !isSame(one, loss),
    ),
  }));
}

function areBetweenSame(one: Hypothesis, other: Hypothesis): boolean {
  return overlap(one, other, 0) && other.culprits.every((node) => one.nodes.includes(node));
}

function isSame(one: Hypothesis, other: Hypothesis): boolean {
  return one.pattern === other.pattern && one.culprits[0] === other.culprits[0];
}

function refusing(model: ClusterModel): Hypothesis[] {
  return [...model.lives.values()].flatMap((own) =>
    own.flatMap((life, i) => {
      const refusals = refusalsOfLiving(model.input, life);
      const [first] = refusals;
      if (first === undefined || diesMeanwhile(model, life, refusals)) return [];
      const isSinceStart = i > 0 && first.timeMs <= (life.readyMs ?? life.startMs) + WITH_START_MS;
      if (isSinceStart) return listensElsewhere(model, life, refusals);
      return refusedByAll(model, life, refusals) ?? rejected(model, life, refusals);
    }),
  );
}

/** One that tells of its own end among the refusals has not run all the while, though its starts are in unknown words. */
function diesMeanwhile({ input }: ClusterModel, { node }: Life, refusals: readonly Observation[]): boolean {
  const span = { observer: node, fromMs: refusals[0]?.timeMs ?? 0, toMs: refusals.at(-1)?.timeMs ?? 0 };
  return observationsOf(input, ['panic'], span).some(({ level }) => level === 'fatal');
}

function listensElsewhere(model: ClusterModel, life: Life, refusals: readonly Observation[]): Hypothesis {
  const { node, startMs, readyMs = startMs } = life;
  const base = rejected(model, life, refusals);
  const starting = { observer: node, fromMs: startMs, toMs: readyMs };
  const local = observationsOf(model.input, ['process-started', 'process-ready'], starting).filter(
    ({ text }) => LOOPBACK.test(text),
  );
  return {
    ...base,
    pattern: 'asymmetric-partition',
    startMs,
    title: `${node.name} is running but has refused connections since startup`,
    summary: `${node.name} started at ${clock(startMs)} and did not exit, yet it refused connections from ${listNames(base.nodes.slice(1))}.`,
    firstMove: {
      lasting: `compare the address and port that ${node.name} listens on (ss -ltnp) with those that clients use`,
      over: `find the listen address that ${node.name} was given when it started at ${clock(startMs)}, and who changed it`,
    },
    proofs: [...local.slice(0, 1).map((seen) => proofOf(seen, 6)), ...base.proofs],
  };
}

/** Where one caller alone is refused, and by other machines too, the rule that rejects is its own. */
function refusedByAll(
  model: ClusterModel,
  life: Life,
  refusals: readonly Observation[],
): Hypothesis | undefined {
  const base = rejected(model, life, refusals);
  const [, observer, ...more] = base.nodes;
  if (observer === undefined || more.length > 0) return undefined;
  const span = { observer, fromMs: base.startMs, toMs: base.endMs ?? model.input.endMs };
  const all = observationsOf(model.input, ['connection-refused'], span);
  const called = distinct(all.flatMap(({ subjects }) => subjects)).filter(
    ({ streams }) => streams.length > 0,
  );
  if (called.length < 2) return undefined;
  return {
    ...base,
    culprits: [observer],
    nodes: [observer, ...called],
    title: `all connections from ${observer.name} are refused`,
    summary: `From ${clock(base.startMs)} on, connections from ${observer.name} to ${listNames(called)} were refused. No other node reports this, and the log of ${life.node.name} continues without a restart, which suggests a firewall reject rule.`,
    proofs: firstOfEach(all).map((seen) => proofOf(seen, 4)),
  };
}

function rejected({ input }: ClusterModel, { node }: Life, refusals: readonly Observation[]): Hypothesis {
  const witnesses = distinct(refusals.map(({ observer }) => observer));
  const startMs = refusals[0]?.timeMs ?? 0;
  return {
    pattern: 'network-partition',
    culprits: [node],
    nodes: [node, ...witnesses],
    startMs,
    endMs: endOfTrouble(input, refusals),
    title: `${node.name} is running but refuses connections`,
    summary: `From ${clock(startMs)} on, connections from ${listNames(witnesses)} were refused by ${node.name}, whose log continues without a restart. That suggests a firewall reject rule or a closed listener.`,
    firstMove: {
      lasting: 'look for a reject rule on both ends (iptables -S, nft list ruleset, network policies)',
      over: `find what changed at ${clock(startMs)} in the firewall rules or network policies of ${node.name}, or what closed its listener`,
    },
    proofs: [...firstOfEach(refusals), ...refusals.slice(-1)].map((seen) => proofOf(seen, 4)),
    support: refusals.length,
    strength: witnesses.length > 1 ? 0.85 : 0.75,
  };
}
