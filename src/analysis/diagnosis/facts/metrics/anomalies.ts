/**
 * Chooses which changes in the metrics a diagnosis reports. An anomaly is a change that noise cannot explain.
 * A change of state is a change in a series of states, such as a status. Harm, from 0 to 1, says how bad a
 * change is. The metrics are alarming if the top suspect's score reaches `ALARMING`.
 */

import { distinct, firstOfEach } from '#common/collections';
import type { Period } from '#common/interval';
import { counted } from '#common/plural';
import type { Anomaly } from '../../../metrics/detect/anomalies.ts';
import { type StateChange, stateRow } from '../../../metrics/state-changes.ts';
import type { Difference } from '../../../requests/difference.ts';
import { ALARMING, rankSuspects, type Suspect } from '../../../requests/suspects.ts';
import type { Deviation, FactBase, Observations } from '../../run/observations.ts';
import type { Run } from '../../run/run.ts';
import type { MetricSurvey } from './survey.ts';

/**
 * The factor on the harm of a service's latency and errors if the input has spans, but none of that service.
 */
const BESIDE_SPANS = 0.3;
/** An anomaly with less harm is not reported, unless it measures errors. */
const MIN_HARM = 0.25;
/** If the metrics are alarming, a change of latency or traffic is reported from this lower harm on. */
const MIN_HARM_BESIDE = 0.15;
const MAX_FACTS = 5;
/** Up to three changes of state are listed before the anomalies, and up to 20 in all. */
const STATES = { first: 3, most: 20 };
/**
 * The sort order of measures: errors, latency and all others first (0), then traffic, then the use of
 * resources.
 */
const LATER: Partial<Record<Difference['measure'], number>> = { traffic: 1, resource: 2 };
const FAILURES: readonly Difference['measure'][] = ['errors', 'time', 'transit', 'saturation'];

export interface AnomalyFact extends FactBase {
  readonly type: 'metric';
  readonly row: Difference;
  /** Undefined for a change that noise can explain, and for a replica that differs from its peers all the time. */
  readonly anomaly: Anomaly | undefined;
  readonly state?: StateChange;
}

export interface Anomalies extends Observations<AnomalyFact> {
  readonly deviations: readonly Deviation<AnomalyFact>[];
  /** The first of the facts that shows harm, if the metrics are alarming, or else the first text of an error. */
  readonly failing: AnomalyFact | undefined;
  /** A fact that keeps the answer from calling the run healthy, although it may have done no harm. */
  readonly doubtful: AnomalyFact | undefined;
  /** The number of series that changed but have no fact. 0 if no anomaly has a fact. */
  readonly untold: number;
}

/** @param traced the services that have spans */
export function chooseAnomalies(run: Run, survey: MetricSurvey, traced: ReadonlySet<string>): Anomalies {
  const [states, measured] = [survey.states.map(stateFact), factsOf(survey, traced)];
  // Traffic follows a problem wherever that is, so it points to nobody.
  const blamed = [...states, ...measured].filter(({ row }) => row.measure !== 'traffic' && row.harm > 0);
  const suspects = rankSuspects(
    blamed.map(({ row }) => row),
    run.loaded.inputs.map,
    { endMs: survey.period?.endMs ?? Infinity },
  );
  const isAlarming = (suspects[0]?.score ?? 0) >= ALARMING;
  const facts = states
    .slice(0, STATES.most)
    .toSpliced(STATES.first, 0, ...choose(measured, suspects, isAlarming));
  const isFailure = ({ row, state }: AnomalyFact): boolean =>
    state ? row.harm > 0 : FAILURES.includes(row.measure);
  const untold = states.length - STATES.most;
  const told = facts.filter(({ anomaly }) => anomaly).map(({ anomaly }) => anomaly?.signal);
  const changed = new Set(survey.anomalies.map(({ signal }) => signal));
  return {
    facts,
    failing: facts.find((fact) => isAlarming && isFailure(fact) && !isReport(fact)) ?? facts.find(isReport),
    doubtful: facts.find(mayHaveHarmed),
    untold: told.length > 0 ? changed.size - new Set(told).size : 0,
    // Elapsed times and row numbers cannot be compared with the times of other sources.
    deviations: blamed
      .filter(({ row }) => row.service !== '')
      .map((fact) => ({ ...fact.row, period: survey.period && fact.row.period, fact })),
    warnings:
      untold > 0
        ? [`${counted(untold, 'more state')} changed or failed. Use analyze_metrics to list them.`]
        : [],
  };
}

