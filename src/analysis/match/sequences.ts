/**
 * Finds evidence in the order of an excerpt's signals, for patterns that no single line shows, such as a
 * crash loop. A signal is what a log phrase of the catalog states, and a hit is one occurrence. Weights are
 * on the scale of `evidence.ts`.
 */

import type { PatternId, Signal } from '#catalog/patterns/names';
import type { PatternEvidence } from './evidence.ts';
import type { SignalHit } from './read-log.ts';

/** A pattern in which a state begins (`on`) and ends (`off`) repeatedly. `name` is shown in the answer. */
interface Flapping {
  pattern: PatternId;
  name: string;
  weight: number;
  on: readonly Signal[];
  off: readonly Signal[];
}

const FLAPPING: readonly Flapping[] = [
  {
    pattern: 'leader-election-churn',
    name: 'repeated leader changes',
    weight: 4,
    on: ['leader-elected', 'role-primary'],
    off: ['leader-lost', 'leader-stepped-down', 'election-started'],
  },
  {
    pattern: 'membership-flapping',
    name: 'members repeatedly leave and rejoin',
    weight: 4,
    on: ['member-joined', 'peer-reachable'],
    off: ['member-left', 'member-suspected', 'member-removed', 'peer-unreachable'],
  },
  {
    pattern: 'crash-loop',
    name: 'the process restarts repeatedly',
    weight: 8,
    on: ['process-started'],
    off: ['panic', 'startup-failed', 'process-exited', 'oom-killed', 'process-killed'],
  },
];
/** Every cluster starts with an election, so this signal is not a loss of leadership if it comes first. */
const STARTUP_SIGNAL = 'election-started';
/** How often a state must end to count as flapping. */
const MIN_REPEATS = 2;

const TWO_LEADERS = { pattern: 'split-brain', name: 'two nodes are leader at the same time', weight: 5 };
const STEP_DOWNS: readonly Signal[] = [
  'leader-stepped-down',
  'leader-lost',
  'role-replica',
  'process-stopping',
];

/** The sequences among the hits, each quoted at its last line. */
export function sequenceEvidence(
  hits: readonly SignalHit[],
  locate: (hit: SignalHit) => string,
): PatternEvidence[] {
  const sequences = [
    ...FLAPPING.map((flapping) => ({ ...flapping, last: lastFlap(hits, flapping) })),
    { ...TWO_LEADERS, last: lastRivalLeader(hits) },
  ];
  return sequences.flatMap(({ pattern, name, weight, last }) =>
    last ? { pattern, weight, signal: name, quote: last.text, where: locate(last), isOwnSign: true } : [],
  );
}

/** The last change between `on` and `off`, on any node, if the state ended repeatedly. */
function lastFlap(hits: readonly SignalHit[], { on, off }: Flapping): SignalHit | undefined {
  let last: SignalHit | undefined;
  let ends = 0;
  for (const hit of hits) {
    const isOn = on.includes(hit.signal);
    if (!isOn && !off.includes(hit.signal)) continue;
    if (last && (last.line === hit.line || on.includes(last.signal) === isOn)) continue;
    if (!isOn && (last || hit.signal !== STARTUP_SIGNAL)) ends += 1;
    last = hit;
  }
  return ends >= MIN_REPEATS ? last : undefined;
}

/** The last of two or more nodes that became primary with no step-down in between. */
function lastRivalLeader(hits: readonly SignalHit[]): SignalHit | undefined {
  const leaders = new Map<string, SignalHit>();
  for (const hit of hits) {
    if (hit.stream === '') continue;
    if (hit.signal === 'role-primary') leaders.set(hit.stream, hit);
    else if (STEP_DOWNS.includes(hit.signal)) leaders.clear();
  }
  return leaders.size >= 2 ? [...leaders.values()].at(-1) : undefined;
}
