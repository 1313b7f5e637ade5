import { randomBytes } from 'node:crypto';
import { distinct } from '../../common/collections.ts';
import { iso } from '../../common/iso.ts';
import type { Omission } from '../../common/omission.ts';
import { type Conclusion, conclude, isSerious } from '../causes/ranking/conclusions.ts';
import type { StateDiagnosis } from '../causes/ranking/faults.ts';
import type { Ranking } from '../causes/ranking/rank.ts';
import type { ClusterTimeline } from '../causes/timeline/timeline.ts';
import { type Change, isError } from '../changes/change.ts';
import { type ChangeList, servicesOf } from '../changes/find-changes.ts';
import { steadyByImportance, unlike } from '../episodes/choose-lines.ts';
import { type Episode, MIN_FIT, standsOut } from '../episodes/episode.ts';
import type { Onset, Precursor } from '../episodes/just-before.ts';
import type { Symptom } from '../episodes/symptom.ts';
import { LONG_TIMEOUT_MS } from '../read/time-scales.ts';
import type { BuiltEvidence } from '../records/nodes/build-evidence.ts';
import { emptyLogs } from '../records/nodes/log-coverage.ts';
import type { LogInput } from '../records/read-logs.ts';
import { changeEntries, episodeEntry, otherLines, steadyOutsideSurges, steadyRow } from './change-rows.ts';
import { describeDumps, dumpRows } from './dump-rows.ts';
import { agentSteps, describeAgents } from './explain/agents.ts';
import { alternativesOf } from './explain/alternatives.ts';
import { listEvents } from './explain/event-list.ts';
import { buildFindings, type FindingContext, hasConfidentCause } from './explain/findings.ts';
import { stepsWithoutFinding, widerFetch } from './explain/next-steps.ts';
import type { Shortfall } from './explain/partial-result.ts';
import { writeVerdict } from './explain/verdict.ts';
import { peerReports } from './peers.ts';
import { selectNodes, unknownNodes } from './select-nodes.ts';
import { askedFigures, serviceRows } from './service-rows.ts';
import { findSnapshots } from './snapshot-files.ts';
import { stateRows } from './state-rows.ts';
import { logEndings, summarize, withDumps, withSignals, withState } from './summary.ts';
import { findSuspects, placeOfSuspect, suspectRow } from './suspects.ts';
import { templateReport } from './template-report.ts';
import type { Analysis } from './types.ts';
import {
  colocatedProgramWarnings,
  emptyLogWarnings,
  missingLogWarnings,
  outOfRangeWarnings,
  truncatedLogWarnings,
  unfollowedWarnings,
} from './warnings.ts';

/** The results of the steps between reading and answering. */
export interface Diagnosis {
  timelines: readonly ClusterTimeline[];
  changeList: ChangeList;
  /** `changes` and `episodes` have the most important first. */
  changes: readonly Change[];
  episodes: readonly Episode[];
  onset: Onset | undefined;
  precursors: readonly Precursor[];
  symptom: Symptom;
  ranking: Ranking;
  /** Undefined if no object was observed. */
  state: StateDiagnosis | undefined;
  exitErrors: NonNullable<FindingContext['exitErrors']>;
  shortfall: Shortfall;
  /** The time up to which ids were followed. */
  idsUntilMs: number;
}

/** The upper limit of `max_findings`. */
const MAX_FINDINGS = 200;
const MAX_STEADY = 40;
const SNAPSHOTS =
  'These files look like state snapshots, not logs. Use compare_state to see whether they differ.';
const ONLY_ERRORS_WARNING =
  'These logs contain only warnings and errors, so a planned restart or leader change looks like a failure. Provide unfiltered logs to tell them apart.';

