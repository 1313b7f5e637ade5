import { isFailureName } from '../../facts/field-role.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { factsOf, type Observation, observationsOf, placeOf, placesOf } from '../case.ts';
import { factBase } from '../fact-base.ts';
import { type ClusterModel, type Hypothesis, overlap, proofOf } from '../hypothesis.ts';
import { notedContrasts } from '../noted-contrasts.ts';
import { circlingWork } from '../services/circling-work.ts';
import { divergedAtSource } from '../services/diverged-at-source.ts';
import { endlessTries } from '../services/endless-tries.ts';
import { heldBackAtSource } from '../services/held-back-at-source.ts';
import { lockCircles } from '../services/lock-circles.ts';
import { lostUpdates } from '../services/lost-updates.ts';
import { pilesOf } from '../services/piles.ts';
import { type StatedFault, statedFaults } from '../stated-fault.ts';
import { clock } from '../wording.ts';

const DEADLOCK: StatedFault = {
  pattern: 'distributed-deadlock',
  always: true,
  weakAsNews: true,
  signals: ['deadlock'],
  atLeast: 1,
  strength: [0.82, 0.94],
  title: (who) => `transactions deadlock on ${who}`,
};

const CALM_MS = 30_000;

/** Who gives up waiting for locks again and again most likely waits in a circle; nobody has looked whether it is one. */
const LOCK_WAITS: StatedFault = {
  pattern: 'distributed-deadlock',
  signals: ['lock-wait'],
  hasReasons: true,
  atLeast: 5,
  strength: [0.35, 0.58],
  title: (who) => `lock waits fail on ${who}`,
  unless: isAtDatabase,
};

/** A database looks for circles itself: where it tells of none, the holder of the lock is slow. */
const LOCK_QUEUES: StatedFault = {
  ...LOCK_WAITS,
  pattern: 'latency-spike',
  title: (who) => `statements on ${who} were blocked by locks`,
  unless: (seen, model) => !isAtDatabase(seen, model),
};

/** Whether a wait for a lock is told by a database; or by its client, in its words or while it tells of such waits itself. */
function isAtDatabase({ observer, timeMs }: Observation, { input }: ClusterModel): boolean {
  const near = { fromMs: timeMs - CALM_MS, toMs: timeMs + CALM_MS };
  return (
    observationsOf(input, ['server-quoted'], { observer, fromMs: timeMs, toMs: timeMs }).length > 0 ||
    observationsOf(input, ['lock-wait'], near).some((seen) => seen.observer.kind === 'database')
  );
}

const DIVERGED: StatedFault = {
  pattern: 'state-divergence',
  signals: ['replication-diverged'],
  atLeast: 1,
  strength: [0.45, 0.85],
  title: (who) => `data on ${who} diverged from its peers`,
};

const LAG: StatedFault = {
  pattern: 'replication-lag',
  signals: ['replication-lag', 'replication-broken'],
  over: ['replication-resumed'],
  atLeast: 2,
  strength: [0.35, 0.75],
  unless: ({ subjects, timeMs }, model) =>
    subjects.length > 0
      ? subjects.some((node) => model.isExcused(node, timeMs))
      : isAnyRestarted(model, timeMs),
  title: (who, episode) =>
    episode.some((seen) => seen.signal === 'replication-lag')
      ? `replication to ${who} lagged`
      : `replication with ${who} was interrupted`,
};

/** Whether one of several alike is being restarted as planned: its copies are missing, and not every record says whose. */
function isAnyRestarted({ lives, isExcused, isForming }: ClusterModel, timeMs: number): boolean {
  return [...lives].some(
    ([node, own]) =>
      isExcused(node, timeMs) &&
      !isForming(node, timeMs) &&
      own.at(-1)?.ending === 'running' &&
      [...lives.keys()].some((other) => other !== node && other.cluster === node.cluster),
  );
}

const NEXT_TRY_MS = 10_000;

/** Only a new copy helps, whatever cut it off. */
const STRANDED: StatedFault = {
  pattern: 'replication-lag',
  signals: ['log-removed'],
  atLeast: 1,
  always: true,
  toldOnce: true,
  standsAlone: true,
  strength: [0.62, 0.9],
  place: ({ observer }) => observer,
  unless: catchesUpAnyway,
  title: (who) => `${who} cannot catch up: its source has purged the changes it needs`,
  move: (who) =>
    `resync ${who} from a full copy unless already done, and increase log retention on its source`,
};

/** At its next try it had what it lacked, from an archive or another source, and it did not say so again. */
function catchesUpAnyway({ observer, timeMs }: Observation, { input }: ClusterModel): boolean {
  const soon = { observer, fromMs: timeMs - NEXT_TRY_MS, toMs: timeMs + NEXT_TRY_MS };
  return (
    observationsOf(input, ['log-removed'], soon).length === 1 &&
    observationsOf(input, ['replication-resumed'], { ...soon, fromMs: timeMs }).length > 0
  );
}

/** A replica that is locked for a backup follows nobody. */
const LOCKED: StatedFault = {
  pattern: 'replication-lag',
  signals: ['writes-locked'],
  atLeast: 1,
  strength: [0.6, 0.7],
  title: (who) => `${who} was locked against writes`,
  move: (who) => `find who locked ${who} (usually a backup), and make sure the lock is released`,
  toldOnce: true,
};

