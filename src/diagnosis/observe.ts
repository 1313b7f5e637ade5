/** Takes a run through the stages of a diagnosis. Each is a function of the table and of earlier results. */

import { overlap, type Period } from '../common/interval.ts';
import { takeTurns } from '../common/take-turns.ts';
import { Axis } from './changes/axis.ts';
import type { Baseline } from './changes/baseline.ts';
import { type ChangeContext, changeOf } from './changes/behavior.ts';
import { findEpisodes } from './changes/episodes.ts';
import { observeGrowth } from './changes/growth.ts';
import { findIncident } from './changes/incident.ts';
import { findPrecursors, lineBeforeEach } from './changes/just-before.ts';
import { observeProject } from './changes/project.ts';
import { findShifts } from './changes/shifts.ts';
import { findStops } from './changes/stops.ts';
import { symptomFit } from './changes/wording.ts';
import { observeDifferences } from './comparisons.ts';
import { observeCluster } from './facts/cluster/cluster.ts';
import { observeMetrics } from './facts/metrics/metrics.ts';
import { observeProcesses } from './facts/processes.ts';
import { readSpans } from './facts/requests/read-spans.ts';
import { observeRequests } from './facts/requests/requests.ts';
import { observeState } from './facts/state/state.ts';
import { observeWork } from './facts/work/work.ts';
import type { Observed } from './observed.ts';
import type { Question } from './run/question.ts';
import type { Run } from './run/run.ts';
import type { Observations, Phase } from './run/statement.ts';
import { errorOrigin } from './suspects/error-origin.ts';
import { findSuspects } from './suspects/suspects.ts';

/** @throws the reason of the signal when aborted */
export async function observe(
  run: Run,
  question: Question,
  baseline: Baseline | undefined,
): Promise<Observed> {
  const isAsked = ({ period }: { period: Period | undefined }): boolean =>
    period === undefined || overlap(period, question.period);
  // First, since the spans add to the map that the other facts read.
  const spans = await readSpans(run, question);
  const cluster = await observeCluster(run);
  const state = await observeState(run, question);
  const hasExpected = run.kinds.some(({ expectedBy }) => expectedBy !== undefined);
  const phaseOf = (row: number): Phase | undefined => {
    if (hasExpected && run.kindOf(row).expectedBy !== undefined) return 'expected';
    return state.isBeforeReady(row) ? 'start-up' : cluster.phaseOf(row);
  };
  const requests = await observeRequests(run, question, spans, phaseOf);
  const work = await observeWork(run, phaseOf);
  const growth = observeGrowth(run);
  const project = await observeProject(run, baseline);
  const processes = observeProcesses(run);
  const sources: Observations[] = [
    processes,
    state,
    requests,
    cluster,
    work,
    growth,
    project,
    await observeMetrics(run, question, requests.traced),
    {
      statements: await observeDifferences({
        run,
        healthy: baseline?.run,
        traces: spans.traces,
        faults: requests.faults,
      }),
    },
    { statements: baseline?.statements ?? [] },
  ];
  const statements = sources.flatMap((source) => source.statements).filter(isAsked);
  await takeTurns();
  run.context.signal?.throwIfAborted();

  const context: ChangeContext = {
    run,
    axis: new Axis(run.table, run.rows, run.omitted.records > 0),
    baseline,
    phaseOf,
  };
  const fit = symptomFit(question.symptom, run.kinds);
  const changes = run.kinds.map((log) => changeOf(context, log)).filter(isAsked);
  const episodes = findEpisodes(context, changes, fit);
  const incident = findIncident(context, statements, episodes, changes);
  const { episode, period } = incident ?? {};
  const precursors = [
    episode && lineBeforeEach(run, episode.lead),
    ...(period ? findPrecursors(context, changes, period.startMs) : []),
  ].filter((precursor) => precursor !== undefined);
  const ofFacts = sources.flatMap((source) => source.differences ?? []);
  const origin = episode && errorOrigin(run, episode, ofFacts);
  const differences = origin ? [...ofFacts, origin] : ofFacts;
  const suspects = incident ? findSuspects(run, differences, incident) : [];
  const suspected = new Set(suspects[0] && run.loaded.nodes.named(suspects[0].service));
  return {
    ...context,
    question,
    interest: {
      lead: episode?.lead,
      onsetMs: period?.startMs ?? episodes[0]?.period?.startMs,
      suspected,
      fit,
    },
    incident,
    suspects,
    statements,
    changes,
    stops: findStops(context).filter(({ pause }) => isAsked({ period: pause })),
    shifts: findShifts(context).filter(isAsked),
    episodes,
    precursors,
    sources,
    processes,
    cluster,
    state,
    work,
    growth,
    project,
    requestFaults: requests.faults,
  };
}
