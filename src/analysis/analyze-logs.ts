import { randomBytes } from 'node:crypto';
import { buildDigest } from '../changes/digest.ts';
import { DETECTORS } from '../detectors/registry.ts';
import type { BuiltEvidence } from '../evidence/build-evidence.ts';
import { emptyLogs, emptyLogWarnings } from '../evidence/log-coverage.ts';
import { writerOf } from '../evidence/record-source.ts';
import { alternativesOf } from '../explain/alternatives.ts';
import { inferDateOrders } from '../logs/date-orders.ts';
import { findFiles } from '../logs/files/find-files.ts';
import { counted } from '../logs/plural.ts';
import { readTimeSpans } from '../logs/time-spans.ts';
import { inferTimeZones } from '../logs/time-zones.ts';
import { UserError } from '../logs/user-error.ts';
import { loadCatalogue } from '../patterns/load-catalogue.ts';
import { detect, type Ranking, rank } from '../ranking/rank.ts';
import { prepareVocabulary, type ScanVocabulary } from '../scan/log-scan.ts';
import { SignalMatcher } from '../signals/signal-matcher.ts';
import { buildTimeline, type ClusterTimeline } from '../timeline/timeline.ts';
import type { StoredAnalysis } from './analysis-store.ts';
import { compareRuns } from './baseline.ts';
import {
  baselineChanges,
  baselineReference,
  digestEntry,
  digestInput,
  digestRows,
  earlierReference,
} from './digest.ts';
import { listEvents } from './event-list.ts';
import { buildFindings, causeOutside, hasSureCause } from './findings.ts';
import { phaseTest } from './maintenance-phases.ts';
import { stepsWhereQuiet } from './next-steps.ts';
import { peersOf } from './peers.ts';
import type { AskedRange, TimeRange } from './query/parse-time.ts';
import { describeRange, describeSpans, resolveRange } from './query/time-range.ts';
import { readExitErrors } from './reading/exit-errors.ts';
import { readBaseline } from './reading/read-baseline.ts';
import { readOnOneClock, tellOutside } from './reading/read-logs.ts';
import { lookCloser } from './reading/rescan.ts';
import type { Pass } from './reading/scan-files.ts';
import { isInVerdict } from './render/verdict.ts';
import { nodesNamed, selectNodes, unknownNodes } from './select-nodes.ts';
import { logEndings, summarize } from './summary.ts';
import { templateReport } from './template-report.ts';
import { lineKinds } from './template-stats.ts';
import type { Analysis, AnalyzeRequest, Omission, RunContext } from './types.ts';
import { missingLogs, neighboursTold, tellTailed } from './warnings.ts';

/** An analysis, and what later questions about it need. */
export interface AnalysisRun {
  analysis: Analysis;
  /** What the findings were made of, before `check`, `nodes` and `max_findings` chose among them. */
  ranking: Ranking;
  timelines: readonly ClusterTimeline[];
  stored: StoredAnalysis;
  /** The absolute times that `since` and `until` stood for. */
  range: TimeRange;
}

/** The most that `max_findings` may ask for. */
const MOST_FINDINGS = 200;

let vocabulary: ScanVocabulary | undefined;

/**
 * Reads all logs under the given paths in one pass (of long ones a few minutes once more), diagnoses them together and gives the findings, root cause first.
 * @throws UserError where a path cannot be used; a problem with one of many files is a warning.
 */
