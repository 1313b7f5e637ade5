/**
 * Writes the verdict, the opening sentences of the answer of `analyze_metrics`. An anomaly is a change of a
 * series over time, an outlier is a node that differs from its peers, and a state is a column of words, such
 * as `up` or `down`.
 */

import { counted, countedOf } from '#common/plural';
import type { Difference } from '../requests/difference.ts';
import type { MetricsAnswer, ScalingRow, SuspectRow, ThresholdRow } from './answer-schema.ts';
import { describeWithTime, formatTime, shortName } from './describe.ts';
import type { Anomaly } from './detect/anomalies.ts';
import { describeOutlier, type Outlier } from './groups.ts';
import { describeStateChange, type StateChange } from './state-changes.ts';

export interface VerdictFacts extends Pick<MetricsAnswer, 'thresholds' | 'scaling' | 'suspects'> {
  readonly states: readonly StateChange[];
  /** The most important first. */
  readonly anomalies: readonly Anomaly[];
  /** The change with the most weight, even if noise could explain it. */
  readonly nearest: Anomaly | undefined;
  readonly outliers: readonly Outlier[];
  /** The requests that fail from the first point on. */
  readonly lasting: readonly Difference[];
  /** The number of series that were searched for changes, and of those that are too short for that. */
  readonly searched: number;
  readonly tooShort: number;
  /** The series that were not searched because an SDK keeps them about itself. */
  readonly ofSdk: number;
  /** Why the result is partial, if it is. */
  readonly partial: string | undefined;
}

/** Opens the last sentence, which says what evidence to look at next. */
const WEAK_EVIDENCE = 'Metrics alone are weak evidence';
/** A change that noise could explain is mentioned from this score on, which takes a severalfold move. */
const WORTH_MENTIONING = 0.55;

export function writeVerdict(findings: VerdictFacts): string {
  const {
    partial,
    thresholds,
    scaling,
    lasting: [lasting],
  } = findings;
  const states = findings.states.filter(({ states: [{ kind }] }) => !kind);
  const failure = findings.states.find(({ states: [{ kind }] }) => kind);
  const sentences = [
    partial && `Partial result: ${partial}.`,
    thresholds.length > 0 && describeThresholds(thresholds),
    scaling.length > 0 && describeScaling(scaling),
    states[0] &&
      `${counted(states.length, 'state')} changed${states.length > 1 ? ', such as' : ':'} ${describeStateChange(states[0])}.`,
    failure && `${describeStateChange(failure)}.`,
    lasting && `${lasting.component && `On ${lasting.component}, `}${lasting.why}.`,
    describeChanges(findings),
  ];
  return sentences.filter(Boolean).join(' ');
}

function describeThresholds(rows: readonly ThresholdRow[]): string {
  const breached = rows.filter(({ first_breach }) => first_breach !== undefined);
  const unchecked = rows.filter(({ holds }) => !holds).length - breached.length;
  const open = unchecked > 0 ? `${countedOf(unchecked, rows.length, 'threshold')} could not be checked.` : '';
  const [first] = breached;
  if (first === undefined)
    return open || (rows.length === 1 ? 'The threshold holds.' : `All ${rows.length} thresholds hold.`);
  return `${countedOf(breached.length, rows.length, 'threshold')} breached: ${shortName(first.rule)} (value ${first.value}, first at ${first.first_breach}). ${open}`.trim();
}

function describeScaling(rows: readonly ScalingRow[]): string {
  const shown = rows.slice(0, 2).map(({ series, best_fit, exponent, candidates = [], reason = '' }) => {
    if (best_fit === 'O(1)') return `${series} does not grow with size, O(1)`;
    if (best_fit !== 'undecided') return `${series} grows as ${best_fit} (exponent ${exponent})`;
    const among =
      candidates.length > 1 && candidates.length < 4 ? ` between ${candidates.join(' and ')}` : '';
    return `${series} is undecided${among}: ${reason.split(';')[0]}`;
  });
  return `Scaling: ${shown.join('; ')}${rows.length > 2 ? `; ${rows.length - 2} more in scaling` : ''}.`;
}

function describeChanges({
  anomalies,
  nearest,
  outliers,
  lasting,
  suspects,
  searched,
  tooShort,
  ofSdk,
  partial,
}: VerdictFacts): string {
  const [[first], [outlier], [suspect]] = [anomalies, outliers, suspects];
  const weak = (when: string): string =>
    `${WEAK_EVIDENCE} of a cause: confirm it with logs or traces${when}.`;
  if (first !== undefined) {
    const changed = new Set(anomalies.flatMap(({ signal, sharedWith = [] }) => [signal, ...sharedWith])).size;
    const owned = anomalies.find(
      ({ signal: { series } }) =>
        suspect !== undefined && [series.node, series.group].includes(suspect.service),
    );
    const { start, signal } = owned ?? first;
    const lead = suspect ? describeSuspect(suspect, suspects) : describeWithTime(first);
    const when = signal.series.clock === 'rows' ? '' : ` around ${formatTime(start, signal.series)}`;
    return `${countedOf(changed, searched + tooShort, 'series', 'series')} changed. ${lead}. ${weak(when)}`;
  }
  if (outlier !== undefined)
    return `No series changed, but ${shortName(outlier.signal.series.id)} stands out: ${describeOutlier(outlier)}. ${weak(' for that node')}`;
  const short =
    tooShort > 0 ? `${counted(tooShort, 'series has', 'series have')} too few points to show a change.` : '';
  if (searched + tooShort === 0 && ofSdk > 0)
    return "The series are the OpenTelemetry SDK's own, which are not searched for changes.";
  if (searched === 0) return short;
  const scope = partial ? ' so far' : '';
  return [
    `No ${lasting.length > 0 ? 'change' : 'anomaly'} in ${counted(searched, 'series', 'series')}${scope}.`,
    nearest !== undefined && nearest.score >= WORTH_MENTIONING
      ? `The nearest to one: ${describeWithTime(nearest)}.`
      : '',
    short,
    `${WEAK_EVIDENCE}: if something failed, analyze the logs of that time.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Suspects with at least this share of the first suspect's score are reported as tied with it. */
const TIE = 0.97;

function describeSuspect({ service, score, why }: SuspectRow, all: readonly SuspectRow[]): string {
  const tied = all.filter((other) => other.score >= TIE * score).map((other) => other.service);
  return tied.length > 1
    ? `Equally suspect: ${tied.join(', ')}. On ${service}, ${why}`
    : `First suspect: ${service}, where ${why}`;
}
