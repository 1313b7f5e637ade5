import { groupBy } from '../../statistics/group-by.ts';
import { type Observation, observationsOf, placesOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { FIRST_TRY_MS, FORMED_MS, isLeftOut, toldUntilEnd } from '../forming/meetings.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, proofOf } from '../hypothesis.ts';
import { MET, UNREACHABLE } from '../signal-groups.ts';
import { clock, duration } from '../wording.ts';
import { networkPartition } from './network-partition.ts';

const LEADERLESS = ['leader-lost', 'election-started', 'quorum-lost'];
const LED = ['leader-elected', 'role-primary', 'leader-seen', 'quorum-regained'];
const RECORDS = 5;

/** A cluster that has looked for a leader from its start to the end of the logs: too few of its members have met. */
export function neverLed(model: ClusterModel): Hypothesis[] {
  const { input } = model;
  if (observationsOf(input, LED).length > 0) return [];
  const said = observationsOf(input, LEADERLESS).filter(({ untimed }) => !untimed);
  return [...groupBy(said, ({ observer }) => observer.cluster).values()].flatMap((own) =>
    unformed(model, own),
  );
}

function unformed(model: ClusterModel, said: readonly Observation[]): Hypothesis[] {
  const { input, lives } = model;
  const [first] = said;
  const last = said.at(-1);
  const life = first && lives.get(first.observer)?.[0];
  if (!first || !last || !life?.startBy || first.timeMs > life.startMs + FIRST_TRY_MS) return [];
  if (placesOf(said).size < RECORDS || last.timeMs - life.startMs < FORMED_MS) return [];
  if (toldUntilEnd(input, said) === undefined) return [];
  const sayers = distinct(said.map(({ observer }) => observer));
  const there = new Set([...sayers, ...observationsOf(input, MET).flatMap(({ subjects }) => subjects)]);
  const missed = observationsOf(input, UNREACHABLE).filter(
    ({ observer, subjects: [node] }) => sayers.includes(observer) && node !== undefined && !there.has(node),
  );
  const gone = distinct(
    missed.flatMap(({ subjects }) => subjects.slice(0, 1)),
    sayers.filter((node) => isLeftOut(input, node)),
  );
  const who =
    gone.length > 0
      ? `${listNames(gone)} never joined the others.`
      : 'The logs do not show which member is missing.';
  return [
    {
      pattern: 'quorum-loss',
      culprits: gone,
      nodes: distinct(gone, sayers),
      startMs: life.startMs,
      endMs: undefined,
      title: 'the cluster has had no leader since it started',
      summary: `For ${duration(last.timeMs - life.startMs)} after startup at ${clock(life.startMs)}, ${listNames(sayers)} found no leader. ${who}`,
      firstMove: {
        lasting:
          'compare the members that are running and connected with those configured (initial cluster, expected servers); start or reconnect the missing ones, and do not bootstrap one alone',
      },
      proofs: [
        ...firstOfEach(missed)
          .slice(0, 3)
          .map((seen) => proofOf(seen, 5)),
        ...[...firstOfEach(said).slice(0, 4), last].map((seen) => proofOf(seen, 4)),
      ],
      support: placesOf(said).size + missed.length,
      unspecific: gone.length === 0,
      absorbs:
        gone.length > 1
          ? networkPartition(model).filter(({ culprits }) => culprits.every((node) => gone.includes(node)))
          : [],
      strength: gone.length > 1 ? 0.88 : 0.75,
    },
  ];
}