/** Assembles the complete result, before the size limit is applied. */
export function buildAnalysis(input: LogInput, diagnosis: Diagnosis): Analysis {
  const { pass, built, request } = input;
  const { timelines, changeList, changes, symptom, ranking, state, exitErrors, shortfall } = diagnosis;
  const id = request.analysisId ?? `an-${randomBytes(4).toString('hex')}`;
  const selection =
    request.nodes &&
    selectNodes(request.nodes, built.directory, [
      ...servicesOf(changeList),
      ...(state?.faults.flatMap(({ culprits }) => culprits) ?? []),
    ]);
  const { isOutOfTime } = shortfall;
  const { selected, shown, excludedCause } = conclude(ranking.findings, {
    check: request.check,
    nodes: selection?.names,
    maxFindings: request.max_findings,
    isOutOfTime,
  });
  const traces = new Map(
    [...ranking.names].flatMap(([{ first }, name]) =>
      first.requests?.example ? [[name, first.requests.example] as const] : [],
    ),
  );
  const context = {
    analysisId: id,
    paths: request.paths,
    writerOf: soleWriters(built),
    exitErrors,
    traces,
    hasLogs: pass.files.length + input.dumped.aside.length > 0,
  };
  const findings = buildFindings(shown, context);
  const [outside] = excludedCause ? buildFindings([excludedCause], context) : [];
  const episodes = listedEpisodes(diagnosis, request.symptom);

  const [onsetMs] = diagnosis.onset?.timesMs ?? [];
  const steady = steadyByImportance(steadyOutsideSurges(changeList), symptom);
  const snapshots = findSnapshots(pass, request.paths);
  const agents = input.signals.agents(input.range);
  const toAgents = agentSteps(agents, request.paths);
  const steps = [
    ...widerFetch(input.found.captures, episodes[0]?.startMs),
    ...toAgents,
    ...(selected.some(isSerious) && !episodes[0]?.first.metric
      ? []
      : stepsWithoutFinding([...changes, ...steady], context)
    ).filter(({ tool }) => tool !== toAgents[0]?.tool),
    ...(snapshots ? [snapshots.step] : []),
  ];
  const peers = peerReports(built.input, input.interval, episodes[0], timelines);
  const alternatives = alternativesOf(ranking.findings, isOutOfTime);
  const events = listEvents(timelines, input.interval, findings);
  const isFromLogs = (one: Conclusion | undefined): boolean =>
    one?.ranked.lead.candidate.message.id !== 'requests' && !one?.ranked.lead.fault;
  const endings = logEndings(built, changes, pass.scan.lengths);
  const warnings = collectWarnings(
    input,
    diagnosis,
    findings.filter((_, i) => isFromLogs(shown[i])),
    selection?.unknown ?? [],
  );
  const omissions = [
    ...input.omissions,
    ...shortfall.omissions,
    ...omittedFindings(ranking.findings.length, selected.length, findings.length),
  ];
  const totals = withState(
    withSignals(
      summarize(
        built,
        pass.reports,
        endings,
        hasConfidentCause(findings) ? [] : timelines.flatMap(({ downtime }) => downtime),
      ),
      input.signals,
      changeList.span,
    ),
    input.system,
  );
  const summary = withDumps(totals, input.dumped);
  const objects = stateRows(state);
  const ranked = findSuspects(
    changeList,
    episodes,
    { shown, findings, state, timelines },
    request.symptom ? symptom : undefined,
  );
  const suspects = ranked.map(suspectRow);
  const referral = snapshots?.isAllInput ? SNAPSHOTS : undefined;
  const asked = { symptom, nodes: request.nodes ?? [], episode: episodes[0] };
  const services = serviceRows(changeList, asked, input.signals.spans.sampling, built);
  const lead = {
    finding: outside ?? findings[0],
    isExcluded: outside !== undefined,
    isTraced:
      changeList.traced.size > 0 &&
      changes.every(
        (one) => !isError(one) || one.untested === 'stray' || changeList.traced.has(one.service ?? ''),
      ),
    namesFirst: episodes.slice(0, 1).some((first) => ranking.names.get(first) === ranking.findings[0]),
  };
  const nameOf = (episode: Episode): Conclusion | undefined =>
    shown.find((one) => one.ranked === ranking.names.get(episode));
  return {
    verdict: writeVerdict({
      episodes,
      changes,
      steady,
      figures: askedFigures(changeList, symptom, episodes[0], built),
      asked: steady.find((one) => symptom.fit(one) >= MIN_FIT && !episodes[0]?.changes.includes(one)),
      expected: changeList.expected,
      remembered: changeList.remembered.baseline,
      ...lead,
      summary,
      services,
      shortfall,
      referral,
      agents: agents && describeAgents(agents),
      dumps: describeDumps(state?.processes ?? []),
      suspects,
      ...objects,
      isOfObject: (excludedCause ?? shown[0])?.ranked.lead.fault !== undefined,
    }),
    analysis_id: id,
    root: input.root,
    suspects,
    ...objects,
    ...dumpRows(state?.processes ?? []),
    summary,

    findings,
    ...(steps.length > 0 && { next_steps: steps }),
    episodes: episodes
      .slice(0, MAX_FINDINGS)
      .map((episode, i) => episodeEntry(episode, i, nameOf(episode), summary.end)),
    changes: changeEntries(changes, episodes, diagnosis.precursors, changeList),
    ...(onsetMs !== undefined && { onset: iso(onsetMs) }),
    steady: unlike(steady, MAX_STEADY).map((one) => steadyRow(one, changeList.span)),
    expected: steadyByImportance(changeList.expected, symptom)
      .slice(0, MAX_STEADY)
      .map((one) => steadyRow(one, changeList.span)),
    totals: { changes: changes.length, steady: steady.length + changeList.expected.length },
    incidents: request.symptom ? [] : separateIncidents(shown),
    ...(ranked[0] && { place: placeOfSuspect(ranked[0], findings[0]) }),
    otherLines: otherLines(changeList),
    interrupted: distinct(changes.flatMap(({ event, nodes }) => (event ? nodes : []))),
    ...(shortfall.reason !== undefined && { unread: shortfall.reason }),
    ...(shortfall.failure !== undefined && { hasFailedCommand: true }),
    ...(peers.length > 0 && { peers }),
    ...(services.length > 0 && { services }),
    ...(agents && { agents: agents.agents }),
    ...(agents?.problems.length && {
      agent_problems: agents.problems.map(({ result, ...problem }) => problem),
    }),
    ...(alternatives.length > 0 && { ruled_out: alternatives }),
    ...(events.length > 0 && { timeline: events }),
    templates: templateReport(changeList, changes, pass.scan.miner, !hasConfidentCause(findings)),
    ...(changeList.baseline && { baseline: changeList.baseline.comparison }),
    ...(warnings.length > 0 && { warnings }),
    ...(omissions.length > 0 && { omissions }),
  };
}