export async function analyzeLogs(
  given: AnalyzeRequest & AskedRange,
  context: RunContext,
): Promise<AnalysisRun> {
  const catalogue = loadCatalogue();
  vocabulary ??= prepareVocabulary(new SignalMatcher(catalogue));
  const found = await findFiles(given.paths, context);
  found.files = await inferDateOrders(found.files, given.dateOrder, context);
  if (given.timezone === undefined) found.files = inferTimeZones(found.files);
  const { range, warnings: rangeWarnings } = await resolveRange(given, found.files, given.timezone, context);
  const request: AnalyzeRequest = { ...given, ...range };
  const { pass, built, around, judged } = await readOnOneClock(
    found.files,
    request,
    context,
    vocabulary,
    catalogue,
  );
  const warnings = [...rangeWarnings, ...found.warnings, ...pass.warnings];
  const omissions: Omission[] = [...pass.omissions];
  const baseline = await readBaseline(request, context, vocabulary, { warnings, omissions });
  if (pass.scan.streams.size === 0 && pass.omissions.length > 0) {
    throw new UserError(
      'the time budget ended before any record was read. Pass fewer files or one folder at a time, or retry.',
    );
  }
  if (pass.scan.streams.size === 0) {
    const during = describeRange(range);
    const spans = during === '' ? [] : await readTimeSpans(found.files, request.timezone, context);
    const advice =
      spans.length > 0
        ? `The logs run ${describeSpans(spans)}; choose a time in that range, or omit "since" and "until".`
        : 'Pass non-empty logs, or widen the time range.';
    throw new UserError(
      `no records found in ${counted(found.files.length, 'file')}${during && ` between "since" and "until" (${during})`}. ` +
        `${advice}${warnings.length > 0 ? ` Warnings: ${warnings.slice(0, 3).join('; ')}` : ''}`,
    );
  }
  const empty = emptyLogs(found.files);
  const systems = await lookCloser(judged, around ?? pass, request, context);
  const timelines = systems.map(buildTimeline);
  const against = baseline && compareRuns({ scan: pass.scan, built }, baseline, baseline.root);
  const run = { scan: pass.scan, built };
  const reference =
    baseline && against
      ? baselineReference(run, baseline, against.comparison.scale)
      : around && earlierReference(run, { scan: around.scan, built: judged }, request.sinceMs);
  const phaseOf = phaseTest(timelines);
  const digest = buildDigest(
    digestInput(run, phaseOf, reference),
    baseline && against && baselineChanges(against.comparison, pass.scan, baseline.scan),
  );
  const unread = unreadPart(pass, found.unread);
  const requested = { startMs: request.sinceMs ?? -Infinity, endMs: request.untilMs };
  const { changes } = digest;
  const ranking = rank(
    timelines,
    timelines.flatMap((timeline) => detect(timeline, DETECTORS)),
    {
      changes,
      requested,
      baseline: baseline?.built.systems.flatMap((system) => detect(buildTimeline(system), DETECTORS)),
    },
  );
  const { findings: ranked, unexplained } = ranking;
  const id = `an-${randomBytes(4).toString('hex')}`;
  const findingContext = {
    request: askedOf(request, judged, warnings),
    analysisId: id,
    writerOf: writersOf(judged),
    exitErrors: await readExitErrors(ranked, {
      built: judged,
      changes,
      pass: around ?? pass,
      request,
      run: context,
    }),
  };
  const all = buildFindings(ranked, findingContext);
  const outside = causeOutside(ranked, findingContext);
  const findings = all.slice(0, request.maxFindings);
  if (all.length > findings.length) {
    const more = { max_findings: Math.min(all.length, MOST_FINDINGS) };
    omissions.push({
      what: 'weaker findings',
      count: all.length - findings.length,
      see: { tool: 'analyze_logs', arguments: more },
    });
  }
  if (ranked.length > all.length) {
    omissions.push({
      what: 'findings outside the areas or nodes asked for',
      count: ranked.length - all.length,
      see: { tool: 'analyze_logs', arguments: { check: undefined, nodes: undefined } },
    });
  }
  warnings.unshift(
    ...tellTailed(judged),
    ...missingLogs(findings, judged),
    ...emptyLogWarnings(empty),
    ...neighboursTold(judged),
    ...tellOutside(requested, ranking.outside, findings),
  );
  if (judged.input.onlyErrors === true) warnings.unshift(ONLY_TROUBLE);
  const timeline = listEvents(timelines, requested, findings);
  const ruledOut = alternativesOf(ranked);
  const summary = summarize(
    built,
    pass.reports,
    logEndings(built, timelines, pass.scan.lengths),
    hasSureCause(findings),
  );
  const kinds = lineKinds(pass.scan, built, timelines);
  const rows = digestRows(digest);
  const peers = peersOf(built.input, phaseOf);
  const steps = all.some(isInVerdict) ? [] : stepsWhereQuiet(rows, id);
  const analysis: Analysis = {
    analysis_id: id,
    root: found.root,
    summary,
    findings,
    ...(steps.length > 0 && { next_steps: steps }),
    digest: rows,
    unexplained: unexplained.map((error) => digestEntry(error)),
    ...(outside && { outside }),
    ...(unread !== undefined && { unread }),
    ...(peers.length > 0 && { peers }),
    ...(ruledOut.length > 0 && { ruled_out: ruledOut }),
    ...(timeline.length > 0 && { timeline }),
    templates: templateReport(kinds, against?.fresh ?? [], findings),
    ...(against && { baseline: against.comparison }),
    ...(warnings.length > 0 && { warnings }),
    ...(omissions.length > 0 && { omissions }),
  };
  const { directory } = judged;
  const stored: StoredAnalysis = {
    id,
    root: found.root,
    files: pass.files,
    ...(request.timezone !== undefined && { timezone: request.timezone }),
    nodesNamed: (name) => nodesNamed(name, directory),
    findings,
    resolveNode: (file, event) => writerOf(directory, file, event)?.name ?? event.node,
  };
  return { analysis, ranking, timelines, stored, range };
}

const ONLY_TROUBLE =
  'These logs contain only warnings and errors, so a planned restart or leader change looks like a failure. Provide unfiltered logs to tell them apart.';

/** The request with its nodes under the names of the analysis; names that stand for none become a warning. */
function askedOf(request: AnalyzeRequest, { directory }: BuiltEvidence, warnings: string[]): AnalyzeRequest {
  if (request.nodes === undefined) return request;
  const { names, unknown } = selectNodes(request.nodes, directory);
  if (unknown.length > 0) warnings.unshift(unknownNodes(unknown, directory));
  return { ...request, nodes: names };
}

/** The node that wrote a file, where only one did. */
function writersOf({ streamsOf }: BuiltEvidence): (file: string) => string | undefined {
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

/** Why some of the input was not read; undefined where all was. */
function unreadPart({ omissions, scan, reports }: Pass, unreadFiles: number): string | undefined {
  if (omissions.length > 0) return 'the time budget ended before all logs were read';
  const files = unreadFiles + reports.filter(({ isIncomplete }) => isIncomplete).length;
  if (files > 0) return `${counted(files, 'file was', 'files were')} not read in full (see warnings)`;
  if (scan.variants.isFull) return 'the logs have too many templates to list all changes';
  return undefined;
}