/** It still receives, so that its source may notice nothing. */
const UNAPPLIED: StatedFault = {
  pattern: 'replication-lag',
  signals: ['replay-stopped'],
  over: ['replication-resumed'],
  atLeast: 1,
  strength: [0.62, 0.75],
  title: (who) => `${who} stopped applying changes from its source`,
  move: (who) => `check the log of ${who} for what stopped replay (a pause command, a conflict, an error)`,
  toldOnce: true,
};

const STUCK: StatedFault = {
  pattern: 'livelock',
  signals: ['no-progress'],
  atLeast: 3,
  strength: [0.4, 0.8],
  title: (who) => `${who} reports stalled work`,
};

/** Deadlocks, livelocks, lost updates, diverged state: what processes do to each other. */
export function conflicts(model: ClusterModel): Hypothesis[] {
  const circular = [...deadlocks(model), ...lockCircles(model)];
  const busy = livelocks(model);
  return replicationLags(model).concat(
    statedFaults(model, STUCK),
    statedFaults(model, STRANDED),
    statedFaults(model, LOCKED),
    statedFaults(model, UNAPPLIED),
    divergedAtSource(model, diverged(model)),
    circular,
    lockWaits(model, [...circular, ...busy]),
    busy,
    endlessTries(model),
    circlingWork(model),
    lostUpdates(model),
  );
}

/** Replicas that are said to be behind, or to have lost their source. */
export function replicationLags(model: ClusterModel): Hypothesis[] {
  return heldBackAtSource(model, statedFaults(model, LAG));
}

const STOPPED_MS = 5_000;
const BEFORE_MS = 30_000;
const STOPPED = 0.8;

/**
 * Copies that differ; a replica that stops over it leaves no doubt, said but once. One that had lost its source before
 * finds out that it must copy anew, which is ordinary.
 */
function diverged(model: ClusterModel): Hypothesis[] {
  const broken = placesOf(observationsOf(model.input, ['replication-broken']));
  // A replica that stops over a difference names its source, but is the one that differs.
  const place = (seen: Observation): Node =>
    broken.has(placeOf(seen)) ? seen.observer : (seen.subjects[0] ?? seen.observer);
  return statedFaults(model, { ...DIVERGED, place }).map((fault) => {
    const near = { fromMs: fault.startMs - BEFORE_MS, toMs: fault.startMs + STOPPED_MS };
    const stopped = fault.culprits.flatMap((observer) =>
      observationsOf(model.input, ['replication-broken'], { observer, ...near }),
    );
    if (stopped.length === 0 || stopped.some(({ timeMs }) => timeMs < fault.startMs)) return fault;
    return {
      ...fault,
      proofs: [...fault.proofs, ...stopped.slice(0, 2).map((seen) => proofOf(seen, 3))],
      strength: Math.max(fault.strength, STOPPED),
    };
  });
}

/** Waits for locks that no deadlock or livelock found at their nodes and at their time tells of already. */
function lockWaits(model: ClusterModel, told: readonly Hypothesis[]): Hypothesis[] {
  return [LOCK_WAITS, LOCK_QUEUES]
    .flatMap((fault) => statedFaults(model, fault))
    .filter(
      (waits) =>
        !told.some(
          (circle) =>
            overlap(circle, waits, CALM_MS) && circle.nodes.some((node) => waits.nodes.includes(node)),
        ),
    );
}

/** The database finds a deadlock; those whose transactions lock in different orders make it. */
function deadlocks(model: ClusterModel): Hypothesis[] {
  const found = statedFaults(model, DEADLOCK);
  const makers = found.filter((hypothesis) => hypothesis.culprits.every((node) => node.kind !== 'database'));
  for (const maker of makers) {
    for (const finder of found) {
      const together =
        finder.startMs <= (maker.endMs ?? Number.POSITIVE_INFINITY) &&
        maker.startMs <= (finder.endMs ?? Number.POSITIVE_INFINITY) + 5_000;
      if (makers.includes(finder) || !together) continue;
      maker.proofs.push(...finder.proofs);
      maker.nodes = [...new Set([...maker.nodes, ...finder.nodes])];
      maker.startMs = Math.min(maker.startMs, finder.startMs);
    }
  }
  return makers.length > 0 ? makers : found;
}

function livelocks(model: ClusterModel): Hypothesis[] {
  // Where a node tells of a queue that grows, what it counts up is work that comes, not attempts.
  const queues = pilesOf(model.input, 'backlog');
  const facts = factsOf(model.input, 'no-progress').filter(
    (fact) =>
      fact.grownBy >= 5 &&
      !queues.some(
        ({ node, startMs, endMs }) => node === fact.node && startMs < fact.endMs && endMs > fact.startMs,
      ),
  );
  const first = facts[0];
  if (!first) return [];
  const together = facts.filter((fact) => fact.startMs < first.endMs && fact.endMs > first.startMs);
  return [
    {
      ...factBase(first, 0.92),
      // Failures are counted up in any fault that lasts.
      ...(isFailureName(first.growing) && { strength: 0.6, unspecific: true }),
      pattern: 'livelock',
      culprits: together.map((fact) => fact.node),
      nodes: together.map((fact) => fact.node),
      title: `${together.map((fact) => fact.node.name).join(' and ')} stayed busy without progress`,
      summary: `${first.growing} grew by ${first.grownBy} while ${first.stuck} did not change from ${clock(first.startMs)} to ${clock(first.endMs)}.`,
      contrasts: together.flatMap(notedContrasts),
      proofs: together.flatMap((fact) =>
        fact.excerpts.slice(0, 4).map((excerpt) => ({ ...excerpt, node: fact.node, weight: 4 })),
      ),
    },
  ];
}
