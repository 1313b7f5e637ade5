/** Chooses the anomalies of metrics that matter. */

import { distinct, firstOfEach } from '../../../common/collections.ts';
import type { Period } from '../../../common/interval.ts';
import type { Anomaly } from '../../../metrics/detect/anomalies.ts';
import type { Difference } from '../../../requests/difference.ts';
import { ALARMING, rankSuspects, type Suspect } from '../../../requests/suspects.ts';
import type { Deviation, FactBase, Observations } from '../../run/observations.ts';
import type { Run } from '../../run/run.ts';
import type { MetricSurvey } from './survey.ts';

/** What the latency and the errors of a service keep of their harm if there are spans and none is of that service. */
const BESIDE_SPANS = 0.3;
/** An anomaly with less harm is not told, unless it is one of errors. */
const MIN_HARM = 0.25;
const MAX_FACTS = 5;
const FAILURES: readonly Difference['measure'][] = ['errors', 'time', 'transit', 'saturation'];

export interface AnomalyFact extends FactBase {
  readonly type: 'metric';
  readonly row: Difference;
  /** Undefined for a change that noise can explain, and for a replica that differs from its peers all the time. */
  readonly anomaly: Anomaly | undefined;
}

export interface Anomalies extends Observations<AnomalyFact> {
  readonly deviations: readonly Deviation<AnomalyFact>[];
  /** The first of the facts that shows harm, if the metrics are alarming. */
  readonly failing: AnomalyFact | undefined;
  /** One that rules out an all-clear, although it may have done no harm. */
  readonly doubtful: AnomalyFact | undefined;
}

/** @param traced the services that have spans */
export function chooseAnomalies(run: Run, survey: MetricSurvey, traced: ReadonlySet<string>): Anomalies {
  const all = factsOf(survey, traced);
  const rows = all.map(({ row }) => row);
  const suspects = rankSuspects(rows, run.loaded.inputs.map, { endMs: survey.period?.endMs ?? Infinity });
  const facts = choose(all, suspects);
  const isAlarming = (suspects[0]?.score ?? 0) >= ALARMING;
  return {
    facts,
    failing: facts.find(({ row }) => isAlarming && FAILURES.includes(row.measure)),
    doubtful: facts.find(({ row, anomaly }) => anomaly?.change === 'step' || row.measure === 'errors'),
    // Elapsed times and row numbers cannot be compared with the times of other sources.
    deviations: all
      .filter(({ row }) => row.service !== '')
      .map((fact) => ({ ...fact.row, period: survey.period && fact.row.period, fact })),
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

/** The reasons of the first suspect, then the first reason of each other, then the anomalies in their own order. */
function choose(all: readonly AnomalyFact[], suspects: readonly Suspect[]): AnomalyFact[] {
  const byRow = new Map(all.map((fact) => [fact.row, fact]));
  const reasons = [...(suspects[0]?.reasons ?? []), ...suspects.map(({ reasons: [first] }) => first)];
  const ranked = distinct(
    reasons.flatMap((row) => byRow.get(row) ?? []),
    all,
  );
  const notable = ranked.filter(({ row, anomaly }) =>
    anomaly ? row.harm >= MIN_HARM || row.measure === 'errors' : row.harm >= MIN_HARM && !row.period,
  );
  // The instances and the percentiles of a service tell the same.
  return firstOfEach(notable, ({ row }) => `${row.service}\n${row.measure}`).slice(0, MAX_FACTS);
}

/** Spans show better than metrics how their service is doing, and a change of traffic only misleads. */
function harmOf({ measure, scope, service, harm }: Difference, traced: ReadonlySet<string>): number {
  if (measure === 'traffic') return 0;
  if (traced.size === 0 || scope === 'circumstance' || measure === 'uptime') return harm;
  return traced.has(service) ? 0 : harm * BESIDE_SPANS;
}

function periodOf({ signal: { series, times }, start, end }: Anomaly): Period | undefined {
  return series.clock === 'epoch'
    ? { startMs: start, endMs: Math.max(start, end ?? times.at(-1) ?? start) }
    : undefined;
}
