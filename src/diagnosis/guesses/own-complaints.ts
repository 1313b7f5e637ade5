import { isProblem } from '../../logs/is-problem.ts';
import type { Node } from '../../nodes/node-directory.ts';
import { type Case, type Observation, observationsOf, placesOf } from '../case.ts';
import { firstOfEach } from '../complaints.ts';
import { describeLines } from '../describe-lines.ts';
import { endOfTrouble } from '../end-of-trouble.ts';
import { type ClusterModel, distinct, type Hypothesis, listNames, overlap, proofOf } from '../hypothesis.ts';
import { troublesOf } from '../stated-fault.ts';
import { isLasting, spellsOf } from './spells.ts';

/** What a signal most often means, and its title, of who says it. */
type Meaning = readonly [pattern: string, title: (who: string) => string];

const NO_MAJORITY: Meaning = ['quorum-loss', (who) => `${who} had no quorum or no leader`];
const LEFT_ALONE: Meaning = ['network-partition', (who) => `only ${who} had no quorum or no leader`];
const LOSES_TIME: Meaning = ['process-pause', (who) => `${who} stalled repeatedly`];
const DIES: Meaning = ['crash-loop', (who) => `a process on ${who} crashes repeatedly`];
const DIED: Meaning = ['node-crash', (who) => `a process on ${who} crashed or was killed`];

/** Warnings and errors that count where they go on. Causes stand before their effects: of those of one time the first is told. */
const LASTING: Readonly<Record<string, Meaning>> = {
  'time-jump': ['clock-skew', (who) => `the clock on ${who} jumps`],
  'cpu-starvation': ['process-pause', (who) => `${who} is starved of CPU`],
  'gc-pause': ['process-pause', (who) => `${who} is stalled by garbage collection`],
  'pause-noted': LOSES_TIME,
  'heartbeat-late': LOSES_TIME,
  panic: DIES,
  'process-killed': DIES,
  'process-exited': DIES,
  'quorum-lost': NO_MAJORITY,
  'leader-lost': NO_MAJORITY,
  'stale-leader': ['stale-leader', (who) => `${who} reports a stale leader that is still active`],
  'failover-started': ['leader-election-churn', (who) => `${who} started repeated failovers`],
  'task-lease-expired': ['orphaned-task', (who) => `${who} reports tasks abandoned by their workers`],
  'claim-lost': ['task-double-claim', (who) => `tasks are taken from ${who} before they finish`],
  'leader-stepped-down': ['leader-election-churn', (who) => `${who} lost leadership repeatedly`],
  'election-started': ['consensus-timeout', (who) => `${who} started repeated elections`],
};

/** What healthy software does not say, at whatever level: once is enough. */
const ONCE: Readonly<Record<string, Meaning>> = {
  'crash-loop-noted': DIES,
  panic: DIED,
  'process-killed': DIED,
  'cluster-mismatch': ['cluster-id-mismatch', (who) => `${who} contacted a node of another cluster`],
  'id-in-use': ['duplicate-node-id', (who) => `${who} found two nodes with the same ID`],
  'partition-detected': ['network-partition', (who) => `${who} detected a partition`],
  'barrier-timeout': ['milestone-skew', (who) => `${who} waits at a barrier that other nodes do not reach`],
};

const CALM_MS = 20_000;
/** It says no more than its lines, as a good guess does. */
const STRENGTH = { lasting: 0.58, once: 0.52 };
/** That most members have no leader for a while is no guess. */
const SAID_BY_MOST = 0.7;
const EXPLAINS = 0.45;
const TORN_DOWN_MS = 2_000;
const SAME_TROUBLE_MS = 15_000;

/**
 * Grave words that nodes say of themselves after a calm, and that no rule makes anything of: what would bear them out is
 * in other words, or in logs that are not at hand. Each is told as what its words most often mean.
 */
export function ownComplaints(model: ClusterModel, known: readonly Hypothesis[]): Hypothesis[] {
  const found: Hypothesis[] = [];
  const isTold = (one: Hypothesis): boolean =>
    [...known, ...found].some((other) => other.strength >= EXPLAINS && overlap(other, one, SAME_TROUBLE_MS));
  for (const meanings of [LASTING, ONCE]) {
    for (const [signal, meaning] of Object.entries(meanings)) {
      for (const records of troublesSaid(model, signal, meanings === LASTING)) {
        const one = complaintOf(model.input, records, meaning, meanings === LASTING);
        if (one && !isTold(one)) found.push(one);
      }
    }
  }
  return found;
}

/** The times in which a signal is stated, by whomever, outside of starts, planned stops and the end of all. */
function troublesSaid(
  { input, isExcused, isForming }: ClusterModel,
  signal: string,
  mustLast: boolean,
): Observation[][] {
  const isPlanned = (timeMs: number): boolean =>
    input.nodes.some((node) => isExcused(node, timeMs) || isForming(node, timeMs));
  const said = observationsOf(input, [signal]).filter(
    ({ level, untimed }) => !untimed && (!mustLast || isProblem(level)),
  );
  const records = spellsOf(input, said, () => signal)
    .filter((spell) => (!mustLast || isLasting(spell)) && ![spell.fromMs, spell.toMs].some(isPlanned))
    .filter(({ fromMs }) => fromMs < input.endMs - TORN_DOWN_MS)
    .flatMap((spell) => spell.records)
    .sort((a, b) => a.timeMs - b.timeMs);
  return troublesOf(records, CALM_MS);
}

function complaintOf(
  input: Case,
  records: readonly Observation[],
  meaning: Meaning,
  lasts: boolean,
): Hypothesis | undefined {
  const streams = distinct(records.map(({ observer }) => observer));
  const who = listNames(streams);
  const startMs = records[0]?.timeMs ?? 0;
  const share = shareOfMembers(input, streams);
  // Of a member without its fellows `statedQuorumLoss` has judged.
  if (meaning === NO_MAJORITY && share === undefined) return undefined;
  const isSure = meaning === NO_MAJORITY && (share ?? 0) >= 0.5;
  const [pattern, title] = meaning === NO_MAJORITY && !isSure ? LEFT_ALONE : meaning;
  const { size } = placesOf(records);
  const said = describeLines(records, size);
  const quoted = distinct(firstOfEach(records), records.slice(0, 3), records.slice(-1));
  return {
    pattern,
    culprits: streams,
    nodes: streams,
    startMs,
    endMs: endOfTrouble(input, records),
    title: title(who),
    summary: `${said}. These logs show no cause; check the preceding lines.`,
    proofs: quoted.map((seen) => proofOf(seen, 4)),
    support: size,
    guessed: !isSure,
    strength: isSure ? SAID_BY_MOST : STRENGTH[lasts ? 'lasting' : 'once'],
  };
}

const CLUSTER = 3;

/** Which share of their cluster some nodes are; undefined where they are of none whose logs are here. */
function shareOfMembers({ nodes }: Case, streams: readonly Node[]): number | undefined {
  const members = nodes.filter(({ cluster: family }) => streams.some((node) => node.cluster === family));
  return members.length < CLUSTER ? undefined : streams.length / members.length;
}