const isReport = ({ state }: AnomalyFact): boolean => state?.states[0].kind === 'report';

/** Any change but a rise of traffic may have done harm. */
function mayHaveHarmed({ row, anomaly }: AnomalyFact): boolean {
  return row.measure !== 'traffic' || (anomaly?.during ?? 0) <= (anomaly?.before ?? 0);
}

function stateFact(state: StateChange): AnomalyFact {
  const { node, first, states } = state;
  const [{ clock, values }] = states;
  return {
    type: 'metric',
    row: stateRow(state),
    anomaly: undefined,
    state,
    place: { file: first.file, line: first.line },
    period: clock === 'epoch' ? { startMs: first.time, endMs: values.at(-1)?.time ?? first.time } : undefined,
    nodes: node === undefined ? [] : [node],
  };
}

function factsOf({ table, anomalies }: MetricSurvey, traced: ReadonlySet<string>): AnomalyFact[] {
  const byRow = new Map(anomalies.map((anomaly) => [anomaly.row, anomaly]));
  return table.flatMap((row): AnomalyFact | [] => {
    const [harm, anomaly] = [harmOf(row, traced), byRow.get(row)];
    if (harm === 0) return [];
    const [place, nodes] = [{ file: row.file, line: row.line }, [row.component].filter(Boolean)];
    return {
      type: 'metric',
      row: { ...row, harm },
      anomaly,
      place,
      period: anomaly && periodOf(anomaly),
      nodes,
    };
  });
}

/**
 * The reasons of the first suspect if it is alarming. Then, by what they measure, the first reason of each other suspect
 * and the remaining anomalies.
 */
function choose(
  all: readonly AnomalyFact[],
  suspects: readonly Suspect[],
  isAlarming: boolean,
): AnomalyFact[] {
  const byRow = new Map(all.map((fact) => [fact.row, fact]));
  const among = (rows: readonly Difference[]): AnomalyFact[] => rows.flatMap((row) => byRow.get(row) ?? []);
  const ofFirst = among(suspects[0]?.reasons ?? []);
  const others = distinct(
    ofFirst,
    among(suspects.map(({ reasons: [first] }) => first)),
    all.toSorted((a, b) => b.row.harm - a.row.harm),
  ).sort((a, b) => (LATER[a.row.measure] ?? 0) - (LATER[b.row.measure] ?? 0));
  const ranked = distinct(isAlarming ? ofFirst : [], others);
  const minHarm = ({ measure }: Difference): number =>
    isAlarming && (measure === 'time' || measure === 'traffic') ? MIN_HARM_BESIDE : MIN_HARM;
  const notable = ranked.filter(({ row, anomaly }) =>
    anomaly ? row.harm >= minHarm(row) || row.measure === 'errors' : row.harm >= MIN_HARM && !row.period,
  );
  // The instances and the percentiles of a service show the same change, so one fact for each measure is
  // enough.
  return firstOfEach(notable, ({ row }) => `${row.service}\n${row.measure}`).slice(0, MAX_FACTS);
}

/** Spans show better than metrics how their service is doing, and how much it has to do. */
function harmOf({ measure, scope, service, harm }: Difference, traced: ReadonlySet<string>): number {
  if (measure === 'traffic' && traced.size > 0) return 0;
  if (traced.size === 0 || scope === 'contributing' || measure === 'uptime') return harm;
  return traced.has(service) ? 0 : harm * BESIDE_SPANS;
}

function periodOf({ signal: { series, times }, start, end }: Anomaly): Period | undefined {
  return series.clock === 'epoch'
    ? { startMs: start, endMs: Math.max(start, end ?? times.at(-1) ?? start) }
    : undefined;
}
