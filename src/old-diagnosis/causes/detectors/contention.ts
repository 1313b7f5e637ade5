import { distinct, groupBy } from '../../../common/collections.ts';
import { contains, overlap } from '../../../common/interval.ts';
import { isIdName } from '../../../logs/fields/names.ts';
import { countOf } from '../../../requests/weights.ts';
import type { Node } from '../../../system/node.ts';
import { capturedIn } from '../../../system/products.ts';
import { factsOf } from '../../read/fact.ts';
import { MIN_OUTAGE_MS, QUIET_GAP_MS, REACTION_MS, SETTLE_MS } from '../../read/time-scales.ts';
import { placeOf, placesOf } from '../../records/nodes/evidence.ts';
import type { Observation } from '../../records/observations/observation.ts';
import { endOf, lineCount, rangeOf, type Spell, spellsOf } from '../../records/observations/spells.ts';
import type { ClusterTimeline, FactOf } from '../timeline/timeline.ts';
import { type Candidate, citeAll, citeLine, type Detector, ramp, WEIGHT } from './detector.ts';
import { fromFact, nodesNamed } from './fact-candidate.ts';
import { type StatedFault, statedCandidate, statedFaults, statedSpells } from './stated-fault.ts';

/** Contention between concurrent operations: deadlocks, lock waits, conflicts, lost updates and missed barriers. */
export const contention: Detector = {
  id: 'contention',
  patterns: [
    'distributed-deadlock',
    'livelock',
    'latency-spike',
    'concurrent-update-conflict',
    'lost-update',
    'milestone-skew',
  ],
  detect: (timeline) => [
    ...[DEADLOCK, CONFLICT, BARRIER].flatMap((fault) => statedFaults(timeline, fault)),
    ...lockWaits(timeline),
    ...factsOf(timeline, 'same-before').flatMap((fact) => racingUpdates(timeline, fact)),
  ],
};

const DEADLOCK: StatedFault = {
  pattern: 'distributed-deadlock',
  message: 'reported',
  signals: ['deadlock'],
  culprit: clientOfDatabase,
};
const CONFLICT: StatedFault = {
  pattern: 'concurrent-update-conflict',
  message: 'reported',
  signals: ['conflict'],
  culprit: clientOfDatabase,
  minLines: 5,
};
const BARRIER: StatedFault = {
  pattern: 'milestone-skew',
  message: 'barrier-timeout',
  signals: ['barrier-timeout'],
  culprit: 'subject',
};
const BLOCKED: StatedFault = {
  pattern: 'latency-spike',
  message: 'blocked-by-lock',
  signals: ['lock-wait'],
  culprit: 'origin',
};

/** The observer of a line or, for a database, the client that logs the same error, since it ran the transaction. */
function clientOfDatabase(
  { observer, signal, timeMs }: Observation,
  { observations }: ClusterTimeline,
): Node {
  if (observer.kind !== 'database') return observer;
  const near = observations.find([signal], { fromMs: timeMs - REACTION_MS, toMs: timeMs + REACTION_MS });
  return near.find((line) => line.observer.kind !== 'database')?.observer ?? observer;
}

/** Candidates for lock waits with no reported deadlock: a deadlock if they form a cycle, otherwise a slow holder. */
function lockWaits(timeline: ClusterTimeline): Candidate[] {
  const { observations } = timeline;
  const isUndiagnosed = (waits: Spell): boolean =>
    !observations.has(['deadlock'], rangeOf(waits, QUIET_GAP_MS));
  const cycles = spellsOf(observations.find(['lock-wait']))
    .filter(isUndiagnosed)
    .flatMap((waits) => waitCycle(timeline, waits));
  const blocked = statedSpells(timeline, BLOCKED)
    .filter(({ spell }) => isSerious(spell) && isUndiagnosed(spell))
    .map((stated) => statedCandidate(timeline, BLOCKED, stated));
  const isPartOfCycle = ({ interval }: Candidate): boolean =>
    cycles.some((cycle) => !cycle.features.singleLock && overlap(cycle.interval, interval));
  return [...cycles, ...blocked.filter((candidate) => !isPartOfCycle(candidate))];
}

const MIN_WAITS = 4;

/** Whether lock waits are many or long. A few short ones are normal. */
function isSerious(waits: Spell): boolean {
  return lineCount(waits) >= MIN_WAITS || waits.some(({ attrs }) => (attrs.ms ?? 0) >= MIN_OUTAGE_MS);
}

/** An edge of the wait-for graph. Waiters and holders are transactions, sessions or nodes. */
interface Wait {
  readonly waiter: string;
  readonly holder: string;
  readonly line: Observation;
}

const MANY_WAITS = 30;
const NAME = /[\w-]{1,40}/g;

