/**
 * Takes a run (the input under diagnosis) through the stages of a diagnosis. It collects facts, such as
 * restarts and failed requests, and changes, which say how each kind of log line behaves over time. `judge`
 * then decides which of them are problems. A phase is a time in which errors are expected, such as start-up.
 */

import { distinct } from '#common/collections';
import { overlap, type Period } from '#common/interval';
import { takeTurns } from '#common/take-turns';
import { Axis } from './changes/axis.ts';
import type { Baseline } from './changes/baseline.ts';
import { type ChangeContext, changeOf } from './changes/behavior.ts';
import { type Change, isError } from './changes/change.ts';
import { findEpisodes } from './changes/episodes.ts';
import { observeGrowth } from './changes/growth.ts';
import { findMentions } from './changes/mentions.ts';
import { loggedPeerRows } from './changes/peers.ts';
import { observeProject } from './changes/project.ts';
import { findShifts } from './changes/shifts.ts';
import { findStops } from './changes/stops.ts';
import { symptomFit } from './changes/wording.ts';
import { observeDifferences } from './comparisons.ts';
import { observeAgents } from './facts/agents.ts';
import { observeCluster } from './facts/cluster/cluster.ts';
import { observeMetrics } from './facts/metrics/metrics.ts';
import { observeProcesses } from './facts/processes.ts';
import { observeRequests, peerFacts, problemsIn } from './facts/requests.ts';
import { observeState } from './facts/state/state.ts';
import { observeTests } from './facts/tests.ts';
import { observeWork } from './facts/work/work.ts';
import type { Fact } from './observed.ts';
import type { Judged } from './problems/judge.ts';
import { judge } from './problems/judge.ts';
import { Clock } from './run/clock.ts';
import { COMPLAINT, ERROR } from './run/error-score.ts';
import { injectionsOf } from './run/injections.ts';
import type { Observations, Phase } from './run/observations.ts';
import type { Question } from './run/question.ts';
import { repeatsOf, stagesOf } from './run/recordings.ts';
import type { Run } from './run/run.ts';
import { readSpans } from './run/spans.ts';
import { statementsOf } from './run/statements.ts';

/** @throws the reason of the signal when aborted */
export async function observe(run: Run, question: Question, baseline: Baseline | undefined): Promise<Judged> {
  const isAsked = ({ period }: { period: Period | undefined }): boolean =>
    period === undefined || overlap(period, question.period);
  const spans = readSpans(run, question);
  const stated = statementsOf(run);
  const injections = injectionsOf(run);
  const { isPreparing } = stagesOf(run);
  const isRepeated = repeatsOf(run).length > 1;
  const cluster = await observeCluster(stated);
  const state = await observeState(run, question);
  const hasExpected = run.kinds.some(({ expectedBy }) => expectedBy !== undefined);
  const phaseOf = (row: number): Phase | undefined => {
    if (hasExpected && run.kindOf(row).expectedBy !== undefined) return 'expected';
    if (injections.isReport(row)) return 'injected';
    const isStarting =
      state.isBeforeReady(row) ||
      (run.kindOf(row).errorScore < ERROR && (isPreparing(row) || injections.isRestarting(row))) ||
      (isRepeated && isPreparing(row));
    return isStarting ? 'start-up' : cluster.phaseOf(row);
  };
  const requests = await observeRequests(run, question, spans, phaseOf);
  const project = await observeProject(run, baseline);
  const metrics = await observeMetrics(run, question, requests.traced);
  const tests = await observeTests(run);
  const compared = {
    run,
    healthy: baseline?.run,
    traces: spans.traces,
    problems: problemsIn(requests.facts),
  };
  const sources: Observations<Fact>[] = [
    tests,
    observeProcesses(run),
    state,
    requests,
    observeAgents(spans.store, question.period),
    cluster,
    await observeWork(stated, phaseOf),
    observeGrowth(stated),
    { facts: peerFacts(loggedPeerRows(stated, baseline?.run, requests.hasRoute)) },
    project,
    metrics,
    { facts: [...(await observeDifferences(compared)), ...(baseline?.facts ?? [])] },
  ];
  await takeTurns();
  run.context.signal?.throwIfAborted();
  // Without logs, the other inputs say which day the times of an answer are on.
  const nowMs = run.loaded.inputs.system.cluster?.clock.nowMs;
  const dated =
    spans.store.period()[0] ?? metrics.period ?? (nowMs ? { startMs: nowMs, endMs: nowMs } : undefined);
  const mentions = await findMentions(run, question.symptom);
  const named = new Set(mentions.ids.flatMap(({ rows }) => distinct(Array.from(rows, run.kindOf))));
  const fitsWords = symptomFit(question.symptom, run.kinds);
  const context: ChangeContext = {
    run: run.period ? run : { ...run, clock: new Clock(dated) },
    axis: new Axis(run.table, run.rows, run.omitted.records > 0),
    baseline,
    phaseOf,
    fit: (log) => (named.has(log) && log.errorScore >= COMPLAINT ? 1 : fitsWords(log)),
  };
  const changes = run.kinds.map((log) => changeOf(context, log)).filter(isAsked);
  const ofStated = stated === run ? context : { ...context, run: stated };
  // A test runner's lines are already facts, and tests that pass provoke warnings on purpose.
  const mayBeIncident = (change: Change): boolean =>
    !change.rows.every(tests.isOfRunner) && (isError(change) || !change.rows.every(tests.hasPassed));
  return judge({
    ...context,
    question,
    mentions,
    facts: sources.flatMap(({ facts }) => facts).filter(isAsked),
    changes,
    stops: findStops(ofStated).filter(
      ({ pause }) => isAsked({ period: pause }) && !injections.explains(pause),
    ),
    shifts: findShifts(ofStated).filter((shift) => isAsked(shift) && !injections.explains(shift.period)),
    episodes: findEpisodes(context, changes.filter(mayBeIncident)),
    sources,
    tests,
    cluster,
    state,
    project,
    requests,
    metrics,
  });
}
