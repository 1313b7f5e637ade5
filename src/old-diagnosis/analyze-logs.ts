import { loadProjectPatterns } from '../catalog/project/load-patterns.ts';
import type { RunContext } from '../common/run-context.ts';
import { MAX_ANSWER_BYTES } from '../common/size/fit-to-size.ts';
import { UserError } from '../common/user-error.ts';
import type { AnalyzeRequest } from '../diagnosis/arguments.ts';
import type { KnownNormal, Recognition, StoredBaseline } from '../logs/templates/fingerprint.ts';
import type { RequestedRange, TimeRange } from '../logs/times/parse-time.ts';
import { surveyRequests } from '../requests/survey.ts';
import { processesOf } from '../system/dumps/processes.ts';
import { queriedFiles } from '../system/objects/load-system.ts';
import { firstReadyTimes } from '../system/objects/pods.ts';
import { otherFileWarnings } from '../table/other-telemetry.ts';
import type { StoredAnalysis } from './answer/analysis-store.ts';
import { buildAnalysis, listedEpisodes, soleWriters } from './answer/build-analysis.ts';
import { buildChartData, type ChartData } from './answer/chart-data.ts';
import { readExitErrors } from './answer/exit-errors.ts';
import { findShortfall } from './answer/explain/partial-result.ts';
import { withVerification } from './answer/explain/verification.ts';
import { recognitionOf } from './answer/recognition.ts';
import type { Analysis } from './answer/types.ts';
import { buildTimelines, detectCandidates, detectInBaseline } from './causes/diagnose-in-time.ts';
import { isSerious } from './causes/ranking/conclusions.ts';
import type { StateDiagnosis } from './causes/ranking/faults.ts';
import { diagnoseState } from './causes/ranking/faults.ts';
import { withFaults } from './causes/ranking/object-findings.ts';
import { projectCandidates } from './causes/ranking/project-candidates.ts';
import { likelyFaults, type Ranking, rank } from './causes/ranking/rank.ts';
import type { ClusterTimeline } from './causes/timeline/timeline.ts';
import { type Baseline, storedBaseline } from './changes/baseline/profile.ts';
import { expectedPeers, expectedTest } from './changes/baseline/remembered.ts';
import { type ChangeList, findChanges } from './changes/find-changes.ts';
import type { Run } from './changes/node-logs.ts';
import type { Surveys } from './changes/table-rows.ts';
import { byImportance } from './episodes/choose-lines.ts';
import type { Episode } from './episodes/episode.ts';
import { findEpisodes } from './episodes/find-episodes.ts';
import { justBefore, onsetOf } from './episodes/just-before.ts';
import { readSymptom, type Symptom } from './episodes/symptom.ts';
import { lifecyclesOf } from './lifecycle/lifecycle.ts';
import { TimeBudget, withBudgetShare } from './read/time-budget.ts';
import { type LogInput, readLogs, type ScannedLogs } from './records/read-logs.ts';
import { readCrashErrors } from './records/table/crash-errors.ts';
import type { ComparedRun } from './verification/sign.ts';
import { verify } from './verification/verify.ts';
import { workOf } from './work/work.ts';

/** An analysis, and what later calls need from it. */
export interface AnalysisRun {
  analysis: Analysis;
  /** The ranking before `check`, `nodes` and `max_findings` were applied. */
  ranking: Ranking;
  timelines: readonly ClusterTimeline[];
  stored: StoredAnalysis;
  charts: ChartData;
  recognition: Recognition;
  asBaseline: StoredBaseline;
  /** `since` and `until` as absolute times. */
  range: TimeRange;
  /** Whether the time budget cut the analysis short. */
  isOutOfTime: boolean;
}

/** The results of the steps up to ranking. */
interface RankedLogs {
  input: LogInput;
  timelines: readonly ClusterTimeline[];
  changeList: ChangeList;
  episodes: readonly Episode[];
  symptom: Symptom;
  ranking: Ranking;
  state: StateDiagnosis | undefined;
  /** The time up to which ids were followed. */
  idsUntilMs: number;
  faults: StoredBaseline['faults'];
}

/**
 * Diagnoses all logs under some paths together. The steps are those of `docs/architecture.md`.
 * @param normals what memories say is normal, for this system or others
 * @throws UserError if a path cannot be used. A problem with one of several files is a warning.
 */