/** The deadlock or livelock candidate for a cycle in the wait-for graph (Coffman, Elphick and Shoshani 1971). */
function waitCycle(timeline: ClusterTimeline, spell: Spell): Candidate[] {
  const cycle = withoutAcyclic(waitsIn(spell));
  const lines = distinct(cycle.map(({ line }) => line));
  const [first] = lines;
  if (first === undefined) return [];
  const holders = nodesNamed(
    timeline,
    cycle.map(({ holder }) => holder),
  );
  // A caller repeats the error of the node that it names.
  const lockOwners = distinct(lines.map(({ observer, subjects }) => subjects[0] ?? observer));
  // Waiters that release their locks and retry at once are not stuck, but they may collide again and again.
  const retries = placesOf(timeline.observations.find(['retry'], rangeOf(spell, QUIET_GAP_MS)));
  const isYielding =
    lines.filter((line) => retries.has(placeOf(line)) && !line.attrs.ms).length > lines.length / 2;
  const locks = new Set(lines.flatMap(({ text }) => capturedIn(text, 'lock')));
  return [
    {
      pattern: isYielding ? 'livelock' : 'distributed-deadlock',
      message: { id: 'wait-cycle', data: { betweenNodes: holders.length > 1 } },
      culprits: holders.length > 1 ? holders : lockOwners,
      affected: spell.map(({ observer }) => observer),
      interval: {
        startMs: first.timeMs - Math.min(first.attrs.ms ?? 0, QUIET_GAP_MS),
        endMs: endOf(timeline, lines),
      },
      evidence: [...citeAll(lines, WEIGHT.cause), ...citeAll(spell, WEIGHT.context)],
      features: { repeats: ramp(lines.length, 2, MANY_WAITS), singleLock: locks.size === 1 },
      // The requests that queued up during a downtime all contend at once when it ends.
      caveats: {
        nonspecific: isYielding || timeline.downtime.some((down) => contains(down, first.timeMs, SETTLE_MS)),
      },
    },
  ];
}

/** The edges that some lines state. The waiter is the writer or another name in the line, and holds a lock itself. */
function waitsIn(lines: readonly Observation[]): Wait[] {
  const held = lines.flatMap((line) => {
    const [holder] = capturedIn(line.text, 'lock_holder');
    return holder === undefined ? [] : [{ holder, line }];
  });
  const holders = new Set(held.map(({ holder }) => holder));
  return held.flatMap(({ holder, line }) =>
    distinct([line.observer.name], `${line.head ?? ''} ${line.text}`.match(NAME) ?? [])
      .filter((name) => name !== holder && holders.has(name))
      .map((waiter) => ({ waiter, holder, line })),
  );
}

/** Removes the waits that will end: those for a holder that waits for nobody, and so on. What remains is deadlocked. */
function withoutAcyclic(waits: readonly Wait[]): Wait[] {
  const byHolder = groupBy(waits, ({ holder }) => holder);
  const pending = new Map(
    [...groupBy(waits, ({ waiter }) => waiter)].map(([name, own]) => [name, own.length]),
  );
  const free = new Set([...byHolder.keys()].filter((name) => !pending.has(name)));
  for (const name of free) {
    for (const { waiter } of byHolder.get(name) ?? []) {
      pending.set(waiter, (pending.get(waiter) ?? 0) - 1);
      if (pending.get(waiter) === 0) free.add(waiter);
    }
  }
  return waits.filter(({ holder }) => !free.has(holder));
}

const MIN_CONFLICTS = 2;

/** The candidate for updates of one key that start from the same value, so that the second overwrites the first. */
function racingUpdates(timeline: ClusterTimeline, fact: FactOf<'same-before'>): Candidate[] {
  const { node, conflicts, keyField, beforeField, excerpts } = fact;
  const evidence = excerpts.flatMap(({ stream, ...line }) =>
    citeLine(line, nodesNamed(timeline, [stream])[0] ?? node, WEIGHT.key),
  );
  return [
    {
      ...fromFact(fact, 'lost-update'),
      pattern: 'lost-update',
      message: { id: 'racing-updates', data: { conflicts, key: keyField, field: beforeField } },
      culprits: distinct(evidence.map((line) => line.node)),
      evidence,
      support: conflicts,
      features: {
        many: ramp(conflicts, MIN_CONFLICTS, 10),
        rolledBack: timeline.requestFaults.some(
          (one) =>
            one.node === node &&
            one.problem === 'error' &&
            overlap(one, fact) &&
            countOf(one.bad) >= conflicts / 2,
        ),
        redelivered: isRedelivery(timeline, fact),
        acrossRestart: isAcrossRestart(timeline, fact),
      },
    },
  ];
}

/** Whether a version is logged twice only because its message arrived twice. */
function isRedelivery(timeline: ClusterTimeline, fact: FactOf<'same-before'>): boolean {
  return (
    fact.beforeField === fact.afterField &&
    timeline.deviations.some(
      ({ type, cases }) =>
        type === 'twice' &&
        cases[0].step.entry.stream === fact.node.name &&
        cases[0].step.entry.kind.templateId === fact.templateId &&
        isIdName(cases[0].step.entry.idName) &&
        cases.length >= fact.conflicts / 2,
    )
  );
}

/** Whether a restart separates the first updates from their repeats: state in memory starts over with the process. */
function isAcrossRestart(
  { incarnations }: ClusterTimeline,
  { node, contrasts = [] }: FactOf<'same-before'>,
): boolean {
  const isSeparated = ([earlier, later]: (typeof contrasts)[number]): boolean =>
    (incarnations.get(node) ?? []).some(
      ({ startMs }) => startMs > (earlier.timeMs ?? Infinity) && startMs <= (later.timeMs ?? -Infinity),
    );
  return contrasts.length > 0 && contrasts.every(isSeparated);
}
