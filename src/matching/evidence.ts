import type { Catalogue } from '../patterns/catalogue.ts';
import type { SignalHit } from './read-log.ts';

/** Something in the input that speaks for a pattern. */
export interface Evidence {
  pattern: string;
  /** How strongly it speaks, in units of information; a phrase met in full has about 4 to 8. */
  weight: number;
  /** What was recognised: a signal, a symptom of the catalogue, a shape of the log, a finding. */
  signal: string;
  /** Verbatim part of the input. */
  quote: string;
  /** `symptoms`, `logs:12` (line from 1), or the id of a finding. */
  where: string;
}

/** A finding of an analysis, as far as it speaks for a pattern. */
export interface FindingEvidence {
  id: string;
  pattern: string;
  role: 'root-cause' | 'consequence' | 'background';
  /** 0..1 */
  confidence: number;
  title: string;
  /** The lines that prove it, best first. */
  evidence: readonly { text: string }[];
}

/** What a certain finding is worth, in units of information. */
const FINDING_WEIGHTS: Readonly<Record<FindingEvidence['role'], number>> = {
  'root-cause': 10,
  consequence: 5,
  background: 2,
};

/** What the findings of an analysis say for each pattern. */
export function findingEvidence(findings: readonly FindingEvidence[]): Evidence[] {
  return findings.map(({ id, pattern, role, confidence, title, evidence }) => ({
    pattern,
    weight: FINDING_WEIGHTS[role] * confidence,
    signal: `${role} finding`,
    quote: evidence[0]?.text ?? title,
    where: id,
  }));
}

/** What a signal says for one pattern. */
interface SignalWeight {
  weight: number;
  /** How often it must be stated to speak in full. */
  times: number;
}

/** Signal → pattern → what it says for it. */
export type SignalWeights = ReadonlyMap<string, ReadonlyMap<string, SignalWeight>>;

/** The weight that the catalogue's strongest signals of a pattern bear. */
const MAX_SIGNAL_WEIGHT = 3;

/**
 * Weighs each signal for each pattern: what the pattern gives it, times what it tells at all. A signal that speaks
 * for a dozen patterns says little for each.
 */
export function weighSignals({ patterns }: Pick<Catalogue, 'patterns'>): SignalWeights {
  const bySignal = new Map<string, Map<string, SignalWeight>>();
  for (const { id, signals } of patterns.values()) {
    for (const { signal, weight, times } of signals) {
      const weights = bySignal.get(signal) ?? new Map<string, SignalWeight>();
      const known = weights.get(id);
      if (known === undefined || known.weight < weight) weights.set(id, { weight, times });
      bySignal.set(signal, weights);
    }
  }
  for (const weights of bySignal.values()) {
    let claims = 0;
    for (const { weight } of weights.values()) claims += weight / MAX_SIGNAL_WEIGHT;
    const information = Math.log(1 + patterns.size / (1 + claims)) / Math.log(1 + patterns.size / 2);
    for (const each of weights.values()) each.weight *= information;
  }
  return bySignal;
}

/** What one statement counts beside the weight of its signal; more of them count a little more each time they double. */
const PER_DOUBLING = 0.3;
/** Share that is left to a signal that had to be stated more often. */
const TOO_RARE_FACTOR = 0.6;
/** A statement of full weight is worth this many units of information. */
const UNITS_PER_WEIGHT = 1.8;
/** Share that is left to signals where nothing bad is stated beside them: a cluster's ordinary life. */
const NOTHING_BAD_FACTOR = 0.34;