export async function analyzeLogs(
  given: AnalyzeRequest & RequestedRange,
  context: RunContext,
  normals: readonly KnownNormal[] = [],
): Promise<AnalysisRun> {
  const earlier = given.before_paths && (await analyzeEarlier(given, given.before_paths, context, normals));
  const budget = new TimeBudget(context);
  const ranked = await rankLogs(given, budget, normals);
  const run = await explainRanking(ranked, budget);
  if (earlier === undefined) return run;
  const verification = verify(earlier.compared, comparedRun(ranked), earlier.symptom);
  const analysis = withVerification(run.analysis, verification, earlier.run.analysis);
  // A memory of the fix is to be recognized by the incident, which this run no longer has.
  const { recognition } = analysis.verification?.outcome === 'gone' ? earlier.run : run;
  return { ...run, analysis, recognition, isOutOfTime: run.isOutOfTime || earlier.run.isOutOfTime };
}

/** Analyzes the whole run that had the fault, in half of the time. */
async function analyzeEarlier(
  { symptom, timezone, date_order }: AnalyzeRequest,
  paths: string[],
  context: RunContext,
  normals: readonly KnownNormal[],
): Promise<{ run: AnalysisRun; compared: ComparedRun; symptom: Symptom }> {
  const budget = new TimeBudget({ ...withBudgetShare(context, 1 / 2), onProgress: () => undefined });
  try {
    const ranked = await rankLogs({ paths, symptom, timezone, date_order, max_findings: 1 }, budget, normals);
    return {
      run: await explainRanking(ranked, budget),
      compared: comparedRun(ranked),
      symptom: ranked.symptom,
    };
  } catch (error) {
    throw error instanceof UserError ? new UserError(`"before_paths": ${error.message}`) : error;
  }
}

function comparedRun(ranked: RankedLogs): ComparedRun {
  const { input, changeList, ranking, timelines, state } = ranked;
  const surveys = [changeList.requests ?? [], input.built.requests.survey].flat();
  return {
    changeList,
    episodes: listedEpisodes(ranked, input.request.symptom),
    ranking,
    timelines,
    state,
    surveys,
  };
}

/** Reads the logs and runs every step up to and including the ranking. */
export async function rankLogs(
  given: AnalyzeRequest & RequestedRange,
  budget: TimeBudget,
  normals: readonly KnownNormal[] = [],
): Promise<RankedLogs> {
  const reading = budget.contextOf('reading');
  const project = await loadProjectPatterns(reading);
  const logs = await readLogs(given, reading, { peers: expectedPeers(normals), project: project.patterns });
  const input = { ...logs, warnings: [...project.warnings, ...logs.warnings] };
  const { request, pass, built } = input;

  const { cluster, map } = input.system;
  const readyMsOf = cluster && firstReadyTimes(cluster, map);
  const run = { ...runOf({ scan: pass.scan, built }, budget), readyMsOf, map };
  const healthy = input.baseline && examineBaseline(input.baseline, budget);

  reading.signal?.throwIfAborted();

  const surveys = await surveySignals(input, budget);
  const changeList = findChanges(run, input.interval, {
    baseline: healthy?.baseline,
    surveys,
    normals,
  });
  const { changes, steady } = changeList;
  const symptom = readSymptom(request.symptom ?? '', [...changes, ...steady]);
  const episodes = findEpisodes(changeList, symptom);

  const onsetMs = given.sinceMs ?? episodes[0]?.startMs;
  const timelines = buildTimelines(run, changeList, budget, onsetMs);
  const candidates = [
    ...projectCandidates(run, timelines, changeList),
    ...detectCandidates(timelines, budget),
  ];
  const ofLogs = rank(timelines, candidates, {
    readyMsOf,
    changes,
    steady,
    episodes,
    traced: changeList.traced,
    requested: input.interval,
    misreadFiles: new Set(pass.reports.flatMap(({ misread }) => misread?.file ?? [])),
    baseline: healthy
      ? likelyFaults(detectInBaseline(healthy.run, healthy.changeList, budget) ?? [])
      : changeList.remembered.baseline?.baseline?.faults,
    isExpected: expectedTest(changeList.expected, changes, pass.scan.miner),
  });
  const processes = processesOf(input.dumped.dumps, soleWriters(built));
  const state =
    cluster?.objects.length || processes.length > 0
      ? diagnoseState(cluster, map, {
          changeList,
          processes,
          lastErrors: readCrashErrors(input, budget.contextOf('diagnosis')),
          symptom: request.symptom ?? '',
          requested: input.interval,
        })
      : undefined;
  const ranking = {
    ...ofLogs,
    ...(state && withFaults(ofLogs, state, episodes, timelines, Boolean(request.symptom))),
  };
  return {
    state,
    input,
    timelines,
    changeList,
    episodes,
    symptom,
    ranking,
    idsUntilMs: run.work.ids.untilMs,
    faults: likelyFaults(candidates),
  };
}

