/**
 * Runs `analyze_logs`: reads the inputs, diagnoses them (`observe.ts`), recalls memories of past incidents,
 * and builds the answer as a page (plain text) or as fields. Two other runs may be read: a healthy baseline
 * (`baseline_paths`), and an earlier run that had the problem (`before_paths`), to verify a fix.
 */

import { DEFAULT_MAX_BYTES } from '#common/arguments';
import { ALL_TIME } from '#common/interval';
import { once } from '#common/once';
import { checkOutputPath } from '#common/safety/output-file';
import { UserError } from '#common/user-error';
import { isAbsent } from '#experiments/verdicts/outcome';
import { pipeName } from '#formats/files/streams';
import { fileVersions } from '#formats/logs/file-versions';
import type { KnownNormal } from '#formats/logs/templates/fingerprint';
import { checkTimezone, parseRequestedRange } from '#formats/logs/times/parse-time';
import { absoluteArguments } from '#formats/logs/times/time-range';
import type { TableRequest } from '#telemetry/table/inputs';
import { compileNodeFrom } from '#telemetry/table/nodes/node-from';
import { readRequestColumn } from '#telemetry/table/requests/request-column';
import { RequestCounts } from '#telemetry/table/requests/request-counts';
import { TableAccess } from '#telemetry/table/table-access';
import { forReading, type Traced, withShare, withTelemetry } from '#telemetry/telemetry';
import type { TableContext } from '#telemetry/with-table';
import { rangeInTable } from '../query/query-source.ts';
import { isEmpty } from './answer/calm-verdict.ts';
import { gapsOf } from './answer/coverage.ts';
import { buildFields } from './answer/fields.ts';
import { findingsOf } from './answer/findings.ts';
import { buildPage, type Page, pageAnswer, renderPage } from './answer/page.ts';
import { hasFailedTests } from './answer/sentences/tests.ts';
import { severityOfRun } from './answer/severity.ts';
import type { DiagnosisAnswer } from './answer-schema.ts';
import type { AnalyzeArguments } from './arguments.ts';
import { baselineOf } from './changes/baseline.ts';
import { type AnalysisContext, type KeptAnalysis, settle } from './memory/kept-analysis.ts';
import { applyNormals } from './memory/normals.ts';
import { recognitionOf, recognitionOfEarlier, recordFinder } from './memory/recognition.ts';
import { register } from './memory/register.ts';
import { asBaseline } from './memory/stored-baseline.ts';
import { observe } from './observe.ts';
import type { Judged } from './problems/judge.ts';
import { checkAskedTime } from './run/asked-time.ts';
import { failedCommands } from './run/recordings.ts';
import { openRun, type Run } from './run/run.ts';

const REPORT_RULES = { parameter: 'report_path', endings: ['.md', '.html'] };

/**
 * @param paths those of the arguments, or the path of pasted text
 * @param knownId of an analysis that is rebuilt. It is then for the caller to keep.
 * @throws UserError if a path or a time cannot be used. A problem with one of several files is a warning.
 */