/** What the signals of an excerpt say for each pattern. */
export function signalEvidence(
  hits: readonly SignalHit[],
  weights: SignalWeights,
  signals: Catalogue['signals'],
  locate: (hit: SignalHit) => string,
): Evidence[] {
  const first = new Map<string, SignalHit>();
  const counts = new Map<string, number>();
  for (const hit of hits) {
    if (!first.has(hit.signal)) first.set(hit.signal, hit);
    counts.set(hit.signal, (counts.get(hit.signal) ?? 0) + 1);
  }
  const tone = (signal: string): string | undefined => signals.get(signal)?.tone;
  const nothingBad = ![...first.keys()].some((signal) => tone(signal) === 'bad');
  const evidence: Evidence[] = [];
  for (const [signal, hit] of first) {
    const count = counts.get(signal) ?? 1;
    const countFactor = 1 + PER_DOUBLING * Math.log2(count);
    for (const [pattern, { weight, times }] of weights.get(signal) ?? []) {
      const tooRare = count < times;
      const share = nothingBad ? NOTHING_BAD_FACTOR : tooRare ? TOO_RARE_FACTOR : 1;
      evidence.push({
        pattern,
        weight: weight * UNITS_PER_WEIGHT * countFactor * share,
        signal,
        quote: hit.text,
        where: locate(hit),
      });
    }
  }
  return evidence;
}

/** A course of events in an excerpt that says more than its lines one by one. */
interface SequenceRule {
  pattern: string;
  /** What was recognised, as the answer names it. */
  name: string;
  weight: number;
  /** The statements that make it, in order; none where it is not there. */
  find(hits: readonly SignalHit[]): readonly SignalHit[];
}

/** Ends nothing where it comes first: so begins a cluster's life. */
const STARTUP_SIGNAL = 'election-started';
/** How often something must end, and begin again between, to be called repeated. */
const MIN_REPEATS = 2;

const SEQUENCE_RULES: readonly SequenceRule[] = [
  {
    pattern: 'leader-election-churn',
    name: 'repeated leader changes',
    weight: 4,
    find: (all) =>
      repetition(
        all,
        ['leader-elected', 'role-primary'],
        ['leader-lost', 'leader-stepped-down', 'election-started'],
      ),
  },
  {
    pattern: 'membership-flapping',
    name: 'members repeatedly leave and rejoin',
    weight: 4,
    find: (all) =>
      repetition(
        all,
        ['member-joined', 'peer-reachable'],
        ['member-left', 'member-suspected', 'member-removed', 'peer-unreachable'],
      ),
  },
  {
    pattern: 'crash-loop',
    name: 'the process restarts repeatedly',
    weight: 8,
    find: (all) =>
      repetition(
        all,
        ['process-started'],
        ['panic', 'startup-failed', 'process-exited', 'oom-killed', 'process-killed'],
      ),
  },
  {
    pattern: 'split-brain',
    name: 'two nodes are leader at the same time',
    weight: 5,
    find: concurrentLeaders,
  },
];

/** What the course of an excerpt says for patterns. */
export function sequenceEvidence(hits: readonly SignalHit[], locate: (hit: SignalHit) => string): Evidence[] {
  const evidence: Evidence[] = [];
  for (const { pattern, name, weight, find } of SEQUENCE_RULES) {
    const last = find(hits).at(-1);
    if (last !== undefined)
      evidence.push({ pattern, weight, signal: name, quote: last.text, where: locate(last) });
  }
  return evidence;
}

/** The statements at which one state gives way to the other, on any node; none where it ends only once. */
function repetition(all: readonly SignalHit[], on: readonly string[], off: readonly string[]): SignalHit[] {
  const changes: SignalHit[] = [];
  let state: boolean | undefined;
  let ends = 0;
  let line = -1;
  for (const hit of all) {
    const next = on.includes(hit.signal) ? true : off.includes(hit.signal) ? false : undefined;
    if (next === undefined || next === state || hit.line === line) continue;
    state = next;
    line = hit.line;
    changes.push(hit);
    if (!next && (changes.length > 1 || hit.signal !== STARTUP_SIGNAL)) ends += 1;
  }
  return ends >= MIN_REPEATS ? changes : [];
}

/** Two streams that took the leading role while neither was seen to give it up. */
function concurrentLeaders(all: readonly SignalHit[]): SignalHit[] {
  const holders = new Map<string, SignalHit>();
  for (const hit of all) {
    const { signal, stream } = hit;
    if (stream === '') continue;
    if (signal === 'role-primary') holders.set(stream, hit);
    else if (
      signal === 'leader-stepped-down' ||
      signal === 'leader-lost' ||
      signal === 'role-replica' ||
      signal === 'process-stopping'
    )
      holders.clear();
  }
  return holders.size >= 2 ? [...holders.values()] : [];
}