function runOf(logs: ScannedLogs, budget: TimeBudget): Run {
  return { ...logs, lifecycles: lifecyclesOf(logs.built.systems, budget), work: workOf(logs.built.input) };
}

/** Takes a healthy run through the same steps, up to its changes. */
function examineBaseline(
  logs: ScannedLogs & { root: string },
  budget: TimeBudget,
): { run: Run; changeList: ChangeList; baseline: Baseline } {
  const run = runOf(logs, budget);
  const changeList = findChanges(run);
  return { run, changeList, baseline: { ...changeList.profile, root: logs.root } };
}

/** Tests the spans and the metrics. */
async function surveySignals({ signals, range }: LogInput, budget: TimeBudget): Promise<Surveys> {
  const hasTime = (): boolean => budget.allowsStep() || !budget.skipped.add('some tests of the spans');
  const traces = signals.traces(range.untilMs);
  const requests = traces.some(({ isBaseline }) => !isBaseline) ? surveyRequests(traces, hasTime) : undefined;
  if (signals.metrics === undefined) return { requests, metrics: undefined };
  const { analyzeSeries } = await import('../metrics/analyze-metrics.ts');
  const isInRange = signals.metrics.series.some(
    ({ clock, times }) =>
      clock === 'epoch' &&
      times.some((ms) => ms >= (range.sinceMs ?? -Infinity) && ms <= (range.untilMs ?? Infinity)),
  );
  if (!isInRange && signals.metrics.series.some(({ clock }) => clock === 'epoch'))
    return { requests, metrics: undefined };
  const request = { paths: [], limit: 1, max_bytes: MAX_ANSWER_BYTES, ...(isInRange && range) };
  const { evidence, table } = await analyzeSeries(
    signals.metrics,
    signals.baselineMetrics,
    request,
    budget.contextOf('diagnosis'),
  );
  const series = evidence.subjects.map(({ signal }) => signal.series);
  if (series.length < signals.metrics.series.length) budget.skipped.add('the tests of some metrics');
  return { requests, metrics: { anomalies: evidence.anomalies, series, table } };
}

/** Builds the analysis, its charts and what is stored for reuse from a ranking, which it does not change. */
export async function explainRanking(
  { input, faults, ...diagnosis }: RankedLogs,
  budget: TimeBudget,
): Promise<AnalysisRun> {
  const { timelines, changeList, episodes, symptom, ranking } = diagnosis;
  const [first] = listedEpisodes({ episodes, ranking, changeList }, input.request.symptom);
  const onset = onsetOf(first, leadingCause(ranking));
  const precursors = justBefore(onset, changeList, symptom);
  const changes = byImportance(
    changeList,
    episodes,
    precursors.map(({ change }) => change),
    symptom,
  );
  const run = budget.contextOf('diagnosis');
  const logs = { scan: input.pass.scan, built: input.built };
  const exitErrors = readExitErrors(ranking.findings, {
    built: input.built,
    changes,
    pass: input.pass,
    request: input.request,
    run,
  });
  run.signal?.throwIfAborted();
  const shortfall = findShortfall(input, budget.skipped);
  const analysis = buildAnalysis(input, { ...diagnosis, changes, onset, precursors, exitErrors, shortfall });
  const { isOutOfTime } = shortfall;
  const charts = buildChartData(
    { ...logs, requested: input.interval, sampling: input.signals.spans.sampling },
    { timelines, changeList, changes, episodes },
    analysis,
  );
  return {
    analysis,
    ranking,
    timelines,
    charts,
    recognition: recognitionOf(
      changeList,
      changes,
      episodes.slice(0, analysis.episodes.length),
      symptom,
      analysis.findings,
      ranking.findings[0]?.lead.fault,
      analysis.place,
    ),
    asBaseline: storedBaseline(changeList.profile, faults),
    stored: toStored(analysis, input),
    range: input.range,
    isOutOfTime,
  };
}

function toStored({ analysis_id: id, root, findings }: Analysis, input: LogInput): StoredAnalysis {
  const { timezone } = input.request;
  return {
    id,
    root,
    files: queriedFiles(input.pass.files, input.system),
    ...(timezone !== undefined && { timezone }),
    findings,
    ...(input.files.length + input.system.aside.length === 0 && {
      warnings: otherFileWarnings(input.found.others),
    }),
  };
}

/** The start and the culprits of the first finding, if it is a serious fault that began in the input. */
function leadingCause({ findings: [first] }: Ranking): Parameters<typeof onsetOf>[1] {
  if (first === undefined || first.background || !isSerious(first)) return undefined;
  const { candidate, isTimed } = first.lead;
  return {
    startMs: isTimed ? candidate.interval.startMs : undefined,
    culprits: candidate.culprits.map(({ name }) => name),
  };
}