export async function diagnose(
  paths: readonly string[],
  args: AnalyzeArguments,
  context: AnalysisContext,
  knownId?: string,
): Promise<{
  answer: DiagnosisAnswer | ReturnType<typeof pageAnswer>;
  page: Page;
  kept: KeptAnalysis;
  report: string | undefined;
}> {
  const timezone = checkTimezone(args.timezone);
  const requested = parseRequestedRange(args.since, args.until, timezone);
  const report =
    args.report_path === undefined
      ? undefined
      : await checkOutputPath(args.report_path, { ...context, ...REPORT_RULES });
  const request = { from: { paths }, timezone, dateOrder: args.date_order, nodeFrom: args.node_from };
  // Checked here, or the error would be blamed on the baseline.
  if (args.node_from !== undefined) await compileNodeFrom(args.node_from);
  const normals = (await context.recallNormals?.()) ?? [];
  const healthy =
    args.baseline_paths &&
    (await readBaseline({ ...request, from: { paths: args.baseline_paths } }, context));
  const earlier =
    args.before_paths &&
    (await readEarlier(
      { ...request, from: { paths: args.before_paths } },
      args,
      normals,
      healthy?.run.telemetry,
      context,
    ));
  // Taken before reading, so that a write during the analysis counts as a change.
  const versions = await fileVersions(paths, context);
  const options = { comparedWith: (earlier ?? healthy)?.run.telemetry, baseline: healthy?.run.telemetry };
  return withTelemetry(request, forReading(context), options, async (telemetry) => {
    const { loaded } = telemetry;
    const { range, warnings } = rangeInTable(requested, loaded, timezone);
    const { sinceMs = -Infinity, untilMs = Infinity } = range;
    const question = {
      symptom: args.symptom?.trim() ?? '',
      period: { startMs: sinceMs, endMs: untilMs },
      warnings,
      timezone,
      baseline: options.baseline,
      baselineRequests: healthy?.requests,
    };
    const call = { paths, args, timezone, range, inputs: loaded.inputs, versions };
    const analyzed = await register(call, context, knownId);
    context.onRead?.(loaded, analyzed.id);
    const read = await openRun(telemetry, context);
    checkAskedTime(read, question);
    const { run, baseline } = await applyNormals(read, normals, healthy && baselineOf(healthy.run, read));
    const observed = await observe(run, question, baseline);
    const verification = earlier && (await (await import('./verify.ts')).verifyFix(earlier, observed));
    const isProblemAbsent = isAbsent(verification?.outcome);
    // No root cause is confirmed in a partial result, since the unread part may hold an earlier cause, or
    // when a fix is verified.
    const named = findingsOf(observed, args, gapsOf(observed).length === 0 && !earlier);
    const earlierFindings = earlier ? findingsOf(earlier).findings : [];
    const maxBytes = args.max_bytes ?? (args.detail === 'full' ? DEFAULT_MAX_BYTES : undefined);
    // An analysis may be rebuilt in order to be compared.
    const isCompared = context.recallMemories !== undefined || knownId !== undefined;
    const recognition = once(() => recognitionOf(observed, named.findings, { isCompared }));
    const logs = { find: recordFinder(run), otherFiles: loaded.inputs.others.map(({ path }) => path) };
    const memories = await context.recallMemories?.(
      { recognition: recognition(), phrasings: [question.symptom], logs },
      maxBytes ?? DEFAULT_MAX_BYTES,
    );
    const diagnosis = {
      ...observed,
      ...named,
      ...(verification && { verification }),
      ...(memories?.length && { memories }),
    };
    const identity = {
      id: analyzed.id,
      root: analyzed.root,
      isPiped: paths.some(pipeName),
      report,
      args: { ...args, paths: [...paths], ...absoluteArguments(range) },
    };
    if (report !== undefined) {
      const { writeReport } = await import('./report/write-report.ts');
      await writeReport(report, diagnosis, identity, { ...args, paths });
    }
    const page = buildPage(diagnosis, identity, maxBytes);
    const answer =
      args.format === 'text'
        ? pageAnswer(page, identity)
        : buildFields(diagnosis, identity, maxBytes ?? DEFAULT_MAX_BYTES);
    const kept: KeptAnalysis = {
      ...analyzed,
      verdict: page.verdict,
      page: renderPage(page),
      findings: diagnosis.findings,
      severity: severityOfRun(diagnosis, earlierFindings),
      hasFailedCommand: failedCommands(observed.run).length > 0 || hasFailedTests(observed),
      // A test may print nothing when it passes.
      isEmpty: !isProblemAbsent && isEmpty(observed),
      hasIncident: diagnosis.incident !== undefined,
      gaps: gapsOf(diagnosis),
      isProblemAbsent,
      recognition: once(
        () =>
          (earlier && recognitionOfEarlier(earlier, earlierFindings, observed, isProblemAbsent)) ??
          recognition(),
      ),
      asBaseline: once(() => asBaseline(observed, named.findings)),
    };
    if (!context.isLastCall) settle(kept);
    if (knownId === undefined) context.analyses.put(kept);
    return { answer, page, kept, report };
  });
}

async function readBaseline(
  request: TableRequest,
  context: AnalysisContext,
): Promise<{ run: Run; requests: RequestCounts }> {
  try {
    return await withTelemetry(request, forReading(context, 2), {}, async (telemetry) => {
      const run = await openRun(telemetry, context);
      return { run, requests: new RequestCounts(run.loaded, await readRequestColumn(run.access)) };
    });
  } catch (error) {
    throw error instanceof UserError ? new UserError(`"baseline_paths": ${error.message}`) : error;
  }
}

/** The run that had the problem is diagnosed as a whole, in at most half of the time that is left. */
async function readEarlier(
  request: TableRequest,
  { symptom = '' }: AnalyzeArguments,
  normals: readonly KnownNormal[],
  comparedWith: Traced | undefined,
  context: AnalysisContext,
): Promise<Judged> {
  const half = withShare(context, 0.5);
  const question = {
    symptom: symptom.trim(),
    period: ALL_TIME,
    timezone: request.timezone,
    baseline: undefined,
    baselineRequests: undefined,
  };
  try {
    return await withTelemetry(request, forReading(half), { comparedWith }, async (telemetry) => {
      const { run, baseline } = await applyNormals(await openRun(telemetry, half), normals, undefined);
      const diagnosis = await observe(run, question, baseline);
      // The comparison reads its records again, in the second half of the time.
      const access = new TableAccess(run.loaded, context);
      return { ...diagnosis, run: { ...run, access, context } };
    });
  } catch (error) {
    throw error instanceof UserError ? new UserError(`"before_paths": ${error.message}`) : error;
  }
}

/** Makes the page of some files and discards it, so that the code is loaded and compiled. Nothing is stored. */
export function rehearse(paths: readonly string[], context: TableContext): Promise<Page> {
  return withTelemetry({ from: { paths } }, context, {}, async (telemetry) => {
    const question = {
      symptom: '',
      period: ALL_TIME,
      timezone: undefined,
      baseline: undefined,
      baselineRequests: undefined,
    };
    const observed = await observe(await openRun(telemetry, context), question, undefined);
    return buildPage({ ...observed, ...findingsOf(observed) }, { id: undefined, root: '' }, undefined);
  });
}