/** The episodes that an answer lists: those that stand out, fit the symptom or have a finding. */
export function listedEpisodes(
  { episodes, ranking, changeList }: Pick<Diagnosis, 'episodes' | 'ranking' | 'changeList'>,
  symptom: string | undefined,
): Episode[] {
  return episodes.filter(
    (episode, i) =>
      standsOut(episode) ||
      episode.fitsSymptom ||
      ranking.names.has(episode) ||
      (i === 0 && Boolean(symptom) && changeList.traced.size === 0),
  );
}

/** All warnings. Those that affect the diagnosis come first, since a short answer keeps only the first few. */
function collectWarnings(
  { built, interval, files, pass, warnings }: LogInput,
  { ranking, changeList, timelines, idsUntilMs }: Diagnosis,
  findings: Analysis['findings'],
  unknownNames: readonly string[],
): string[] {
  return [
    ...(built.input.onlyErrors === true ? [ONLY_ERRORS_WARNING] : []),
    // No truncation warning during a rollout, because the logs of new instances begin late.
    ...(changeList.requests?.rollouts.length ? [] : truncatedLogWarnings(built)),
    ...missingLogWarnings(findings, built),
    ...unfollowedWarnings(pass.scan, timelines, idsUntilMs),
    ...emptyLogWarnings(emptyLogs(files)),
    ...colocatedProgramWarnings(built),
    ...outOfRangeWarnings(interval, ranking.outside, findings),
    ...(unknownNames.length > 0 ? [unknownNodes(unknownNames, built.directory)] : []),
    ...warnings,
  ];
}

/** The findings dropped by `max_findings` and by `check` or `nodes`, from the count after each step. */
function omittedFindings(ranked: number, selected: number, shown: number): Omission[] {
  const omissions: Omission[] = [];
  if (selected > shown) {
    omissions.push({
      what: 'weaker findings',
      count: selected - shown,
      see: { tool: 'analyze_logs', arguments: { max_findings: Math.min(selected, MAX_FINDINGS) } },
    });
  }
  if (ranked > selected) {
    omissions.push({
      what: 'findings outside the areas or nodes asked for',
      count: ranked - selected,
      see: { tool: 'analyze_logs', arguments: { check: undefined, nodes: undefined } },
    });
  }
  return omissions;
}

/** Returns a lookup of the node that wrote a file. It gives undefined if several did. */
export function soleWriters({ streamsOf }: BuiltEvidence): (file: string) => string | undefined {
  const writers = new Map<string, Set<string>>();
  for (const [node, streams] of streamsOf) {
    for (const file of streams.flatMap((stream) => [...stream.files])) {
      writers.set(file, (writers.get(file) ?? new Set<string>()).add(node.name));
    }
  }
  return (file) => {
    const names = writers.get(file);
    return names?.size === 1 ? [...names][0] : undefined;
  };
}

/** The ids of the root causes that are confirmed, or are grave and begin at a separate time, the likeliest first. */
function separateIncidents(conclusions: readonly Conclusion[]): string[] {
  const kept: Conclusion[] = [];
  for (const one of conclusions.toSorted((a, b) => b.confidence - a.confidence)) {
    const isApart = kept.every(
      ({ interval }) => Math.abs(interval.startMs - one.interval.startMs) > LONG_TIMEOUT_MS,
    );
    const isGrave = one.ranked.severity !== 'medium' || one.ranked.impact !== undefined;
    if (one.role === 'root-cause' && (one.ranked.isConfirmed || (isApart && isGrave))) kept.push(one);
  }
  return kept.map(({ id }) => id);
}
